// The links that the releases wrote still lead to the same moments.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import path from 'node:path';
import {test} from 'node:test';
import {pathToFileURL} from 'node:url';
import {kRoot, kSite} from './native.mjs';

const kReleases = ['94a3fe2', '6f9e6d80', 'a6b796cd', '4b5bd5d4', 'a58d9801', '399863af', '6a78ff73', 'b8a68595'];
const fixture = (release, name) => JSON.parse(readFileSync(path.join(kRoot, 'tests/compat', release, name), 'utf8'));

for (const release of kReleases) {
  test(`links that ${release} wrote open at the same moment`, async () => {
    const {default: createPaxoscope, decodeLink} = await import(pathToFileURL(path.join(kSite, 'paxoscope.js')).href);
    const {Simulation} = await createPaxoscope();
    for (const [hash, expected] of Object.entries(fixture(release, 'links.json'))) {
      const link = await decodeLink(hash);
      const run = link.source === null ? Simulation.fromBuiltin(link.scenario, link) : Simulation.fromScenario(link.source, link);
      run.seek(link.at);
      const {protocol, events, time_us, servers} = run.summary();
      assert.deepEqual({protocol, events, time_us, servers}, expected);
      run.delete();
    }
  });
}
