// Serves the site from the cache, with or without a network. Every visit first asks the site which build it has, and the page
// then gets the files of that build for as long as it is open: from the cache if the build is installed, or else from the network.
// Files are kept under their content's hash, so a new build fetches only what changed.
//
// Beside the files, the cache holds these records, which the workers of later releases read too:
//   .installed   the id of the build that was installed last, or ''
//   .build?ID    an installed build's Files
//   .client?ID   the Pin of an open page or Worker

/**
 * @typedef {Record<string, string>} Files name → SHA-256
 * @typedef {{build: string, heldBack?: boolean}} Pin `heldBack`: the site has a newer build, but only a part of it.
 */

const kBuild = @BUILD@;
const kFirst = @FIRST@;  // name → SHA-256 of what a first visit loads
const kLater = @LATER@;  // the same for what a page fetches later
const kBook = @BOOK@;  // The app works without these, so one that is missing does not hold a build back.
const kManual = @MANUAL@;  // The same holds for the manual's pages. Its screenshots are not cached, because of their size.
const kEditable = @EDITABLE@;  // The names of the files that a teacher may correct on the site, whose content is not known here.
const kFiles = {...kFirst, ...kLater, ...kBook, ...kManual};
const kScope = registration.scope;
const kCache = `paxoscope ${kScope}`;
const kIsLoopback = /^((.+\.)?localhost|127(\.\d+){3}|\[::1\])$/.test(new URL(kScope).hostname);
const kSiteTimeoutMs = 3000;  // A visit waits this long for the site, and then starts the installed build.
const kInstallWaitMs = 20_000;  // An event waits this long for a download. Firefox stops a worker whose event takes about a minute.
const kRevalidate = {cache: 'no-cache', credentials: 'same-origin'};

// Opening the cache creates it. So once this worker has left the port to another program, work that is still under way must not open it.
let hasGivenWay = false;
/** @type {() => Promise<Cache>} */
const openCache = () => (hasGivenWay ? Promise.reject(new Error('Another program now answers at this address.')) : caches.open(kCache));

/** @type {(name: string, files: Files) => string} */
const keyOf = (name, files) => new URL(`${name}?${files[name] ?? files['./']}`, kScope).href;
/** @type {(name: string) => boolean} */
const isPage = (name) => name === './' || name.endsWith('.html');
/** @type {(name: string) => string} */
const displayName = (name) => (name === './' ? 'index.html' : name);
/** @type {(key: string) => Promise<Response | undefined>} */
const readKept = async (key) => (await openCache()).match(key);
/** @type {(key: string, response: Response) => Promise<void>} */
const writeKept = async (key, response) => (await openCache()).put(key, forOnePage(response));
/** @type {(name: string) => Promise<any>} */
const readRecord = (name) => readKept(kScope + name).then((response) => response?.json()).catch(() => undefined);
/** @type {(name: string, value: unknown) => Promise<void>} */
const writeRecord = (name, value) => writeKept(kScope + name, new Response(JSON.stringify(value)));

/**
 * Settles as `work` does, or resolves to `fallback` after `limitMs`. The work continues either way.
 * @template T, F
 * @param {Promise<T>} work
 * @param {number} limitMs
 * @param {F} fallback
 * @returns {Promise<T | F>}
 */
const waitAtMost = (work, limitMs, fallback) => Promise.race([work, new Promise((resolve) => setTimeout(resolve, limitMs, fallback))]);

async function hashOf(response) {
  const bytes = await crypto.subtle.digest('SHA-256', await response.arrayBuffer());
  return [...new Uint8Array(bytes)].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}

/**
 * Returns the id in the app's page, or ''. A host or a teacher may have changed the rest of the page.
 * @param {Response} response
 */
