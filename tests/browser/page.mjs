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
/** Browser and server, started once per test file. `pixels`: the test looks at what is drawn, or times the drawing. */
export async function start({pixels = false} = {}) {
  const kind = effort(true, pixels) ? kPainting : kNotPainting;
  server ??= await serve(kSite);
  if (!browsers.has(kind)) browsers.set(kind, await chromium.launch(kind));
  return {server, browser: browsers.get(kind)};
}
export async function stop() {
  for (const browser of browsers.values()) await browser.close();
  await server?.close();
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

/**
 * Opens the page with a hash, without one in the lab (the bare address, '', begins with a lesson). `body(page, tools)` runs, then everything is closed. Unless `faults` is true, console
 * errors, policy violations and requests to other hosts fail the test. `host`: a name in .test stands for a server in the network.
 * `elsewhere`: the address of another built page, in place of this one.
 */
export async function withPage({hash = '#v1/steady-replication/omnipaxos', faults = false, ready = true, before, size = [1440, 900], ratio = 1, host,
  elsewhere, pixels = false, ...settings}, body) {
  const {server, browser} = await start({pixels});
  const address = elsewhere ?? (host ? server.address.replace('127.0.0.1', host) : server.address);
  const context = await browser.newContext({
    viewport: {width: size[0], height: size[1]}, deviceScaleFactor: ratio, colorScheme: 'dark',
    reducedMotion: 'reduce', ...settings,
  });
  const problems = [];
  try {
    const page = await context.newPage();
    if (!pixels) page.screenshot = () => Promise.reject(new Error('A picture needs withPage({pixels: true}).'));
    page.on('console', (message) => {
      if (['error', 'warning'].includes(message.type())) problems.push(`console: ${message.text()}`);
    });
    page.on('pageerror', (error) => problems.push(`page error: ${error.message}`));
    page.on('request', (request) => {
      if (!/^(data|blob):/.test(request.url()) && !request.url().startsWith(address)) {
        problems.push(`request to ${request.url()}`);
      }
    });
    await page.addInitScript(() => {
      globalThis.violations = [];
      document.addEventListener('securitypolicyviolation', (event) => {
        globalThis.violations.push(`${event.violatedDirective} ${event.blockedURI}`);
      });
    });
    // A service worker would fetch and keep the whole page for a visit that never comes; offline.test.mjs always has one.
    if (effort(false, true)) await page.addInitScript(() => { delete Navigator.prototype.serviceWorker; });
    await before?.(page);
    await page.goto(address + hash);
    const tools = pageTools(page, address);
    if (ready) await tools.ready();
    await body(page, tools);
    for (const violation of await page.evaluate(() => globalThis.violations)) problems.push(`policy: ${violation}`);
    if (!faults && problems.length) throw new Error(problems.join('\n'));
  } finally {
    await context.close();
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
    settled: async () => {
      await until(async () => {
        const first = await tools.frames();
        await new Promise((resolve) => setTimeout(resolve, 120));
        return first === await tools.frames() && await page.evaluate(() => window.paxoscope.idle());
      }, 'the page rests');
    },
    button: (name) => page.getByRole('button', {name, exact: true}),
    /** Clicks a mirrored button with the mouse, where it is on the canvas. */
    press: async (name, options) => {
      await tools.button(name).click(options);
      await tools.settled();
    },
    /** Middle of a mirrored item in CSS pixels, once it stands still: the first frames arrange themselves. */
    middle: async (name) => {
      const look = async () => {
        const box = await tools.button(name).boundingBox();
        return {x: box.x + box.width / 2, y: box.y + box.height / 2};
      };
      let last = await look();
      await until(async () => {
        await new Promise((resolve) => setTimeout(resolve, 150));
        const before = last;
        last = await look();
        return last.x === before.x && last.y === before.y;
      }, `${name} stands still`);
      return last;
    },
    event: async () => (await tools.position()).event,
    /** Opens the search and types into it. */
    search: async (words) => {
      await tools.press('Search');
      await tools.settled();
      await page.keyboard.type(words, {delay: 20});
      await tools.settled();
    },
  };
  return tools;
}
