// A page that is served from its service worker.
import {serve} from '../../../web/serve.mjs';
import {kSite} from '../module/native.mjs';
import {newContext, until} from './page.mjs';

/** Runs `body` once a service worker controls the page of a server whose requests `intercept` sees first. */
export async function withWorker(intercept, body) {
  const server = await serve(kSite, 0, '127.0.0.1', intercept);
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
