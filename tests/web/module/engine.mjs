// The built JavaScript module, as the tests use it.
import path from 'node:path';
import {pathToFileURL} from 'node:url';
import {kSite} from './native.mjs';

const built = await import(pathToFileURL(path.join(kSite, 'paxoscope.js')).href);
export const {default: createPaxoscope, decodeLink, encodeLink, kLinkVersion} = built;
export const {Simulation} = await createPaxoscope();

/** Calls `body` with a run of a built-in scenario, frees the run, and returns the result of `body`. */
export function withRun(id, options, body) {
  const run = Simulation.fromBuiltin(id, options);
  try {
    return body(run);
  } finally {
    run.delete();
  }
}
