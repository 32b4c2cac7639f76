// Paxoscope's own commands serve this in place of service-worker.js. Their port is soon another program's, which a service
// worker would hide. So this one replaces any that is registered there, and then removes itself.

/**
 * @typedef {object} WorkerScope
 * @property {ServiceWorkerRegistration} registration
 * @property {() => Promise<void>} skipWaiting
 * @property {(type: string, listener: (event: {waitUntil: (work: Promise<unknown>) => void}) => void) => void} addEventListener
 */
const scope = /** @type {WorkerScope} */ (/** @type {unknown} */ (self));

scope.addEventListener('install', () => scope.skipWaiting());
// A page that registers this worker after it has removed itself revives it, without another `activate`.
// That page then sends a message.
for (const type of ['activate', 'message']) {
  scope.addEventListener(type, (event) => event.waitUntil(
    Promise.all([scope.registration.unregister(), caches.delete(`paxoscope ${scope.registration.scope}`)])));
}
