// Runs Ruff's WebAssembly build, which npm installs on any system: node ruff.mjs SETTINGS_JSON FILE...
import {readFileSync} from 'node:fs';
import {PositionEncoding, Workspace} from '@astral-sh/ruff-wasm-nodejs';

const [settings, ...files] = process.argv.slice(2);
const workspace = new Workspace(JSON.parse(settings), PositionEncoding.Utf32);
for (const file of files) {
  for (const {code, message, start_location: start} of workspace.check(readFileSync(file, 'utf8'))) {
    console.log(`${file}:${start.row}:${start.column}: ${code} ${message}`);
    process.exitCode = 1;
  }
}
