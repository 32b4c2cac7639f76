// Loads one of the WebAssembly modules in a page, a Worker or Node. The Emscripten glue is not told about Node, so it is
// handed its instance here; the download counts its bytes for a progress bar.

const inNode = typeof process === 'object' && Boolean(process.versions?.node);

/**
 * The WebAssembly file at `url`, compiled. `onProgress(bytes)` hears how much has arrived, counted as the file is long, however
 * it travels. `signal` gives the download up.
 */
export async function compile(url, {onProgress, signal} = {}) {
  if (inNode) {
    // Bundlers try to resolve a literal name, and fail when they build for a browser.
    const fileSystem = 'node:fs/promises';
    const {readFile} = await import(/* webpackIgnore: true */ /* @vite-ignore */ fileSystem);
    return WebAssembly.compile(await readFile(url));
  }
  const response = await fetch(url, {credentials: 'same-origin', signal});
  if (!response.ok) throw new Error(`${url.pathname ?? url}: ${response.status} ${response.statusText}`.trim());
  let received = 0;
  const counter = new TransformStream({
    transform(chunk, controller) {
      received += chunk.byteLength;
      onProgress?.(received);
      controller.enqueue(chunk);
    },
  });
  // Typed here, it is compiled while it arrives even where the server does not know WebAssembly.
  const typed = new Response(response.body.pipeThrough(counter), {headers: {'content-type': 'application/wasm'}});
  return WebAssembly.compileStreaming(typed).catch((cause) => {
    throw new Error(`The download is damaged or incomplete. Reload the page to try again. (${cause.message})`, {cause});
  });
}

/** Runs an Emscripten factory with the instance that `instantiate(imports)` resolves to. Rejects where Emscripten alone would hang. */
export function startModule(factory, instantiate, settings = {}) {
  return new Promise((resolve, reject) => {
    const instantiateWasm = (imports, done) => {
      instantiate(imports).then(done).catch(reject);
      return {};
    };
    factory({...settings, instantiateWasm}).then(resolve, reject);
  });
}

/** Downloads the WebAssembly file at `url` and starts it with its Emscripten factory. Settings other than `onProgress` go to the factory. */
export async function loadModule(factory, url, {onProgress, ...settings} = {}) {
  const compiled = await compile(url, {onProgress});
  return startModule(factory, (imports) => WebAssembly.instantiate(compiled, imports), settings);
}
