// Keeps the machine's speed out of the browser tests' verdicts.

/** The only limit on real time. It ends a test that hangs, and is far beyond what a busy machine needs. */
export const kHangMs = 300_000;

/**
 * Polls until `condition()` returns a truthy value, and returns that. The page's policy forbids Playwright's own waitForFunction.
 * @param {string} what the expected event, for the error message
 */
export async function until(condition, what) {
  const end = Date.now() + kHangMs;
  for (let pauseMs = 20; ; pauseMs = Math.min(1.3 * pauseMs, 250)) {
    const value = await condition();
    if (value) return value;
    if (Date.now() > end) throw new Error(`Timed out waiting until: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
}

/** Resolves after the browser has offered a page, or an iframe, `count` animation frames. */
export const passFrames = (page, count) => page.evaluate(async (frames) => {
  for (let frame = 0; frame < frames; ++frame) await new Promise(requestAnimationFrame);
}, count);

/** Lets `ms` pass for the timers that installVirtualTime() holds, and runs those that become due. */
export const advanceTimers = (page, ms) => page.evaluate((passedMs) => globalThis.advanceTimers(passedMs), ms);

/**
 * Runs in the page, before its scripts. Timers of `heldFromMs` or longer wait for advanceTimers(), so a note does not expire before
 * the test has read it, and a slow tap does not become a long press. The frames' clock stops while a key is down, so a slow
 * keystroke does not repeat.
 */
export function installVirtualTime(heldFromMs) {
  const {setTimeout, clearTimeout, requestAnimationFrame} = window;
  const held = new Map();
  let nowMs = 0;
  window.setTimeout = (callback, delayMs = 0, ...values) => {
    if (delayMs < heldFromMs) return setTimeout(callback, delayMs, ...values);
    const id = setTimeout(() => {});
    held.set(id, {dueMs: nowMs + delayMs, run: () => callback(...values)});
    return id;
  };
  window.clearTimeout = (id) => {
    held.delete(id);
    clearTimeout(id);
  };
  globalThis.advanceTimers = (passedMs) => {
    nowMs += passedMs;
    for (const [id, {dueMs, run}] of [...held].sort(([, a], [, b]) => a.dueMs - b.dueMs)) {
      if (dueMs <= nowMs && held.delete(id)) run();
    }
  };

  let frameMs = 0;
  let keyIsDown = false;
  for (const type of ['keydown', 'keyup']) window.addEventListener(type, () => { keyIsDown = type === 'keydown'; }, true);
  window.addEventListener('blur', () => { keyIsDown = false; });
  window.requestAnimationFrame = (callback) => requestAnimationFrame((realMs) => {
    if (!keyIsDown) frameMs = realMs;
    callback(frameMs);
  });
}
