// Stores My work in IndexedDB, and tells the site's other tabs about each change. The app decides what to write
// (core/teaching/work/work_library.h). Unlike localStorage, IndexedDB reports a failed write and survives a killed browser.
import {attempt, succeeds} from './attempt.js';
import {say} from './cards.js';

const kName = 'paxoscope-work';
const kStore = 'items';
const kAskedKey = 'paxoscope-asked-to-persist';
const kIsFramed = window.parent !== window;
const kSayMs = 10_000;
const kNotSaved = 'The browser does not let this embedded lab save your work. To keep it, export it from My work.';

/**
 * @typedef {{key: string, text: string, obsolete: string[]}} WorkWrite
 * @typedef {object} WorkBindings
 * @property {(on: boolean) => void} useEmbeddedStorage
 * @property {(key: string, text: string) => void} noteWorkStored
 * @property {(key: string) => void} noteWorkRemoved
 * @property {() => WorkWrite[]} takeWorkWrites
 * @property {(key: string, error: string) => boolean} finishWorkWrite
 * @property {() => void} saveWork
 * @property {() => boolean} hasUnsavedWork
 */

/** @type {Promise<IDBDatabase> | null} */
let connection = null;

/** @returns {Promise<IDBDatabase>} */
function connect() {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(kName);
    request.onupgradeneeded = () => request.result.createObjectStore(kStore);
    request.onerror = () => reject(request.error);
    request.onsuccess = () => {
      const database = request.result;
      database.onclose = database.onversionchange = () => {
        database.close();
        connection = null;
      };
      resolve(database);
    };
  });
}

/**
 * Runs `body` in a transaction, and resolves to its result once that is committed.
 * @template T
 * @param {IDBTransactionMode} mode
 * @param {(store: IDBObjectStore) => T} body
 * @returns {Promise<T>}
 */
async function transact(mode, body) {
  try {
    const transaction = (await (connection ??= connect())).transaction(kStore, mode);
    const result = body(transaction.objectStore(kStore));
    transaction.commit();  // A page that is being closed would not get to commit by itself.
    await new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = () => reject(transaction.error);
    });
    return result;
  } catch (error) {
    connection = null;  // Safari drops connections in the background, so the next write opens another.
    throw error;
  }
}

/** @param {unknown} error */
function explain(error) {
  const name = error instanceof DOMException ? error.name : '';
  return name === 'QuotaExceededError' ? 'The browser\'s storage is full.' : 'The browser does not let this page store data.';
}

/**
 * Starts to read the stored items, so that they arrive together with the app.
 * @returns {Promise<[string, string][] | string>} keys and texts, or why they cannot be read
 */
export function readStoredWork() {
  return transact('readonly', (store) => [store.getAllKeys(), store.getAll()]).then(
    ([keys, texts]) => keys.result.map((key, i) => /** @type {[string, string]} */ ([String(key), String(texts.result[i])])), explain);
}

/** Returns whether the top-level page has another origin, so that the browser may give this one a storage partition of its own. */
const isEmbeddedElsewhere = () => kIsFramed && attempt(() => window.top?.location.origin) !== location.origin;

let hasAskedToPersist = false;

/**
 * Asks the browser not to evict the stored work. Chromium and Safari decide without a prompt, from how much the site has been used,
 * so they are asked at every visit. Firefox prompts the user, so any other browser is asked once per profile, and not while the
 * prompt would go unseen or interrupt a lecture. No API tells whether a browser prompts.
 */
async function askToPersist() {
  if (kIsFramed || hasAskedToPersist) return;
  if (!navigator.userAgent.includes('AppleWebKit/')) {
    if (document.hidden || document.fullscreenElement || localStorage.getItem(kAskedKey)) return;
    localStorage.setItem(kAskedKey, 'yes');
  }
  hasAskedToPersist = true;
  await navigator.storage.persist();
}

/**
 * @param {WorkBindings} app
 * @param {ReturnType<typeof readStoredWork>} stored
 * @param {() => void} wake
 */
export function keepWork(app, stored, wake) {
  app.useEmbeddedStorage(isEmbeddedElsewhere());
  // Without a channel, other tabs see a change when they are reloaded. They cannot overwrite it, because its key is its contents' hash.
  const otherTabs = attempt(() => new BroadcastChannel(kName));
  let writing = 0;
  // An embedded lab without storage shows one passing note. It shows no error card, and never holds up leaving the page around it.
  let isMuted = false;
  let hasWarned = false;
  let needsReading = false;

  /** @param {Awaited<typeof stored>} items */
  function load(items) {
    needsReading = typeof items === 'string';
    if (typeof items === 'string') {
      app.finishWorkWrite('', items);
      isMuted = kIsFramed;
    } else {
      for (const [key, text] of items) app.noteWorkStored(key, text);
    }
    if (items.length > 0) wake();
  }
  const loaded = stored.then(load);

  otherTabs?.addEventListener('message', async (/** @type {MessageEvent<WorkWrite>} */ {data: {key, text, obsolete}}) => {
    await loaded;
    if (key) app.noteWorkStored(key, text);
    for (const old of obsolete) app.noteWorkRemoved(old);
    wake();
  });

  /** @param {WorkWrite} change */
  async function write(change) {
    ++writing;
    const error = await transact('readwrite', (store) => {
      if (change.key) store.put(change.text, change.key);
      for (const key of change.obsolete) store.delete(key);
    }).then(() => '', explain);
    if (!error) attempt(() => otherTabs?.postMessage(change));
    if (!error && change.key) succeeds(askToPersist);
    if (app.finishWorkWrite(change.key, error)) wake();
    // The storage works again, so the older items must not look deleted.
    if (!error && needsReading && writing === 1) load(await readStoredWork());
    --writing;
  }

  function flush() {
    const changes = app.takeWorkWrites();
    if (!isMuted) {
      changes.forEach(write);
    } else if (changes.length > 0 && !hasWarned) {
      hasWarned = true;
      say(kNotSaved, kSayMs);
    }
  }
  function saveNow() {
    app.saveWork();
    flush();
  }
  window.addEventListener('pagehide', saveNow);
  document.addEventListener('visibilitychange', () => document.hidden && saveNow());
  window.addEventListener('beforeunload', (event) => app.hasUnsavedWork() && event.preventDefault());

  return {flush, busy: () => writing > 0};
}
