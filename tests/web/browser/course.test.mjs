// The map of all lessons: finding one, and being where one was, after a reload and on another device.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {after, test} from 'node:test';
import {kFirstLesson, stop, until, withPage} from './page.mjs';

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
  await withPage({hash: kFirstLesson}, async (page, {press, search, button}) => {
    await press('Lesson');
    assert.equal(await button('The election restriction').count(), 1);
    await search('split votes');
    assert.equal(await button('Split votes and randomized timeouts').count(), 1);
    assert.equal(await button('The election restriction').count(), 0);
  });
});

test('the search fetches the captions, and opens a lesson at the matching step', async () => {
  await withPage({hash: kFirstLesson}, async (page, {press, search, button}) => {
    await search('the logs converge');
    await until(async () => await button('Leader election').count() === 1, 'the caption is found');
    await press('Leader election');
    await page.getByRole('heading', {name: 'The logs converge'}).waitFor();
  });
});

test('a plain question leads to its lesson', async () => {
  await withPage({hash: kFirstLesson}, async (page, {press, search, position}) => {
    await search('why an odd number of nodes');
    await until(async () => /usually have an odd number/.test(await page.locator('#mirror').innerHTML()), 'the answer is quoted');
    await press('Majorities and quorums');
    await until(async () => (await position()).scenario === 'majorities-and-quorums', 'the lesson opens');
  });
});

test('a revision route opens its lessons and its practice questions', async () => {
  await withPage({hash: kFirstLesson}, async (page, {press, position}) => {
    await press('Lesson');
    await press('Revise Raft');
    await press('2. Leader election');
    await until(async () => (await position()).scenario === 'raft-leader-gone', 'the lesson opens');
    await press('Lesson');
    await press('6. Practice questions');
    await until(() => page.url().includes('practice-textbook-8.10.1.2.7-'), 'the questions open');
  });
});

test('a word that only a caption has is found, and opens its lesson at that step', async () => {
  await withPage({hash: kFirstLesson}, async (page, {press, search, position}) => {
    await search('reloads');
    await press('Leader election');
    await page.getByRole('heading', {name: 'The old leader restarts'}).waitFor();
    assert.match(await page.locator('#mirror').textContent(), /reloads/);
    assert.equal((await position()).scenario, 'raft-leader-gone');
  });
});

test('a reference sheet is saved from the page as a document that prints', async () => {
  await withPage({hash: kFirstLesson}, async (page, {button, search}) => {
    await search('nextIndex');
    await page.getByRole('button', {name: /^nextIndex/}).first().click();
    // The sheet opens at that variable; the keyboard's focus scrolls back to the button.
    const [download] = await Promise.all([page.waitForEvent('download'), button('Save a printable copy').press('Enter')]);
    assert.equal(download.suggestedFilename(), 'reference-raft.html');
    const sheet = await page.context().newPage();
    await sheet.setContent(readFileSync(await download.path(), 'utf8'));
    await sheet.emulateMedia({media: 'print'});
    assert.match(await sheet.getByRole('heading', {level: 1}).textContent(), /Raft/);
    for (const term of ['currentTerm', 'RequestVote', 'AppendEntries']) assert.ok(await sheet.getByText(term).first().isVisible(), term);
    await sheet.setViewportSize({width: 700, height: 1000});  // the printable width of A4 and Letter
    assert.ok(await sheet.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'nothing is cut off');
    const pages = async (format) => (await sheet.pdf({format})).toString('latin1').match(/\/Type \/Page\b/g).length;
    const whole = await pages('A4');
    assert.ok(whole >= 2 && whole <= 6, `${whole} pages`);
    await sheet.addStyleTag({content: '.textbook ~ * {display: none} .textbook {break-after: auto !important}'});
    for (const format of ['A4', 'Letter']) assert.equal(await pages(format), 1, `the textbook protocol fits one ${format} page`);
  });
});

test('progress is there after a reload, and on another device by its link', async () => {
  let link;
  await withPage({hash: kFirstLesson, permissions: ['clipboard-read', 'clipboard-write']}, async (page, tools) => {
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
    await press('Menu');
    await press('Course');
    assert.equal(await onward(page).count(), 1);
  });
});
