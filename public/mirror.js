// The semantic layer as real elements over the canvas: screen readers, the keyboard and tests use them. Only what
// changed is touched.
import {moveFocus} from './keyboard.js';
import {kPointerEvents} from './textview.js';

const kWordsPerItem = 12;
const kButton = 0;
const kText = 1;
const kToggle = 2;
const kSlider = 3;
const kTab = 4;
const kHeading = 5;
const kRegion = 6;
const kTextArea = 7;
const kStartsTyping = 1 << 31;  // as in ui/kit/semantics.h
const kIsNextChoice = 1 << 30;  // as in ui/kit/choice_focus.h
// Longer than any text that the app accepts, so that the app refuses text that was cut here.
const kMaxTextAreaLength = 20_000;

// Once something has moved for so many frames, so often is enough for those who read or touch the elements; laying them out
// costs more than a frame.
const kMovingFrames = 30;
const kMovingMs = 250;

// The **bold** and `code` marks of captions, which only the canvas interprets. Marks inside a word, as in a user's value
// x=a**b**, are text.
const kMarked = /(^|[\s(“"–—/])(\*\*|`)(\S.*?)\2/gsu;
const withoutMarks = (text) =>
  text.replace(kMarked, (_all, before, mark, inner) => before + (mark === '`' ? inner : withoutMarks(inner)));

/**
 * A real editor, which brings selection, paste, undo and input methods on every device. Unlike the other items, it is visible.
 * @returns {HTMLTextAreaElement}
 */
function textArea() {
  const made = Object.assign(document.createElement('textarea'), {spellcheck: false, wrap: 'off', maxLength: kMaxTextAreaLength});
  for (const name of ['autocapitalize', 'autocomplete', 'autocorrect']) made.setAttribute(name, 'off');
  for (const name of kPointerEvents) made.addEventListener(name, (event) => event.stopPropagation());
  return made;
}

function element(role) {
  if (role === kTextArea) return textArea();
  const tag = role === kHeading ? 'h2' : role === kText ? 'p' : role === kSlider || role >= kRegion ? 'div' : 'button';
  const made = document.createElement(tag);
  if (tag === 'button') made.type = 'button';
  if (role === kSlider) {
    made.setAttribute('role', 'slider');
    made.tabIndex = 0;
  }
  if (role === kRegion) made.setAttribute('role', 'group');
  return made;
}

function describe(target, role, label, value, state) {
  target.toggleAttribute('data-typing', role !== kSlider && (state & kStartsTyping) !== 0);
  target.toggleAttribute('data-choice', role === kButton && (state & kIsNextChoice) !== 0);
  if (role === kText || role === kHeading) {
    target.textContent = value ? `${label}: ${value}` : label;
    return;
  }
  target.setAttribute('aria-label', label);
  if (role === kTextArea) {
    if (target.value !== value) target.value = value;
  } else if (role === kSlider) {
    // slider_state() in ui/kit/semantics.h packs the position and the maximum; the value says what they mean.
    target.setAttribute('aria-valuemin', '0');
    target.setAttribute('aria-valuemax', String(state & 0xffff));
    target.setAttribute('aria-valuenow', String(state >>> 16));
    target.setAttribute('aria-valuetext', value);
  } else if (value) {
    target.setAttribute('aria-description', value);
  } else {
    target.removeAttribute('aria-description');
  }
  if (role === kToggle || role === kTab) target.setAttribute('aria-pressed', state ? 'true' : 'false');
}

/** `textual()`: the items are shown themselves, and a click on one is a click. */
export function createMirror(app, canvas, wake, textual) {
  const host = document.getElementById('mirror');
  const live = document.getElementById('live');
  const decoder = new TextDecoder('utf-8', {ignoreBOM: true});
  const items = new Map();  // id → {element, role, hash, x, y, width, height, round}
  let shownHash = null;
  let shownSize = '';
  let shownAtMs = 0;
  let movingFrames = 0;  // in a row
  let spoken = app._sem_live_sequence();
  let round = 0;

  // Memory may grow between calls: views are taken anew each time.
  const typedAt = (from, length) => decoder.decode(app.HEAPU8.subarray(from, from + length));
  const textAt = (from, length) => withoutMarks(typedAt(from, length));

  function place(item, at, scale) {
    const [x, y, width, height] = app.HEAP32.subarray(at + 4, at + 8);
    if (item.x === x && item.y === y && item.width === width && item.height === height && item.scale === scale) return;
    Object.assign(item, {x, y, width, height, scale});
    const {style} = item.element;
    style.transform = `translate(${x * scale}px, ${y * scale}px)`;
    style.width = `${width * scale}px`;
    style.height = `${height * scale}px`;
  }

  function updateItem(at, scale, previous) {
    const [id, role, hash, state] = app.HEAPU32.subarray(at, at + 4);
    let item = items.get(id);
    if (item && item.role !== role) {
      item.element.remove();
      item = undefined;
    }
    if (!item) {
      item = {element: element(role), role, hash: null};
      item.element.dataset.id = id;
      items.set(id, item);
    }
    item.round = round;
    if (item.hash !== hash) {
      item.hash = hash;
      const text = app._sem_text();
      const [labelAt, labelLength, valueAt, valueLength] = app.HEAPU32.subarray(at + 8, at + kWordsPerItem);
      const value = (role === kTextArea ? typedAt : textAt)(text + valueAt, valueLength);
      describe(item.element, role, textAt(text + labelAt, labelLength), value, state);
    }
    place(item, at, scale);
    const next = previous ? previous.nextSibling : host.firstChild;
    if (next !== item.element) host.insertBefore(item.element, next);
    return item.element;
  }

  const firstChoice = () => host.querySelector('[data-choice]');

  function updateItems() {
    ++round;
    const scale = canvas.clientWidth / canvas.width;
    const focused = document.activeElement;
    const hadFocus = host.contains(focused), hadChoice = firstChoice() !== null;
    const count = app._sem_count();
    let at = app._sem_items() >> 2;
    let previous = null;
    for (let i = 0; i < count; ++i, at += kWordsPerItem) previous = updateItem(at, scale, previous);
    for (const [id, item] of items) {
      if (item.round === round) continue;
      // A focused item that goes away must not throw the focus to the top of the page.
      if (item.element === document.activeElement) moveFocus(canvas);
      item.element.remove();
      items.delete(id);
    }
    // An element that is moved among the others loses the focus.
    if (focused !== document.activeElement && host.contains(focused)) moveFocus(focused);
    // The keyboard goes from an action's button straight to the servers that it waits for.
    if (hadFocus && !hadChoice && firstChoice()) moveFocus(firstChoice());
  }

  function speak() {
    const sequence = app._sem_live_sequence();
    if (sequence === spoken) return;
    spoken = sequence;
    live.textContent = textAt(app._sem_live(), app._sem_live_length());
  }

  const idOf = (event) => Number(event.target.dataset?.id ?? 0);
  host.addEventListener('click', (event) => {
    // A pointer's click reached the canvas as such already; detail 0 is the keyboard or a screen reader.
    if ((event.detail !== 0 && !textual()) || !idOf(event)) return;
    app._sem_activate(idOf(event));
    wake();
  });
  host.addEventListener('input', (event) => {
    app.editText(event.target.value);
    wake();
  });
  host.addEventListener('focusin', (event) => {
    app._sem_focus(idOf(event));
    wake();
  });
  host.addEventListener('focusout', () => {
    app._sem_focus(0);
    wake();
  });

  return {
    /** `moving`: another frame follows this one. */
    update(moving) {
      speak();
      movingFrames = moving ? movingFrames + 1 : 0;
      if (movingFrames > kMovingFrames && performance.now() - shownAtMs < kMovingMs) return;
      shownAtMs = performance.now();
      const hash = app._sem_hash();
      const size = `${canvas.clientWidth}/${canvas.width}`;
      if (hash !== shownHash || size !== shownSize) {
        shownHash = hash;
        shownSize = size;
        updateItems();
      }
    },
  };
}
