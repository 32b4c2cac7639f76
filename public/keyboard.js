// Keys while the canvas or a mirrored item has the focus. Tab is never touched: focus must be able to leave.

/** Numbers of web/app/keys.cpp. */
export const kKeys = {
  Tab: 1, ArrowLeft: 2, ArrowRight: 3, ArrowUp: 4, ArrowDown: 5, PageUp: 6, PageDown: 7, Home: 8, End: 9, Insert: 10,
  Delete: 11, Backspace: 12, ' ': 13, Enter: 14, Escape: 15, a: 16, c: 17, v: 18, x: 19, y: 20, z: 21,
};
// What the app gives a meaning. All else is left to the browser, and to a page around this one.
const kUsed = new Set(['ArrowLeft', 'ArrowRight', 'Home', 'End', 'Escape', ' ']);
const kUsedInLessons = new Set(['PageUp', 'PageDown', ...'j789.']);
const kUsedOnSliders = new Set(['ArrowUp', 'ArrowDown', 'Delete']);
const kSliders = '[role=slider]';
const kNext = new Set(['ArrowRight', 'PageDown', ' ', 'n']), kBack = new Set(['ArrowLeft', 'PageUp', 'p']);
const kWithControl = new Set(['ArrowLeft', 'ArrowRight', 'z']);
const kIsMac = /^(Mac|iP)/.test(navigator.platform);
// Quick find stays the browser's; in a frame of another page so does what opens the map of all lessons.
const kFramed = window.parent !== window;
const kBrowserCharacters = new Set(kFramed ? ['/', '\''] : ['\'']);
const kCharacters = new Set(`abcdefghilmnopqrtuvwxyz0123456789[]+=-?${kFramed ? '' : '/'}`);

export function keyNumber(event) {
  return kKeys[event.key.length === 1 ? event.key.toLowerCase() : event.key] ?? 0;
}

/** Ctrl and Cmd both arrive as the one that this system's shortcuts use. */
export function modifiers(event) {
  return (event.ctrlKey || event.metaKey ? (kIsMac ? 8 : 1) : 0) | (event.shiftKey ? 2 : 0) | (event.altKey ? 4 : 0);
}

/** Moves the focus within the page. From a page around this one only a person takes it. */
export function moveFocus(element) {
  if (window.parent === window || document.hasFocus()) element.focus({preventScroll: true});
}

export function listenToKeys(app, screen, canvas, wake) {
  const mirror = document.getElementById('mirror');
  app._ui_mac_keys(kIsMac);

  function isOurs(event) {
    if (event.key === 'Tab' || event.isComposing || event.target instanceof HTMLTextAreaElement) return false;
    if (event.target === canvas) return true;
    // A mirrored item is pressed by Enter and Space itself; all other keys mean what they mean on the canvas.
    return mirror.contains(event.target) && event.key !== 'Enter' && event.key !== ' ';
  }

  const nameOf = (event) => (event.key.length === 1 ? event.key.toLowerCase() : event.key);

  /** Behind the last step, and before the first, the slide show around this page goes on. */
  function leavesFrame(event) {
    const key = nameOf(event);
    return kFramed && ((kNext.has(key) && !app.lessonLeads(true)) || (kBack.has(key) && !app.lessonLeads(false)));
  }

  function isUsed(event) {
    const key = nameOf(event);
    if (event.ctrlKey || event.metaKey) return kWithControl.has(key);
    if (event.altKey) return false;
    return kUsed.has(key) || (kUsedInLessons.has(key) && app.teaching()) || (key === '.' && app.lecturing()) ||
      (kCharacters.has(key) && app._ui_letter_keys() !== 0) || (kUsedOnSliders.has(key) && event.target.matches(kSliders));
  }

  function handle(event, down) {
    // The app hears every release: the key that led to the last step would stay down otherwise.
    if (!isOurs(event) || (down && leavesFrame(event))) return;
    const command = event.ctrlKey || event.altKey || event.metaKey;
    const character = down && !command && [...event.key].length === 1 && !kBrowserCharacters.has(event.key);
    // Once servers are chosen by their letters, Enter must apply the partition, and not press the focused server.
    if (character && event.target.hasAttribute('data-choice')) moveFocus(canvas);
    app._ui_key(keyNumber(event), down, modifiers(event));
    // A Mac reports no release of a key that was pressed together with Cmd.
    if (down && event.metaKey) app._ui_key(keyNumber(event), 0, modifiers(event));
    if (character) app._ui_char(event.key.codePointAt(0));
    if (down && isUsed(event)) event.preventDefault();
    wake();
  }

  screen.addEventListener('keydown', (event) => handle(event, 1));
  screen.addEventListener('keyup', (event) => handle(event, 0));
  const release = () => {
    app._ui_blur();
    wake();
  };
  screen.addEventListener('focusout', release);
  window.addEventListener('blur', release);
}
