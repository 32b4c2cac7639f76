// Opens the built page in headless Chromium for the tests, and notes everything that should not happen there.
import {existsSync, readdirSync, readFileSync} from 'node:fs';
import {chromium} from 'playwright-core';
import {serve} from '../../../web/serve.mjs';
import {effort, kSite} from '../module/native.mjs';
import {installVirtualTime, kHangMs, until} from './timing.mjs';

const kBrowser = process.env.PAXOSCOPE_CHROMIUM ??
  ['/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'].find((file) => existsSync(file));
// Each new window would load the pop-ups of its address bar, which takes as long as our page. This list replaces Playwright's.
const kFeaturesOff = ['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'WebUIOmniboxFullPopup', 'DestroyProfileOnBrowserClose', 'HttpsUpgrades',
  'MediaRouter', 'PaintHolding', 'SpareRendererForSitePerProcess', 'Translate'];
// No services of the browser's own. GL is the system's: without a graphics card Mesa draws twice as fast as Chromium's SwiftShader.
const kArguments = ['--host-resolver-rules=MAP *.test 127.0.0.1', '--disable-quic', '--no-first-run', '--disable-background-networking',
  '--disable-component-update', '--disable-sync', `--disable-features=${kFeaturesOff}`, '--use-gl=angle', '--use-angle=gl-egl',
  '--enable-gpu', '--ignore-gpu-blocklist',
  // The browser does not wait for its zygote, so the processor time of all renderers would go uncounted.
  '--no-zygote'];

export {effort, until};
export const kFirstLesson = '#v1/raft-one-entry/raft';
/** A document of the app's origin that runs no script. */
export const kBlankPage = 'icon.svg';

// Without a graphics card, pixels are half of a test's work. So where a test looks at none, the usual run takes a browser that
// skips GL's drawing, and has no windows either if there is such a one.
const kShell = '/usr/bin/chromium-headless-shell';
const kPainting = {executablePath: kBrowser, args: kArguments};
const kNotPainting = {
  executablePath: process.env.PAXOSCOPE_CHROMIUM ?? (existsSync(kShell) ? kShell : kBrowser),
  args: [...kArguments, '--disable-gl-drawing-for-tests', '--disable-accelerated-2d-canvas', '--in-process-gpu',
    '--enable-features=NetworkServiceInProcess2'],
};

let server;
const browsers = new Map();
/** Pages that a test has left in a clean state, by their context's settings. Reusing one halves the cost of a test's start. */
const sparePages = new Map();

/** Lets the browser cache the site's files, uncompressed, which saves a third of each page load. Never answers a request itself. */
function allowCaching(request, response) {
  delete request.headers['accept-encoding'];
  const writeHead = response.writeHead.bind(response);
  response.writeHead = (status, headers) => writeHead(status, {...headers, 'cache-control': 'max-age=86400'});
  return false;
}

/** Closes the pages first and lets the browser reap their processes. It does not wait for those that are left when it exits. */
async function closeBrowser(browser) {
  try {
    const devtools = await browser.newBrowserCDPSession();
    const processIds = async () => (await devtools.send('SystemInfo.getProcessInfo')).processInfo.map(({id}) => id);
    const before = await processIds();
    for (const context of browser.contexts()) await context.close();
    const kept = await processIds();
    await until(() => before.every((id) => kept.includes(id) || !existsSync(`/proc/${id}`)), 'the renderers have exited');
  } finally {
    await browser.close();
  }
}

/** Browser and server, started once per process. `pixels`: the test looks at what is drawn, or times the drawing. */
export async function start({pixels = false} = {}) {
  const kind = effort(true, pixels) ? kPainting : kNotPainting;
  server ??= serve(kSite, 0, '127.0.0.1', effort(undefined, allowCaching));
  if (!browsers.has(kind)) browsers.set(kind, chromium.launch({...kind, timeout: kHangMs}));
  return {server: await server, browser: await browsers.get(kind)};
}
export async function stop() {
  const [launched, serving] = [[...browsers.values()], server];
  browsers.clear();
  sparePages.clear();
  server = undefined;
  await (await serving)?.close();
  await Promise.all(launched.map(async (browser) => closeBrowser(await browser)));
}

/** Starts a browser of its own that keeps its data in `profile`. `kill()` ends its processes without any warning. */
export async function launchWithProfile(profile) {
  const context = await chromium.launchPersistentContext(profile,
    {...kNotPainting, timeout: kHangMs, reducedMotion: 'reduce', viewport: {width: 1440, height: 900}, serviceWorkers: 'block'});
  context.setDefaultTimeout(kHangMs);
  await context.addInitScript(installVirtualTime, 4000);
  const closed = new Promise((resolve) => context.once('close', resolve));
  return {context, async kill() {
    for (const id of readdirSync('/proc').filter(Number)) {
      try {
        // Playwright makes the browser the leader of a process group.
        if (readFileSync(`/proc/${id}/cmdline`, 'utf8').includes(`--user-data-dir=${profile}`)) process.kill(-id, 'SIGKILL');
      } catch {
        // The process has ended, or leads no group.
      }
    }
    await closed;
  }};
}

