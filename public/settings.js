// What a person chose, kept for the next visit. Without storage, or with anything else in it, the page starts as new.
import {say} from './cards.js';

const kKey = 'paxoscope';
const kVersion = 1;
const kSayMs = 15_000;
const kProgressNotSaved = 'The browser cannot store your progress. To keep it, open the course and choose Export progress.';

function read() {
  try {
    const text = localStorage.getItem(kKey);
    if (!text) return '';
    const kept = JSON.parse(text);
    return kept?.version === kVersion && typeof kept.settings === 'string' ? kept.settings : '';
  } catch {
    return '';  // denied, or no JSON
  }
}

/**
 * Keeps the stored record and the app synchronized. The app merges them, because the site's other tabs write the same record.
 * @param {{useSettings: (text: string) => void, syncSettings: (stored: string) => string, noteSettingsStored: () => void}} app
 * @param {() => void} wake
 */
export function rememberSettings(app, wake) {
  app.useSettings(read());
  const isInLms = Boolean(document.documentElement.dataset.opens);  // An LMS stores the progress of its package.
  let hasWarned = false;
  function update() {
    const settings = app.syncSettings(read());
    if (!settings) return;
    try {
      localStorage.setItem(kKey, JSON.stringify({version: kVersion, settings}));
      app.noteSettingsStored();
      hasWarned = false;
    } catch {
      // Denied or full: the next update tries again. Only a completed lesson or an answered question is worth a warning.
      if (isInLms || hasWarned || !/^(done|review)=/m.test(settings)) return;
      hasWarned = true;
      say(kProgressNotSaved, kSayMs);
    }
  }
  window.addEventListener('storage', (event) => {
    if (event.key !== kKey) return;
    update();
    wake();
  });
  window.addEventListener('pagehide', update);
  // Phones discard a background tab without a pagehide event, and a frozen tab misses storage events.
  document.addEventListener('visibilitychange', update);
  return {update};
}
