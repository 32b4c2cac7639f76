// A teacher sets an exam, students take it, and the teacher reads their result codes.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {after, test} from 'node:test';
import {kFirstLesson, stop, until, withPage} from './page.mjs';

after(stop);

const kClipboard = ['clipboard-read', 'clipboard-write'];

/**
 * Presses a button and returns the text that it copies.
 * @param {import('playwright-core').Page} page
 * @param {() => Promise<void>} press
 */
async function copiedBy(page, press) {
  await page.evaluate(() => navigator.clipboard.writeText(''));
  await press();
  return until(() => page.evaluate(() => navigator.clipboard.readText()), 'the text is copied');
}

/**
 * Presses a button and returns the file that it saves.
 * @param {import('playwright-core').Page} page
 * @param {() => Promise<void>} press
 */
async function savedBy(page, press) {
  const [download] = await Promise.all([page.waitForEvent('download'), press()]);
  return readFileSync(await download.path());
}

/** @param {import('playwright-core').Page} page */
const screenText = async (page) => await page.locator('#mirror').textContent() ?? '';

/** @param {import('playwright-core').Page} page */
const textBoxFocused = (page) =>
  until(() => page.locator('#field').evaluate((input) => input === document.activeElement), 'the text box has the focus');

test('a teacher sets an exam on two topics, three students take it, and their codes fill the table', async () => {
  await withPage({hash: '', permissions: kClipboard}, async (page, {address, button, press, ready, settled}) => {
    await press('Open: For teachers');
    await press('Set an exam');
    for (const choice of ['Topic: Quorums and partitions', 'Topic: Ballots and promises', 'Questions: 3', 'Level: easy', 'Pass mark: 60%']) {
      await press(choice);
    }
    assert.match(await screenText(page), /cannot stop a determined student from forging/);
    const link = await copiedBy(page, () => press('Copy the link for students'));
    assert.match(link, /#v\d+\/exam-textbook-easy-9\.4\.10-\d+-3-pass60$/);

    const students = [{name: 'Zoë Ångström', keys: '111'}, {name: '李明', keys: '222'}, {name: '=1+1', keys: '1'}];
    const results = [];
    for (const {name, keys} of students) {
      await page.goto(`${address}icon.svg`);
      await page.goto(link);
      await ready();
      await press('Your name');
      await textBoxFocused(page);
      await page.keyboard.insertText(name);
      await settled();
      await press('Start the exam');
      for (const [index, key] of [...keys].entries()) {
        await page.keyboard.press(key);
        await settled();
        await press(index === 2 ? 'Finish' : 'Submit');
      }
      if (keys.length < 3) {
        await press('End exam');
        await press('End now and show my score');
      }
      const [, correct, outcome, percent] = /(\d) of 3 correct.*(Passed|Failed) with (\d+)%/.exec(await screenText(page)) ?? [];
      assert.ok(correct, `${name} gets a score`);
      results.push({name, correct, outcome, percent, code: await copiedBy(page, () => press('Copy the result code'))});
    }

    await press('Close');
    await press('For teachers');
    await press('View results');
    const [first, second, third] = results.map(({code}) => code);
    const pasted = `Hello,\n> my code is ${first}.\n42\t${second}\n${third.slice(0, -1)}\n\n${third}\n`;
    await page.evaluate((text) => navigator.clipboard.writeText(text), pasted);
    await press('Paste result codes');
    await textBoxFocused(page);
    await page.keyboard.press('Control+v');
    await settled();
    await press('Import the codes');
    await button('Export as CSV').waitFor();
    const table = await screenText(page);
    assert.match(table, /3 students, mean score/);
    assert.match(table, /Line 4: The result code is incomplete/);
    assert.match(table, /Question 3: \d of 3 correct \(\d+%\), 1 unanswered/);
    const csv = (await savedBy(page, () => press('Export as CSV'))).toString();
    assert.ok(csv.startsWith('\uFEFFName,Correct,'));
    for (const {name, correct, outcome, percent} of results) {
      assert.ok(table.includes(`${name}: ${correct} of 3 correct, ${percent}%, ${outcome}`), `${name} is in the table`);
      assert.ok(csv.includes(`\r\n"${name.replace(/^=/, '\'=')}",${correct},3,${percent},${outcome},`), `${name} is in the CSV`);
    }
  });
});

test('a lesson exports its step as SVG, and as a PNG of twice that size', async () => {
  await withPage({hash: kFirstLesson}, async (page, {press}) => {
    await press('Export a figure');
    const svg = (await savedBy(page, () => press('Export this step as SVG'))).toString();
    await press('Export a figure');
    const png = await savedBy(page, () => press('Export this step as PNG'));
    assert.equal(png.toString('latin1', 1, 4), 'PNG');
    assert.equal(png.readUInt32BE(16), Math.ceil(2 * Number(/viewBox="0 0 ([\d.]+) /.exec(svg)?.[1])));
  });
});
