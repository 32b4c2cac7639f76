// A page that shows this one in a frame drives it by messages, hears where it stands, and gets the keys that mean nothing
// here. The messages are EmbedRequest, EmbedReply, EmbedNotice and EmbedKey in paxoscope.d.ts; a slide show of reveal.js gets
// keys as its own messages.

const kVersion = 1;
const kMostArguments = 2, kMostCharacters = 256 * 1024, kMostWaiting = 1000;
const kCalls = ['step', 'stepBack', 'runUntil', 'seek', 'runToEnd', 'perform', 'undo', 'observe', 'pending', 'violations',
  'pseudoCode', 'executedLines', 'lesson', 'summary', 'progress', 'story', 'position', 'permalink'];

/** Who may drive the page: its own origin, and those that the frame's address names, as ?parent=https://school.example */
function allowedOrigins() {
  return new Set([location.origin, ...new URLSearchParams(location.search).getAll('parent')]);
}

/** The origin of the page around this one, or '' where the browser does not say. */
function originAround() {
  if (location.ancestorOrigins) return location.ancestorOrigins[0] ?? '';
  return document.referrer && new URL(document.referrer).origin;
}

function checked(message) {
  if (message.paxoscope !== kVersion) throw new Error(`This page supports only version ${kVersion} of the embedding protocol.`);
  const given = message.arguments ?? [];
  if (!Array.isArray(given) || given.length > kMostArguments || JSON.stringify(given).length > kMostCharacters) {
    throw new Error(`'arguments' must be an array of at most ${kMostArguments} values and ${kMostCharacters} characters in total.`);
  }
  return given;
}

/** Whether the browser or a field has a use for a key that nobody prevented: to type, to press, to scroll a text. */
function isTaken(event) {
  if (event.defaultPrevented || event.isComposing || event.key === 'Tab') return true;
  if (event.ctrlKey || event.altKey || event.metaKey || event.target.matches('input')) return true;
  if (event.key === 'Enter' || event.key === ' ') return event.target.matches('a, button');
  return /^(Arrow|Page)/.test(event.key) && document.querySelector('#screen.text') !== null;
}

/**
 * Answers the page around this one, if there is one. `shown` settles when the first run is there; `open(hash)` shows
 * another; `wake()` draws it. Returns what says that a frame was drawn.
 */
export function answerParent(simulation, app, {shown, open, wake}) {
  const parent = window.parent;
  if (parent === window) return {afterFrame() {}};
  const allowed = allowedOrigins();
  let told = '';
  let hears = originAround();  // a browser that does not say: its first message does
  let last = shown;
  let waiting = 0;

  async function call(name, given) {
    if (name === 'open') return void await open(String(given[0] ?? ''));
    if (name === 'play') return void app.play(given[0] !== false);
    if (!kCalls.includes(name)) throw new Error(`There is no call named '${name}'.`);
    return simulation[name](...given);
  }

  async function answer({data, origin}) {
    const reply = {paxoscope: kVersion, id: data.id};
    try {
      reply.result = await call(data.call, checked(data));
    } catch (error) {
      reply.error = error.message;
    }
    --waiting;
    parent.postMessage(reply, origin);
    wake();
  }

  window.addEventListener('message', (event) => {
    const {data, origin} = event;
    if (event.source !== parent || !allowed.has(origin) || typeof data !== 'object' || data?.paxoscope === undefined) return;
    hears = origin;
    if (waiting === kMostWaiting) {
      return void parent.postMessage({paxoscope: kVersion, id: data.id, error: `Too many calls: ${waiting} are already waiting.`}, origin);
    }
    ++waiting;
    // One after the other: what follows an `open` is meant for the run that it shows.
    last = last.finally(() => answer(event));
  });
  window.addEventListener('keydown', (event) => {
    if (isTaken(event)) return;
    const {key, code, shiftKey, keyCode} = event;
    // A slide show goes on by its own keys, whoever has the keyboard. It need not be named: a key that means nothing here is no secret.
    if (!shiftKey) parent.postMessage(JSON.stringify({method: 'triggerKey', args: [keyCode]}), '*');
    if (!allowed.has(hears)) return;
    parent.postMessage({paxoscope: kVersion, notice: 'key', key, code, shiftKey}, hears);
  });

  return {
    /** Tells where the run stands when that has changed. */
    afterFrame() {
      const at = allowed.has(hears) && simulation.position();
      if (!at) return;
      const now = `${at.scenario} ${at.event} ${at.stateHash}`;
      if (now === told) return;
      parent.postMessage({paxoscope: kVersion, notice: told ? 'moved' : 'ready', position: at}, hears);
      told = now;
    },
  };
}
