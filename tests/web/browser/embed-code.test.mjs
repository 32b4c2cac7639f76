// The embed code that Share copies, pasted into a page of another site.
import assert from 'node:assert/strict';
import {createServer} from 'node:http';
import {after, test} from 'node:test';
import {deflateSync} from 'node:zlib';
import {stop, until, withHostPage, withPage} from './page.mjs';

after(stop);

const kClipboard = ['clipboard-read', 'clipboard-write'];

/** Chooses the open menu's entry, and returns the code and the dialog's text. */
async function copyCode(page, {press}) {
  await press('Copy embed code');
  const dialog = page.getByRole('dialog', {name: 'Embed code'});
  await dialog.getByText('Copied.').waitFor();
  const code = await page.evaluate(() => navigator.clipboard.readText());
  assert.equal(await dialog.getByRole('textbox').inputValue(), code);
  const words = await dialog.textContent();
  await page.keyboard.press('Escape');
  await page.locator('#embed').waitFor({state: 'detached'});
  return {code, words};
}

/** Runs `body(page, frame)` on a course's page that contains `code`. */
async function withPasted(code, body) {
  const school = createServer((_, response) => response.writeHead(200, {'content-type': 'text/html; charset=utf-8'}).end(`<!doctype html>${code}`));
  await new Promise((resolve) => school.listen(0, '127.0.0.1', resolve));
  try {
    await withHostPage(`http://127.0.0.1:${school.address().port}`, [1100, 800], async (page) => {
      await until(() => page.frames()[1]?.evaluate(() => window.paxoscope?.idle()).catch(() => false), 'the app starts in the iframe');
      await body(page, page.frames()[1]);
    });
  } finally {
    school.close();
  }
}

test('the embed code of a run shows the same moment in another page, and its title stays text', async () => {
  const title = '"><b>Q&amp;A</b>';
  const source = deflateSync(`title = ${JSON.stringify(title)}\nprotocols = ["raft"]\nduration = "2s"\n`).toString('base64url');
  let copied, position;
  await withPage({hash: `#v1/~/raft?seed=3&at=30&s=${source}`, permissions: kClipboard}, async (page, tools) => {
    await page.evaluate(() => window.paxoscope.simulation.perform('crash B'));
    position = await tools.position();
    await tools.press('Share');
    copied = await copyCode(page, tools);
  });
  assert.match(copied.words, /works only on this computer/);
  await withPasted(copied.code, async (page, frame) => {
    assert.deepEqual(await frame.evaluate(() => window.paxoscope.simulation.position()), position);
    assert.equal(await frame.evaluate(() => document.fullscreenEnabled), true);
    assert.equal(await page.locator('iframe').getAttribute('title'), `Paxoscope: ${title}`);
    assert.equal(await page.locator('body *').count(), 1);
  });
});

test('the embed code of a lesson opens it at the same step', async () => {
  let copied;
  await withPage({hash: '#v1/raft-one-entry/raft?step=3', permissions: kClipboard}, async (page, tools) => {
    await tools.press('Export a figure');
    copied = await copyCode(page, tools);
  });
  await withPasted(copied.code, async (_, frame) => assert.match(await frame.locator('#mirror').textContent(), /Step 3 of/));
});
