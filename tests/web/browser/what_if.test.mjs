// A lecturer leaves the script to answer a student's question, and returns.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {stop, until, withPage} from './page.mjs';

after(stop);

const kLecture = {hash: '#v1/raft-one-entry/raft?step=1', size: [1280, 720]};
const kMaxSlides = 20;

/** @typedef {import('playwright-core').Page} Page */

/** @type {(page: Page) => Promise<string>} */
const read = (page) => page.locator('#mirror').textContent();
/** @type {(page: Page) => Promise<boolean>} */
const isFullScreen = (page) => page.evaluate(() => document.fullscreenElement !== null);

/**
 * @param {Page} page
 * @param {{settled: () => Promise<void>}} tools
 */
async function startLecture(page, {settled}) {
  await page.keyboard.press('q');
  await until(() => isFullScreen(page), 'the lecture fills the screen');
  await settled();
}

/**
 * Goes to the end of the lesson with a clicker.
 * @param {Page} page
 * @param {{settled: () => Promise<void>, button: Function, position: Function}} tools
 * @returns {Promise<string[]>} The state hash at each slide.
 */
async function finishLesson(page, {settled, button, position}) {
  const hashes = [(await position()).stateHash];
  while (await button('Next lesson').count() === 0) {
    assert.ok(hashes.length < kMaxSlides, 'the lesson has an end');
    await page.keyboard.press('PageDown');
    await settled();
    hashes.push((await position()).stateHash);
  }
  return hashes;
}

test('a lecture crashes the leader, elects another, returns, and ends as if it had never left the script', async () => {
  let untouched;
  await withPage(kLecture, async (page, tools) => {
    untouched = await finishLesson(page, tools);
  });
  await withPage(kLecture, async (page, tools) => {
    await startLecture(page, tools);
    const slide = await read(page);
    await tools.pressAll('What if…', 'Crash', 'Server A', 'Time out', 'Server C', 'Step');
    await page.keyboard.press('PageDown');
    await tools.settled();
    assert.match(await read(page), /Server C: leader, term 2/);
    assert.match(await read(page), /Your changes: Crash A, time out C/);
    await page.keyboard.press('Escape');
    await tools.settled();
    assert.equal(await read(page), slide);
    assert.equal(await tools.button('Exit the lecture').count(), 1);
    assert.deepEqual(await finishLesson(page, tools), untouched);
  });
});

test('when the browser takes Esc to leave the full screen, only the what-if closes', async () => {
  await withPage(kLecture, async (page, tools) => {
    await startLecture(page, tools);
    await tools.press('What if…');
    await page.evaluate(() => document.exitFullscreen());
    await until(async () => await tools.button('Exit the lecture').count() === 1, 'the step returns');
    await page.keyboard.press('PageDown');
    await until(() => isFullScreen(page), 'the next key restores the full screen');
  });
});
