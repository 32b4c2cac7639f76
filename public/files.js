// Opens files: a scenario, exported work, a history, or the traces of one cluster. They are read in the page and never uploaded.
import {takeToken} from './token.js';

// One byte more than a scenario may have, so that the loader reports the limit.
const kMaxScenarioBytes = 256 * 1024 + 1;
const kSniffedBytes = 1024 * 1024;
// kMaxTraceBytes. It is applied here so that no more of a file is read than a recording can hold.
const kMaxRecordedBytes = 256 * 1024 * 1024;

/** The URL fragment with which `paxoscope open FILE…` starts the page. */
export const kServedFiles = '#opened';
/** The link to the sample output of `paxoscope test`, as in ui/screens/common/platform.h. */
export const kSampleFailure = '#sample-failure';

/**
 * @typedef {object} FileBindings
 * @property {(name: string, head: ArrayBuffer) => boolean} isScenarioFile
 * @property {(name: string, bytes: ArrayBuffer) => void} addFile
 * @property {() => string} openAddedFiles
 * @property {(name: string, head: ArrayBuffer) => boolean} isWorkFile
 * @property {(bytes: number) => string} checkWorkFile
 * @property {(bytes: ArrayBuffer) => string} importWork
 */

/**
 * Returns how many bytes of each file a recording holds, as share_per_file() in trace_input.h does.
 * @param {number[]} sizes
 */
export function sharePerFile(sizes) {
  let room = kMaxRecordedBytes;
  for (const [i, size] of [...sizes].sort((a, b) => a - b).entries()) {
    const share = Math.floor(room / (sizes.length - i));
    if (size > share) return share;
    room -= size;
  }
  return kMaxRecordedBytes;
}

/**
 * Shows traces or a history.
 * @param {FileBindings} app
 * @param {File[]} files
 * @throws {Error} with a message for the user
 */
async function openRecorded(app, files) {
  // The extra byte tells the reader that a file continues.
  const end = sharePerFile(files.map((file) => file.size)) + 1;
  const contents = await Promise.all(files.map((file) => file.slice(0, end).arrayBuffer()));
  files.forEach((file, i) => app.addFile(file.name, contents[i]));
  const error = app.openAddedFiles();
  if (error) throw new Error(error);
}

/**
 * Shows the files that `paxoscope open` serves beside the page.
 * @param {FileBindings} app
 * @throws {Error} with a message for the user
 */
export async function openServedFiles(app) {
  const token = encodeURIComponent(takeToken());
  /** @param {string} path */
  const get = async (path) => {
    const response = await fetch(`${path}?token=${token}`).catch(() => null);
    if (response?.status === 403) throw new Error('Open the URL that “paxoscope open” printed, with its token.');
    if (!response?.ok) throw new Error('This address works only while “paxoscope open FILE” is running.');
    return response;
  };
  /** @type {string[]} */
  const names = await (await get('opened')).json();
  await openRecorded(app, await Promise.all(names.map(async (name, i) => new File([await (await get(`opened/${i}`)).blob()], name))));
}

/**
 * Shows the sample failure, which is not part of the page's first download.
 * @param {FileBindings} app
 * @param {() => boolean} isWanted whether nothing else has been asked for while it was fetched
 * @throws {Error} with a message for the user
 */
export async function openSampleFailure(app, isWanted) {
  const name = 'sample-failure.jsonl';
  const response = await fetch(new URL(name, import.meta.url), {credentials: 'same-origin'}).catch(() => null);
  if (!response?.ok) throw new Error('The sample failure could not be loaded. Check your connection and try again.');
  const file = new File([await response.blob()], name);
  if (isWanted()) await openRecorded(app, [file]);
}

/**
 * Opens files that are dropped anywhere on the page.
 * @param {FileBindings & {showError: (message: string) => void}} app
 * @param {{openScenario: (bytes: Uint8Array) => Promise<void>, wake: () => void}} page
 * @returns {() => void} a function that shows the browser's file picker
 */
export function acceptFiles(app, {openScenario, wake}) {
  /** @param {File[]} files */
  async function open(files) {
    if (files.length === 0) return;
    try {
      const [first] = files;
      const head = await first.slice(0, kSniffedBytes).arrayBuffer();
      if (app.isWorkFile(first.name, head)) {
        if (files.length > 1) throw new Error('Import one file of exported work at a time.');
        const error = app.checkWorkFile(first.size) || app.importWork(await first.arrayBuffer());
        if (error) throw new Error(error);
      } else if (files.length === 1 && app.isScenarioFile(first.name, head)) {
        await openScenario(new Uint8Array(await first.slice(0, kMaxScenarioBytes).arrayBuffer()));
      } else {
        await openRecorded(app, files);
      }
    } catch (error) {
      app.showError(error instanceof Error ? error.message : String(error));
    }
    wake();
  }

  // Without these, the browser would leave the page to show the file.
  window.addEventListener('dragover', (event) => event.preventDefault());
  window.addEventListener('drop', (event) => {
    event.preventDefault();
    open([...event.dataTransfer?.files ?? []]);
  });

  // One input serves every call, because a browser may collect one that nothing refers to while its picker is open.
  const input = document.createElement('input');
  input.type = 'file';
  input.multiple = true;
  input.onchange = () => open([...input.files ?? []]);
  return () => {
    input.value = '';  // Otherwise, choosing the same file again would not be a change.
    input.click();
  };
}