/** Opens the page's URL afresh. A reload would restore the tab's stored work, and so prove nothing about the URL. */
export async function reopen(page) {
  const url = page.url();
  await page.goto('about:blank');
  await page.goto(url);
}

/** Runs in the page. The app still builds each frame, but the browser has nothing to copy or composite. */
function skipDrawing() {
  for (const name of ['bufferData', 'bufferSubData', 'clear', 'drawElements']) WebGL2RenderingContext.prototype[name] = () => {};
}

/** Returns a new browser context whose pages do not depend on the machine's speed. `settings` are Playwright's. */
export async function newContext(settings, {pixels = false} = {}) {
  const {browser} = await start({pixels});
  const context = await browser.newContext({reducedMotion: 'reduce', ...settings});
  context.setDefaultTimeout(kHangMs);
  // public/pointer.js times a finger from 80 ms on. Without one, only the timers that hide a note are as long as 4 s.
  await context.addInitScript(installVirtualTime, settings.hasTouch ? 80 : 4000);
  if (effort(false, !pixels)) await context.addInitScript(skipDrawing);
  return context;
}

async function newPage(settings, pixels) {
  const page = await (await newContext(settings, {pixels})).newPage();
  if (!pixels) page.screenshot = () => Promise.reject(new Error('A picture needs withPage({pixels: true}).'));
  await page.addInitScript(() => {
    globalThis.violations = [];
    document.addEventListener('securitypolicyviolation', (event) => {
      globalThis.violations.push(`${event.violatedDirective} ${event.blockedURI}`);
    });
  });
  // A service worker would fetch and keep the whole page for a visit that never comes; offline.test.mjs always has one.
  if (effort(false, true)) await page.addInitScript(() => { delete Navigator.prototype.serviceWorker; });
  return page;
}

/** Returns a list that collects the page's console errors, uncaught errors and requests to other hosts. */
function watchProblems(page, address) {
  const problems = [];
  page.on('console', (message) => {
    // kBlankPage names no icon, so the browser asks for the default one, at a moment of its own choosing.
    if (message.location().url === `${address}favicon.ico`) return;
    if (['error', 'warning'].includes(message.type())) problems.push(`console: ${message.text()}`);
  });
  page.on('pageerror', (error) => problems.push(`page error: ${error.message}`));
  page.on('request', (request) => {
    if (!/^(data|blob):/.test(request.url()) && !request.url().startsWith(address)) problems.push(`request to ${request.url()}`);
  });
  return problems;
}

/** Leaves the app and forgets all that it stored. The page stays on the app's origin, and so keeps its process and compiled code. */
async function resetPage(page, address) {
  for (const event of ['console', 'pageerror', 'request']) page.removeAllListeners(event);
  await page.goto(address + kBlankPage);
  await page.mouse.move(-1, -1);
  await page.evaluate(() => {
    localStorage.clear();
    sessionStorage.clear();
    indexedDB.deleteDatabase('paxoscope-work');
  });
}

/**
 * Opens the page with a hash, by default in the lab ('' is the home screen), and runs `body(page, tools)`. Unless `faults` is true,
 * console errors, policy violations and requests to other hosts fail the test. `host`: a name in .test stands for a server in the
 * network. `elsewhere`: the address of another built page, in place of this one.
 *
 * The usual run hands the page on to a later test, unless this one fails or may have changed more than the document: through
 * `before` or `page.context()`. The deep run starts every test in a new browser context.
 */
export async function withPage({hash = '#v1/steady-replication/omnipaxos', faults = false, ready = true, before, size = [1440, 900], ratio = 1, host,
  elsewhere, pixels = false, colorScheme = 'dark', reducedMotion = 'reduce', permissions = [], ...settings}, body) {
  const {server} = await start({pixels});
  const address = elsewhere ?? (host ? server.address.replace('127.0.0.1', host) : server.address);
  const viewport = {width: size[0], height: size[1]};
  const key = JSON.stringify([address, ratio, pixels, settings]);
  let reusable = effort(false, !before && !host);
  let page = reusable && sparePages.get(key);
  if (page) {
    sparePages.delete(key);
    await page.setViewportSize(viewport);
    await page.emulateMedia({colorScheme, reducedMotion});
  } else {
    page = await newPage({viewport, deviceScaleFactor: ratio, colorScheme, reducedMotion, ...settings}, pixels);
  }
  const context = page.context();
  try {
    const problems = watchProblems(page, address);
    if (permissions.length) await context.grantPermissions(permissions);
    await before?.(page);
    await page.goto(address + hash);
    const tools = pageTools(page, address);
    if (ready) await tools.ready();
    if (permissions.includes('clipboard-write')) await page.evaluate(() => navigator.clipboard.writeText(''));
    const watched = new Proxy(page, {get(_, name) {
      if (name === 'context') reusable = false;
      return typeof page[name] === 'function' ? page[name].bind(page) : page[name];
    }});
    await body(watched, tools);
    for (const violation of await page.evaluate(() => globalThis.violations)) problems.push(`policy: ${violation}`);
    if (!faults && problems.length) throw new Error(problems.join('\n'));
    if (reusable) {
      if (permissions.length) await context.clearPermissions();
      await resetPage(page, address);
      sparePages.set(key, page);
    }
  } finally {
    if (sparePages.get(key) !== page) await context.close();
  }
}

