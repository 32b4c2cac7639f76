// The atlas's pictures of one network: its card, and its results in detail.
import {describeFault, kOutcomes, linkState, linkToRun, serverNames} from './atlas-data.js';

/** @typedef {import('./atlas-data.js').Atlas} Atlas */
/** @typedef {import('./atlas-data.js').Network} Network */

/** @type {Record<string, string>} */
export const kProtocolCodes = {
  'omnipaxos': 'OP', 'omnipaxos-calm': 'OC', 'raft': 'R', 'raft-prevote': 'PV', 'raft-checkquorum': 'CQ', 'raft-both': 'PC',
  'multipaxos': 'MP', 'multipaxos-quiet': 'MQ', 'vr': 'VR',
};
/** @type {Record<string, string>} */
export const kPaperTitles = {'quorum-loss': 'Quorum loss', 'constrained': 'Constrained election', 'chained': 'Chained'};
const kSvgTags = ['svg', 'path', 'rect', 'text'];

/**
 * @param {string} tag of HTML or SVG
 * @param {Record<string, string | number>} attributes
 * @param {...(Node | string)} children
 */
export function element(tag, attributes, ...children) {
  const made = kSvgTags.includes(tag) ? document.createElementNS('http://www.w3.org/2000/svg', tag) : document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, String(value));
  made.append(...children);
  return made;
}

/** @param {number} outcome */
export function outcomeMark(outcome) {
  const {id, shape} = kOutcomes[outcome];
  return element('svg', {'class': `mark ${id}`, 'viewBox': '0 0 12 12', 'aria-hidden': 'true'}, element('path', {d: shape}));
}

/** @param {Network} network */
function networkPicture(network) {
  const servers = serverNames(network).map((name, i) => {
    const angle = 2 * Math.PI * i / network.servers;
    return {name, x: 65 + 50 * Math.sin(angle), y: 52 - 39 * Math.cos(angle)};
  });
  const picture = element('svg', {'class': 'network', 'viewBox': '0 0 130 104', 'aria-hidden': 'true'});
  for (const from of servers) {
    for (const to of servers) {
      const state = linkState(network, from.name, to.name);
      const isOneWay = linkState(network, to.name, from.name) === 'cut';
      if (state === 'cut' || (!isOneWay && from.name >= to.name)) continue;
      picture.append(element('path', {class: state, d: `M${from.x} ${from.y}L${to.x} ${to.y}`}));
      if (!isOneWay) continue;
      const degrees = Math.atan2(to.y - from.y, to.x - from.x) * 180 / Math.PI;
      picture.append(element('path', {d: 'M-14 0l-8 3v-6z', transform: `translate(${to.x} ${to.y}) rotate(${degrees})`}));
    }
  }
  for (const {name, x, y} of servers) {
    const rx = name === 'B' && network.family === 'lagging' ? 1 : 10;
    picture.append(element('rect', {class: name === 'A' ? 'leader' : 'follower', x: x - 10, y: y - 10, width: 20, height: 20, rx}),
      element('text', {x, y: y + 4}, name));
  }
  return picture;
}

/**
 * @param {Atlas} atlas
 * @param {Network} network
 */
export function networkCard({protocols}, network) {
  const caption = network.paper ? `Paper: ${kPaperTitles[network.paper.script]}` : network.quorum ? '' : 'No quorum';
  const outcomes = network.results.map(({outcome}, i) => `${protocols[i].name}: ${kOutcomes[outcome].name}`);
  const marks = network.results.map(({outcome}, i) => element('span', {title: outcomes[i]}, outcomeMark(outcome), kProtocolCodes[protocols[i].id]));
  const label = [caption, describeFault(network), ...outcomes].filter(Boolean).join('. ');
  return element('button', {'type': 'button', 'aria-label': label, 'data-fault': network.fault}, networkPicture(network),
    element('span', {'class': 'marks', 'aria-hidden': 'true'}, ...marks),
    element('small', {}, network.family === 'unreliable' ? describeFault(network) : caption));
}

/** @param {Network} network */
function describeQuorums(network) {
  const names = serverNames(network);
  const connected = names.filter((hub) =>
    2 * names.filter((peer) => linkState(network, hub, peer) !== 'cut' && linkState(network, peer, hub) !== 'cut').length > names.length);
  const subject = connected.length === names.length ? 'Every server reaches' : connected.length === 0 ? 'No server reaches'
    : `Only ${new Intl.ListFormat('en-GB').format(connected)} ${connected.length === 1 ? 'reaches' : 'reach'}`;
  return `${subject} a majority.${network.family === 'lagging' ? ' B has missed the latest write.' : ' Logs may differ by the writes that are in flight.'}`;
}

/**
 * @param {Atlas} atlas
 * @param {Network} network
 * @param {number} protocol its position
 */
function resultItem(atlas, network, protocol) {
  const {outcome, share, downtimeMs, leaderChanges, seed} = network.results[protocol];
  const link = element('a', {}, atlas.protocols[protocol].name);
  linkToRun(atlas, network, protocol).then((address) => link.setAttribute('href', address));
  const notes = [`In ${share} of ${atlas.seeds} seeds. Median of all: ${downtimeMs === null ? 'still down' : `down ${downtimeMs} ms`}, ` +
    `${leaderChanges} leader change${leaderChanges === 1 ? '' : 's'}.`];
  const {namings} = atlas.clusters[network.servers];
  const renamed = [...namings[0]].flatMap((name, i) => name === namings[seed - 1][i] ? [] : `${name} as ${namings[seed - 1][i]}`);
  if (renamed.length > 0) notes.push(`This seed shuffles the names, so the lab shows ${renamed.join(', ')}.`);
  return element('li', {}, link, element('b', {class: kOutcomes[outcome].id}, outcomeMark(outcome), ` ${kOutcomes[outcome].name}`),
    element('small', {}, notes.join(' ')));
}

/**
 * @param {Atlas} atlas
 * @param {Network} network
 */
export function networkDetail(atlas, network) {
  return [
    element('h2', {}, describeFault(network)),
    networkPicture(network),
    element('p', {}, describeQuorums(network)),
    element('p', {class: 'hint'}, 'A protocol\'s name opens its run in the lab. There, click the verdict beside "Safe" to see the reason.'),
    element('ul', {}, ...network.results.map((_, protocol) => resultItem(atlas, network, protocol))),
  ];
}
