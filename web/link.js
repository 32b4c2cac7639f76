// Permalinks: #v1/<scenario>/<protocol>?seed=…&at=<event>&step=<of a lesson>&off=<switches>&n=<servers>&d=<journal>, and #v1/~/<protocol>?…&s=<source>
// for a scenario of one's own. Of two runs side by side &right=<protocol>&rseed=…&roff=<switches> say what stands on the right.
// They carry inputs only, never state, and are read as text from a stranger.

/** Own scenarios may be this long (bytes), before and after inflating. */
export const kMaxSourceBytes = 256 * 1024;
/** The number in `#v1/`. Whatever changes a run raises it, here and in core/lab/engine/run/run_inputs.h. */
export const kLinkVersion = 1;
export const kLinkStart = `#v${kLinkVersion}/`;
/** The editions of a built-in scenario, as a link's `e` names them. A scenario has two only if scenarios/released/ has a copy of it. */
export const kReleasedEdition = 1;
export const kCurrentEdition = 2;
/** The values of a link's `view`, in the order of Subject. core/lab/engine/link/link.h has the same list. */
export const kViewNames = ['election', 'leader-change', 'logs', 'futures', 'reconfiguration'];
const kOwn = '~';
const kNewerLink = 'This link was made by a newer version of Paxoscope. To update, close any other Paxoscope tabs and reload the page.';

/**
 * Returns whether a link means the released edition of its built-in scenario. Actions and event numbers fit only the text for which
 * they were recorded, so a link that has either, but names no edition, means the released one.
 * @param {{edition?: number, at?: number, journal?: string}} link
 * @returns {boolean}
 */
export function meansReleased({edition, at, journal}) {
  return edition ? edition === kReleasedEdition : Boolean(at || journal);
}

/**
 * Returns a journal that names its edition in its first line. An empty journal of the current edition stays empty, because that is
 * what an empty journal means.
 * @param {string} actions
 * @param {number} edition 0 if the scenario has only one
 * @returns {string}
 */
export function markJournal(actions, edition) {
  return edition === kReleasedEdition || (edition && actions) ? `# edition ${edition}\n${actions}` : actions;
}

/**
 * Undoes markJournal(). The edition is 0 if the journal names none.
 * @param {unknown} journal
 * @returns {{edition: number, actions: string}}
 */
export function splitJournal(journal) {
  const text = typeof journal === 'string' ? journal : '';
  const [mark = '', number = 0] = /^# edition ([1-9]\d*)(?:\n|$)/.exec(text) ?? [];
  if (Number(number) > kCurrentEdition) throw new Error('This journal was made by a newer version of Paxoscope. Upgrade to replay it.');
  return {edition: Number(number), actions: text.slice(mark.length)};
}

function toBase64Url(bytes) {
  let binary = '';
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

function fromBase64Url(text) {
  if (!/^[A-Za-z0-9_-]*$/.test(text)) throw new Error('The link is damaged: its data is not base64url.');
  try {
    return Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (char) => char.charCodeAt(0));
  } catch {
    throw new Error('The link is damaged: its data is truncated. Check that you copied the whole link.');
  }
}

/** Thrown for a link whose scenario unpacks to more than the limit. */
class TooLongError extends Error {}

async function pump(bytes, stream, limit) {
  const parts = [];
  let length = 0;
  for await (const part of readAll(new Blob([bytes]).stream().pipeThrough(stream))) {
    length += part.length;
    if (length > limit) throw new TooLongError(`The scenario in the link is longer than ${limit} bytes.`);
    parts.push(part);
  }
  return new Uint8Array(await new Blob(parts).arrayBuffer());
}

async function* readAll(stream) {
  const reader = stream.getReader();
  try {
    for (let part = await reader.read(); !part.done; part = await reader.read()) yield part.value;
  } finally {
    reader.cancel().catch(() => {});
  }
}

