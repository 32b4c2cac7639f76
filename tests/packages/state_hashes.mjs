// Prints the final state hash of every built-in scenario, for two seeds.
// Usage: node state_hashes.mjs SITE_DIRECTORY
import path from 'node:path';
import {pathToFileURL} from 'node:url';

const {default: createPaxoscope} = await import(pathToFileURL(path.resolve(process.argv[2], 'paxoscope.js')).href);
const {Simulation} = await createPaxoscope();
for (const {id} of Simulation.builtin()) {
  for (const seed of [1, 2]) {
    const run = Simulation.fromBuiltin(id, {seed});
    run.runToEnd();
    console.log(id, seed, run.stateHash());
    run.delete();
  }
}
