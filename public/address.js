// The address says which run is shown and where it stands; opening an address shows that run.
import {attempt, changeUrl} from './attempt.js';
import {say} from './cards.js';
import {kSampleFailure, kServedFiles, openSampleFailure, openServedFiles} from './files.js';
import {lessonLink} from './keep.js';
import {decodeLink, encodeLink, kLinkStart, kLinkVersion, kViewNames, meansReleased} from './link.js';

/** Whether the page's address works only on this computer. */
export const kIsLoopback = /^((.+\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1\])$/.test(location.hostname);

const kSettleMs = 300;
const kBusyMs = 1000;  // How long the address may lag while frames are being drawn, as they are during a check.
const kStride = 20_000;
const kProgress = '#progress/';
const kSayMs = 8000;
// The hashes that open a section, in the order of ui::Section, which begins with the home screen.
const kSections = ['#home', '#course', '#lab', '#practice', '#reference', '#teachers', '#solve', '#work'];
const kQuestion = '#solve/';
/** @param {unknown} link */
const isQuestion = (link) => typeof link === 'string' && link.startsWith(kQuestion);
/** @param {unknown} link */
const isSweep = (link) => typeof link === 'string' && link.startsWith('#experiment/');
// An embedded page without a link opens the first lesson, so that its parent has a run to drive.
const kEmbedded = window.parent !== window;
const kOlderLink = 'This link was made by an older version of Paxoscope. The run may differ, and its actions are replayed only as far as they still apply.';

/**
 * Follows the hash, and writes it while the page rests (browsers limit how often it may change). `library` has the
 * scenarios.
 */
