// The first lesson as somebody goes through it who has only the page.
import assert from 'node:assert/strict';
import {readFileSync, writeFileSync} from 'node:fs';
import {after, test} from 'node:test';
import {kFirstLesson, stop, until, withPage} from './page.mjs';

after(stop);

const kMostSteps = 20;

/** Goes on by `advance` until the lesson is over; returns what a screen reader found on the way. */
async function goThrough(page, {settled, button}, advance) {
  const read = [];
  for (let i = 0; i < kMostSteps && await button('Next lesson').count() === 0; ++i) {
    read.push(await page.locator('#mirror').textContent());
    await advance();
    await settled();
  }
  assert.equal(await button('Next lesson').count(), 1, 'the lesson has an end');
  return read;
}

for (const [what, key] of [['Space', 'Space'], ['a presenter\'s remote', 'PageDown']]) {
  test(`a whole lesson by ${what} alone`, async () => {
    await withPage({hash: kFirstLesson}, async (page, tools) => {
      const read = await goThrough(page, tools, () => page.keyboard.press(key));
      assert.match(read[0], /Replicas must never disagree like this/);
      assert.ok(read.some((words) => /Step 4 of 8/.test(words)));
    });
  });
}

test('a whole lesson by touch alone, on a phone', async () => {
  await withPage({hash: kFirstLesson, size: [390, 844], hasTouch: true, isMobile: true}, async (page, tools) => {
    await goThrough(page, tools, async () => {
      const next = page.locator('#mirror').getByRole('button', {name: /^(Rewind and do it right|Next|Show what happens|Show the answer)$/}).first();
      await next.tap();
    });
  });
});

const kTranscript = new URL('raft-one-entry.transcript.txt', import.meta.url);
const read = (page) => page.locator('#mirror').textContent();

async function go(page, settled, times) {
  for (let i = 0; i < times; ++i) {
    await page.keyboard.press('Space');
    await settled();
  }
}

test('a question is answered wrongly, the run shows what is right, and its task is solved', async () => {
  await withPage({hash: '#v1/raft-one-entry/raft'}, async (page, {press, settled, button}) => {
    await go(page, settled, 3);
    await press('Answer: None');
    assert.match(await read(page), /You said: None: incorrect/);
    assert.match(await read(page), /a majority, two of three/);
    assert.doesNotMatch(new URL(page.url()).hash, /at=/);
    while (await button('Your turn').count() === 0) await go(page, settled, 1);
    await press('Your turn');
    await press('Let it run');
    assert.match(await read(page), /Not solved yet/);
    await press('Undo');
    await press('Cut a link');
    await press('Link A–B');
    await press('Let it run');
    assert.match(await read(page), /Solved in 1 move/);
    await press('Back to the lesson');
    assert.equal(await button('Next lesson').count(), 1);
  });
});

test('from the lesson to the lab and back: there a person may act, and the lesson is as it was', async () => {
  await withPage({hash: '#v1/raft-one-entry/raft?step=2'}, async (page, {press, event, settled}) => {
    const before = await event();
    assert.match(await read(page), /sends it to each follower/);
    await press('Open the lab');
    assert.equal(await event(), before);
    await press('Link A–B');
    await page.keyboard.press('ArrowRight');
    await settled();
    assert.match(await read(page), /Off script/);
    assert.doesNotMatch(await read(page), /sends it to each follower/);
    await press('Back to the lesson');
    assert.equal(await event(), before);
    assert.match(await read(page), /sends it to each follower/);
  });
});

test('a word says what it means, to the keyboard as well', async () => {
  await withPage({hash: '#v1/raft-one-entry/raft?step=4'}, async (page) => {
    const word = page.getByRole('button', {name: 'Definition of majority', exact: true});
    await word.focus();
    assert.match(await word.getAttribute('aria-description'), /^More than half of /);
  });
});

test('at 150 % zoom nothing of sentence, stage and Next is lost, in a lecture neither', async () => {
  await withPage({hash: '#v1/raft-one-entry/raft?step=4', size: [960, 600], ratio: 1.5}, async (page, {settled}) => {
    for (const form of ['lesson', 'lecture']) {
      const boxes = [];
      for (const item of [page.getByRole('heading', {name: 'The entry is committed'}), page.getByText(/a majority, two of three/).first(),
        ...['A', 'B', 'C'].map((name) => page.getByText(new RegExp(`^Server ${name}`))), page.getByRole('button', {name: 'Next', exact: true})]) {
        const box = await item.boundingBox();
        assert.ok(box.x >= 0 && box.y >= 0 && box.x + box.width <= 960 && box.y + box.height <= 600, `${form}: ${JSON.stringify(box)}`);
        boxes.push(box);
      }
      const [title, text, top, , , next] = boxes;
      assert.ok(title.y + title.height <= text.y + 1 && text.y + text.height <= top.y + 1 && top.y + top.height < next.y, form);
      await page.keyboard.press('q');
      await settled();
    }
  });
});

test('a lecture fills the screen until it ends, and its code opens the very step, over plain HTTP too', async () => {
  // The name stands for an address in the network: not this machine's own, and not secure.
  await withPage({hash: '#v1/raft-one-entry/raft', host: 'class.test'}, async (page, {settled, address}) => {
    assert.equal(await page.evaluate(() => isSecureContext), false);
    await page.keyboard.press('q');
    await until(() => page.evaluate(() => document.fullscreenElement !== null), 'the lecture fills the screen');
    await go(page, settled, 2);
    await page.keyboard.press('i');
    const code = page.locator('#code');
    await until(() => code.isVisible(), 'a code is shown');
    const opened = await code.locator('figcaption').textContent();
    assert.equal(opened, `${address}#v1/raft-one-entry/raft?step=2`);
    await page.keyboard.press('PageDown');
    await until(async () => !await code.isVisible(), 'the next step has another code');
    await page.keyboard.press('Escape');
    await until(() => page.evaluate(() => document.fullscreenElement === null), 'the lecture ends');
    await page.goto('about:blank');
    await page.goto(opened);
    await until(async () => /sends it to each follower/.test(await read(page)), 'the step is opened');
  });
});

test('what a screen reader says in the first lesson', async () => {
  await withPage({hash: kFirstLesson}, async (page, {settled, button}) => {
    const live = () => page.locator('#live').textContent();
    let text = `${await live()}\n`;
    while (await button('Next lesson').count() === 0) {
      await go(page, settled, 1);
      text += `Space: ${await live()}\n`;
    }
    if (process.env.PAXOSCOPE_UPDATE_GOLDEN) writeFileSync(kTranscript, text);
    assert.equal(text, readFileSync(kTranscript, 'utf8'));
  });
});
