// The only addresses from which the page starts scripts of their own.

const kNames = ['service-worker.js', 'worker.js'];

const policy = globalThis.trustedTypes?.createPolicy('paxoscope', {
  createScriptURL(name) {
    if (!kNames.includes(name)) throw new TypeError(name);
    return new URL(name, import.meta.url).href;
  },
});

/** What a Worker or a service worker is started with. */
export const scriptAddress = (name) => policy?.createScriptURL(name) ?? new URL(name, import.meta.url).href;
