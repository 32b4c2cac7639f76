// A page that is served from its service worker.
import {readFileSync} from 'node:fs';
import path from 'node:path';
import {serve} from '../../../web/serve.mjs';
import {kSite} from '../module/native.mjs';
import {newContext, until} from './page.mjs';
import {kHangMs} from './timing.mjs';

/** The service worker's time limits, raised so that a slow machine does not reach them. */
export const kNoTimeLimits = {kSiteTimeoutMs: kHangMs, kInstallWaitMs: kHangMs};

/** Returns the service worker's `source` with other values for some of its constants. */
export const withConstants = (source, constants) =>
  Object.entries(constants).reduce((text, [name, value]) => text.replace(new RegExp(`(const ${name} = ).*`), `$1${value};`), source);

/**
 * Runs `body` once a service worker controls the page of a server whose requests `intercept` sees first.
 * The worker has no time limits, except those in `constants`.
 */
export async function withWorker(intercept, body, constants = {}) {
  const worker = withConstants(readFileSync(path.join(kSite, 'service-worker.js'), 'utf8'), {...kNoTimeLimits, ...constants});
  const server = await serve(kSite, 0, '127.0.0.1', (request, response) => intercept?.(request, response) ||
    (request.url === '/service-worker.js' && response.writeHead(200, {'content-type': 'text/javascript'}).end(worker)));
  const context = await newContext({});
  try {
    const page = await context.newPage();
    await page.goto(server.address);
    await until(() => page.evaluate(() => Boolean(navigator.serviceWorker.controller)), 'the service worker takes over');
    await body(page, server);
  } finally {
    await context.close();
    await server.close();
  }
}

/** Waits for the service worker's verdict on the page's build, and returns it. */
export const updateState = (page) => until(() => page.evaluate(() => document.documentElement.dataset.update), 'the service worker answers the page');
