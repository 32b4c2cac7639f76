// While the app edits text, a real input has the focus: that brings phone keyboards, input methods and paste.
import {keyNumber, modifiers, moveFocus} from './keyboard.js';

const kEditing = new Set(['Backspace', 'Delete', 'ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown', 'Home', 'End']);
const kEditingWithControl = new Set(['a', 'c', 'x', 'z', 'y']);
// The key code of a key that an input method has consumed. Safari sends the Enter that ends a composition after its end.
const kInputMethodKey = 229;

export function createTextField(app, canvas, wake) {
  const field = document.getElementById('field');
  let wasWanted = false;
  let opener = canvas;  // What had the focus before the field, and gets it back.

  function type(text) {
    for (const character of text.normalize('NFC')) app._ui_char(character.codePointAt(0));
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
    if (event.isComposing || event.keyCode === kInputMethodKey || event.key === 'Tab') return;
    const control = event.ctrlKey || event.metaKey;
    const letter = event.key.toLowerCase();
    if (event.key.length > 1 || (control && kEditingWithControl.has(letter))) press(event);
    if (kEditing.has(event.key) || (control && kEditingWithControl.has(letter))) event.preventDefault();
  });
  document.addEventListener('paste', (event) => {
    if (event.target !== field && event.target !== canvas) return;
    type(event.clipboardData.getData('text/plain'));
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
        opener = document.activeElement;
        field.value = '';
        field.hidden = false;
        moveFocus(field);
      } else if (!wanted && !field.hidden) {
        const focused = document.activeElement === field || document.activeElement === document.body;
        field.hidden = true;
        if (focused) moveFocus(opener.isConnected ? opener : canvas);
      }
    },
  };
}
