// WebKit allows the file picker, the clipboard and new tabs only during a user gesture, but the app acts on a click in a later frame.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {deflateSync} from 'node:zlib';
import {serve} from '../../../../web/serve.mjs';
import {kSite} from '../../module/native.mjs';
import {until} from '../timing.mjs';
import {startWebKit} from './webkit.mjs';

// The link to a user's own scenario is compressed, so the page has to wait for it.
const kRun = `#v1/~/raft?seed=1&s=${deflateSync('title = "Long"\nduration = "600s"\n[cluster]\nservers = 3\n').toString('base64url')}`;
// WebKit forgets a gesture after a second. If a busy machine takes longer than this to act on a click, the test starts again.
const kGestureMs = 900;
// The test also starts again if a click has had no effect after this many frames, because the button was still moving.
const kMaxFrames = 20;

/** Runs in the page. Records how long after a click the app calls a restricted API, and whether a file picker has opened. */
function watchRestrictedCalls() {
  let clickedAtMs = 0;
  window.addEventListener('pointerup', () => { clickedAtMs = performance.now(); }, true);
  const restricted = [[HTMLInputElement.prototype, 'click'], [Clipboard.prototype, 'write'], [Clipboard.prototype, 'writeText'], [window, 'open']];
  for (const [owner, name] of restricted) {
    const original = owner[name];
    owner[name] = function (...values) {
      window.delayMs ??= performance.now() - clickedAtMs;
      // Under WebDriver, a picker is cancelled as soon as it opens.
      if (name === 'click') this.oncancel = () => { window.pickerOpened = true; };
      return original.apply(this, values);
    };
  }
}

/** Plays the run, opens `menu` without a gesture, and clicks `label` with the mouse. Returns whether the app acted within the gesture. */
async function tryClick(browser, address, menu, label) {
  const find = (name) => `document.querySelector('[aria-label="${name}"]')`;
  const waitFor = (name) => until(() => browser.evaluate(`return ${find(name)}?.getBoundingClientRect().toJSON()`), `${name} is there`);
  await browser.open(`${address}icon.svg`);
  await browser.evaluate('sessionStorage.clear()');
  await browser.open(address + kRun);
  await browser.evaluate(`(${watchRestrictedCalls})()`);
  for (const name of ['Play', ...menu]) {
    await waitFor(name);
    await browser.evaluate(`${find(name)}.click()`);
  }
  const {x, y, width, height} = await waitFor(label);
  await browser.click({x: Math.round(x + width / 2), y: Math.round(y + height / 2)});
  const lastFrame = await browser.evaluate('return window.paxoscope.frames()') + kMaxFrames;
  await until(() => browser.evaluate(`return 'delayMs' in window || window.paxoscope.frames() > ${lastFrame}`), 'the app sees the click');
  await waitFor('Pause');
  return browser.evaluate(`return window.delayMs < ${kGestureMs}`);
}

/** Clicks a menu's button while a run plays, and then runs `check(browser)`. */
async function clickWhilePlaying(menu, label, check) {
  const server = await serve(kSite, 0, '127.0.0.1', (request, response) => request.url === '/service-worker.js' && response.writeHead(404).end());
  const browser = await startWebKit(4456);
  try {
    await until(() => tryClick(browser, server.address, menu, label), 'the app acts on a click within the gesture');
    await check(browser);
  } finally {
    await browser.close();
    await server.close();
  }
}

test('the file picker opens in WebKit while a run plays', () => clickWhilePlaying(['Share'], 'Open a file…', async (browser) => {
  await until(() => browser.evaluate('return window.pickerOpened'), 'the picker opens');
}));

test('a link is copied in WebKit while a run plays', () => clickWhilePlaying(['Share'], 'Copy a link to this moment', async (browser) => {
  assert.match(await until(() => browser.evaluate("return document.getElementById('note').textContent"), 'a note appears'), /^Link copied/);
}));

test('the manual opens in WebKit while a run plays', () => clickWhilePlaying(['Menu', 'Help and shortcuts'], 'Open the manual', async (browser) => {
  await until(async () => await browser.countWindows() > 1, 'a tab opens');
}));
