// The app comes in two parts (web/cmake/split.mjs): app.wasm has all that the first lessons call, rest.wasm everything else.
// They share one memory and one table of functions, in which placeholders stand for the rest until it is there.
import createApp from './app.js';
import {compile, startModule} from './loader.js';

const kFirst = new URL('./app.wasm', import.meta.url);
const kRest = new URL('./rest.wasm', import.meta.url);

/** The file's bytes, while the page stands still: a function of the app cannot wait for a promise. */
function downloadNow(url) {
  const request = new XMLHttpRequest();
  request.open('GET', url, false);
  // A page that waits is given text only; in this character set the low byte of each character is a byte of the file.
  request.overrideMimeType('text/plain; charset=x-user-defined');
  request.send();
  if (request.status !== 200) throw new Error(`${url.pathname}: ${request.status} ${request.statusText}`.trim());
  const text = request.responseText;
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; ++i) bytes[i] = text.charCodeAt(i);
  return bytes;
}

/**
 * Resolves to {app, fetchRest}. With `early` that is as soon as the first part is there; `fetchRest()` then adds the rest, and
 * never rejects. Whoever calls into the rest sooner waits for it; if it cannot be had then, `onFailure(error)` hears why, and the
 * call traps. `onProgress(bytes)` hears how much has arrived of what is waited for. Other settings are Emscripten's.
 */
export async function loadApp({early = false, onProgress, onFailure, ...settings} = {}) {
  const received = new Map();
  const counted = (url) => compile(url, {onProgress(bytes) {
    received.set(url, bytes);
    onProgress?.([...received.values()].reduce((sum, one) => sum + one));
  }});
  const [first, rest] = await Promise.all([counted(kFirst), early ? null : counted(kRest)]);
  // The parts import from each other under the name of their build.
  const build = WebAssembly.Module.imports(first).at(-1).module;
  const download = new AbortController();
  let exports = null;
  let whole = false;

  function importsOf(module) {
    if (WebAssembly.Module.imports(module)[0]?.module === build) return {[build]: exports};
    throw new Error('A newer version has been published while this one was loading.');
  }

  async function add(module) {
    await WebAssembly.instantiate(module, importsOf(module));
    whole = true;
  }

  function addNow() {
    download.abort();
    try {
      const module = new WebAssembly.Module(downloadNow(kRest));
      new WebAssembly.Instance(module, importsOf(module));
      whole = true;
    } catch (cause) {
      const error = new WebAssembly.RuntimeError(`Part of the app could not be loaded. (${cause.message})`);
      onFailure?.(error);
      throw error;
    }
  }

  // A placeholder's name is its place in the table. Embind keeps what it once found there, so it may be called for ever.
  const placeholders = new Proxy({}, {get: (_, place) => (...given) => {
    if (!whole) addNow();
    return exports.__indirect_function_table.get(Number(place))(...given);
  }});

  const app = await startModule(createApp, async (imports) => {
    const instance = await WebAssembly.instantiate(first, {...imports, [build]: placeholders});
    exports = instance.exports;
    if (rest) await add(rest);
    return instance;
  }, settings);

  async function fetchRest() {
    try {
      if (!whole) await add(await compile(kRest, {signal: download.signal}));
    } catch {
      // The lesson goes on; the first call into the rest tries again.
    }
  }
  return {app, fetchRest};
}
