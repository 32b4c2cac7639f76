// Keeps the user's work across a reload, and across a slide show's unloading of its frames. The address names only the run
// in front, and only while it is paused, so the lab's run, the editor's draft, the lesson and Solve's texts are also stored for this tab.
import {kLinkVersion, kReleasedEdition} from './link.js';

const kMark = 'paxoscope ';
const kFormat = 2;
const kMostCharacters = 2 * 1024 * 1024;
const kFramed = window.parent !== window;
// Any of these may lead to another screen, after which the present one can no longer be read.
const kInputEvents = ['pointerdown', 'keydown', 'click', 'drop', 'hashchange', 'message'];

/**
 * A frame without a name keeps it as its name, which needs no storage and is nobody else's. Where the page around has given it
 * one, that must stay, and names what is kept for this tab. A tab's own name is not used, because the next site could read it.
 */
function shelf() {
  if (kFramed && (window.name === '' || window.name.startsWith(kMark))) {
    return {read: () => window.name.slice(kMark.length), write: (text) => { window.name = kMark + text; }};
  }
  const key = kFramed ? `${kMark}${window.name}` : 'paxoscope-tab';
  return {read: () => sessionStorage.getItem(key), write: (text) => sessionStorage.setItem(key, text)};
}

const arrival = () => performance.getEntriesByType('navigation')[0]?.type;

/** Returns what was stored for this tab, or null. A link that is opened afresh in a tab starts afresh. */
function readKept(storage) {
  if (!kFramed && arrival() === 'navigate') return null;
  try {
    const kept = JSON.parse(storage.read() || 'null');
    return kept?.format === kFormat && Array.isArray(kept.addresses) ? kept : null;
  } catch {
    return null;  // denied, or not ours
  }
}

/**
 * The page can still write a new address after a reload of the previous one has begun, so that one counts too.
 * @param {{addresses: string[], replaced: ?string}} kept
 */
const isForThisAddress = (kept) => kept.addresses.includes(location.href) || (arrival() === 'reload' && kept.replaced === location.href);

/**
 * Returns the link that opens the lesson in front at its beginning, as encodeLink() takes it. It is null while the editor's
 * draft is being tried, because a draft has no link until it is shared.
 */
export function lessonLink(simulation, app) {
  // A task may run another protocol than its lesson, so the lesson's own options take precedence over those of the run.
  const {scenario, protocol, seed, off, servers} = {...simulation.position(), ...app.standing()};
  // A link without actions or an event number opens the current edition, so only the released one needs naming.
  const edition = simulation.edition() === kReleasedEdition ? kReleasedEdition : 0;
  return scenario ? {scenario, protocol, seed, off, servers, edition, source: simulation.ownSource()} : null;
}

/**
 * Stores the user's work whenever the page is hidden or unloaded. `simulation` and `app` are the page's. Returns a function
 * for address.follow(), which restores the stored work and resolves to whether that included the screen in front.
 */
export function keepWhenUnloaded(simulation, app) {
  const storage = shelf();
  const stored = readKept(storage);
  if (typeof stored?.solve === 'string') app.recallSolve(stored.solve);
  const kept = stored && isForThisAddress(stored) ? stored : null;
  const firstAddress = kept?.addresses[0] ?? location.href;  // A frame is loaded again from this one.
  const links = {lab: null, lesson: null, exam: null, assignment: null};

  /** Updates the link of the screen in front, and returns its key in `links`. */
  function noteFront() {
    const version = kLinkVersion;
    if (app.showsLecture()) return null;  // Its address has its place.
    const assignment = app.assignment();
    if (assignment) {
      const [scenario, protocol = ''] = assignment.path.split('/');
      links.assignment = {version, scenario, protocol};
      return 'assignment';
    }
    if (app.examId()) {
      links.exam = {version, scenario: app.examId(), memo: app.standing().memo};
      return 'exam';
    }
    if (app.teaching()) {
      const link = lessonLink(simulation, app);
      if (link) links.lesson = {...link, version, at: 0, step: app.lessonStep(), memo: app.standing().memo};
      return link ? 'lesson' : 'lab';
    }
    const place = simulation.place();
    if (place) links.lab = {...place, version, runMemo: app.runMemo(), isCopy: app.worksOnCopy()};
    return place ? 'lab' : null;
  }

  /** Returns false if typed text or answers could not be stored. */
  function store(showsAddress, replaced) {
    const shown = noteFront();
    const front = showsAddress() && !app.atHome() && !app.atWork() && !app.questionLink() && !app.sweepLink() ? shown : null;
    const addresses = [kFramed ? firstAddress : location.href, location.href];
    const solve = app.solveMemo();
    const text = JSON.stringify({format: kFormat, addresses, replaced, front, links, solve});
    try {
      storage.write(text.length <= kMostCharacters ? text : '');
      if (text.length <= kMostCharacters) return true;
    } catch {
      // Storage is denied or full, so only the address survives.
    }
    return !solve && front !== 'exam';
  }

  async function restore(open) {
    const {lab, lesson} = kept.links;
    // The saved progress covers a built-in lesson that is not in front.
    const ownLesson = typeof lesson?.source === 'string' ? lesson : null;
    Object.assign(links, {lab, lesson: ownLesson});
    // Opening a moment in the lab also moves the lesson behind it, to the link's step.
    const all = {...kept.links, lab: lab && {...lab, step: lab.at ? lesson?.step : 0}};
    for (const key of ['lab', 'lesson']) {
      if (key !== kept.front && links[key]) await open(all[key]).catch(() => {});
    }
    if (!all[kept.front]) return false;
    await open(all[kept.front]);
    return true;
  }

  return async ({open, showsAddress, replacedAddress}) => {
    const restored = kept !== null && await restore(open).catch(() => false);
    // Not before, or a second reload would replace the stored work by the part that has been restored so far.
    for (const type of kInputEvents) window.addEventListener(type, noteFront, {capture: true, passive: true});
    window.addEventListener('pagehide', () => store(showsAddress, replacedAddress()));
    window.addEventListener('beforeunload', (event) => {
      if (!kFramed && !store(showsAddress, replacedAddress())) event.preventDefault();
    });
    // Phones discard a background tab without a pagehide event.
    document.addEventListener('visibilitychange', () => document.hidden && store(showsAddress, replacedAddress()));
    return restored;
  };
}
