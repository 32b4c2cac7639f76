// The live view: streams /live into the app, and moves to another server when the one that it reads from stops.
import {say} from './cards.js';
import {takeToken} from './token.js';

/**
 * A server's present condition, from a status line. Only `id`, `at` and `problem` are there while it cannot be watched.
 * @typedef {{id: number, at: string, problem: string, problem_id?: string, page?: number, directory?: string, role?: string, lag_us?: number,
 *   disk_write_us?: number}} ServerStatus
 */

/**
 * @typedef {object} LiveApp
 * @property {(header: string) => string} liveOpen
 * @property {() => 'closed' | 'nothing' | 'events' | 'new_recording'} liveNeed
 * @property {(lines: string) => void} liveAppend
 * @property {(clock: string, servers: object[]) => void} liveServers
 * @property {(problem: string) => void} liveReconnecting
 * @property {(reason: string) => void} liveEnd
 */

const kStatusPrefix = '{"status":';
const kSilenceMs = 3000;  // A watcher sends four status lines a second.
const kRetryMs = 500;
const kFrameMs = 80;
const kSayMs = 6000;

/**
 * Requests `url` and calls `onLines` with each batch of whole lines, until the stream ends, stalls or is aborted.
 * @param {string} url
 * @param {AbortController} connection
 * @param {(lines: string[]) => void} onLines
 * @returns {Promise<string>} why it ended, as a sentence
 */
async function readLines(url, connection, onLines) {
  let timer = setTimeout(() => connection.abort(), kSilenceMs);
  try {
    const response = await fetch(url, {signal: connection.signal, cache: 'no-store', credentials: 'omit'});
    if (!response.ok || !response.body) return `The server refused: ${(await response.text()).trim()}.`;
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    for (let partial = '', chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      clearTimeout(timer);
      const lines = (partial + chunk.value).split('\n');
      partial = lines.pop() ?? '';
      onLines(lines);
      timer = setTimeout(() => connection.abort(), kSilenceMs);
    }
  } catch (error) {
    // These two are how fetch reports a broken and an aborted connection.
    if (!(error instanceof TypeError || error instanceof DOMException)) throw error;
  } finally {
    clearTimeout(timer);
    connection.abort();
  }
  return 'No server can be reached.';
}

/** @param {number} utcUs */
function timeOfDay(utcUs) {
  return new Date(utcUs / 1000).toLocaleTimeString('en-GB');
}

/**
 * Shows the cluster in the lab until the user opens something else there. Call `afterFrame` after each frame.
 * @param {LiveApp} app
 * @param {() => void} wake requests a frame
 * @returns {{afterFrame: () => void}}
 */
export function watchCluster(app, wake) {
  const ownUrl = new URL('/live', location.href).href;
  const token = takeToken();
  const urls = new Set([ownUrl]);
  /** @type {Map<number, string>} The data directory of each server in the recording. */
  const directories = new Map();
  let opened = false;
  let connection = new AbortController();
  /** @type {ReturnType<LiveApp['liveNeed']>} What the present connection is for. */
  let purpose = 'new_recording';
  /** @type {ReturnType<typeof setTimeout> | null} */
  let frameTimer = null;
  let wasHeard = false;  // over the present connection

  const need = () => (opened ? app.liveNeed() : 'new_recording');

  function wakeSoon() {
    frameTimer ||= setTimeout(() => {
      frameTimer = null;
      wake();
    }, kFrameMs);
  }

  /** @param {string} problem */
  function reportProblem(problem) {
    if (opened) app.liveReconnecting(problem);
    else say(`The live view is waiting for the cluster. ${problem}`, kSayMs);
    wakeSoon();
  }

  /** @param {{utc_us: number, servers: ServerStatus[]}} status */
  function takeStatus({utc_us: utcUs, servers}) {
    for (const {id, page, directory} of servers) {
      // The token is valid only here, and must not go to another program.
      if (page && !token) urls.add(`http://127.0.0.1:${page}/live`);
      if (!directory) continue;
      // The same ports may now belong to a new cluster, whose terms and logs would contradict the recording.
      if (purpose === 'events' && (directories.get(id) ?? directory) !== directory) app.liveEnd('Another cluster has taken the place of this one.');
      directories.set(id, directory);
    }
    const watched = servers.filter(({problem}) => !problem);
    if (watched.length === 0 && servers.length > 0) return reportProblem(`No server can be watched. ${servers[0].at}: ${servers[0].problem}.`);
    if (watched.length === 0) return;
    wasHeard = true;
    if (servers.some((server) => server.problem_id === 'new_data_directory')) app.liveEnd('Another cluster has taken the place of this one.');
    const known = servers.filter(({id}) => id > 0).sort((a, b) => a.id - b.id);
    app.liveServers(timeOfDay(utcUs), known.map((server) => ({role: '', lag_us: 0, disk_write_us: 0, ...server})));
  }

  /** @param {string} header */
  function begin(header) {
    const problem = app.liveOpen(header);
    if (problem) throw new Error(problem);
    if (opened) say('The live view has started a new recording.', kSayMs);
    opened = true;
    purpose = 'events';
  }

  /** @param {string[]} lines */
  function takeLines(lines) {
    let events = '';
    const flush = () => {
      if (events) app.liveAppend(events);
      events = '';
    };
    for (const line of lines) {
      if (line.startsWith(kStatusPrefix)) {
        flush();
        takeStatus(JSON.parse(line).status);
      } else if (purpose === 'new_recording') {
        begin(`${line}\n`);
      } else {
        events += `${line}\n`;
      }
    }
    flush();
    wakeSoon();
    dropUnwantedConnection();
  }

  function dropUnwantedConnection() {
    if (need() !== purpose) connection.abort();
  }

  async function run() {
    for (let attempt = 0, failures = 0; (purpose = need()) !== 'closed';) {
      if (purpose === 'nothing') {
        await new Promise((resolve) => setTimeout(resolve, kFrameMs));
        continue;
      }
      if (purpose === 'new_recording') directories.clear();
      connection = new AbortController();
      wasHeard = false;
      const url = [...urls][attempt % urls.size];
      const secret = token ? `&token=${encodeURIComponent(token)}` : '';
      const problem = await readLines(`${url}?status${purpose === 'events' ? '&continue' : ''}${secret}`, connection, takeLines);
      if (need() !== purpose) continue;
      reportProblem(problem);
      // The other servers are tried at once, because the election that follows a crash is what the user has come to see.
      failures = wasHeard ? 0 : failures + 1;
      attempt += 1;
      if (failures >= urls.size || urls.size === 1) await new Promise((resolve) => setTimeout(resolve, kRetryMs));
    }
  }

  run().catch((error) => say(`The live view has stopped. ${error.message}`, 10 * kSayMs));
  return {afterFrame: dropUnwantedConnection};
}
