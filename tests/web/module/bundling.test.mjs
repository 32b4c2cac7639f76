// What bundlers need of the npm package. tests/packages/bundlers.sh runs the bundlers themselves.
import assert from 'node:assert/strict';
import {spawnSync} from 'node:child_process';
import {mkdtempSync, readFileSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {after, test} from 'node:test';

import {createPaxoscope} from './engine.mjs';
import {kSite} from './native.mjs';
import {kApiScripts, writePackage} from './npm_package.mjs';

const directory = mkdtempSync(path.join(tmpdir(), 'paxoscope-bundling-'));
after(() => rmSync(directory, {recursive: true}));
writePackage(directory);
rmSync(path.join(directory, 'build/npm/engine.wasm'));

/**
 * Runs a program that imports the package, whose engine.wasm has been left behind.
 * @param {string[]} flags Node's flags
 */
function runWithoutEngineFile(...flags) {
  const program = `
    import createPaxoscope, {encodeLink} from 'paxoscope';
    const {Simulation} = await createPaxoscope();
    console.log(await encodeLink(Simulation.fromBuiltin('quorum-loss').position()));`;
  return spawnSync(process.execPath, [...flags, '--input-type=module', '--eval', program], {cwd: directory, encoding: 'utf8'});
}

test('the API names no module that a bundler cannot resolve for a browser', () => {
  for (const file of kApiScripts) {
    const code = readFileSync(path.join(kSite, file), 'utf8').replace(/\/\*[^]*?\*\//g, '');
    for (const [, name] of code.matchAll(/(?:^(?:import|export)\b[^;(]*\bfrom|^import|\b(?:import|require)\()\s*['"`]([^'"`]+)/gm)) {
      assert.ok(kApiScripts.some((script) => name === `./${script}`), `${file} imports ${name}`);
    }
  }
});

test('a bundler gets an entry point that contains the engine', () => {
  const {stdout, stderr} = runWithoutEngineFile('--conditions=module');
  assert.match(stdout, /^#v\d+\/quorum-loss\//, stderr);
});

test('the error for a missing engine.wasm names the remedy', () => {
  assert.match(runWithoutEngineFile().stderr, /Cannot load engine\.wasm\. .* import 'paxoscope\/inline'.*ENOENT/);
});

test('the option wasm says where the engine is', async () => {
  const {Simulation} = await createPaxoscope({wasm: path.join(kSite, 'engine.wasm')});
  assert.ok(Simulation.builtin().length > 0);
  for (const wasm of [path.join(directory, 'missing.wasm'), new Uint8Array(8)]) {
    await assert.rejects(createPaxoscope({wasm}), /Cannot load engine\.wasm\. Check the option 'wasm'/);
  }
});
