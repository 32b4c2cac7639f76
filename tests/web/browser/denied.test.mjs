// The page starts and works whatever storage, channels and workers the browser denies, and says what becomes of the user's work.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {createServer} from 'node:http';
import path from 'node:path';
import {after, test} from 'node:test';
import {kSite} from '../module/native.mjs';
import {clickButton, newContext, pageTools, start, stop, until, withHostPage, withPage} from './page.mjs';
import {withWorker} from './with_worker.mjs';

after(stop);

const kLab = '#v1/lab/omnipaxos';
const kGetters = ['localStorage', 'sessionStorage', 'indexedDB', 'caches', 'BroadcastChannel', 'Worker', 'navigator.serviceWorker',
  'navigator.storage', 'navigator.locks', 'document.cookie'];
const kAsyncMethods = ['navigator.serviceWorker.register', 'StorageManager.prototype.persist'];
const kMethods = ['Storage.prototype.getItem', 'Storage.prototype.setItem', 'BroadcastChannel.prototype.postMessage',
  'Worker.prototype.postMessage', 'History.prototype.pushState', 'History.prototype.replaceState'];
// The denials of one start of the page. Firefox is not asked for persistence without localStorage, so the methods take two turns.
const kDenials = [
  ...kGetters.map((name) => ({getter: name})),
  {throws: kMethods},
  {throws: kAsyncMethods},
  {rejects: kAsyncMethods},
  {throws: ['IDBDatabase.prototype.transaction']},
].map((denial) => new URLSearchParams(denial));

/** Runs in the page. Denies what the URL's query names. */
function deny() {
  const fail = () => { throw new DOMException('The operation is insecure.', 'SecurityError'); };
  const descriptors = {getter: {get: fail}, throws: {value: fail}, rejects: {value: async () => fail()}};
  for (const [how, names] of new URLSearchParams(location.search)) {
    for (const steps of how in descriptors ? names.split(',').map((name) => name.split('.')) : []) {
      const property = steps.pop();
      Object.defineProperty(steps.reduce((owner, step) => owner[step], window), property, descriptors[how]);
    }
  }
}

const read = (page) => page.locator('#mirror').textContent();
const note = (page) => page.locator('#note').textContent();

/** Waits until the app rests, and fails at once if it shows its failure card instead. */
async function started(page) {
  await until(() => page.evaluate(() => window.paxoscope?.idle() || document.getElementById('error')?.hidden === false), 'the app starts');
  assert.equal(await page.locator('#error-text').textContent(), '');
}

test('with each API denied in turn, the lab starts, saves or says that it cannot, and an exam opens', async (t) => {
  const {server: {address}} = await start();
  const context = await newContext({viewport: {width: 1440, height: 900}, serviceWorkers: 'block'});
  try {
    await context.addInitScript(deny);
    const page = await context.newPage();
    const tools = pageTools(page, address);
    const errors = [];
    page.on('pageerror', (error) => errors.push(error.message));
    page.on('dialog', (dialog) => dialog.accept());
    for (const [seed, denial] of kDenials.entries()) {
      await t.test(decodeURIComponent(denial), async () => {
        await page.goto(`${address}icon.svg`);
        await page.evaluate(() => localStorage.clear());
        errors.length = 0;
        await page.goto(`${address}?${denial}${kLab}?seed=${seed + 1}`);
        await started(page);
        await tools.press('Link A–B');
        assert.equal(/Your work could not be saved/.test(await read(page)), /indexedDB|IDB/.test(denial));
        if (/Worker(,|\.|$)/.test(denial.get('getter') ?? denial.get('throws'))) {
          await page.evaluate(() => { location.hash = '#v1/exam-1-7-3'; });
          await until(async () => /Question 1/i.test(await read(page)), 'the first question is shown');
        }
        assert.deepEqual(errors, []);
      });
    }
  } finally {
    await context.close();
  }
});

