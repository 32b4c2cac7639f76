// The figure strip and the diagram's filter in the "Export for slides" dialog.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {after, test} from 'node:test';
import {stop, withPage} from './page.mjs';

after(stop);

const kFigure8 = '#v1/raft-figure-8/raft';

async function save(page, label) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', {name: label}).click()]);
  return {name: download.suggestedFilename(), bytes: readFileSync(await download.path())};
}

/** Returns the words of the saved SVG, separated by single spaces. */
async function savedWords(page) {
  const {bytes} = await save(page, 'Save SVG');
  return [...bytes.toString().matchAll(/>([^<]*)<\/text>/g)].map(([, words]) => words).join(' ');
}

test('Figure 8 becomes a strip with S1 to S5, whose moments and texts can be changed', async () => {
  await withPage({hash: kFigure8}, async (page, {pressAll}) => {
    const dialog = page.getByRole('dialog');
    const field = (name) => dialog.getByLabel(name, {exact: true});
    await pressAll('Export a figure', 'Export a figure strip');
    await dialog.getByText('5 of at most 6 moments').waitFor();
    await field('Server names').fill('Server1');
    assert.match(await dialog.getByRole('status').textContent(), /^Server names: /);
    assert.ok(await dialog.getByRole('button', {name: 'Save SVG'}).isDisabled());
    await field('Heading of (a)').fill('<b>A</b> alone');
    await field('Server names').fill('S1');
    await field('Title').fill('Week 3');
    assert.equal(await field('Heading of (b)').inputValue(), 'S5 takes over');
    assert.match(await savedWords(page), /^Week 3 .* \(a\) &lt;b&gt;A&lt;\/b&gt; alone .* \(d\) and \(e\) both continue from \(c\)\.$/);
    const png = await save(page, 'Save PNG');
    assert.deepEqual([png.name, png.bytes.readUInt32BE(16)], ['raft-figure-8.strip.png', 2560]);

    await field('Move (a) later').click();
    assert.equal(await field('Heading of (b)').inputValue(), '<b>A</b> alone');
    await field('Remove (b)').click();
    for (let i = 0; i < 2; ++i) await dialog.getByRole('button', {name: 'Add this moment'}).click();
    assert.ok(await dialog.getByRole('button', {name: 'Add this moment'}).isDisabled());
    await field('Event of (a)').fill('99999');
    assert.match(await dialog.getByRole('status').textContent(), /^Choose an event from 0 to \d+ for \(a\)/);
    await field('Event of (a)').fill('0');

    await page.evaluate(readFileSync(new URL('../../../node_modules/axe-core/axe.min.js', import.meta.url), 'utf8'));
    assert.deepEqual(await page.evaluate(async () => (await window.axe.run('#slides', {preload: false})).violations.map(({id}) => id)), []);

    await dialog.getByRole('combobox', {name: 'Figure'}).selectOption('Space-time diagram');
    await dialog.getByRole('spinbutton', {name: 'First'}).fill('0');
    await dialog.getByRole('spinbutton', {name: 'Last'}).fill('60');
    await field('RequestVote').uncheck();
    assert.match(await savedWords(page), /Not shown: RequestVote[,.]/);

    await dialog.getByRole('combobox', {name: 'Figure'}).selectOption('Figure strip of logs');
    await field('Caption of (a)').fill('Kept');
    await page.keyboard.press('Escape');
    await page.locator('#slides').waitFor({state: 'detached'});
    await pressAll('Export a figure', 'Export a figure strip');
    await dialog.getByText('6 of at most 6 moments').waitFor();
    assert.match(await savedWords(page), /^Week 3 .* S5 .* Kept /);
    await dialog.getByRole('button', {name: 'Reset moments'}).click();
    assert.equal(await field('Heading of (a)').inputValue(), 'Two replicas');

    await page.setViewportSize({width: 390, height: 844});
    assert.ok(await dialog.evaluate((element) => element.scrollWidth <= element.clientWidth));
  });
});

test('the moment to add is the current one at first, and browsing the others is no edit', async () => {
  await withPage({hash: `${kFigure8}?at=41`}, async (page, {pressAll}) => {
    await pressAll('Share', 'Export a figure strip');
    const choice = page.getByLabel('Moment to add');
    assert.match(await choice.locator(':checked').textContent(), /\(event 41\)$/);
    await choice.selectOption({index: 0});
    assert.ok(await page.getByRole('button', {name: 'Reset moments'}).isHidden());
  });
});
