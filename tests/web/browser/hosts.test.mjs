// The service worker on hosts that redirect, and on a loopback port that other programs use too.
import assert from 'node:assert/strict';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import path from 'node:path';
import {after, test} from 'node:test';
import {kRoot, kSite} from '../module/native.mjs';
import {pageTools, stop, until} from './page.mjs';
import {updateState, withWorker} from './with_worker.mjs';

after(stop);

const leftBehind = (page) => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length + (await caches.keys()).length);

/** Registers the service worker as a page does that starts slowly: after the browser's own update check has already run. */
const registerLate = (page) => page.evaluate(async () => {
  const {keepForNextVisit} = await import('./offline.js');
  const {register} = ServiceWorkerContainer.prototype;
  await new Promise((resolve) => {
    ServiceWorkerContainer.prototype.register = (url) => register.call(navigator.serviceWorker, url).finally(resolve);
    keepForNextVisit();
  });
});

test('the book and the manual open on a host that redirects x.html to x, also offline', async () => {
  function cleanUrls(request, response) {
    if (request.url.endsWith('.html')) {
      response.writeHead(308, {location: request.url.replace(/(index)?\.html$/, '')}).end();
      return true;
    }
    if (/\/[\w-]+$/.test(request.url)) request.url += '.html';
    return false;
  }
  await withWorker(cleanUrls, async (page, server) => {
    await server.close();
    for (const name of ['book/index.html', 'book/', 'book/raft-one-entry.html', 'book/raft-one-entry', 'docs/', 'docs/notation']) {
      assert.equal((await page.goto(server.address + name)).status(), 200, name);
    }
  });
});

test('the service worker gives way to another program on its loopback port, and a late message does not bring its cache back', async () => {
  let onPort = 'the app';
  function otherProgram(request, response) {
    if (onPort === 'another program') response.writeHead(200, {'content-type': 'text/html'}).end('<title>My own app</title>');
    if (onPort === 'nothing') request.socket.destroy();
    return onPort !== 'the app';
  }
  await withWorker(otherProgram, async (openTab, server) => {
    await updateState(openTab);
    onPort = 'another program';
    const page = await openTab.context().newPage();
    await page.goto(server.address);
    await until(async () => await page.title().catch(() => '') === 'My own app', 'the other program is shown');
    for (onPort of ['another program', 'nothing']) {
      // A page sends this message when it starts, which may be just before the service worker gives way.
      await openTab.evaluate(() => {
        const {port1, port2} = new MessageChannel();
        window.answered = false;
        port1.onmessage = () => { window.answered = true; };
        navigator.serviceWorker.controller.postMessage({build: document.documentElement.dataset.build}, [port2]);
      });
      await until(() => openTab.evaluate(() => window.answered), 'the service worker answers');
      assert.equal(await leftBehind(page), 0, `with ${onPort} on the port`);
    }

    onPort = 'the app';
    await page.goto(server.address);
    assert.equal(await updateState(page), 'current', 'the app is cached again when it returns to the port');
  });
});

test('a server that hangs on the loopback port does not block the installed app, and gets the port if it is another program', async () => {
  let answer;
  const answering = new Promise((resolve) => { answer = resolve; });
  let hangs = false;
  function slowProgram(request, response) {
    if (hangs) answering.then(() => response.writeHead(200, {'content-type': 'text/html'}).end('<title>My own app</title>'));
    return hangs;
  }
  await withWorker(slowProgram, async (page) => {
    await updateState(page);
    hangs = true;
    await page.reload();
    await until(() => page.evaluate(() => Boolean(window.paxoscope)), 'the app starts');
    answer();
    await until(async () => await page.evaluate(async () => (await caches.keys()).length) === 0, 'the service worker gives way');
    await page.reload();
    await until(async () => await page.title().catch(() => '') === 'My own app', 'the other program is shown');
  }, {kSiteTimeoutMs: 1});
});

test('"What can I type?" opens its page of the manual offline', async () => {
  await withWorker(undefined, async (page, server) => {
    await server.close();
    await page.evaluate(() => { location.hash = '#solve'; });
    const {ready, press} = pageTools(page, server.address);
    await ready();
    const [manual] = await Promise.all([page.context().waitForEvent('page'), press('What can I type?')]);
    await manual.waitForLoadState();
    assert.equal(manual.url(), `${server.address}docs/notation.html`);
    assert.ok(await manual.evaluate(() => document.styleSheets[0].cssRules.length > 0), 'the page has its style sheet');
  });
});

const kCommands = {
  'web/serve.mjs': (port) => spawn(process.execPath, [path.join(kRoot, 'web/serve.mjs'), kSite, port]),
  'paxoscope open': (port) => spawn(path.join(kRoot, 'build/native/paxoscope'), ['open', '--no-browser', '--port', port], {env: {...process.env, PAXOSCOPE_SITE: kSite}}),
};
for (const [name, launch] of Object.entries(kCommands)) {
  test(`${name} removes the service worker that an earlier release left, and leaves none`, async () => {
    await withWorker(undefined, async (page, server) => {
      await server.close();
      const command = launch(new URL(server.address).port);
      try {
        await once(command.stdout, 'data');
        const allowedOrigin = async (file) => (await fetch(server.address + file)).headers.get('access-control-allow-origin');
        assert.equal(await allowedOrigin('glossary.txt'), '*', 'a sandboxed iframe may fetch the reference');
        assert.equal(await allowedOrigin('notices.txt'), null, 'but no other plain text');
        for (let visits = 0; visits < 2; ++visits) {
          await page.goto('about:blank');
          await page.goto(server.address);
          await until(() => page.evaluate(() => Boolean(window.paxoscope)), 'the app starts');
          await until(async () => await leftBehind(page) === 0, 'no service worker or cache is left');
          await registerLate(page);
          await until(async () => await leftBehind(page) === 0, 'none is left by a late registration');
        }
      } finally {
        command.kill();
      }
    });
  });
}
