// Questions made from real runs, as a link to them opens.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {after, test} from 'node:test';
import {kFirstLesson, reopen, stop, until, withPage} from './page.mjs';

after(stop);

test('a link fixes an exam: its questions are asked, answered and explained by a run', async () => {
  await withPage({hash: '#v1/practice-9-1-2'}, async (page, {press, settled, button}) => {
    const text = () => page.locator('#mirror').textContent();
    await until(async () => /How many server failures can it tolerate\?/.test(await text()), 'a question is asked');
    assert.equal(await button('See it happen').count(), 0);
    await press('Answer: These quorums are unsafe');
    await press('Check');
    assert.match(await text(), /0 of 1 correct/);
    await press('See it happen');
    await press('Next question');
    assert.match(await text(), /Question 2 of 2/);
    await settled();
    await until(async () => page.url().endsWith('#v1/practice-9-1-2'), 'the address names the exam');
  });
});

for (const [what, hash, presses] of [
  ['a question', '#v1/practice-3-1-1', ['Answer: Yes, because it is the leader', 'Check']],
  ['the opening scene of a lesson', '#v1/raft-one-entry/raft', []],
]) {
  test(`the address of ${what} in the lab brings that run back`, async () => {
    await withPage({hash}, async (page, {press, position, ready}) => {
      for (const name of [...presses, 'Open the lab']) await press(name);
      const {stateHash} = await position();
      await until(() => page.url().includes('at='), 'the address names the moment');
      await reopen(page);
      await ready();
      assert.equal((await position()).stateHash, stateHash);
    });
  });
}

test('from the first lesson, the questions on the map are reached by wheel, keys and search', async () => {
  await withPage({hash: kFirstLesson, size: [1280, 720]}, async (page, {settled, button, press, search}) => {
    const inSight = async () => (await settled(), await button('Level: hard').count() === 1);
    await press('Lesson');
    await page.mouse.move(640, 400);
    assert.ok(!await inSight());
    await until(async () => (await page.mouse.wheel(0, 500), inSight()), 'the wheel leads there');
    for (let i = 0; i < 3; ++i) await page.keyboard.press('PageUp');
    assert.ok(!await inSight());
    await search('quiz');
    await page.keyboard.press('Enter');
    assert.ok(await inSight());
  });
});

test('an exam that does not exist is explained, and the page can be used', async () => {
  await withPage({hash: '#v1/exam-99-1-10'}, async (page) => {
    await until(async () => /There is no exam/.test(await page.locator('body').textContent()), 'the reason is told');
  });
});

test('what was answered wrongly comes again the next day', async () => {
  const day = 24 * 60 * 60 * 1000, begin = Date.UTC(2027, 2, 1, 12);
  await withPage({hash: '#v1/practice-9-1-1', before: (page) => page.clock.setFixedTime(begin)}, async (page, {press, settled, button, ready}) => {
    const kReview = 'Review: 1 topic is due for review';
    await press('Answer: These quorums are unsafe');
    await press('Check');
    await press('End practice');
    assert.equal(await button(kReview).count(), 0);
    await page.clock.setFixedTime(begin + day);
    await page.reload();
    await ready();
    await settled();
    await press('End practice');
    await press(kReview);
    assert.match(await page.locator('#mirror').textContent(), /Question 1 of 1/);
  });
});

/** While one Worker searches: draws frames, then gives the search up by this button. */
async function drawAndGiveUp(page, button) {
  await until(() => page.workers().length === 1, 'a Worker searches');
  await page.evaluate(async () => {
    const {frames, wake} = window.paxoscope;
    for (const end = frames() + 15; frames() < end;) {
      wake();
      await new Promise(requestAnimationFrame);
    }
  });
  assert.equal(page.workers().length, 1, 'all of these frames were drawn during the search');
  await button.evaluate((element) => element.click());
  await until(() => page.workers().length === 0, 'the search has ended');
}

/** The Worker does its work over and over, so that only the page can end it, however quick the machine is. */
const endless = (page) => page.context().route('**/worker.js', async (route) => {
  const response = await route.fetch();
  const body = (await response.text()).replace('if (!step()) return;', 'step();').replace('report?.();', '{}');
  await route.fulfill({body, contentType: 'text/javascript'});
});

test('the page goes on while questions are searched for, and who gives up ends the search', async () => {
  await withPage({before: endless, serviceWorkers: 'block', faults: true}, async (page, {button}) => {
    await page.evaluate(() => { location.hash = '#v1/practice-2-1-50'; });
    await drawAndGiveUp(page, button('End practice'));
  });
});

test('the page goes on while the lab searches, and who gives up ends the search', async () => {
  await withPage({before: endless, serviceWorkers: 'block', faults: true}, async (page, {press, openTool, button}) => {
    await openTool('Model checker');
    await press('Find a run in which an invariant is violated');
    await drawAndGiveUp(page, button('Stop the search'));
  });
});

/** Notes what Workers tell the page in `reports`. */
const listening = (page) => page.addInitScript(() => {
  globalThis.reports = [];
  globalThis.Worker = class extends Worker {
    constructor(...all) {
      super(...all);
      this.addEventListener('message', ({data}) => globalThis.reports.push(data));
    }
  };
});

test('a run that a Worker has found opens as a branch', async () => {
  await withPage({hash: '#v1/raft-one-entry/raft?at=30', before: listening}, async (page, {press, openTool, button, observe}) => {
    const report = () => page.evaluate(() => globalThis.reports.at(-1));
    await openTool('Model checker');
    await press('Find a run in which there are two leaders');
    await press('Open as a branch');
    assert.match((await report()).path, /fire . election/);
    assert.equal((await observe()).servers.filter(({role}) => /leader/i.test(role)).length, 2);
    await button('Find a run in which an invariant is violated').click();
    await until(async () => /limit of 500000 states/.test(await page.locator('#mirror').textContent()), 'the search ends at its bound');
  });
});

test('without its Worker the lab searches by itself', async () => {
  const before = (page) => page.context().route('**/worker.js', (route) => route.abort());
  await withPage({hash: '#v1/raft-one-entry/raft?at=30', before, serviceWorkers: 'block', faults: true}, async (page, {press, openTool, observe}) => {
    await openTool('Model checker');
    await press('Find a run in which there are two leaders');
    await press('Open as a branch');
    assert.equal((await observe()).servers.filter(({role}) => /leader/i.test(role)).length, 2);
  });
});

test('the thirty sheets offered during an exam have an answer key, but none of its questions', async () => {
  await withPage({hash: '#v1/exam-9-1-2'}, async (page, {press}) => {
    const [question] = (await page.locator('#mirror').textContent()).match(/reads from \d of \d servers and writes to \d/);
    await press('Share');
    const [download] = await Promise.all([page.waitForEvent('download'), press('Export 30 sheets with different questions')]);
    const html = readFileSync(await download.path(), 'utf8');
    assert.equal(html.match(/<h1>Sheet /g).length, 30);
    assert.match(html, /<h1>Answers/);
    assert.match(html, /reads from \d of \d servers and writes to \d/);
    assert.ok(!html.includes(question));
  });
});