test('without storage or history, a progress link opens and warns, and the atlas shows a network', async () => {
  const query = `?${new URLSearchParams({throws: kMethods})}`;
  await withPage({hash: `${query}#progress/raft-one-entry`, ready: false, before: (page) => page.addInitScript(deny)}, async (page, {address}) => {
    await started(page);
    await until(async () => /cannot store your progress/.test(await note(page)), 'the warning is shown');
    await page.goto(`${address}atlas.html${query}`);
    await page.locator('#networks button').first().click();
    assert.ok(await page.locator('#detail a[href]').count() > 0);
  });
});

test('a service worker whose cache is denied leaves the files to the network', async () => {
  const denial = `const {open} = CacheStorage.prototype;
    CacheStorage.prototype.open = function (name) {
      return registration.active?.state === 'activated' ? Promise.reject(new Error('denied')) : open.call(this, name);
    };`;
  const source = readFileSync(path.join(kSite, 'service-worker.js'), 'utf8');
  const intercept = (request, response) => request.url === '/service-worker.js' &&
    response.writeHead(200, {'content-type': 'text/javascript'}).end(denial + source);
  const editable = JSON.parse(/kEditable = (\[.*?\])/s.exec(source)[1]);
  await withWorker(intercept, async (page) => {
    await until(() => page.evaluate(() => navigator.serviceWorker.controller.state === 'activated'), 'the service worker is active');
    for (const name of ['main.js', editable[0]]) assert.ok(await page.evaluate(async (file) => (await fetch(file)).ok, name), name);
  });
});

/** Runs in the page. Counts the requests for persistent storage, across reloads. */
function countRequests() {
  StorageManager.prototype.persist = async () => {
    sessionStorage.requests = Number(sessionStorage.requests ?? 0) + 1;
    return false;
  };
}

const kFirefox = 'Mozilla/5.0 (X11; Linux x86_64; rv:128.0) Gecko/20100101 Firefox/128.0';
for (const [when, settings, expected] of [['of each visit', {}, 2], ['only, where the browser prompts', {userAgent: kFirefox}, 1]]) {
  test(`persistent storage is requested at the first saved change ${when}`, async () => {
    await withPage({hash: kLab, before: (page) => page.addInitScript(countRequests), ...settings}, async (page, tools) => {
      const requests = () => page.evaluate(() => Number(sessionStorage.requests ?? 0));
      await tools.press('Step forward');
      assert.equal(await requests(), 0);
      await tools.pressAll('Link A–B', 'Link A–C');
      assert.equal(await requests(), 1);
      await page.reload();
      await tools.ready();
      await tools.pressAll('Link B–C', 'Scenario', 'My work…');
      assert.equal(await requests(), expected);
      assert.match(await read(page), /Saved in this browser/);
    });
  });
}

test('a lab in another site says that its work is kept apart, or that it cannot be saved', async () => {
  const {server: {address}} = await start();
  const school = createServer((request, response) => response.writeHead(200, {'content-type': 'text/html'}).end(
    `<!doctype html><body style="margin: 0"><iframe ${request.url === '/sandboxed' ? 'sandbox="allow-scripts"' : ''}
      style="border: 0" width="1400" height="860" src="${address}${kLab}"></iframe>`));
  await new Promise((resolve) => school.listen(0, '127.0.0.1', resolve));
  const host = `http://school.test:${school.address().port}/`;
  try {
    await withHostPage(host, [1440, 900], async (page) => {
      async function cutLink() {
        const frame = await (await page.waitForSelector('iframe')).contentFrame();
        await started(frame);
        assert.equal(await note(frame), '');
        await clickButton(frame, 'Link A–B');
        return frame;
      }
      const frame = await cutLink();
      await frame.evaluate(() => { location.hash = '#work'; });
      await until(async () => /Export all/.test(await frame.locator('#mirror').innerHTML()), 'My work is shown');
      assert.match(await read(frame), /keeps its work apart.*export it here/);
      await page.goto(`${host}sandboxed`);
      const sandboxed = await cutLink();
      await until(async () => /does not let this embedded lab save/.test(await note(sandboxed)), 'the warning is shown');
    });
  } finally {
    school.close();
  }
});
