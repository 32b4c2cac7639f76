// The sample output of `paxoscope test`: from the home screen to its story and its lesson.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {stop, until, withPage} from './page.mjs';

after(stop);

test('the home screen leads to a sample failure, whose story and lesson open by clicks', async () => {
  await withPage({hash: ''}, async (page, {button, press, settled}) => {
    const mirror = async () => await page.locator('#mirror').textContent() ?? '';
    /** @param {string} text */
    const shows = (text) => until(async () => (await mirror()).includes(text), text);
    await press('Open: Debug your own Raft');
    await shows('How it happened');
    assert.equal(new URL(page.url()).hash, '#sample-failure');
    assert.match(await mirror(), /Failed: .*AppendEntries/);

    await page.reload();
    await shows('How it happened');
    await settled();
    assert.equal(await button('Unsafe').count(), 1);
    // The marker lies on the timeline's own element, so this clicks where it is drawn.
    const marker = await button('Step 1 on the timeline').boundingBox();
    await page.mouse.click(marker.x + marker.width / 2, marker.y + marker.height / 2);
    await until(async () => await button('Safe').count() === 1, 'the run before its violation');

    await press('See the lesson');
    await until(() => page.url().includes('raft-log-repair'), 'the link of the lesson');
  });
});
