// node split.mjs WASM_SPLIT WHOLE FOLDER LESSON…: cuts the app in two, so that a first visit need not wait for all of it.
// WHOLE.wasm becomes FOLDER/app.wasm, with the data and every function that a rehearsal of the lessons calls, and
// FOLDER/rest.wasm with all other functions. public/parts.js joins them again. WASM_SPLIT is Binaryen's program of that name.
import {execFileSync} from 'node:child_process';
import {createHash} from 'node:crypto';
import {readFileSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {pathToFileURL} from 'node:url';
import {compile, startModule} from '../loader.js';
import {pretendGraphics, rehearse} from './rehearse.mjs';

const kFeatures = ['sign-ext', 'bulk-memory', 'nontrapping-float-to-int', 'mutable-globals'].map((name) => `--enable-${name}`);
const [program, whole, folder, ...lessons] = process.argv.slice(2);
const wasmSplit = (...given) => execFileSync(program, [`${whole}.wasm`, ...kFeatures, ...given], {stdio: 'inherit'});

/** Which functions the lessons call, in the form in which wasm-split reads it. */
async function profile() {
  const watched = `${whole}.watched.wasm`;
  wasmSplit('--instrument', '-o', watched);
  const {default: createApp} = await import(pathToFileURL(`${whole}.mjs`));
  const app = await startModule(createApp, async (imports) => {
    pretendGraphics(imports.env, () => app.HEAP32);
    return WebAssembly.instantiate(await compile(watched), imports);
  });
  rehearse(app, lessons.map((file) => ({id: path.basename(file, '.toml'), toml: readFileSync(file, 'utf8')})));
  const size = app.asm.__write_profile(0, 0);
  const at = app._malloc(size);
  app.asm.__write_profile(at, size);
  return app.HEAPU8.slice(at, at + size);
}

try {
  const called = await profile();
  writeFileSync(`${whole}.profile`, called);
  // Parts of different builds would call each other's wrong functions: they import under a name that only this build has.
  const build = createHash('sha256').update(readFileSync(`${whole}.wasm`)).update(called).digest('hex').slice(0, 8);
  wasmSplit(`--profile=${whole}.profile`, '--import-namespace', build, '--placeholder-namespace', build,
    '-o1', path.join(folder, 'app.wasm'), '-o2', path.join(folder, 'rest.wasm'));
} catch (error) {
  console.error(error.stack);  // Node itself would print all of the glue, which is one line
  process.exitCode = 1;
}
