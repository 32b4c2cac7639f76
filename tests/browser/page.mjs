// Opens the built page in headless Chromium for the tests, and notes everything that should not happen there.
import {existsSync} from 'node:fs';
import {chromium} from 'playwright-core';
import {serve} from '../../web/serve.mjs';
import {effort, kSite} from '../node/native.mjs';

const kBrowser = process.env.PAXOSCOPE_CHROMIUM ??
  ['/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'].find((file) => existsSync(file));
// Each new window would load the pop-ups of its address bar, which takes as long as our page. This list replaces Playwright's.
const kFeaturesOff = ['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'WebUIOmniboxFullPopup', 'DestroyProfileOnBrowserClose', 'HttpsUpgrades',
  'MediaRouter', 'PaintHolding', 'Translate'];
// No services of the browser's own. GL is the system's: without a graphics card Mesa draws twice as fast as Chromium's SwiftShader.
const kArguments = ['--host-resolver-rules=MAP *.test 127.0.0.1', '--disable-quic', '--no-first-run', '--disable-background-networking',
  '--disable-component-update', '--disable-sync', `--disable-features=${kFeaturesOff}`, '--use-gl=angle', '--use-angle=gl-egl',
  '--enable-gpu', '--ignore-gpu-blocklist'];

export {effort};
export const kFirstLesson = '#v1/raft-one-entry/raft';

// Without a graphics card, pixels are half of a test's work. So where a test looks at none, the usual run takes a browser that
// skips GL's drawing, and has no windows either if there is such a one.
const kShell = '/usr/bin/chromium-headless-shell';
const kPainting = {executablePath: kBrowser, args: kArguments};
const kNotPainting = {
  executablePath: process.env.PAXOSCOPE_CHROMIUM ?? (existsSync(kShell) ? kShell : kBrowser),
  args: [...kArguments, '--disable-gl-drawing-for-tests'],
};

let server;
const browsers = new Map();
/** Pages that a test has left in a clean state, by their context's settings. Reusing one halves the cost of a test's start. */
const sparePages = new Map();

/** Browser and server, started once per process. `pixels`: the test looks at what is drawn, or times the drawing. */
export async function start({pixels = false} = {}) {
  const kind = effort(true, pixels) ? kPainting : kNotPainting;
  server ??= serve(kSite);
  if (!browsers.has(kind)) browsers.set(kind, chromium.launch(kind));
  return {server: await server, browser: await browsers.get(kind)};
}
export async function stop() {
  const running = [...browsers.values(), server];
  browsers.clear();
  sparePages.clear();
  server = undefined;
  for (const one of running) await (await one)?.close();
}

/** Polls until `condition()` gives something true; the page's policy forbids Playwright's own waitForFunction. */
export async function until(condition, what, timeoutMs = 20_000) {
  const end = Date.now() + timeoutMs;
  for (;;) {
    const value = await condition();
    if (value) return value;
    if (Date.now() > end) throw new Error(`Waited in vain: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 30));
  }
}

/** Opens the page's URL afresh. A reload would restore the tab's stored work, and so prove nothing about the URL. */
export async function reopen(page) {
  const url = page.url();
  await page.goto('about:blank');
  await page.goto(url);
}

async function newPage(browser, settings, pixels) {
  const context = await browser.newContext(settings);
  const page = await context.newPage();
  page.setDefaultTimeout(pixels ? 60_000 : 20_000);  // drawing in software is slow on a busy machine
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
  await page.goto(`${address}icon.svg`);
  await page.mouse.move(-1, -1);
  await page.evaluate(() => {
    localStorage.clear();
    sessionStorage.clear();
  });
}

/**
 * Opens the page with a hash, by default in the lab ('' is the home screen), and runs `body(page, tools)`. Unless `faults` is true,
 * console errors, policy violations and requests to other hosts fail the test. `host`: a name in .test stands for a server in the
 * network. `elsewhere`: the address of another built page, in place of this one.
 *
 * The usual run hands the page on to a later test, unless this one fails or may have changed more than the document: through
 * `before`, permissions or `page.context()`. The deep run starts every test in a new browser context.
 */
export async function withPage({hash = '#v1/steady-replication/omnipaxos', faults = false, ready = true, before, size = [1440, 900], ratio = 1, host,
  elsewhere, pixels = false, colorScheme = 'dark', reducedMotion = 'reduce', ...settings}, body) {
  const {server, browser} = await start({pixels});
  const address = elsewhere ?? (host ? server.address.replace('127.0.0.1', host) : server.address);
  const viewport = {width: size[0], height: size[1]};
  const key = JSON.stringify([address, ratio, pixels, settings]);
  let reusable = effort(false, !before && !host && !settings.permissions);
  let page = reusable && sparePages.get(key);
  if (page) {
    sparePages.delete(key);
    await page.setViewportSize(viewport);
    await page.emulateMedia({colorScheme, reducedMotion});
  } else {
    page = await newPage(browser, {viewport, deviceScaleFactor: ratio, colorScheme, reducedMotion, ...settings}, pixels);
  }
  const context = page.context();
  try {
    const problems = watchProblems(page, address);
    await before?.(page);
    await page.goto(address + hash);
    const tools = pageTools(page, address);
    if (ready) await tools.ready();
    if (settings.permissions?.includes('clipboard-write')) await page.evaluate(() => navigator.clipboard.writeText(''));
    const watched = new Proxy(page, {get(_, name) {
      if (name === 'context') reusable = false;
      return typeof page[name] === 'function' ? page[name].bind(page) : page[name];
    }});
    await body(watched, tools);
    for (const violation of await page.evaluate(() => globalThis.violations)) problems.push(`policy: ${violation}`);
    if (!faults && problems.length) throw new Error(problems.join('\n'));
    if (reusable) {
      await resetPage(page, address);
      sparePages.set(key, page);
    }
  } finally {
    if (sparePages.get(key) !== page) await context.close();
  }
}

/** Runs in the page. Resolves once no frame has been drawn or requested for a moment. */
async function rest(timeoutMs) {
  const {frames, idle} = window.paxoscope;
  const end = performance.now() + timeoutMs;
  for (let drawn = -1; !idle() || drawn !== frames();) {
    if (performance.now() > end) throw new Error('Waited in vain: the page rests');
    drawn = idle() ? frames() : -1;
    await new Promise((resolve) => setTimeout(resolve, 15));
  }
}

function pageTools(page, address) {
  const tools = {
    address,
    /** The app is there and has arranged itself, which takes it a few frames. */
    ready: () => until(() => page.evaluate(() => window.paxoscope && (window.paxoscope.idle() || window.paxoscope.frames() > 5)),
      'the app starts'),
    position: () => page.evaluate(() => window.paxoscope.simulation.position()),
    observe: () => page.evaluate(() => window.paxoscope.simulation.observe()),
    frames: () => page.evaluate(() => window.paxoscope.frames()),
    /** No frame is wanted any more. */
    settled: () => page.evaluate(rest, 20_000),
    button: (name) => page.getByRole('button', {name, exact: true}),
    /** Clicks a mirrored button with the mouse, where it is on the canvas. */
    press: async (name, options) => {
      await tools.button(name).click(options);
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
      }, `${name} comes into view`, 60_000);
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
