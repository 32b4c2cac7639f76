// Writes text to the clipboard, including text that is still being computed.
import {succeeds} from './attempt.js';

const kIsWebKit = navigator.vendor?.startsWith('Apple');

/**
 * Resolves to whether the text was copied. Call it during the user's gesture: WebKit refuses a write that starts after the page
 * has waited for anything, such as the compression of a link, but it accepts a promise of the text.
 * @param {string | Promise<string>} text
 * @returns {Promise<boolean>}
 */
export const writeClipboard = (text) => succeeds(async () => {
  if (kIsWebKit) await navigator.clipboard.write([new ClipboardItem({'text/plain': text})]);
  else await navigator.clipboard.writeText(await text);
});