/** The hash (with `#`) for {scenario, protocol, seed, at, step, view, follow, edition, off, servers, right, rightSeed, rightOff, journal, source, version}. */
export async function encodeLink({scenario, protocol, seed, at, step, view, follow, edition, off, servers, right, rightSeed, rightOff, journal, source,
  version = kLinkVersion}) {
  // A link names its edition in `e`, not in its journal.
  const {edition: marked, actions} = splitJournal(journal);
  edition ||= marked;
  const query = new URLSearchParams();
  if (seed !== undefined && seed !== '') query.set('seed', seed);
  if (at) query.set('at', at);
  if (step) query.set('step', step);
  if (view) query.set('view', view);
  if (follow) query.set('follow', follow);
  if (edition && (source === null || source === undefined)) query.set('e', edition);
  if (off) query.set('off', off);
  if (servers) query.set('n', servers);
  if (right) query.set('right', right);
  if (rightSeed) query.set('rseed', rightSeed);
  if (rightOff) query.set('roff', rightOff);
  if (actions) query.set('d', toBase64Url(new TextEncoder().encode(actions)));
  if (source !== null && source !== undefined) {
    const packed = await pump(new TextEncoder().encode(source), new CompressionStream('deflate'), kMaxSourceBytes);
    query.set('s', toBase64Url(packed));
  }
  const name = source === null || source === undefined ? encodeURIComponent(scenario) : kOwn;
  const text = query.toString().replaceAll('%2C', ',');
  return `#v${version}/${name}/${encodeURIComponent(protocol)}${text ? `?${text}` : ''}`;
}

function wholeNumber(text, name) {
  if (!/^\d{1,15}$/.test(text)) throw new Error(`The link is damaged: '${name}' is not a whole number.`);
  return Number(text);
}

function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    throw new Error('The link is damaged: it contains a stray % sign.');
  }
}

/** Reads a hash. Null for an empty one; throws an Error with a sentence for a bad one. */
export async function decodeLink(hash) {
  const text = hash.replace(/^#/, '');
  if (!text) return null;
  const version = Number(/^v(\d{1,4})\//.exec(text)?.[1]);
  // The service worker may still show the build before; the next visit has the new one.
  if (version > kLinkVersion) throw new Error(kNewerLink);
  const match = /^v\d{1,4}\/([^/?]+)(?:\/([^/?]*))?(?:\?(.*))?$/s.exec(text);
  if (!match) throw new Error(`This link is not valid. It should look like ${kLinkStart}quorum-loss/omnipaxos?seed=1`);
  const query = new URLSearchParams(match[3] ?? '');
  const own = match[1] === kOwn;
  const link = {
    version,
    scenario: own ? null : decoded(match[1]),
    protocol: decoded(match[2] ?? ''),
    seed: query.get('seed') ?? '',
    at: query.has('at') ? wholeNumber(query.get('at'), 'at') : 0,
    step: query.has('step') ? wholeNumber(query.get('step'), 'step') : 0,
    edition: query.has('e') ? wholeNumber(query.get('e'), 'e') : 0,
    off: query.get('off') ?? '',
    servers: query.has('n') ? wholeNumber(query.get('n'), 'n') : 0,
    right: query.get('right') ?? '',
    rightSeed: query.get('rseed') ?? '',
    rightOff: query.get('roff') ?? '',
    journal: new TextDecoder().decode(fromBase64Url(query.get('d') ?? '')),
    source: null,
  };
  if (link.edition > kCurrentEdition) throw new Error(kNewerLink);
  if (query.has('view')) {
    link.view = query.get('view');
    if (!kViewNames.includes(link.view)) {
      throw new Error("The link is damaged: 'view' must be election, leader-change, logs, futures or reconfiguration.");
    }
  }
  if (query.has('follow')) {
    link.follow = query.get('follow');
    if (link.follow !== '0' && link.follow !== '1') throw new Error("The link is damaged: 'follow' must be 0 or 1.");
  }
  const {edition: marked, actions} = splitJournal(link.journal);
  link.edition ||= marked;
  link.journal = markJournal(actions, own ? 0 : link.edition);
  if (own) {
    const packed = fromBase64Url(query.get('s') ?? '');
    let source;
    try {
      source = await pump(packed, new DecompressionStream('deflate'), kMaxSourceBytes);
    } catch (error) {
      throw new Error(error instanceof TooLongError ? error.message
        : 'The link is damaged: its scenario cannot be unpacked.');
    }
    link.source = new TextDecoder().decode(source);
  }
  return link;
}
