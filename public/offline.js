// Asks the browser to keep the page, so that the next visit needs no network. Where it cannot, nothing is lost.
import {scriptAddress} from './scripts.js';

/**
 * Returns the browser's service workers, or undefined where there are none. In a sandboxed iframe the getter throws.
 * @returns {ServiceWorkerContainer | undefined}
 */
function serviceWorkers() {
  try {
    return navigator.serviceWorker;
  } catch {
    return undefined;
  }
}

/** Registers the service worker. */
export function keepForNextVisit() {
  serviceWorkers()?.register(scriptAddress('service-worker.js')).catch(() => {});
}
