// The page in a course system, from a file that scorm-file.js made: it opens the one lesson or exam that the file is for, and tells
// how far a person is and how well they did (SCORM 1.2, Run-Time Environment, section 3).
import {changeUrl} from './attempt.js';
import {say} from './cards.js';

const kMostFrames = 20;
const kSayMs = 10_000;
const kLostCodeSayMs = 60_000;
const kMaxFieldLength = 4096;  // SCORM 1.2 limits cmi.suspend_data and cmi.comments to this many characters.
const kEnded = ['passed', 'failed', 'completed'];

/** The course system's object, which it puts into a frame around this one or into the window that opened this one. */
function findApi(from) {
  for (let place = from, i = 0; place && i < kMostFrames; place = place.parent, ++i) {
    try {
      if (place.API) return place.API;
    } catch {
      // A page of another site: the next one out may still be the course system's.
    }
    if (place.parent === place) break;
  }
  return null;
}

/** Hours, minutes and seconds, as SCORM wants them. */
function duration(ms) {
  const two = (number) => String(Math.floor(number)).padStart(2, '0');
  return `${two(ms / 3_600_000).padStart(4, '0')}:${two(ms / 60_000 % 60)}:${two(ms / 1000 % 60)}`;
}

/**
 * Returns the pass mark in per cent, or NaN if there is none, as for a lesson. The LMS's mastery score comes first, because a teacher
 * may have changed it there. SCORM 1.2 makes that element optional, so the package carries its own pass mark too.
 * @param {unknown} masteryScore
 * @param {string | undefined} packaged
 * @returns {number}
 */
function choosePassMark(masteryScore, packaged) {
  const fromLms = parseFloat(String(masteryScore));
  return fromLms >= 0 && fromLms <= 100 ? fromLms : parseFloat(packaged ?? '');
}

/**
 * @typedef {object} Lms
 * @property {(name: string) => string} get
 * @property {(name: string, value: string | number) => boolean} set returns whether the LMS accepted the value
 * @property {() => void} commit
 */

/**
 * Puts a hand-in code into cmi.comments, and returns whether the LMS has it. Some LMSs replace the field. Others append to it, and
 * may cut off what exceeds the limit without reporting an error.
 * @param {Lms} lms
 * @param {string} code
 * @returns {boolean}
 */
function storeHandIn({get, set}, code) {
  const earlier = String(get('comments'));
  // The last code in the field is the one that counts.
  if (earlier.trimEnd().endsWith(code)) return true;
  if (code.length >= kMaxFieldLength || !set('comments', `${code} `)) return false;
  return earlier.length + code.length < kMaxFieldLength || String(get('comments')).trimEnd().endsWith(code);
}

/**
 * Returns a function that saves an assignment's moves, and reports its result once it has been handed in.
 * @param {{assignment: () => ?{code: string, handedIn: string, reached: boolean}}} app
 * @param {Lms} lms
 * @returns {() => void}
 */
function assignmentReporter(app, lms) {
  const {get, set, commit} = lms;
  let saved = '';
  let reported = '';
  return () => {
    const {code, handedIn, reached} = app.assignment() ?? {};
    if (!code || (code === saved && handedIn === reported)) return;
    if (code.length <= kMaxFieldLength) set('suspend_data', code);
    else if (saved.length <= kMaxFieldLength) say('The LMS cannot store this many moves. Hand in and save your code before you leave.', kSayMs);
    // A student who has passed can keep experimenting without losing the pass.
    if (handedIn && handedIn !== reported && (reached || get('core.lesson_status') !== 'passed')) {
      set('core.score.min', 0);
      set('core.score.max', 100);
      set('core.score.raw', reached ? 100 : 0);
      set('core.lesson_status', reached ? 'passed' : 'failed');
      if (!storeHandIn(lms, handedIn)) {
        say('The LMS could not store your hand-in code. Save the code and send it to your teacher.', kLostCodeSayMs);
      }
    }
    saved = code;
    reported = handedIn;
    commit();
  };
}

// The page must not follow setHash(), because opening the hash a second time would drop the student's restored answers. This
// listener is added when the module loads, so it runs before the one that follows the URL.
let ownHashChanges = 0;
window.addEventListener('hashchange', (event) => {
  if (ownHashChanges === 0) return;
  --ownHashChanges;
  event.stopImmediatePropagation();
});

/**
 * Puts `hash` into the URL, from which the page reads what to open.
 * @param {string} hash
 */
function setHash(hash) {
  if (changeUrl(hash) || new URL(hash, location.href).href === location.href) return;
  ++ownHashChanges;
  location.replace(hash);
}

/** Null where the page does not come from such a file. Call before the address is read. */
export function joinCourse(app) {
  const {opens, passMark} = document.documentElement.dataset;
  if (!opens) return null;
  setHash(opens);
  const api = findApi(window.parent) ?? findApi(window.opener);
  if (!api) {
    say('No LMS was found, so your result will not be reported.', kSayMs);
    return {memo: '', update() {}};
  }

  const began = performance.now();
  api.LMSInitialize('');
  const get = (name) => api.LMSGetValue(`cmi.${name}`);
  const set = (name, value) => String(api.LMSSetValue(`cmi.${name}`, String(value))) === 'true';
  // A new attempt at an exam with individual questions starts from the student's ID.
  const memo = get('suspend_data') || (/\/exam-[^/]*-individual-/.test(opens) ? `student:${get('core.student_id')}` : '');
  const passedAt = choosePassMark(get('student_data.mastery_score'), passMark);
  if (!kEnded.includes(get('core.lesson_status'))) set('core.lesson_status', 'incomplete');

  let assigned = null;  // the lesson or exam that the file is for; a person may open others from here
  let told = null;
  let ended = false;

  function report({right, questions}) {
    const score = questions === 0 ? NaN : Math.round(100 * right / questions);
    if (questions > 0) {
      set('core.score.min', 0);
      set('core.score.max', 100);
      set('core.score.raw', score);
    }
    set('core.lesson_status', Number.isNaN(score) || Number.isNaN(passedAt) ? 'completed' : score >= passedAt ? 'passed' : 'failed');
  }

  function commit() {
    if (String(api.LMSCommit('')) !== 'true') say('The LMS did not accept your result. Please tell your teacher.', kSayMs);
  }

  function updateStanding() {
    const standing = app.standing();
    assigned ??= standing?.id;
    if (!standing || standing.id !== assigned || standing.memo === told) return;
    told = standing.memo;
    set('suspend_data', told);
    if (standing.ended) report(standing);
    ended ||= standing.ended;
    commit();
  }

  const isAssignment = app.namesAssignment(opens.split('/')[1]);
  const update = isAssignment ? assignmentReporter(app, {get, set, commit}) : updateStanding;
  if (isAssignment) {
    app.setLmsStudent(String(get('core.student_name') ?? ''), String(get('core.student_id') ?? ''));
    if (memo) setHash(`${opens}/${encodeURIComponent(memo)}`);
  }

  window.addEventListener('pagehide', () => {
    update();
    set('core.session_time', duration(performance.now() - began));
    set('core.exit', ended ? '' : 'suspend');
    api.LMSFinish('');
  });
  return {
    /** What brings a person back to where they were; empty: they are new. */
    memo,
    /** Tells what is new. */
    update,
  };
}
