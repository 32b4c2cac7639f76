// Text in any script: European scripts come from the app's fonts, all others from the browser, and input methods can enter them.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {deflateSync} from 'node:zlib';
import {stop, until, withPage} from './page.mjs';

after(stop);

const kLab = '#v1/quorum-loss/omnipaxos?seed=1&at=400';

/** Notes in `drawnByBrowser` each character that the browser is asked to draw. */
const watchGlyphs = (page) => page.evaluate(() => {
  const {fillText} = CanvasRenderingContext2D.prototype;
  globalThis.drawnByBrowser = new Set();
  CanvasRenderingContext2D.prototype.fillText = function(text, ...position) {
    globalThis.drawnByBrowser.add(text);
    fillText.call(this, text, ...position);
  };
});
const drawnByBrowser = (page) => page.evaluate(() => [...globalThis.drawnByBrowser].sort());

/** Opens a scenario whose only caption is `text`, and returns a picture of that caption. */
async function pictureOfCaption(page, {settled}, text) {
  const toml = `title = "Scripts"\nprotocols = ["raft"]\nduration = "1s"\n[[step]]\nat = "0ms"\nsay = "Caption"\ntext = "${text}"\n`;
  await page.evaluate((hash) => { location.hash = hash; }, `#v1/~/raft?at=1&s=${deflateSync(toml).toString('base64url')}`);
  const caption = page.locator('#mirror > p', {hasText: `Caption: ${text}`});
  await caption.waitFor();
  await settled();
  return page.screenshot({clip: await caption.boundingBox()});
}

test('captions show European scripts in our fonts, and other characters in the browser\'s', async () => {
  await withPage({pixels: true, size: [1000, 600]}, async (page, tools) => {
    await watchGlyphs(page);
    // Each pair would look the same if its characters were replaced by question marks or left blank.
    const differ = async (one, other) =>
      assert.ok(!(await pictureOfCaption(page, tools, one)).equals(await pictureOfCaption(page, tools, other)), `${one} and ${other}`);
    const picture = await pictureOfCaption(page, tools, 'Ω Ж „€“');
    await differ('Ω Ж „€“', 'Σ Я €„“');
    assert.ok(picture.equals(await pictureOfCaption(page, tools, 'Ω Ж „€“')), 'the same text looks the same');
    assert.deepEqual(await drawnByBrowser(page), []);

    // Georgian and emoji are in DejaVu Sans, which Chromium depends on. A Chinese font may not be installed.
    await differ('ა', 'ბ');
    await differ('😀', '😎');
    await pictureOfCaption(page, tools, '共识𠮷');
    assert.deepEqual(await drawnByBrowser(page), [...'აბ😀😎共识𠮷'].sort());
  });
});

test('the browser draws European letters if our fonts for them cannot be fetched', async () => {
  const before = (page) => page.route('**/fonts.json*', (route) => route.abort());
  await withPage({pixels: true, serviceWorkers: 'block', faults: true, before, size: [1000, 600]}, async (page, tools) => {
    await watchGlyphs(page);
    await pictureOfCaption(page, tools, 'Жé');
    assert.deepEqual(await drawnByBrowser(page), ['Ж']);
  });
});

test('an input method composes a value at the caret, and only the finished text is entered', async () => {
  await withPage({hash: kLab}, async (page, {middle, press, position, settled}) => {
    await watchGlyphs(page);
    const server = await middle('Server A');
    await page.mouse.click(server.x, server.y, {button: 'right'});
    await press('Propose…');
    const field = page.locator('#field');
    await until(() => field.evaluate((input) => input === document.activeElement), 'the text field has the focus');
    await page.keyboard.press('Control+a');
    await page.keyboard.type('x=');
    await settled();

    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Input.imeSetComposition', {text: 'gongshi', selectionStart: 7, selectionEnd: 7});
    assert.equal(await field.inputValue(), 'gongshi');
    assert.equal(await field.evaluate((input) => getComputedStyle(input).opacity), '1');
    const card = await page.locator('#mirror > p', {hasText: /: x=$/}).boundingBox();
    const {x, y} = await field.boundingBox();
    assert.ok(x > card.x && x < card.x + card.width && y > card.y && y < card.y + card.height, 'the composition is at the caret');
    // The Enter that picks a candidate belongs to the input method.
    await devtools.send('Input.dispatchKeyEvent', {type: 'rawKeyDown', key: 'Enter', windowsVirtualKeyCode: 229});
    await devtools.send('Input.insertText', {text: '共识𠮷'});
    await settled();
    assert.equal((await position()).journal, '');
    assert.deepEqual(await drawnByBrowser(page), [...'共识𠮷'].sort());

    await page.keyboard.insertText('e\u0301');  // a letter and a combining accent become one character
    await page.keyboard.press('Enter');
    await until(async () => (await position()).journal === '400 propose A x=共识𠮷é\n', 'the proposal is made');
  });
});
