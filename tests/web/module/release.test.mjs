// The JavaScript interface of each release still exists, and its links still lead to the same moments.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import path from 'node:path';
import {test} from 'node:test';
import {pathToFileURL} from 'node:url';
import {describeModule} from '../../compat/javascript.mjs';
import {kRoot, kSite} from './native.mjs';

let currentInterface;

for (const release of ['94a3fe2', '6f9e6d80', 'a6b796cd', '4b5bd5d4', 'a58d9801', '399863af']) {
  const fixture = (name) => JSON.parse(readFileSync(path.join(kRoot, 'tests/compat', release, name), 'utf8'));

  test(`every export, method, type and key of ${release} still exists`, async () => {
    currentInterface ??= describeModule(kSite);
    const current = new Set(await currentInterface);
    assert.deepEqual(fixture('javascript.json').filter((item) => !current.has(item)), []);
  });

  test(`links that ${release} wrote open at the same moment`, async () => {
    const {default: createPaxoscope, decodeLink} = await import(pathToFileURL(path.join(kSite, 'paxoscope.js')).href);
    const {Simulation} = await createPaxoscope();
    for (const [hash, expected] of Object.entries(fixture('links.json'))) {
      const link = await decodeLink(hash);
      const run = link.source === null ? Simulation.fromBuiltin(link.scenario, link) : Simulation.fromScenario(link.source, link);
      run.seek(link.at);
      const {protocol, events, time_us, servers} = run.summary();
      assert.deepEqual({protocol, events, time_us, servers}, expected);
      run.delete();
    }
  });
}