export function watchAddress(app, simulation, library, wake) {
  let timer = 0;
  let busyTimer = 0;  // Unlike `timer`, it is never put off.
  let known = location.hash;  // that was followed or written last; null while one is being opened
  let replaced = null;  // The URL that write() replaced last.
  let asked = 0;
  let restoring = null;  // A new address waits for the stored work, which would be lost if it were interrupted.
  let page = '';  // 'home', 'solve' or 'sweep' if the last frame showed that screen.

  /**
   * Opens what a link says, or the home screen for null. A link from keep.js also has the user's answers and draft. A caller that
   * had to unpack the link passes the number `mine` that it took before, so that a later request wins.
   */
  async function open(link, mine = ++asked) {
    if (mine !== asked) return;
    if (!link) return app.showHome();
    if (kSections.includes(link)) return app.showSection(kSections.indexOf(link));
    if (isQuestion(link) || isSweep(link)) {
      const reason = isSweep(link) ? app.openSweep(link) : app.openQuestion(link);
      if (reason) throw new Error(reason);
      return;
    }
    if (link === kServedFiles) return openServedFiles(app);
    if (link === kSampleFailure) return openSampleFailure(app, () => mine === asked);
    if (app.namesAssignment(link.scenario ?? '')) {
      // The student's moves stand where other links have the protocol.
      const reason = app.openAssignment(link.scenario, link.protocol);
      if (reason) throw new Error(reason);
      return;
    }
    if (app.isLectureText(link.source ?? '')) {
      await library.supplyTexts();
      const reason = mine === asked && app.openLecture(link.source, link.step ?? 0, link.at ?? 0);
      if (reason) throw new Error(reason);
      return;
    }
    const older = link.version < kLinkVersion;
    if (/^(exam|practice)-/.test(link.scenario ?? '')) {
      const reason = app.openExam(link.scenario);
      if (reason) throw new Error(reason);
      if (link.memo) app.recall(link.memo);
      if (older) say('This link was made by an older version of Paxoscope, so the questions may differ.', kSayMs);
      return;
    }
    const chosen = link.source !== null ? {id: '', toml: link.source} : await library.find(link.scenario, meansReleased(link));
    if (mine !== asked) return;  // something else was asked for meanwhile
    simulation.load(chosen.toml, {
      name: chosen.id, protocol: link.protocol, seed: link.seed, off: link.off, servers: link.servers,
      journal: link.journal, right: link.right, rightSeed: link.rightSeed, rightOff: link.rightOff, version: link.version,
    });
    // A lesson tells its own run, whichever that is by now.
    if (older && (link.at || !app.teaching())) say(kOlderLink, kSayMs);
    // A moment is one of the lesson's own run, not of the scene with which the lesson opens.
    if (link.step || link.at) app.goToStep(link.step || 1);
    if (link.memo) app.recall(link.memo);
    await goTo(link.at, mine);
    if (link.runMemo && mine === asked) app.recallRun(link.runMemo);
    if (kViewNames.includes(link.view) && mine === asked) app.showLabView(kViewNames.indexOf(link.view));
    if (link.follow && mine === asked) app.followStory(link.follow === '1');
    if (link.isCopy && mine === asked) app.workOnCopy();
  }

  /** In strides, so that a far moment does not hold the page up; events beyond the end are not there. */
  async function goTo(event, mine) {
    if (event === 0) return;  // a lesson begins where it likes
    for (let at = Math.min(kStride, event); simulation.seek(at) && at < event; at = Math.min(at + kStride, event)) {
      await new Promise((resolve) => setTimeout(resolve));
      if (mine !== asked) return;
    }
  }

  const plain = (scenario) => ({scenario, protocol: '', source: null, at: 0});

  /**
   * Returns what open() takes for a hash. Those that name a recording, a section, a question or a sweep stand for themselves.
   * @param {string} hash
   */
  const readHash = async (hash) => [kServedFiles, kSampleFailure, ...kSections].includes(hash) || isQuestion(hash) || isSweep(hash) ? hash : decodeLink(hash);

  async function show(readLink) {
    const mine = ++asked;
    try {
      await open(await readLink(), mine);
    } catch (error) {
      if (mine !== asked) return;
      // Behind the card the first scenario is there to go on with.
      if (!simulation.position() && !app.assignment() && library.first) await open(plain(library.first));
      app.showError(error.message);
    }
    wake();
  }

  /** What was done on another device is joined; the address is then as it would be without. */
  function takeProgress() {
    if (!location.hash.startsWith(kProgress)) return;
    say(`Progress imported. Lessons completed: ${app.takeProgress(location.hash)}.`, kSayMs);
    changeUrl(location.pathname + location.search);
  }

  /**
   * Handles Back or Forward from a page to the lesson, exam or run that is still open behind it. Opening its link again would drop
   * the answers, votes and draft. Resolves to whether `hash` names what is shown now.
   * @param {string} hash
   */
  async function returnTo(hash) {
    ++asked;
    return app.resumeScreen() && await currentHash() === hash;
  }

  /** `resume` is from keepWhenUnloaded(). If it restores the screen in front, that replaces what the address says. */
  async function follow(resume) {
    takeProgress();
    const {hash} = location;
    known = replaced = null;
    const isCurrent = () => hash === location.hash;  // Another address may come while the stored work is restored.
    if (resume) restoring = resume({open, showsAddress: () => known === location.hash, replacedAddress: () => replaced});
    if (resume ? await restoring : history.state && hash.startsWith(kLinkStart) && await returnTo(hash)) wake();
    else if (isCurrent()) await show(async () => await readHash(hash.startsWith(kProgress) ? '' : hash) ?? (kEmbedded ? plain(library.first) : null));
    if (isCurrent()) known = hash;
  }

  /** The hash of what is shown: empty on the home screen, null if there is nothing to write. */
  async function currentHash() {
    if (app.atHome()) return '';
    if (app.atWork()) return '#work';
    if (app.questionLink()) return app.questionLink();
    if (app.sweepLink()) return app.sweepLink();
    if (app.showsLecture()) return encodeLink(app.lectureLink());
    const assignment = app.assignment();
    if (assignment) return kLinkStart + assignment.path;
    const exam = app.examId();
    if ((app.playing() && !known?.startsWith('#solve') && !isSweep(known) && known !== '#work') || (!exam && !simulation.position())) return null;
    return (exam ? kLinkStart + exam : await (app.teaching() ? lessonAddress() : simulation.permalink())) || null;
  }

  async function write() {
    clearTimeout(busyTimer);
    busyTimer = 0;
    const knownBefore = known;
    const hash = await currentHash();
    // Packing takes time, so `hash` may describe what an earlier address showed.
    if (known !== knownBefore) return update();
    if (hash && hash === known && hash === location.hash && !history.state) changeUrl(location.href);  // See returnTo().
    // An address that has come meanwhile is still to be followed: writing over it would lose it.
    if (hash === null || hash === known || location.hash !== known) return;
    // Leaving or entering the home screen, Solve or a sweep is a step for the browser's Back button; moving within a run is not.
    const isStep = !kEmbedded && (hash === '' || known === '' || hash.startsWith('#solve') !== known.startsWith('#solve') ||
      isSweep(hash) !== isSweep(known));
    replaced = location.href;
    changeUrl(hash || location.pathname + location.search, isStep ? 'pushState' : 'replaceState');
    known = location.hash;
  }

  function update() {
    clearTimeout(timer);
    timer = setTimeout(write, kSettleMs);
  }

  /** Names no moment, so that it opens the lesson. A lesson of the user's own is carried in the address. */
  function lessonAddress() {
    const link = lessonLink(simulation, app);
    if (!link) return null;
    return encodeLink(link.source === null ? {scenario: link.scenario, protocol: link.protocol, edition: link.edition} : link);
  }

  // A hand-in that a teacher opens has no address, but it gets a history entry, so that Back returns to the table.
  let wasReviewing = false;
  function noteReview() {
    const isReviewing = app.reviewsHandIn();
    if (isReviewing && !wasReviewing && !kEmbedded && !history.state?.isReview) attempt(() => history.pushState({isReview: true}, ''));
    wasReviewing = isReviewing;
  }
  window.addEventListener('popstate', () => {
    if (!app.reviewsHandIn() || location.hash !== known) return;
    app.showSection(kSections.indexOf('#teachers'));
    wake();
  });

  window.addEventListener('hashchange', async () => {
    await restoring;
    await follow();
  });
  return {
    follow,
    /** Shows what a link's hash says, or throws an Error with the reason. */
    async openLink(hash) {
      const mine = ++asked;
      const link = await decodeLink(hash);
      if (!link) throw new Error(`The link is empty. A link must begin with ${kLinkStart}`);
      await open(link, mine);
      wake();
    },
    /** Opens a scenario of one's own. */
    openText: (toml) => show(() => ({...plain(''), source: toml})),
    /** Opens a scenario of the user's saved work. Like a link's, it is not checked as strictly as a file. */
    openStoredText: (toml) => show(() => ({...plain(''), source: toml, version: kLinkVersion})),
    /** Opens what a person chose: a scenario by id, as its file has it, or what a link says. */
    async openScenario(what) {
      // A recording never writes the address, so the sample is opened through it.
      if (what === kSampleFailure && !kEmbedded && location.hash !== what) location.hash = what;
      else await show(() => what.startsWith('#') ? readHash(what) : plain(what));
    },
    update,
    /** Keeps the address current while the page does not rest. A change of screen is written sooner than a move within a run. */
    afterFrame() {
      noteReview();
      const shown = app.atHome() ? 'home' : app.questionLink() ? 'solve' : app.sweepLink() ? 'sweep' : '';
      busyTimer ||= setTimeout(write, kBusyMs);
      if (page === shown) return;
      page = shown;
      update();
    },
  };
}