/** Runs `body(page)` at `url`, a page of another origin that shows the app in an iframe. */
export function withHostPage(url, size, body) {
  return withPage({hash: kBlankPage, ready: false, faults: true, size}, async (page) => {
    await page.goto(url);
    await body(page);
  });
}

/** Runs in the page. Resolves once no frame has been drawn or requested for a moment. */
async function rest(timeoutMs) {
  const {frames, idle} = window.paxoscope;
  const end = performance.now() + timeoutMs;
  await new Promise(requestAnimationFrame);  // A touch is acknowledged before the page has handled it.
  for (let drawn = -1; !idle() || drawn !== frames();) {
    if (performance.now() > end) throw new Error('Waited in vain: the page rests');
    drawn = idle() ? frames() : -1;
    await new Promise((resolve) => setTimeout(resolve, 15));
  }
}

/**
 * Runs in the page. Returns the middle of the only button with this name, if the page is at rest and a click there would reach it.
 * Playwright's own search by role costs as much as the frames that follow a click.
 */
function findClickPoint(name) {
  if (!window.paxoscope?.idle()) return null;
  const buttons = [...document.querySelectorAll('button')].filter((button) => (button.ariaLabel ?? button.textContent) === name);
  if (buttons.length !== 1 || !buttons[0].matches('#mirror > button:not([role])')) return null;
  const {x, y, width, height} = buttons[0].getBoundingClientRect();
  const point = {x: x + width / 2, y: y + height / 2};
  return document.elementFromPoint(point.x, point.y) === buttons[0] ? point : null;
}

/** Clicks a button with the mouse, as soon as it can be clicked. `frame` must begin at the window's top left corner. */
export async function clickButton(frame, name, options) {
  const point = effort(false, true) && await frame.evaluate(findClickPoint, name);
  if (point) await frame.page().mouse.click(point.x, point.y, options);
  else await frame.getByRole('button', {name, exact: true}).click(options);
}

export function pageTools(page, address) {
  const tools = {
    address,
    /** The app has started and is at rest. With animations, which may never end, it has drawn the frames that arrange the screen. */
    ready: () => until(() => page.evaluate(() => window.paxoscope && (window.paxoscope.idle() ||
      (window.paxoscope.frames() > 5 && !matchMedia('(prefers-reduced-motion)').matches))), 'the app starts'),
    position: () => page.evaluate(() => window.paxoscope.simulation.position()),
    // Playwright transfers a large object much more slowly than its JSON.
    observe: async () => JSON.parse(await page.evaluate(() => JSON.stringify(window.paxoscope.simulation.observe()))),
    frames: () => page.evaluate(() => window.paxoscope.frames()),
    /** No frame is wanted any more. */
    settled: () => page.evaluate(rest, kHangMs),
    button: (name) => page.getByRole('button', {name, exact: true}),
    /** Clicks a mirrored button with the mouse, where it is on the canvas. */
    press: async (name, options) => {
      await clickButton(page.mainFrame(), name, options);
      await tools.settled();
    },
    /** Presses these buttons in turn. */
    pressAll: async (...names) => {
      for (const name of names) await tools.press(name);
    },
    /** Opens one of the lab's tools by its tab, or from the More menu if it has none. On a phone, the Tools sheet must be open. */
    openTool: async (name) => {
      await tools.settled();
      if (await tools.button(name).count() === 0) await tools.press('More tools');
      await tools.press(name);
    },
    /** Turns the wheel at this point until a button that is further down in the same scrolling area comes into view. */
    scrollTo: async (name, {x, y}) => {
      await page.mouse.move(x, y);
      await until(async () => {
        await tools.settled();
        if ((await tools.button(name).boundingBox())?.height >= 24) return true;
        await page.mouse.wheel(0, 200);
        return false;
      }, `${name} comes into view`);
    },
    /** Middle of a mirrored item in CSS pixels, once it stands still: the first frames arrange themselves. */
    middle: async (name) => {
      await tools.settled();
      const box = await tools.button(name).boundingBox();
      return {x: box.x + box.width / 2, y: box.y + box.height / 2};
    },
    event: async () => (await tools.position()).event,
    /** Opens the search and types into it. */
    search: async (words) => {
      await tools.press('Search');
      await page.keyboard.type(words);
      await tools.settled();
    },
  };
  return tools;
}
