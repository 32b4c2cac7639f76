// Asks the browser to keep the page, so that the next visit needs no network. Where it cannot, nothing is lost.
import {succeeds} from './attempt.js';
import {scriptAddress} from './scripts.js';

/** Registers the service worker, if the browser has and allows them. */
export function keepForNextVisit() {
  succeeds(() => navigator.serviceWorker.register(scriptAddress('service-worker.js')));
}
