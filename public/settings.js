// What a person chose, kept for the next visit. Without storage, or with anything else in it, the page starts as new.
import {say} from './cards.js';

const kKey = 'paxoscope';
const kVersion = 1;
const kMostCharacters = 2048;
const kSayMs = 15_000;
const kProgressNotSaved = 'The browser cannot store your progress. To keep it, open the course and choose Export progress.';

function read() {
  try {
    const text = localStorage.getItem(kKey);
    if (!text || text.length > kMostCharacters) return '';
    const kept = JSON.parse(text);
    return kept?.version === kVersion && typeof kept.settings === 'string' ? kept.settings : '';
  } catch {
    return '';  // denied, or no JSON
  }
}

export function rememberSettings(app) {
  app.useSettings(read());
  let written = app.settings();
  let mayWarn = !document.documentElement.dataset.opens;  // An LMS stores the progress of its package.
  function update() {
    const settings = app.settings();
    if (settings === written) return;
    written = settings;
    const text = JSON.stringify({version: kVersion, settings});
    try {
      if (text.length <= kMostCharacters) localStorage.setItem(kKey, text);
    } catch {
      // Denied or full: it holds until the page is left. Only a completed lesson is worth a warning.
      if (mayWarn && /^done=/m.test(settings)) {
        mayWarn = false;
        say(kProgressNotSaved, kSayMs);
      }
    }
  }
  window.addEventListener('pagehide', update);
  return {update};
}
