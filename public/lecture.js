// A lecture fills the whole screen, and shows a code that opens its present step on students' phones.
import {kIsLoopback} from './address.js';
import {say} from './cards.js';
import {lessonLink} from './keep.js';
import {kKeys} from './keyboard.js';
import {encodeLink, kLinkStart} from './link.js';

const kQuiet = 4;  // white modules around a code, as readers need them
const kMaxCodeBytes = 2331;  // the capacity of the largest QR code at error correction level M
const kSameEscapeMs = 500;  // Leaving the full screen this soon after Esc is the effect of that key press.

/** The code's squares as one path, a unit each. */
function pathOf(code) {
  let path = '';
  for (let row = 0; row < code.getModuleCount(); ++row)
    for (let column = 0; column < code.getModuleCount(); ++column)
      if (code.isDark(row, column)) path += `M${column + kQuiet} ${row + kQuiet}h1v1h-1z`;
  return path;
}

export function createLecture(app, simulation, wake) {
  const card = document.getElementById('code');
  let lecturing = false;
  let lostFullScreen = false;  // The browser has left it, and the lecture has continued.
  let escapeAtMs = -Infinity;  // When the page last received Esc.
  let shownPlace = null;  // The place that the code opens; null if none is shown.

  /** Returns a value that changes with the lesson's step, or with the moment in the lab. */
  function place() {
    const link = app.lectureLink();
    if (link) return `part ${link.step} ${link.at}`;
    return app.teaching() ? `step ${app.lessonStep()}` : `event ${simulation.position()?.event}`;
  }

  function hide() {
    card.hidden = true;
    shownPlace = null;
  }

  /** Resolves to the hash that opens what is shown. Throws an Error with the reason if there is none. */
  async function presentHash() {
    if (app.showsLecture()) return encodeLink(app.lectureLink());
    if (!app.teaching()) {
      if (!simulation.position()) throw new Error('A recording has no link, so there is no QR code for it.');
      return simulation.permalink();
    }
    const lesson = lessonLink(simulation, app);
    if (!lesson) throw new Error('A draft has no link yet. Choose Share in the editor, and present the lesson from that link.');
    const link = lesson.source === null ? {scenario: lesson.scenario, protocol: lesson.protocol, edition: lesson.edition} : lesson;
    return encodeLink({...link, step: app.lessonStep()});
  }

  /** `path` is what follows the start of an assignment's link. It is empty for anything else. */
  async function show(path) {
    if (kIsLoopback)
      return say('Phones cannot reach a loopback URL. Run web/run.sh --host ADDRESS with this machine\'s network address.', 10_000);
    const opened = place();
    const address = location.href.replace(/#.*/s, '') + (path ? kLinkStart + path : await presentHash());
    if (address.length > kMaxCodeBytes)
      return say(`This ${path ? 'assignment' : app.showsLecture() ? 'lecture' : app.teaching() ? 'lesson' : 'experiment'} is too long for a QR code. Send students its link instead.`, 10_000);
    const {default: qrcode} = await import('./qrcode.js');
    const code = qrcode(0, 'M');
    code.addData(address);
    code.make();
    const size = code.getModuleCount() + 2 * kQuiet;
    const picture = card.querySelector('svg');
    picture.setAttribute('viewBox', `0 0 ${size} ${size}`);
    picture.querySelector('path').setAttribute('d', pathOf(code));
    card.querySelector('figcaption').textContent = address;
    card.hidden = false;
    shownPlace = opened;
  }

  card.addEventListener('click', hide);

  /** Refused in a frame of another page, or long after a key or a click: the lecture fills the page all the same. */
  function fillScreen() {
    lostFullScreen = false;
    // With the lock, which only some browsers have, Esc reaches the app and does not leave the full screen.
    // The key or click that restores the full screen may also be the one that ends the lecture.
    document.documentElement.requestFullscreen?.()
      .then(() => (lecturing ? navigator.keyboard?.lock(['Escape']) : document.exitFullscreen())).catch(() => {});
  }

  // Other browsers take Esc for themselves. The app gets it from here, so that it still closes one thing at a time.
  document.addEventListener('fullscreenchange', () => {
    if (document.fullscreenElement || !lecturing) return;
    lostFullScreen = true;
    if (performance.now() - escapeAtMs > kSameEscapeMs) for (const down of [1, 0]) app._ui_key(kKeys.Escape, down, 0);
    wake();
  });
  // Only a click or a key other than Esc may restore the full screen.
  for (const type of ['keydown', 'click']) {
    document.addEventListener(type, (event) => {
      if (event.key === 'Escape') escapeAtMs = performance.now();
      else if (lecturing && lostFullScreen) fillScreen();
    });
  }

  return {
    /** Shows the code, or hides it. */
    toggleCode: (kind, path) => (shownPlace === null ? show(path).catch((error) => say(error.message, 10_000)) : hide()),
    afterFrame() {
      if (shownPlace !== null && shownPlace !== place()) hide();
      if (lecturing === app.lecturing()) return;
      lecturing = !lecturing;
      if (lecturing) fillScreen();
      else if (document.fullscreenElement) document.exitFullscreen();
      if (!lecturing) hide();
    },
  };
}
