// Two lessons in a slide show: reveal.js as it comes, with a plain frame on two of its slides.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {createServer} from 'node:http';
import {createRequire} from 'node:module';
import path from 'node:path';
import {after, before, test} from 'node:test';
import {start, stop, until, withHostPage} from './page.mjs';
import {passFrames} from './timing.mjs';

const kReveal = path.dirname(createRequire(import.meta.url).resolve('reveal.js'));
const kLessons = ['raft-one-entry/raft', 'paxos-one-value/paxos'];

let slides;  // a site of another origin

/** Four slides, with a frame on the second and the third, which reveal.js loads and unloads. */
const deck = (address) => `<!doctype html><title>Lecture</title><link rel="stylesheet" href="reveal.css">
<div class="reveal"><div class="slides"><section>Hello</section>
${kLessons.map((id) => `<section><iframe data-src="${address}#v1/${id}" width="900" height="560"></iframe></section>`).join('\n')}
<section>Questions?</section></div></div>
<script src="reveal.js"></script><script>Reveal.initialize({transition: 'none', hash: true})</script>`;

before(async () => {
  const {server} = await start();
  slides = createServer((request, response) => {
    const name = request.url.slice(1).replace(/\?.*/, '');
    if (name === '') return void response.writeHead(200, {'content-type': 'text/html'}).end(deck(server.address));
    if (!['reveal.js', 'reveal.css'].includes(name)) return void response.writeHead(404).end();
    response.writeHead(200, {'content-type': name.endsWith('.css') ? 'text/css' : 'text/javascript'}).end(readFileSync(path.join(kReveal, name)));
  });
  await new Promise((resolve) => slides.listen(0, '127.0.0.1', resolve));
});
after(async () => {
  slides.close();
  await stop();
});

async function withSlides(body) {
  await withHostPage(`http://127.0.0.1:${slides.address().port}/`, [1280, 800], async (page) => {
    const slide = () => page.evaluate(() => globalThis.Reveal.getIndices().h);
    const show = {
      slide,
      at: (wanted) => until(async () => await slide() === wanted, `slide ${wanted} is shown`),
      press: (...keys) => keys.reduce((before, key) => before.then(() => page.keyboard.press(key)), Promise.resolve()),
      /** Somebody clicks beside the frames: the slide show has the keyboard again. */
      outside: () => page.mouse.click(4, 4),
      focused: () => page.evaluate(() => document.activeElement.tagName),
      /** The lesson on this slide, once it is there and rests. */
      lesson: async (number) => {
        const element = await page.locator('section iframe').nth(number).elementHandle();
        const frame = await until(async () => {
          const found = await element.contentFrame();
          return await found?.evaluate(() => Boolean(window.paxoscope?.idle())).catch(() => false) && found;
        }, `lesson ${number} starts`);
        const rest = () => until(() => frame.evaluate(() => window.paxoscope.idle()), 'the lesson rests');
        return {
          frame, rest,
          read: () => frame.locator('#mirror').textContent(),
          step: async (key, heldFrames = 0) => {
            await page.keyboard.down(key);
            await passFrames(page, heldFrames);
            await page.keyboard.up(key);
            // The key may have turned the slide: then the frame is gone.
            await passFrames(frame, 2).catch(() => {});
            await until(async () => await slide() !== number + 1 || frame.evaluate(() => window.paxoscope.idle()).catch(() => false),
              'the lesson rests, or the slide turns');
          },
        };
      },
    };
    await body(show);
  });
}

/** Goes on by this key to the lesson's first question, and picks its first answer. */
async function answer({frame, step, read, rest}, key) {
  const option = frame.getByRole('button', {name: /^Answer: /}).first();
  for (let i = 0; i < 12 && await option.count() === 0; ++i) await step(key);
  await option.click();
  await rest();
  assert.match(await read(), /You said: /);
}

test('a slide show goes forwards and back by its own keys, and the frames never take them', async () => {
  await withSlides(async ({at, press, lesson, focused}) => {
    await press('ArrowRight');
    await at(1);
    await lesson(0);
    assert.equal(await focused(), 'BODY');
    await press('ArrowRight');
    await at(2);
    await lesson(1);
    await press('Space');
    await at(3);
    await press('ArrowLeft', 'PageUp');
    await at(1);
    assert.equal(await focused(), 'BODY');
  });
});

test('after a click into it a lesson has the keys until it ends; then the slides go on', async () => {
  await withSlides(async ({at, slide, press, lesson}) => {
    await press('ArrowRight');
    await at(1);
    const first = await lesson(0);
    await first.frame.locator('#stage').click({position: {x: 12, y: 300}});
    await answer(first, 'ArrowRight');
    assert.equal(await slide(), 1);
    // Held as a finger holds it, the key is let go when the last step is already shown.
    for (let i = 0; i < 30 && await slide() === 1; ++i) await first.step('ArrowRight', 6);
    assert.equal(await slide(), 2, 'at the end the key turns the slide');
  });
});

test('each lesson is asked and answered, and is where it was left when its slide comes back', async () => {
  await withSlides(async ({at, press, lesson, outside}) => {
    await press('ArrowRight');
    const left = [];
    for (const number of [0, 1]) {
      await at(number + 1);
      const shown = await lesson(number);
      await shown.frame.locator('#stage').click({position: {x: 12, y: 300}});
      await answer(shown, 'Space');
      left.push(await shown.read());
      await outside();
      await press('ArrowRight');
    }
    await at(3);
    for (const number of [1, 0]) {
      await press('ArrowLeft');
      await at(number + 1);
      assert.equal(await (await lesson(number)).read(), left[number]);
    }
  });
});
