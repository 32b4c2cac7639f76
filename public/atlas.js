// The partition atlas's page. The address's query holds the reader's choices, so every view can be linked to.
import {describeFault, kOutcomes, loadAtlas} from './atlas-data.js';
import {element, kPaperTitles, kProtocolCodes, networkCard, networkDetail, outcomeMark} from './atlas-views.js';
import {changeUrl} from './attempt.js';

/** @typedef {import('./atlas-data.js').Atlas} Atlas */
/** @typedef {import('./atlas-data.js').Network} Network */

/** @param {string} id */
const part = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
/** @param {string} id */
const menu = (id) => /** @type {HTMLSelectElement} */ (part(id));
const kMenus = ['servers', 'family', 'stalls', 'spares', 'threshold'];
const choices = () => Object.fromEntries(kMenus.map((id) => [id, menu(id).value]));

/** @param {Network} network */
const isChosen = ({servers, family}) => servers === Number(menu('servers').value) && family === menu('family').value;

/** @param {Network} network */
function groupName({servers, family}) {
  return `${servers} servers, ${[...menu('family').options].find(({value}) => value === family)?.text.toLowerCase()}`;
}

/**
 * @param {Network} network
 * @param {string} text
 * @param {Record<string, string>} filter
 */
function linkToNetwork({servers, family, fault}, text, filter = {}) {
  return element('a', {href: `?${new URLSearchParams({...filter, servers: String(servers), family, fault})}`}, text);
}

/**
 * @param {Atlas} atlas
 * @param {Network[]} networks
 */
function describeScope({seeds}, networks) {
  const {servers, family} = networks[0];
  const count = networks.length;
  const hopeless = networks.filter(({quorum}) => !quorum).length;
  let scope = `All ${count} ways to cut links among ${servers} servers while A leads${family === 'lagging' ? ' and B lags' : ''}, up to renaming.`;
  if (family === 'unreliable') scope = `${count} chosen cases: one link of the leader, all links of a follower, or all links of the leader.`;
  if (family === 'one-way' && servers > 3) {
    scope = `All ${count} ways to cut ${servers === 5 ? 'at most four ' : ''}directions of links among ${servers} servers while A leads, ` +
      'up to renaming, that leave some server with a majority.';
  }
  if (family === 'one-way' && servers === 5) scope += ' For any number of cuts, choose the random sample.';
  if (family === 'sample') {
    scope = `${count} networks, drawn at random from all ways to cut directions of links among ${servers} servers that leave some server ` +
      'with a majority, up to renaming. As percentages, the totals are within 6 points of those for all such networks (95% confidence).';
  }
  const omitted = hopeless > 0 ? ` The totals leave out the ${hopeless} in which no server reaches a majority.` : '';
  return `${scope}${omitted} Each result is the worst of ${seeds} seeds. Unstable means that leaders keep changing.`;
}

/**
 * Shows each protocol's totals and its smallest defeats.
 * @param {Atlas} atlas
 * @param {Network[]} networks those with a quorum, the fewest cuts first
 */
function showTotals({protocols}, networks) {
  part('totals').replaceChildren();
  part('defeats').replaceChildren();
  protocols.forEach(({id, name}, protocol) => {
    const bar = element('svg', {'class': 'bar', 'viewBox': `0 0 ${networks.length} 1`, 'preserveAspectRatio': 'none', 'aria-hidden': 'true'});
    const totals = element('li', {}, element('b', {}, element('kbd', {}, kProtocolCodes[id]), ` ${name}`), bar);
    const defeats = element('li', {}, element('b', {}, `${name}.`));
    ['recover', 'unstable', 'stuck', 'unsafe'].forEach((word, outcome) => {
      const found = networks.filter(({results}) => results[protocol].outcome === outcome);
      const x = networks.filter(({results}) => results[protocol].outcome < outcome).length;
      bar.append(element('rect', {class: kOutcomes[outcome].id, x, width: found.length, height: 1}));
      if (found.length > 0 || outcome < 3) totals.append(element('span', {}, outcomeMark(outcome), ' ', element('b', {}, `${found.length}`), ` ${word}`));
      if (found.length > 0 && outcome > 0) defeats.append(` ${kOutcomes[outcome].name}: `, linkToNetwork(found[0], describeFault(found[0])), '.');
    });
    if (defeats.childNodes.length === 1) defeats.append(' None of these defeats it.');
    part('totals').append(totals);
    part('defeats').append(defeats);
  });
}

/**
 * @param {Atlas} atlas
 * @param {Network} [network] none closes the details
 */
