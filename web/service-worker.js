// The second visit comes from here, with or without a network. Files are kept under their content's hash: a new build
// fetches what changed, and a file that does not match (half a deployment) leaves the old build in place.

const kFirst = @FIRST@;  // name → SHA-256 of what a first visit loads
const kLater = @LATER@;  // the same for what a page fetches later
const kBook = @BOOK@;  // The app works without these, so one that is missing does not hold a build back.
const kEditable = @EDITABLE@;  // The names of the files that a teacher may correct on the site, whose content is not known here.
const kFiles = {...kFirst, ...kLater, ...kBook};
const kScope = registration.scope;
const kCache = `paxoscope ${kScope}`;
const kIsLoopback = /^((.+\.)?localhost|127(\.\d+){3}|\[::1\])$/.test(new URL(kScope).hostname);

const keyOf = (name) => new URL(`${name}?${kFiles[name] ?? kFiles['./']}`, kScope).href;

async function hashOf(response) {
  const bytes = await crypto.subtle.digest('SHA-256', await response.arrayBuffer());
  return [...new Uint8Array(bytes)].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}

/**
 * Some hosts redirect x.html to x. Browsers refuse to open a page from a response that remembers a redirect.
 * @param {Response} response
 */
const withoutRedirect = (response) => (response.redirected ? new Response(response.body, response) : response);

/** The kept file, fetched and checked if it is not here yet; the browser's own cache may be a build behind. */
async function keep(name) {
  const cache = await caches.open(kCache);
  const kept = await cache.match(keyOf(name));
  if (kept) return kept;
  for (const mode of ['default', 'reload']) {
    const response = await fetch(new URL(name, kScope), {cache: mode, credentials: 'same-origin'});
    if (response.ok && await hashOf(response.clone()) === kFiles[name]) {
      await cache.put(keyOf(name), response.clone());
      return response;
    }
  }
  throw new Error(`${name} does not belong to this build.`);
}

/**
 * Fetches an editable file and keeps it, unless the site has a newer build, whose file may not suit this one.
 * @param {string} name
 */
async function refresh(name) {
  const options = {cache: 'no-cache', credentials: 'same-origin'};
  const response = await fetch(new URL(name, kScope), options);
  if (!response.ok || await hashOf(await fetch(kScope, options)) !== kFiles['./']) throw new Error(`${name} does not belong to this build.`);
  await (await caches.open(kCache)).put(keyOf(name), withoutRedirect(response));
}

/**
 * Answers with the kept file at once, and looks for a correction for the next visit. A request that asks for a
 * current copy, as an export does, waits for the correction.
 * @param {FetchEvent} event
 * @param {string} name
 */
async function respondWithEditable(event, name) {
  const refreshed = refresh(name).catch(() => {});
  event.waitUntil(refreshed);
  if (event.request.cache === 'no-cache') await refreshed;
  const readKept = async () => (await caches.open(kCache)).match(keyOf(name));
  return await readKept().catch(() => undefined) ?? fetch(event.request);
}

async function forgetOldBuilds() {
  const cache = await caches.open(kCache);
  const wanted = new Set([...Object.keys(kFiles), ...kEditable].map(keyOf));
  for (const {url} of await cache.keys()) if (!wanted.has(url)) await cache.delete(url);
}

/**
 * Hands over to a newer build that is waiting, if no other page uses this one. Without this, reloading the only open
 * page would keep the old build, because the page that is left and the page that arrives overlap.
 * @param {boolean} reloaded whether the request comes from reloading a page
 * @returns {Promise<boolean>} whether the newer build has taken over
 */
async function handOver(reloaded) {
  const {waiting} = registration;
  if (!waiting || (await clients.matchAll({type: 'window'})).length > (reloaded ? 1 : 0)) return false;
  waiting.postMessage('activate');
  return true;
}

/**
 * Unregisters this worker if another program, or a live view, now answers on its loopback port.
 * @returns {Promise<boolean>} whether it did
 */
async function yieldPort() {
  if (!kIsLoopback) return false;
  // An error under a directory, or from a proxy, may only mean that the site is down for a while.
  const isAnswer = ({ok, status}) => ok || (status < 500 && new URL(kScope).pathname === '/');
  const page = await fetch(kScope, {cache: 'no-store'}).then((response) => (isAnswer(response) ? response.text() : null), () => null);
  if (page === null || /<html (?![^>]*data-live)[^>]*data-app-bytes=/.test(page)) return false;
  await registration.unregister();
  try {
    await caches.delete(kCache);
  } catch {
    // The browser denies the cache, which nothing reads any more.
  }
  return true;
}

/**
 * Resolves to whether another program or a newer build answers this navigation.
 * @param {Request} request
 * @param {string | undefined} name
 */
const stepAside = async (request, name) => await yieldPort() || (name && await handOver(request.cache === 'no-cache'));

/**
 * @param {Request} request
 * @param {string | undefined} name the file of this build that is meant, if any
 */
async function respond(request, name) {
  if (request.mode === 'navigate' && await stepAside(request, name).catch(() => false)) {
    // This worker ends once this response is complete. A Refresh header would not reload a URL with a hash.
    const reload = '<!doctype html><title>Paxoscope</title><script>setTimeout(() => location.reload(), 200)</script>';
    return new Response(reload, {headers: {'content-type': 'text/html'}});
  }
  if (!name) return fetch(request);
  // If the browser has evicted the file, the network's copy may be newer. The page checks for that (build.js).
  return keep(name).then(withoutRedirect, () => fetch(request));
}

// All files are cached up front, and a new build waits until no page uses the old one. So an open page keeps getting
// the scenarios and Workers of its own build, whatever is deployed meanwhile.
addEventListener('install', (event) => event.waitUntil(
  Promise.all([...Object.keys({...kFirst, ...kLater}).map(keep), ...kEditable.map(refresh)])
    .then(() => Promise.allSettled(Object.keys(kBook).map(keep)))));
addEventListener('activate', (event) => event.waitUntil(Promise.all([forgetOldBuilds(), clients.claim()])));
addEventListener('message', (event) => {
  if (event.data === 'activate') skipWaiting();
});
addEventListener('fetch', (event) => {
  const {method, url} = event.request;
  const {href, pathname} = new URL(new URL(url).pathname, url);
  if (method !== 'GET' || !href.startsWith(kScope)) return;
  const path = pathname.slice(new URL(kScope).pathname.length).replace(/^(index\.html)?$/, './').replace(/^book\/$/, 'book/index.html');
  const name = [path, `${path}.html`].find((candidate) => Object.hasOwn(kFiles, candidate));
  if (kEditable.includes(path)) event.respondWith(respondWithEditable(event, path));
  else if (name || (kIsLoopback && event.request.mode === 'navigate')) event.respondWith(respond(event.request, name));
});
