// Opening traces in the page: by dropping them, with the file picker, and from `paxoscope open`.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {stop, until, withPage} from './page.mjs';

after(stop);

const kMarkup = '<img src=x onerror=alert(1)>';

/**
 * Returns the trace of one server that becomes leader in term 7.
 * @param {number} server
 */
const traceOf = (server) => [
  {trace: 1, protocol: 'raft', server},
  {t: server * 1000, k: 'state', role: 'leader', promised: 7},
  {t: server * 1000 + 1, k: 'note', text: kMarkup},
].map((line) => `${JSON.stringify(line)}\n`).join('');

test('traces open when they are served, dropped or picked, and their text stays text', async () => {
  /** @param {import('playwright-core').Page} page */
  const serve = async (page) => {
    await page.route((url) => url.href.endsWith('/opened?token=secret'), (route) => route.fulfill({json: ['served.jsonl']}));
    await page.route((url) => url.href.endsWith('/opened/0?token=secret'), (route) => route.fulfill({body: traceOf(1)}));
  };
  await withPage({hash: '?token=secret#opened', before: serve}, async (page, {press, settled}) => {
    /** @param {string} text */
    const shows = (text) => until(async () => (await page.locator('#mirror').textContent())?.includes(text), text);
    await shows('Source: served.jsonl');
    assert.doesNotMatch(page.url(), /secret/);
    await page.reload();
    await shows('Source: served.jsonl');

    await page.evaluate((texts) => {
      const dataTransfer = new DataTransfer();
      texts.forEach((text, i) => dataTransfer.items.add(new File([text], `${i + 1}.jsonl`)));
      window.dispatchEvent(new DragEvent('drop', {dataTransfer, cancelable: true}));
    }, [traceOf(1), traceOf(2)]);
    await shows('Servers A and B were both leader in term 7.');
    await settled();
    await press('Search the events');
    await page.keyboard.type('onerror');
    await press(`Event 4: ${kMarkup}`);
    assert.equal(await page.locator('#mirror img').count(), 0);

    await press('Share');
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press('Open a file…')]);
    await chooser.setFiles({name: 'bad.jsonl', mimeType: 'text/plain', buffer: Buffer.from('{"trace":1}\n{"s":1}\n')});
    await shows('bad.jsonl:2: an event needs "k"');
  });
});
