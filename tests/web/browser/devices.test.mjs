// Text input on a phone and on a Mac.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {stop, withPage} from './page.mjs';

after(stop);

const kExam = '#v1/exam-textbook-easy-9.4.10-5-3-pass60';

test('a text field takes the focus within the tap, and another button does not', async () => {
  await withPage({hash: kExam, size: [390, 844], hasTouch: true, isMobile: true}, async (page, tools) => {
    await page.evaluate(() => {
      const note = ({target}) => { globalThis.focusedInTap = target.id; };
      window.addEventListener('touchend', () => {
        globalThis.focusedInTap = null;
        window.addEventListener('focusin', note);
      }, true);
      window.addEventListener('touchend', () => window.removeEventListener('focusin', note));
    });
    const tap = async (name) => {
      const {x, y} = await tools.middle(name);
      await page.touchscreen.tap(x, y);
      await tools.settled();
      return page.evaluate(() => globalThis.focusedInTap);
    };
    assert.equal(await tap('Start the exam'), null);  // It asks for the name first.
    assert.equal(await tap('Your name'), 'field');
    await page.keyboard.insertText('Zoë');
    await tools.settled();
    assert.equal(await tools.button('Your name').getAttribute('aria-description'), 'Zoë');
  });
});

for (const platform of ['MacIntel', 'Linux x86_64']) {
  test(`Cmd+A and Cmd+Z work on ${platform}, and the help names its key`, async () => {
    const before = (page) => page.addInitScript((name) => Object.defineProperty(navigator, 'platform', {value: name}), platform);
    await withPage({hash: kExam, before}, async (page, tools) => {
      await tools.press('Your name');
      await page.keyboard.insertText('old');
      await page.keyboard.press('Meta+a');
      await page.keyboard.insertText('new');
      await tools.settled();
      assert.equal(await tools.button('Your name').getAttribute('aria-description'), 'new');

      await page.evaluate(() => { location.hash = '#v1/lab/raft'; });
      await tools.pressAll('Link A–B', 'Link A–C');
      // A Mac sends no keyup for a key that is pressed together with Cmd.
      for (let presses = 0; presses < 2; ++presses) {
        await page.locator('#stage').dispatchEvent('keydown', {key: 'z', metaKey: true, bubbles: true});
        await tools.settled();
      }
      assert.equal((await tools.position()).journal, '');
      await page.keyboard.press('?');
      await tools.settled();
      assert.match(await page.locator('#mirror').textContent(), platform === 'MacIntel' ? /Cmd Z/ : /Ctrl Z/);
    });
  });
}
