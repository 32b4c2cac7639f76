// Paxoscope's own commands serve this in place of service-worker.js. Their port is soon another program's, which a service
// worker would hide. So this one replaces any that an earlier release has left, and then removes itself.

/**
 * @typedef {object} WorkerScope
 * @property {ServiceWorkerRegistration} registration
 * @property {() => Promise<void>} skipWaiting
 * @property {(type: string, listener: (event: {waitUntil: (work: Promise<unknown>) => void}) => void) => void} addEventListener
 */
const scope = /** @type {WorkerScope} */ (/** @type {unknown} */ (self));

scope.addEventListener('install', () => scope.skipWaiting());
scope.addEventListener('activate', (event) => event.waitUntil(
  Promise.all([scope.registration.unregister(), caches.delete(`paxoscope ${scope.registration.scope}`)])));
