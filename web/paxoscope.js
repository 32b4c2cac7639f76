// The headless module for browsers, Workers and Node:
//
//   import createPaxoscope from './paxoscope.js';
//   const {Simulation} = await createPaxoscope();
//   const run = Simulation.fromBuiltin('quorum-loss', {seed: 7});
import createEngine from './engine.mjs';
import {compile, startModule} from './loader.js';
import {simulationClass} from './simulation.js';

export {decodeLink, encodeLink, kLinkVersion} from './link.js';

/**
 * Loads a new instance of the engine. Instances share nothing. paxoscope.d.ts describes the options.
 * @param {{wasm?: string | URL | ArrayBuffer | Uint8Array, onProgress?: (bytes: number) => void}} [options]
 */
export default async function createPaxoscope({wasm, onProgress} = {}) {
  let compiled;
  try {
    const source = wasm ?? new URL('./engine.wasm', import.meta.url);
    const isLocation = typeof source === 'string' || source instanceof URL;
    compiled = await (isLocation ? compile(source, {onProgress}) : WebAssembly.compile(source));
    if (!isLocation) onProgress?.(source.byteLength);
  } catch (cause) {
    const remedy = wasm ? 'Check the option \'wasm\'.' : 'If a bundler left it out, import \'paxoscope/inline\', which contains it.';
    throw new Error(`Cannot load engine.wasm. ${remedy} Cause: ${cause.message}`, {cause});
  }
  // Without locateFile, Emscripten 3's glue builds a URL from import.meta.url, which a bundle that is not an ES module lacks.
  const module = await startModule(createEngine, (imports) => WebAssembly.instantiate(compiled, imports), {locateFile: String});
  return {Simulation: simulationClass(module), bench: () => module.bench()};
}
