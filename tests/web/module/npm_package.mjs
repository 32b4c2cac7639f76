// The JavaScript API's part of the npm package, made from the built site in a moment. web/npm/prepare.sh builds the whole package.
import {execFileSync} from 'node:child_process';
import {cpSync, readFileSync, writeFileSync} from 'node:fs';
import path from 'node:path';

import {kRoot, kSite} from './native.mjs';

export const kApiScripts = ['paxoscope.js', 'engine.mjs', 'loader.js', 'simulation.js', 'link.js'];

/** @param {string} directory */
export function writePackage(directory) {
  for (const file of [...kApiScripts, 'engine.wasm']) cpSync(path.join(kSite, file), path.join(directory, 'build/npm', file));
  execFileSync(process.execPath, [path.join(kRoot, 'web/npm/write_inline.mjs'), path.join(directory, 'build')]);
  // Some versions of npm run the prepare script even with --ignore-scripts.
  const manifest = {...JSON.parse(readFileSync(path.join(kRoot, 'package.json'), 'utf8')), scripts: {}};
  writeFileSync(path.join(directory, 'package.json'), JSON.stringify(manifest));
}
