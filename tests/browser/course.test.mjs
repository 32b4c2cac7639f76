// The map of all lessons: finding one, and being where one was, after a reload and on another device.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {stop, until, withPage} from './page.mjs';

after(stop);

/** Goes to the third step of the first lesson and opens the map. */
async function leaveFirstLesson(page, {settled, press}) {
  for (let i = 0; i < 3; ++i) {
    await page.keyboard.press('Space');
    await settled();
  }
  await press('Lesson');
}
const onward = (page) => page.getByRole('button', {name: /^Continue: /});

test('the map finds lessons by their words and by rules', async () => {
  await withPage({hash: ''}, async (page, {press, search, button}) => {
    await press('Lesson');
    assert.equal(await button('The election restriction').count(), 1);
    await search('split votes');
    assert.equal(await button('Split votes and randomized timeouts').count(), 1);
    assert.equal(await button('The election restriction').count(), 0);
  });
});

test('the search fetches the captions, and opens a lesson at the matching step', async () => {
  await withPage({hash: ''}, async (page, {press, search, button}) => {
    await search('the logs converge');
    await until(async () => await button('Leader election').count() === 1, 'the caption is found');
    await press('Leader election');
    await until(async () => /The logs converge/.test(await page.locator('body').textContent()), 'the step is shown');
  });
});

test('progress is there after a reload, and on another device by its link', async () => {
  let link;
  await withPage({hash: '', permissions: ['clipboard-read', 'clipboard-write']}, async (page, tools) => {
    await leaveFirstLesson(page, tools);
    assert.equal(await onward(page).count(), 1);
    await page.reload();
    await tools.ready();
    await tools.press('Lesson');
    assert.equal(await onward(page).count(), 1);
    await tools.press('Export progress');
    link = await until(() => page.evaluate(() => navigator.clipboard.readText()), 'the link is copied');
    assert.match(link, /#progress\//);
  });
  await withPage({hash: new URL(link).hash, size: [390, 844]}, async (page, {press, settled}) => {
    assert.doesNotMatch(page.url(), /#progress/);
    await settled();
    await press('Lesson');
    assert.equal(await onward(page).count(), 1);
  });
});
