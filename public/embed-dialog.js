// "Copy embed code": the HTML that shows Paxoscope in another page. This module is loaded on first use.
import {kIsLoopback} from './address.js';
import {succeeds} from './attempt.js';

/** @param {string} text */
const escapeAttribute = (text) => text.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`).replaceAll('&#38;', '&amp;');

/**
 * Returns the title in a scenario's text, or '' if it is not a one-line string.
 * @param {string} toml
 */
export function scenarioTitle(toml) {
  const [, basic, literal = ''] = /^\s*title\s*=\s*(?:("(?:[^"\\\n]|\\.)*")|'(.*?)')/m.exec(toml) ?? [];
  try {
    return basic ? JSON.parse(basic) : literal;
  } catch {
    return '';  // TOML has escapes that JSON lacks.
  }
}

/** Returns why students may not see the iframe, or ''. */
function reachWarning() {
  if (kIsLoopback) {
    return 'This address works only on this computer. For students, open Paxoscope from a site that they can reach, and copy the code there.';
  }
  return location.protocol === 'http:' ? 'This address uses HTTP, so browsers will block it inside a page or LMS that uses HTTPS.' : '';
}

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {HTMLElement} parent
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 * @returns {HTMLElementTagNameMap[Tag]}
 */
const append = (parent, tag, properties) => parent.appendChild(Object.assign(document.createElement(tag), properties));

/**
 * Copies the code, and shows it in case the browser refuses.
 * @param {string} hash what the iframe opens
 * @param {string} title
 */
export async function openEmbedDialog(hash, title) {
  // The query is left out, because its `parent` would let another site control the iframe.
  const address = new URL(location.pathname + hash, location.href);
  const code = `<iframe src="${escapeAttribute(address.href)}" title="${escapeAttribute(title ? `Paxoscope: ${title}` : 'Paxoscope')}" ` +
    'width="100%" height="720" style="border: 0" allow="fullscreen; clipboard-write" loading="lazy"></iframe>';
  const dialog = append(document.body, 'dialog', {id: 'embed', ariaLabel: 'Embed code', onclose: () => dialog.remove()});
  dialog.addEventListener('keydown', (event) => event.stopPropagation());  // A slide show around the page must not move.
  append(dialog, 'h2', {textContent: 'Embed code'});
  const status = append(dialog, 'p', {role: 'status'});
  const field = append(dialog, 'textarea', {value: code, readOnly: true, rows: 5, ariaLabel: 'HTML code'});
  const warning = append(dialog, 'p', {});
  append(warning, 'strong', {textContent: reachWarning()});

  async function copy() {
    field.focus();
    field.select();
    field.scrollTop = 0;
    // The clipboard API needs HTTPS or loopback, but the older command also works on a classroom's network.
    const copied = await succeeds(() => navigator.clipboard.writeText(code)) || document.execCommand('copy');
    status.textContent = `${copied ? 'Copied.' : 'Copy the selected code.'} Paste it into the HTML of your course's web page or LMS. ` +
      'It opens where you are now, so go back to the start first if students should begin there.';
  }

  append(dialog, 'button', {type: 'button', textContent: 'Copy', onclick: copy});
  append(dialog, 'button', {type: 'button', textContent: 'Close', onclick: () => dialog.close()});
  dialog.showModal();
  await copy();
}
