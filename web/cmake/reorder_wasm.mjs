// Rewrites a WebAssembly module in place so that it compresses better. Only the indices of its functions and locals change.
//
//   node reorder_wasm.mjs FILE
import {readFileSync, writeFileSync} from 'node:fs';
import {UnsupportedModule} from './wasm_module.mjs';
import {reorderModule} from './wasm_order.mjs';

const [file, ...rest] = process.argv.slice(2);
if (!file || rest.length > 0) {
  console.error('usage: node reorder_wasm.mjs FILE');
  process.exit(2);
}

const original = readFileSync(file);
try {
  const reordered = reorderModule(original);
  if (!WebAssembly.validate(original)) throw new UnsupportedModule('a feature with which this Node cannot check the result');
  if (!WebAssembly.validate(reordered)) throw new Error(`Reordering would make ${file} invalid.`);
  writeFileSync(file, reordered);
} catch (error) {
  if (!(error instanceof UnsupportedModule)) throw error;
  console.warn(`${file} is not reordered, because it has ${error.message}. It works, but its download is about 4% larger.`);
}
