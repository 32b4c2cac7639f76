// A returning visitor gets the newest build, whatever the host does to the files, and no page mixes the files of two builds.
import assert from 'node:assert/strict';
import {createHash} from 'node:crypto';
import {cpSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {after, test} from 'node:test';
import {serve} from '../../../web/serve.mjs';
import {kRoot, kSite} from '../module/native.mjs';
import {newContext, stop, until} from './page.mjs';
import {kNoTimeLimits, updateState, withConstants} from './with_worker.mjs';

after(stop);

/** @param {string} text */
const hash = (text) => createHash('sha256').update(text).digest('hex');

/** A copy of the site, on a host that lets browsers cache its files, and a browser that has never been there. */
class Site {
  folder = mkdtempSync(path.join(tmpdir(), 'paxoscope-site-'));
  /** @type {'up' | 'down' | 'silent' | 'locked'} */
  network = 'up';
  /** What happens on a locked site while the browser's own request for the page waits for a password. */
  whileTyping = async () => {};
  /** The URL of a file whose download does not progress until `resume` resolves. */
  stalled = {url: '', resume: Promise.resolve()};

  /** @param {string} name */
  read = (name) => readFileSync(path.join(this.folder, name), 'utf8');
  /** @type {(name: string, change: (text: string) => string) => void} */
  edit = (name, change) => writeFileSync(path.join(this.folder, name), change(this.read(name)));
  /** @type {(constants: Record<string, number | boolean>) => void} Changes constants of the service worker. */
  setConstants = (constants) => this.edit('service-worker.js', (text) => withConstants(text, constants));

  /**
   * Publishes another build, which marks its page, its scenarios, its first script and its Worker with `id`.
   * @param {string} id
   * @param {string[]} [late] the files that are not uploaded yet
   * @returns {() => void} uploads those
   */
  deploy(id, late = []) {
    const files = {
      'index.html': this.read('index.html').replace(/data-build="\w+"/, `data-build="${id}"`),
      'scenarios.json': JSON.stringify(JSON.parse(this.read('scenarios.json'), (key, text) => (key === 'chained' ? `${text}\n# build ${id}` : text))),
      'main.js': `${this.read('main.js')}\nwindow.scriptBuild = '${id}';`,
      'worker.js': `${this.read('worker.js')}\n// build ${id}`,
    };
    const worker = this.read('service-worker.js').replace(/kBuild = "\w+"/, `kBuild = "${id}"`);
    files['service-worker.js'] = Object.entries(files).reduce((list, [name, text]) => list.replace(hash(this.read(name)), hash(text)), worker);
    const upload = (names) => names.forEach((name) => this.edit(name, () => files[name]));
    upload(Object.keys(files).filter((name) => !late.includes(name)));
    return () => upload(late);
  }

  /**
   * Stalls the downloads of a file.
   * @param {string} name
   * @returns {() => void} lets them continue
   */
  stall(name) {
    let resume;
    this.stalled = {url: `/${name}`, resume: new Promise((resolve) => { resume = resolve; })};
    return resume;
  }

  /** Changes every page, as a host's analytics or a teacher does. */
  addSnippet() {
    for (const name of ['index.html', 'atlas.html', 'book/index.html']) this.edit(name, (text) => `${text}<p id="snippet" hidden></p>`);
  }

  /** Opens the app, in a new tab unless `tab` is given. */
  async visit(tab) {
    const page = tab ?? await this.context.newPage();
    await page.goto(this.server.address);
    await until(() => page.evaluate(() => Boolean(window.paxoscope)), 'the app starts');
    return page;
  }

  /** Opens the app, checks that page and script are of `build`, and that the update ends in `state`. */
  async expectVisit(build, state, tab) {
    const page = await this.visit(tab);
    assert.deepEqual(await page.evaluate(() => [document.documentElement.dataset.build, window.scriptBuild]), [build, build]);
    assert.equal(await updateState(page), state);
    assert.equal(await page.locator('#note').isVisible(), !['current', 'uncached'].includes(state));
    return page;
  }
}

async function askForPassword(site, request, response) {
  if (request.headers.accept?.includes('text/html')) await site.whileTyping();
  if (site.network === 'down') request.socket.destroy();
  else response.writeHead(401).end('Sign in');
}

/**
 * Runs `body` with a site whose build is "one".
 * @param {(site: Site) => Promise<void>} body
 * @param {object} [settings] Playwright's, for the browser context
 */
async function withSite(body, settings = {}) {
  const site = new Site();
  const isNeeded = (name) => /^(\/book|\/book\/index\.html|\/[^/]+\.(html|js|css|json|jsonl|wasm|svg|txt|webmanifest))?$/.test(name.slice(path.resolve(kSite).length));
  cpSync(path.resolve(kSite), site.folder, {recursive: true, filter: isNeeded});
  site.edit('service-worker.js', (text) => text.replace(/"(book\/(?!index\.html)|docs\/)[^"]+": "\w+",? ?/g, ''));
  site.setConstants({...kNoTimeLimits, kIsLoopback: false});
  site.deploy('one');
  site.server = await serve(site.folder, 0, '127.0.0.1', (request, response) => {
    if (site.network === 'down') request.socket.destroy();
    if (site.network === 'locked') askForPassword(site, request, response);
    const writeHead = response.writeHead.bind(response);
    response.writeHead = (status, headers) => writeHead(status, {...headers, 'cache-control': 'max-age=600'});
    if (request.url !== site.stalled.url) return site.network !== 'up';
    site.stalled.resume.then(() => response.writeHead(200).end(site.read(request.url)));
    return true;
  });
  site.context = await newContext(settings);
  try {
    await body(site);
  } finally {
    await site.context.close();
    await site.server.close();
    rmSync(site.folder, {recursive: true});
  }
}

const scenarioBuild = (page) => page.evaluate(async () => {
  await window.paxoscope.fetchScenarios();
  return window.paxoscope.Simulation.builtin().find(({id}) => id === 'chained').toml.split(' ').at(-1);
});
const sheets = (page) => page.evaluate(async () => (await import('./workers.js')).writeSheets('exam-9-1-2', 1));
const notice = (page) => page.getByRole('status').filter({has: page.locator('#note')}).textContent();
const keptCopies = (page, name) => page.evaluate(async (file) => {
  const keys = await (await caches.open((await caches.keys())[0])).keys();
  return keys.filter(({url}) => new URL(url).pathname === file).length;
}, `/${name}`);

/** Ends the service worker's process, as the browser does when it is idle, so that only its records remain. */
async function stopWorker(page) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('ServiceWorker.enable');
  await devtools.send('ServiceWorker.stopAllWorkers');
  await devtools.detach();
}

test('the next visit has the new build although the host changes the pages, and an open page keeps its own', async () => {
  await withSite(async (site) => {
    const old = await site.expectVisit('one', 'current');
    site.deploy('two');
    site.addSnippet();
    const page = await site.expectVisit('two', 'current');

    site.network = 'down';
    await stopWorker(page);
    assert.equal(await scenarioBuild(old), 'one');
    assert.match(await old.evaluate(async () => (await fetch('worker.js')).text()), /build one$/);
    assert.match(await sheets(old), /<h1>/);
    assert.equal(await scenarioBuild(page), 'two');
    await old.close();
    await site.expectVisit('two', 'current', page);
    assert.equal(await keptCopies(page, 'main.js'), 1);
    for (const name of ['atlas.html', 'book/']) assert.equal((await page.goto(site.server.address + name)).status(), 200);
  });
});

test('pages that were changed before the first visit work offline, and a later edit shows at once', async () => {
  await withSite(async (site) => {
    site.addSnippet();
    const page = await site.expectVisit('one', 'current');
    site.edit('index.html', (text) => text.replace('<title>Paxoscope', '<title>CS 101'));
    for (site.network of ['up', 'down']) assert.equal(await (await site.visit(page)).title(), 'CS 101', site.network);
    for (const name of ['atlas.html', 'book/']) {
      await page.goto(site.server.address + name);
      assert.equal(await page.locator('#snippet').count(), 1, name);
    }
  });
});

test('the installed build starts if the site does not answer, and says when a newer one has arrived', async () => {
  await withSite(async (site) => {
    site.setConstants({kSiteTimeoutMs: 1});
    const page = await site.expectVisit('one', 'current');
    site.deploy('two');
    await page.evaluate(async () => (await import('./offline.js')).keepForNextVisit());
    await until(async () => /newer version.*Reload/.test(await notice(page)), 'the page asks for a reload');
    site.network = 'silent';
    assert.equal(await (await site.visit(page)).evaluate(() => window.scriptBuild), 'two');
  });
});

/** Runs in the page. Counts its messages to the service worker. */
function countMessages() {
  const {postMessage} = ServiceWorker.prototype;
  window.messages = 0;
  ServiceWorker.prototype.postMessage = function (...values) {
    ++window.messages;
    postMessage.apply(this, values);
  };
}

test('a slow download spans several events of the service worker, and an open page keeps its build meanwhile', async () => {
  await withSite(async (site) => {
    site.setConstants({kInstallWaitMs: 50});
    await site.context.addInitScript(countMessages);
    const pages = [];
    for (const build of ['one', 'two']) {
      site.deploy(build);
      const resume = site.stall('search-topics.txt');  // Only the service worker requests it.
      const page = await site.visit();
      await until(() => page.evaluate(() => window.messages > 2), 'the install event and two messages have ended');
      assert.equal(await page.evaluate(() => document.documentElement.dataset.update), undefined);
      if (pages.length > 0) assert.equal(await scenarioBuild(pages[0]), 'one');
      resume();
      assert.equal(await updateState(page), 'current');
      pages.push(page);
    }
    site.stalled.url = '';
    site.network = 'down';
    assert.match(await pages[0].evaluate(async () => (await fetch('worker.js')).text()), /build one$/);
    assert.equal(await scenarioBuild(await site.expectVisit('two', 'current')), 'two');
  });
});

test('an update with a rewritten script loads from the network and says so, and the last build still works offline', async () => {
  await withSite(async (site) => {
    const page = await site.expectVisit('one', 'current');
    await site.expectVisit('one', 'current', page);
    site.deploy('two');
    const script = site.read('main.js');
    site.edit('main.js', (text) => `${text}\n// minified`);
    await site.expectVisit('two', 'network', page);
    assert.match(await notice(page), /could not be installed.*loaded from the network.*main\.js has been changed/);
    await stopWorker(page);
    assert.equal(await scenarioBuild(page), 'two');
    assert.match(await sheets(page), /<h1>/);

    site.network = 'down';
    await site.expectVisit('one', 'held back', page);
    site.network = 'up';
    site.edit('main.js', () => script);
    await site.expectVisit('two', 'current', page);
  });
});

test('a site that starts to ask for a password is shown instead of the installed build, however long the typing takes', async () => {
  await withSite(async (site) => {
    const page = await site.expectVisit('one', 'current');
    const [worker] = site.context.serviceWorkers();
    await worker.evaluate(() => {
      globalThis.setTimeout = (callback, delayMs, argument) => { globalThis.expire = () => callback(argument); };
    });
    site.whileTyping = () => worker.evaluate(() => globalThis.expire());
    site.network = 'locked';
    assert.equal((await page.reload()).status(), 401);
  });
});

test('if the network fails while a password is typed, the installed build starts', async () => {
  await withSite(async (site) => {
    const page = await site.expectVisit('one', 'current');
    site.whileTyping = async () => { site.network = 'down'; };
    site.network = 'locked';
    await page.reload();
    await until(() => page.evaluate(() => window.scriptBuild === 'one'), 'the installed build starts');
  });
});

test('a failed update of a file that the build\'s id does not cover keeps the installed copy', async () => {
  await withSite(async (site) => {
    const page = await site.expectVisit('one', 'current');
    const script = site.read('qrcode.js');
    site.edit('service-worker.js', (text) => text.replace(hash(script), hash('not uploaded yet')));
    await site.expectVisit('one', 'held back', page);
    assert.equal(await keptCopies(page, 'qrcode.js'), 1);
  });
});

for (const late of ['main.js', 'service-worker.js', 'index.html']) {
  test(`until ${late} of a new build is uploaded, the page runs the previous build and says so`, async () => {
    await withSite(async (site) => {
      const page = await site.expectVisit('one', 'current');
      const finish = site.deploy('two', [late]);
      await site.expectVisit('one', 'held back', page);
      assert.match(await notice(page), /could not be installed, so this is the previous version/);
      finish();
      await site.expectVisit('two', 'current', page);
    });
  });
}

test('the previous build runs while a script is missing, or is the old one under a new date', async () => {
  await withSite(async (site) => {
    const page = await site.expectVisit('one', 'current');
    const finish = site.deploy('two', ['main.js']);
    utimesSync(path.join(site.folder, 'main.js'), 1000, 1000);
    await site.expectVisit('one', 'held back', page);
    finish();
    const script = site.read('main.js');
    rmSync(path.join(site.folder, 'main.js'));
    await site.expectVisit('one', 'held back', page);
    writeFileSync(path.join(site.folder, 'main.js'), script);
    await site.expectVisit('two', 'current', page);
  });
});

for (const [what, rewritten, state, offline] of [['page', 'index.html', 'current', 'two'], ['script', 'main.js', 'network', 'one']]) {
  test(`a visitor with the service worker of release 0.5.0 gets a new build whose ${what} the host has changed`, async () => {
    await withSite(async (site) => {
      const worker = site.read('service-worker.js');
      const earlier = readFileSync(path.join(kRoot, 'tests/web/browser/service-worker-0.5.0.txt'), 'utf8');
      const table = (_, name) => new RegExp(`const k${name} = (.*?);`, 'i').exec(worker)[1];
      site.edit('service-worker.js', () => earlier.replace(/@([A-Z]+)@/g, table));
      const old = await site.visit();
      await until(() => old.evaluate(() => navigator.serviceWorker.controller?.state === 'activated'), 'the earlier worker takes over');
      await old.evaluate(() => { window.earlier = navigator.serviceWorker.controller; });
      site.edit('service-worker.js', () => worker);
      site.deploy('two');
      site.edit(rewritten, (text) => `${text}\n`);

      const page = await site.visit();  // The earlier worker still answers this visit.
      await until(() => old.evaluate(() => window.earlier.state === 'redundant'), 'the new worker takes over');
      await site.expectVisit('two', state, page);
      assert.equal(await scenarioBuild(old), 'one');
      site.network = 'down';
      assert.equal(await scenarioBuild(await site.visit(page)), offline);
    });
  });
}

test('without a service worker, an open page refuses newer scenarios, Workers and dialogs, and asks for a reload', async () => {
  await withSite(async (site) => {
    const page = await site.visit();
    assert.match(await sheets(page), /<h1>/);
    site.deploy('two');
    await assert.rejects(scenarioBuild(page), /newer version.*Reload/);
    await assert.rejects(sheets(page), /Reload/);
    await assert.rejects(page.evaluate(async () => (await import('./build.js')).fromPageBuild(import('./embed-dialog.js'))), /newer version.*Reload/);
  }, {serviceWorkers: 'block'});
});