const buildOf = async (response) => /<html\s[^>]*data-build=["']?(\w+)/i.exec(await response.clone().text())?.[1] ?? '';

const siteBuild = async () => buildOf(await fetch(kScope, kRevalidate));

/**
 * Stops the browser from reusing a response for the next page, which may be of another build. Also drops the trace of a redirect:
 * some hosts redirect x.html to x, and browsers refuse to open a page from a response that remembers one.
 * @param {Response} response
 */
function forOnePage(response) {
  if (!response.ok || (!response.redirected && response.headers.get('cache-control') === 'no-cache')) return response;
  const headers = new Headers(response.headers);
  headers.set('cache-control', 'no-cache');
  return new Response(response.body, {status: response.status, headers});
}

/**
 * Returns the kept file, fetched and checked if it is not here yet; the browser's own cache may be a build behind.
 * @param {string} name
 * @param {Files} files
 * @param {boolean} [mayDiffer] whether to accept any content that is not known to be another build's
 */
async function keep(name, files, mayDiffer = false) {
  const kept = await readKept(keyOf(name, files));
  if (kept) return kept;
  let problem = '';
  for (const mode of mayDiffer ? ['no-cache'] : ['default', 'reload']) {
    const response = await fetch(new URL(name, kScope), {cache: mode, credentials: 'same-origin'});
    const hash = await hashOf(response.clone());
    if (!response.ok) problem = `is not available (HTTP ${response.status})`;
    else if (hash !== files[name] && await readKept(keyOf(name, {[name]: hash}))) problem = 'belongs to another version';
    else if (hash !== files[name] && !mayDiffer) problem = 'has been changed';
    else return writeKept(keyOf(name, files), response.clone()).then(() => response);
  }
  throw new Error(`The site's ${displayName(name)} ${problem}.`);
}

/**
 * Fetches an editable file and keeps it, unless the site has another build, whose file may not suit this one.
 * @param {string} name
 * @param {string} build
 * @param {Files} files
 */
async function refresh(name, build, files) {
  const response = await fetch(new URL(name, kScope), kRevalidate);
  if (!response.ok) throw new Error(`The site's ${name} is not available (HTTP ${response.status}).`);
  if (await siteBuild() !== build) throw new Error(`The site's ${name} belongs to another version.`);
  await writeKept(keyOf(name, files), response);
}

// --- installing

/** Makes records for the build that a worker of release 0.5.0 or earlier has cached. Its files precede those of failed updates. */
async function adoptEarlierRelease() {
  const files = {};
  for (const {url} of await (await openCache()).keys()) {
    const [name, hash] = url.slice(kScope.length).split('?');
    files[name || './'] ??= hash;
  }
  const page = await readKept(keyOf('./', files));
  const build = page ? await buildOf(page) || 'earlier' : '';
  if (build) await writeRecord(`.build?${build}`, files);
  await writeRecord('.installed', build);
}

/** Caches this worker's build, and makes it the one that starts offline. Rejects with the reason if a file is missing or wrong. */
async function installBuild() {
  if (await siteBuild() !== kBuild) throw new Error('The site\'s index.html belongs to another version.');
  const keepOwn = (name) => keep(name, kFiles, isPage(name));
  await Promise.all([...Object.keys({...kFirst, ...kLater}).map(keepOwn), ...kEditable.map((name) => refresh(name, kBuild, kFiles))]);
  await Promise.allSettled(Object.keys({...kBook, ...kManual}).map(keepOwn));
  await writeRecord(`.build?${kBuild}`, kFiles);
  // An open page without a pin has been getting the build that is installed so far.
  const build = registration.active && await readRecord('.installed');
  for (const {id} of build ? await clients.matchAll({type: 'all', includeUncontrolled: true}) : []) {
    if (!await readRecord(`.client?${id}`)) await writeRecord(`.client?${id}`, {build});
  }
  await writeRecord('.installed', kBuild);
}

/** @type {Promise<string> | undefined} The installation that is under way. */
let installation;

/**
 * Starts to install this worker's build, or joins the installation that is under way. A slow download thus spans several events.
 * @returns {Promise<string | null>} '' on success, the reason for a failure, or null if the download continues
 */
function continueInstalling() {
  const explain = (error) => ({QuotaExceededError: 'The browser\'s storage is full.', TypeError: 'The download failed.'}[error.name] ?? error.message);
  installation ??= installBuild().then(() => '', explain).finally(() => { installation = undefined; });
  return waitAtMost(installation, kInstallWaitMs, null);
}

/** Deletes all that neither the installed build, nor this worker's, nor an open page needs. */
async function forgetOldBuilds() {
  const cache = await openCache();
  const keys = (await cache.keys()).map(({url}) => url);
  const wanted = new Set([`${kScope}.installed`]);
  const builds = new Set([kBuild, await readRecord('.installed')]);
  for (const key of keys.filter((url) => url.startsWith(`${kScope}.client?`))) {
    if (!await clients.get(key.split('?')[1])) continue;
    wanted.add(key);
    builds.add((await readRecord(key.slice(kScope.length)))?.build);
  }
  const fileLists = [kFiles];  // After a failed update, the record of this worker's build may list other files.
  for (const build of builds) {
    wanted.add(`${kScope}.build?${build}`);
    fileLists.push(await readRecord(`.build?${build}`) ?? {});
  }
  for (const files of fileLists) {
    for (const name of [...Object.keys(files), ...kEditable]) wanted.add(keyOf(name, files));
  }
  for (const key of keys) if (!wanted.has(key)) await cache.delete(key);
}

// --- answering a page

/** @type {Map<string, Promise<Pin & {files?: Files}>>} The pins that this run of the worker has seen, by client. */
const pins = new Map();

/** @type {(pin: Pin) => Promise<Pin & {files?: Files}>} `files` is missing if the build is not installed. */
const withFiles = async (pin) => ({...pin, files: await readRecord(`.build?${pin.build}`)});

/** @param {string} client */
function pinOf(client) {
  if (!pins.has(client)) {
    pins.set(client, readRecord(`.client?${client}`).then(async (pin) => withFiles(pin ?? {build: await readRecord('.installed')})));
  }
  return pins.get(client);
}

/**
 * @param {ExtendableEvent} event
 * @param {string} client
 * @param {Pin} pin
 */
function setPin(event, client, {build, heldBack}) {
  if (!client) return;
  pins.set(client, withFiles({build, heldBack}));
  event.waitUntil(writeRecord(`.client?${client}`, {build, heldBack}).catch(() => {}));
}

/**
 * Returns whether the site still serves a file of the installed build that `build` replaces, as it does during an upload or
 * behind a stale CDN. It is also true while a module of `build` is missing. Of the large files it compares only headers, so that the page
 * need not wait for a download.
 * @param {string} build
 * @param {Files} installed
 */
async function isPartlyDeployed(build, installed) {
  const script = await (await fetch(location.href, kRevalidate)).text();
  if ((/^const kBuild = "(\w+)"/m.exec(script)?.[1] ?? build) !== build) return true;
  const replaced = [...script.matchAll(/"([\w.-]+)": "([0-9a-f]{64})"/g)].filter(([, name, hash]) => installed[name] !== hash);
  const versionOf = (response) => response?.headers.get('etag') ?? response?.headers.get('last-modified');
  return (await Promise.all(replaced.map(async ([, name]) => {
    const isScript = name.endsWith('.js');
    const response = await fetch(new URL(name, kScope), {...kRevalidate, method: isScript ? 'GET' : 'HEAD'});
    if (!response.ok) return isScript || name.endsWith('.wasm');
    if (isScript) return await hashOf(response) === installed[name];
    const kept = installed[name] && versionOf(await readKept(keyOf(name, installed)));
    return kept && kept === versionOf(response);
  }))).some(Boolean);
}

/**
 * Asks the site for a page. Resolves to the page's pin, and to the site's response if that is to be shown.
 * @param {FetchEvent} event
 * @param {string} name
 * @param {Pin & {files?: Files}} installed
 * @returns {Promise<Pin & {response?: Response | Promise<Response>}>}
 */
async function askSite(event, name, installed) {
  const [response, homeBuild] = await Promise.all([fetch(event.request.url, {...kRevalidate, redirect: 'manual'}), name === './' || siteBuild()]);
  // The site may want the visitor to sign in. A browser asks for a password only for the page's own request, which is not
  // awaited here, so that the time limit does not cover the typing. Any other error means that the site is down.
  if (response.status === 401) return {build: '', response: fetch(event.request)};
  if (response.type === 'opaqueredirect' || response.status === 403) return {build: '', response};
  if (!response.ok) return installed.files ? installed : {build: '', response};
  const {build, files} = await withFiles({build: name === './' ? await buildOf(response) : homeBuild});
  if (files) event.waitUntil(writeKept(keyOf(name, files), response.clone()).catch(() => {}));
  else if (build && installed.files && await isPartlyDeployed(build, installed.files)) return {...installed, heldBack: true};
  return {build, response};
}

/**
 * Chooses the build of a page that is being opened, and returns the page.
 * @param {FetchEvent} event
 * @param {string} name
 */
async function openPage(event, name) {
  const installed = await withFiles({build: await readRecord('.installed')});
  const kept = installed.files && await readKept(keyOf(name, installed.files));
  if (kept && !event.resultingClientId) return kept;  // This browser does not say which requests will be the page's.
  const asked = askSite(event, name, kept ? installed : {build: ''});
  const {response, ...pin} = await (kept ? waitAtMost(asked.catch(() => installed), kSiteTimeoutMs, installed) : asked);
  const page = await (kept ? Promise.resolve(response).catch(() => null) : response);  // The network may fail during a sign-in.
  setPin(event, event.resultingClientId, page === null ? installed : pin);
  return page ?? kept;
}

/**
 * Answers with the kept file at once, and looks for a correction for the next visit. A request that asks for a
 * current copy, as an export does, waits for the correction.
 * @param {FetchEvent} event
 * @param {string} name
 * @param {Pin & {files: Files}} pin
 */
async function respondWithEditable(event, name, {build, files}) {
  const refreshed = refresh(name, build, files).catch(() => {});
  event.waitUntil(refreshed);
  if (event.request.cache === 'no-cache') await refreshed;
  return readKept(keyOf(name, files));
}

/**
 * Resolves to the file of the build that the requesting page is pinned to, if the cache has it.
 * @param {FetchEvent} event
 * @param {string} name
 */
async function respondFromBuild(event, name) {
  // A file that is opened by itself has no page.
  const pin = await (event.request.mode === 'navigate' ? withFiles({build: await readRecord('.installed')}) : pinOf(event.clientId));
  if (event.request.destination === 'worker') setPin(event, event.resultingClientId, pin);
  pin.files ??= await readRecord(`.build?${pin.build}`);  // The build may have been installed since the page was opened.
  if (pin.files && kEditable.includes(name)) return respondWithEditable(event, name, pin);
  return pin.files?.[name] && keep(name, pin.files);
}

/**
 * Returns whether another program, or a live view, now answers on this worker's loopback port.
 * @returns {Promise<boolean>}
 */
async function isPortTaken() {
  // An error under a directory, or from a proxy, may only mean that the site is down for a while.
  const isAnswer = ({ok, status}) => ok || (status < 500 && new URL(kScope).pathname === '/');
  const page = await fetch(kScope, {cache: 'no-store'}).then((response) => (isAnswer(response) ? response.text() : null), () => null);
  return page !== null && !/<html (?![^>]*data-live)[^>]*data-app-bytes=/.test(page);
}

/** Removes this worker and its cache. Resolves to whether the browser allowed that. */
async function giveWay() {
  if (!await registration.unregister().then(() => true, () => false)) return false;
  hasGivenWay = true;
  await caches.delete(kCache).catch(() => {});
  return true;
}

/**
 * @param {FetchEvent} event
 * @param {string | undefined} name the file that is meant, if it may be one of a build
 */
async function respond(event, name) {
  const {request} = event;
  const navigates = request.mode === 'navigate';
  const portCheck = navigates && kIsLoopback && isPortTaken();
  const [taken, response] = await Promise.all([
    portCheck && waitAtMost(portCheck, kSiteTimeoutMs, null),
    name && (navigates && isPage(name) ? openPage : respondFromBuild)(event, name).catch(() => undefined),
  ]);
  // A server that hangs must not block the installed build. If it proves to be a slow program, the next visit shows that.
  if (taken === null) portCheck.then((isTaken) => isTaken && giveWay());
  if (taken && await giveWay()) {
    // This worker ends once this response is complete, unless another tab uses it. A Refresh header would not reload a URL with a hash.
    const reload = '<!doctype html><title>Paxoscope</title><script>setTimeout(() => location.reload(), 200)</script>';
    return new Response(reload, {headers: {'content-type': 'text/html'}});
  }
  if (!name) return fetch(request);
  // The network's copy may be newer than the page. The page checks for that (build.js).
  return forOnePage(response || await fetch(request, {cache: 'no-cache'}));
}

/**
 * Installs this worker's build if that has failed or is unfinished, and tells a page how its own build compares (offline.js).
 * The page asks again for as long as the state is 'installing', which keeps this worker running.
 * @param {ExtendableMessageEvent} event
 */
async function reportUpdate(event) {
  const {data: {build}, source: {id}, ports: [port]} = event;
  // If the app has returned to the port, its page has revived this worker.
  hasGivenWay &&= await isPortTaken() || !await siteBuild().catch(() => '');
  const {heldBack} = await pinOf(id);
  setPin(event, id, {build, heldBack});
  if (registration.installing || registration.waiting) return;  // The cache is the next worker's to change.
  // A build's id does not cover the files that are fetched later.
  const isInstalled = await readRecord('.installed') === kBuild && JSON.stringify(await readRecord(`.build?${kBuild}`)) === JSON.stringify(kFiles);
  const problem = isInstalled ? '' : await continueInstalling();
  if (problem === null) return port.postMessage({state: 'installing'});
  const installed = await readRecord('.installed');
  let state = 'current';
  if (!await readRecord(`.build?${build}`)) state = installed ? 'network' : 'uncached';
  else if (installed !== build) state = 'outdated';
  else if (problem || heldBack) state = 'held back';
  await forgetOldBuilds().catch(() => {});
  port.postMessage({state, problem});
}

// This worker takes over even if its build is not installed, because the worker of an earlier release would go on showing its own.
let isFirstWorker = false;
addEventListener('install', (event) => event.waitUntil((async () => {
  isFirstWorker = !registration.active;
  try {
    if (await readRecord('.installed') === undefined) await (isFirstWorker ? writeRecord('.installed', '') : adoptEarlierRelease());
    await continueInstalling();
  } catch {
    // reportUpdate() tries again, and gives the reason.
  }
  skipWaiting();
})()));
addEventListener('activate', (event) => event.waitUntil(isFirstWorker && clients.claim()));
addEventListener('message', (event) => {
  if (event.data?.build) event.waitUntil(reportUpdate(event));
});
addEventListener('fetch', (event) => {
  const {method, url} = event.request;
  const {href, pathname} = new URL(new URL(url).pathname, url);
  if (method !== 'GET' || !href.startsWith(kScope)) return;
  const path = pathname.slice(new URL(kScope).pathname.length).replace(/^(index\.html)?$/, './').replace(/^(book|docs)\/$/, '$&index.html');
  // An open page of another build may ask for a script or data that this build does not have.
  const isKnown = (candidate) => Object.hasOwn(kFiles, candidate) || kEditable.includes(candidate);
  const navigates = event.request.mode === 'navigate';
  const name = [path, `${path}.html`].find(isKnown) ?? (navigates ? undefined : /^[\w-]+\.(js|json)$/.exec(path)?.[0]);
  if (name || (kIsLoopback && navigates)) event.respondWith(respond(event, name));
});
