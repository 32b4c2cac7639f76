// What a person chose is there at the next visit; nonsense in the storage does no harm.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {kBlankPage, pageTools, stop, until, withPage} from './page.mjs';

after(stop);

/** The lab's menu offers the theme that follows the current one. */
async function offersTheme(page, {press, button, settled}, name) {
  await press('Menu');
  assert.equal(await button(name).count(), 1, name);
  await page.keyboard.press('Escape');
  await settled();
}

/** Opens the lab in a browser whose storage holds `text` as the settings. */
function withStoredSettings(text, body) {
  return withPage({hash: kBlankPage, ready: false}, async (page, tools) => {
    await page.evaluate((stored) => localStorage.setItem('paxoscope', stored), text);
    await page.goto(`${tools.address}#v1/steady-replication/omnipaxos`);
    await tools.ready();
    await body(page, tools);
  });
}

test('a chosen theme survives a reload and a change of the system\'s', async () => {
  await withPage({}, async (page, tools) => {
    await tools.pressAll('Menu', 'Light theme', 'Menu', 'Projector theme');
    await page.emulateMedia({colorScheme: 'light', reducedMotion: 'no-preference'});
    await tools.settled();
    await offersTheme(page, tools, 'Dark theme');
    await page.reload();
    await tools.ready();
    await tools.settled();
    await offersTheme(page, tools, 'Dark theme');
  });
});

test('two tabs merge their progress, which may be as long as the whole course', async () => {
  const course = Array.from({length: 100}, (_, i) => `lesson-with-a-long-id-${i}`);
  await withPage({hash: ''}, async (page, tools) => {
    const other = await page.context().newPage();
    await other.goto(tools.address);
    await pageTools(other, tools.address).ready();
    const storedLessons = (tab) => tab.evaluate(() => localStorage.getItem('paxoscope')?.match(/done=/g)?.length);
    for (const [tab, lessons, total] of [[other, course, 100], [page, ['raft-one-entry'], 101]]) {
      await tab.bringToFront();
      await tab.evaluate((ids) => { location.hash = `#progress/${ids}`; }, lessons);
      await until(async () => await storedLessons(page) === total && await storedLessons(other) === total, `${total} lessons are stored`);
    }
    await other.close();
    await page.reload();
    await tools.ready();
    await page.evaluate(() => { location.hash = '#progress/'; });
    await page.getByText('Lessons completed: 101.').waitFor();
  });
});

for (const text of ['{', '7', 'null', '{"version":2,"settings":"theme=light"}', '{"version":1,"settings":7}',
  '{"version":1,"settings":"theme=pink\\nspeed-percent=-1"}', 'x'.repeat(100_000)]) {
  test(`stored contents are ignored: ${text.slice(0, 60)}`, async () => {
    await withStoredSettings(text, async (page, tools) => {
      await tools.settled();
      await offersTheme(page, tools, 'Light theme');
    });
  });
}

test('settings of a release that had dividers still open', async () => {
  const settings = 'side-width=436\ntabs-height=300\ntimeline=collapsed\ntheme=light\n';
  await withStoredSettings(JSON.stringify({version: 1, settings}), async (page, tools) => {
    await tools.settled();
    await offersTheme(page, tools, 'Projector theme');
    assert.ok(await page.getByRole('slider', {name: 'Timeline'}).isVisible());
  });
});
