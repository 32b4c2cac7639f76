// Asks the browser to keep the page, so that the next visit needs no network, and says so if an update has not worked.
import {succeeds} from './attempt.js';
import {pageBuild} from './build.js';
import {say} from './cards.js';
import {scriptAddress} from './scripts.js';

const kSayMs = 12_000;
const kAdvice = 'If this message keeps appearing, tell the site\'s owner.';

/** @type {Record<string, (problem: string) => string>} The notice for each state that web/service-worker.js reports. */
const kNotices = {
  'network': (problem) => `The update could not be installed for offline use, so Paxoscope was loaded from the network. ${problem} ${kAdvice}`,
  'held back': (problem) => `The update could not be installed, so this is the previous version of Paxoscope. ${problem} ${kAdvice}`,
  'outdated': () => 'A newer version of Paxoscope has been installed. Reload the page to use it.',
};

/**
 * Resolves once a new service worker has taken over or failed.
 * @param {ServiceWorker | null} worker
 */
async function settled(worker) {
  while (worker && !['activated', 'redundant'].includes(worker.state)) {
    await new Promise((resolve) => worker.addEventListener('statechange', resolve, {once: true}));
  }
}

/**
 * Asks the service worker how this page's build compares with the installed one.
 * @param {ServiceWorker} worker
 * @returns {Promise<{state: string, problem?: string}>}
 */
const askForUpdate = (worker) => new Promise((resolve) => {
  const {port1, port2} = new MessageChannel();
  port1.onmessage = ({data}) => resolve(data);
  worker.postMessage({build: pageBuild()}, [port2]);
});

/** Registers the service worker, if the browser has and allows them. */
export function keepForNextVisit() {
  succeeds(async () => {
    const registration = await navigator.serviceWorker.register(scriptAddress('service-worker.js'));
    if (!registration.installing) await succeeds(() => registration.update());
    await settled(registration.installing ?? registration.waiting);
    // Browsers limit the time that the worker spends on one message, so a slow download takes several.
    let state, problem;
    do ({state, problem} = await askForUpdate(registration.active)); while (state === 'installing');
    document.documentElement.dataset.update = state;
    if (state in kNotices) say(kNotices[state](problem || 'The site has only a part of the new version.'), kSayMs);
    else if (problem) console.warn(`Paxoscope will not work offline. ${problem}`);
  });
}
