// While the app edits text, a real input has the focus: that brings phone keyboards, input methods and paste.
import {keyNumber, modifiers, moveFocus} from './keyboard.js';

const kEditing = new Set(['Backspace', 'Delete', 'ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown', 'Home', 'End']);
const kEditingWithControl = new Set(['a', 'c', 'x', 'z', 'y']);
// The key code of a key that an input method has consumed. Safari sends the Enter that ends a composition after its end.
const kInputMethodKey = 229;
// The app needs so many frames after Tab to end the editing, or to move it to its next field.
const kFramesAfterTab = 6;
// The app needs at most this many frames after a tap to begin the editing.
const kFramesAfterTap = 12;
const kStillPx = 8;  // as in pointer.js
const kFocusable = '#mirror > :is(button, textarea, [tabindex])';

export function createTextField(app, canvas, wake) {
  const field = document.getElementById('field');
  let wasWanted = false;
  let opener = canvas;  // What had the focus before the field, and gets it back.
  /** @type {{from: Element | undefined, step: number, frames: number} | null} A press of Tab that the app is handling. */
  let tab = null;
  let tapFrames = 0;  // For this many more frames, the field keeps the focus although the app has not asked for it.
  let touchStart = {clientX: 0, clientY: 0};

  /** @param {Element} from what gets the focus back */
  function focusField(from) {
    opener = from;
    field.value = '';
    field.hidden = false;
    moveFocus(field);
  }
  /**
   * An iPhone shows its keyboard only if the focus moves while a tap is being handled, which is before the app has seen the tap.
   * @param {Element | null} item what was tapped
   * @param {Element} from
   */
  function focusEarly(item, from) {
    if (!item?.hasAttribute('data-typing')) return;
    tapFrames = kFramesAfterTap;
    field.blur();  // It may have the focus already, but without a keyboard.
    focusField(from);
    wake();
  }

  function type(text, send = app._ui_char) {
    for (const character of text.normalize('NFC')) send(character.codePointAt(0));
    wake();
  }
  function takeTyped() {
    type(field.value);
    field.value = '';
  }
  function press(event) {
    app._ui_key(keyNumber(event), 1, modifiers(event));
    app._ui_key(keyNumber(event), 0, modifiers(event));
    app._ui_key(0, 0, 0);
    wake();
  }
  /** An input method opens its list of candidates beside the field, so the field follows the app's caret. */
  function followCaret() {
    const scale = canvas.clientWidth / canvas.width;
    field.style.setProperty('--caret-x', `${app._ui_caret_x() * scale}px`);
    field.style.setProperty('--caret-y', `${app._ui_caret_y() * scale}px`);
  }

  /** Returns the mirrored item in which the app's caret is. */
  function editedItem() {
    const {left, top, width} = canvas.getBoundingClientRect();
    const x = left + app._ui_caret_x() * width / canvas.width, y = top + app._ui_caret_y() * width / canvas.width;
    return [...document.querySelectorAll('#mirror > :is(button, p)')].findLast((item) => {
      const box = item.getBoundingClientRect();
      return x >= box.left - 2 && x <= box.right && y + 4 >= box.top && y + 4 <= box.bottom;
    });
  }
  /** Unless the app has gone on to another field, Tab leads to the control beside the one that was edited. */
  function finishTab(wanted) {
    wake();
    if (--tab.frames > 0) return;
    const {from, step} = tab;
    tab = null;
    if (wanted && editedItem() !== from) return;
    let next = from;
    do next = step > 0 ? next?.nextElementSibling : next?.previousElementSibling; while (next && !next.matches(kFocusable));
    moveFocus(next ?? document.querySelector(kFocusable) ?? canvas);
  }

  const screen = canvas.parentElement;
  screen.addEventListener('touchstart', (event) => { [touchStart] = event.changedTouches; }, {passive: true});
  screen.addEventListener('touchend', ({changedTouches: [{clientX, clientY}], touches}) => {
    const isTap = touches.length === 0 && Math.hypot(clientX - touchStart.clientX, clientY - touchStart.clientY) <= kStillPx;
    if (isTap) focusEarly(document.elementFromPoint(clientX, clientY), canvas);
  });
  // A screen reader's double tap arrives as a click without a pointer.
  screen.addEventListener('click', ({detail, target}) => detail === 0 && focusEarly(target, target));
  field.addEventListener('input', (event) => {
    if (!event.isComposing) takeTyped();
  });
  // Text that is still being composed shows in the field itself, at the app's caret.
  field.addEventListener('compositionstart', () => field.classList.add('composing'));
  field.addEventListener('compositionend', () => {
    field.classList.remove('composing');
    takeTyped();
  });
  field.addEventListener('keydown', (event) => {
    if (event.isComposing || event.keyCode === kInputMethodKey) return;
    if (wasWanted) tapFrames = 0;  // The key may end the editing.
    if (event.key === 'Tab') {
      event.preventDefault();
      tab = {from: editedItem(), step: event.shiftKey ? -1 : 1, frames: kFramesAfterTab};
    }
    const control = event.ctrlKey || event.metaKey;
    const letter = event.key.toLowerCase();
    if (event.key.length > 1 || (control && kEditingWithControl.has(letter))) press(event);
    if (kEditing.has(event.key) || (control && kEditingWithControl.has(letter))) event.preventDefault();
  });
  document.addEventListener('paste', (event) => {
    // The button that opens a field still has the focus for a few frames, so the target may be anything but another editor.
    if (event.target !== field && event.target.closest?.('input, textarea, dialog')) return;
    type(event.clipboardData.getData('text/plain'), app._ui_pasted);
    event.preventDefault();
  });

  return {
    update() {
      const wanted = Boolean(app._ui_wants_text());
      if (wanted) followCaret();
      // A mirrored button that has just opened a text box must not keep the focus: Space and Enter would press it again.
      const opened = !wasWanted && document.activeElement?.matches('#mirror button');
      wasWanted = wanted;
      if (wanted && (opened || document.activeElement === canvas)) {
        focusField(document.activeElement);
      } else if (!wanted && !field.hidden && tapFrames === 0) {
        const focused = document.activeElement === field || document.activeElement === document.body;
        field.hidden = true;
        if (focused) moveFocus(opener.isConnected && !tab ? opener : canvas);
      }
      if (tab) finishTab(wanted);
      if (tapFrames === 0) return;
      --tapFrames;
      wake();
    },
  };
}
