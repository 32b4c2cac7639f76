// Reads what `paxoscope table --atlas` has measured, and links to its runs.
// @ts-expect-error The build copies web/link.js into the site.
import {encodeLink} from './link.js';

/**
 * One protocol on one network.
 * @typedef {object} Result
 * @property {number} outcome The worst of all seeds, as a position in kOutcomes.
 * @property {number} share How many seeds had that outcome.
 * @property {number | null} downtimeMs The median. It is null if most runs never recovered.
 * @property {number} leaderChanges The median.
 * @property {number} seed The first seed with the worst outcome.
 * @property {number} event That run's last event.
 *
 * @typedef {object} Network
 * @property {string} family
 * @property {number} servers
 * @property {string} fault An action, such as "cut A-B,C>D".
 * @property {boolean} quorum Whether some server has two-way links to a majority.
 * @property {string} steps The scenario's script.
 * @property {{script: string, claims: ({recovers: boolean, difference: string} | null)[]}} [paper]
 * @property {Result[]} results By protocol.
 *
 * @typedef {object} Atlas
 * @property {number} seeds
 * @property {{id: string, name: string}[]} protocols
 * @property {Record<number, {setup: string, namings: string[]}>} clusters By size. Each seed has a naming.
 * @property {Network[]} networks
 */

/** From best to worst, as in RunOutcome. Each shape is an SVG path in a square of 12 units. */
export const kOutcomes = [
  {id: 'recovers', name: 'Recovers', shape: 'M0 7l1.5-1.5L4 8l6.5-6.5L12 3l-8 8z'},
  {id: 'unstable', name: 'Leaders keep changing', shape: 'M6 0l6 12H0z'},
  {id: 'stuck', name: 'Stuck', shape: 'M0 0h12v12H0zM3 3v6h2V3zM7 3v6h2V3z'},
  {id: 'unsafe', name: 'Violates safety', shape: 'M0 2l2-2 4 4 4-4 2 2-4 4 4 4-2 2-4-4-4 4-2-2 4-4z'},
];

/** @returns {Promise<Atlas>} */
export async function loadAtlas() {
  const response = await fetch('atlas.jsonl');
  if (!response.ok) throw new Error(`The server answered with status ${response.status}.`);
  const [header, ...lines] = (await response.text()).trim().split('\n').map((line) => JSON.parse(line));
  /** @param {number[]} values */
  const readResult = ([outcome, share, downtimeMs, leaderChanges, seed, event]) => ({outcome, share, downtimeMs, leaderChanges, seed, event});
  return {...header, networks: lines.map((line) => ({...line, results: line.results.map(readResult)}))};
}

/** @param {Network} network */
export const serverNames = (network) => [...'ABCDE'.slice(0, network.servers)];

/**
 * @param {Network} network
 * @param {string} from
 * @param {string} to
 * @returns {'up' | 'cut' | 'unreliable'}
 */
export function linkState({fault}, from, to) {
  if (![`${from}-${to}`, `${to}-${from}`, `${from}>${to}`].some((link) => fault.includes(link))) return 'up';
  return fault.startsWith('cut') ? 'cut' : 'unreliable';
}

/**
 * Returns "Cut A–B, C→D", for example.
 * @param {Network} network
 */
export function describeFault({fault}) {
  if (!fault) return 'No link is cut';
  const [verb, list, amount] = fault.split(' ');
  const links = list.replaceAll(',', ', ').replaceAll('-', '–').replaceAll('>', '→');
  if (verb === 'flap') return `${links} flapping every ${parseInt(amount)} ms`;
  return verb === 'loss' ? `${amount} loss on ${links}` : `Cut ${links}`;
}

/**
 * Returns the lab's address for the end of a result's run.
 * @param {Atlas} atlas
 * @param {Network} network
 * @param {number} protocol its position
 */
export async function linkToRun(atlas, network, protocol) {
  const {seed, event} = network.results[protocol];
  const {setup, namings} = atlas.clusters[network.servers];
  const source = (setup + network.steps).replace(/[A-E]/g, (letter) => namings[seed - 1]['ABCDE'.indexOf(letter)]);
  const link = {protocol: atlas.protocols[protocol].id, seed, at: event, source};
  return `./${await encodeLink(link)}`;
}