function select(atlas, network) {
  const cards = [...part('networks').querySelectorAll('button')];
  for (const other of cards) other.removeAttribute('aria-current');
  changeUrl(`?${new URLSearchParams({...choices(), ...network && {fault: network.fault}})}${location.hash}`);
  part('detail').classList.toggle('empty', !network);
  if (!network) return part('detail').replaceChildren('Choose a network to see its results and to open its runs.');
  const card = cards.find(({dataset}) => dataset.fault === network.fault);
  card?.setAttribute('aria-current', 'true');
  const close = element('button', {type: 'button'}, 'Close');
  close.addEventListener('click', () => {
    select(atlas);
    card?.focus();
  });
  part('detail').replaceChildren(close, ...networkDetail(atlas, network));
  part('detail').focus({preventScroll: true});
}

/** @param {Atlas} atlas */
function showNetworks(atlas) {
  // Only the largest cluster has a sample. The smaller ones have all their one-way networks.
  const hasSample = menu('servers').value === '5';
  if (!hasSample && menu('family').value === 'sample') menu('family').value = 'one-way';
  for (const option of menu('family').options) option.disabled = option.value === 'sample' && !hasSample;
  const networks = atlas.networks.filter(isChosen);
  part('scope').textContent = describeScope(atlas, networks);
  showTotals(atlas, networks.filter(({quorum}) => quorum));

  const [stalled, spared] = ['stalls', 'spares'].map((id) => menu(id).selectedIndex - 1);
  const threshold = Number(menu('threshold').value);
  /** @param {Network} network */
  const matches = ({results}) => (stalled < 0 || results[stalled].outcome >= threshold) && (spared < 0 || results[spared].outcome < threshold);
  /** @param {Network[]} some */
  const grid = (some) => element('div', {class: 'grid'}, ...some.map((network) => {
    const card = networkCard(atlas, network);
    card.addEventListener('click', () => select(atlas, network));
    return card;
  }));
  const others = networks.filter((network) => !matches(network));
  part('networks').replaceChildren(grid(networks.filter(matches)));
  if (others.length > 0) part('networks').append(element('h2', {}, 'Networks that do not match'), grid(others));

  part('matches').replaceChildren();
  if (stalled < 0 && spared < 0) return;
  part('matches').append(element('b', {}, `Matching networks: ${networks.length - others.length} of ${networks.length}.`));
  if (others.length < networks.length) return;
  const elsewhere = atlas.networks.filter(matches);
  [...new Set(elsewhere.map(groupName))].forEach((name, i) => {
    const group = elsewhere.filter((network) => groupName(network) === name);
    part('matches').append(i === 0 ? ' There are matches with ' : ' · ', linkToNetwork(group[0], `${name} (${group.length})`, choices()));
  });
}

/** @param {Atlas} atlas */
function showPaper({protocols, networks}) {
  for (const network of networks) {
    if (!network.paper || network.family === 'one-way') continue;
    const claims = network.paper.claims.flatMap((claim, protocol) => {
      if (!claim) return [];
      const {outcome} = network.results[protocol];
      const comparison = (outcome === 0) === claim.recovers ? 'This agrees with the paper.'
        : `The paper says that it ${claim.recovers ? 'recovers' : 'need not recover'}. ${claim.difference}`;
      return element('li', {}, outcomeMark(outcome), ` ${protocols[protocol].name}: ${kOutcomes[outcome].name}. ${comparison}`);
    });
    part('scenarios-of-paper').append(element('li', {}, linkToNetwork(network, kPaperTitles[network.paper.script]), element('ul', {}, ...claims)));
  }
}

/**
 * Lists the networks in which another protocol has a better outcome than the first, OmniPaxos.
 * @param {Atlas} atlas
 */
function showLosses({protocols, networks}) {
  for (const network of networks) {
    const {outcome} = network.results[0];
    const better = protocols.filter((_, protocol) => network.results[protocol].outcome < outcome).map(({name}) => name);
    if (better.length === 0) continue;
    part('losses').append(element('li', {}, linkToNetwork(network, `${network.family === 'unreliable' ? `${network.servers} servers` : groupName(network)}: ${describeFault(network)}`),
      `. ${kOutcomes[outcome].name}, unlike with ${better.join('; ')}.`));
  }
}

/** @param {Atlas} atlas */
function start(atlas) {
  for (const id of ['stalls', 'spares']) menu(id).append(...atlas.protocols.map((protocol) => new Option(protocol.name, protocol.id)));
  const query = new URLSearchParams(location.search);
  for (const id of kMenus) {
    for (const option of menu(id).options) option.selected ||= option.value === query.get(id);
    menu(id).addEventListener('change', () => {
      showNetworks(atlas);
      select(atlas);
    });
  }
  showNetworks(atlas);
  showPaper(atlas);
  showLosses(atlas);
  select(atlas, atlas.networks.find((network) => isChosen(network) && network.fault === query.get('fault')));
}

loadAtlas().then(start, (error) => {
  part('scope').textContent = `The atlas could not be loaded. ${error.message}`;
});
