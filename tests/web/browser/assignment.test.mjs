// A teacher sets an assignment, students hand it in, and the teacher marks their codes.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {after, test} from 'node:test';
import {activate, electLaggingServer, kElectionTask} from './assignment_steps.mjs';
import {reopen, stop, until, withPage} from './page.mjs';

after(stop);

const kOptions = {hash: '', permissions: ['clipboard-read', 'clipboard-write']};

/** @param {string} code */
const linesOf = (code) => Buffer.from(code.split('.')[1], 'base64url').toString().split('\n').slice(0, -1);

/**
 * Writes a hand-in code with a valid checksum, which is hash_of() in core/foundations/base/hash.h.
 * @param {string[]} lines the assignment's ID, the name, the student number and the moves
 */
function codeOf(lines) {
  const text = `PXA1.${Buffer.from(`${lines.join('\n')}\n`).toString('base64url')}`;
  const times = (a, b) => BigInt.asUintN(64, a * b);
  const fold = (a, bits) => a ^ (a >> bits);
  const fnv = [...Buffer.from(text)].reduce((word, byte) => times(word ^ BigInt(byte), 0x100000001b3n), 0xcbf29ce484222325n);
  const state = [BigInt(text.length), fnv].reduce((sum, word) => fold(times(sum ^ word, 0x9fb21c651e98df25n), 32n), 0x9e3779b97f4a7c15n);
  const hash = fold(times(fold(times(fold(state, 30n), 0xbf58476d1ce4e5b9n), 27n), 0x94d049bb133111ebn), 31n);
  return `${text}.${hash.toString(16).padStart(16, '0').slice(0, 8)}`;
}

/** Returns the steps that teachers and students take on this page. */
function stepsOn(page, tools) {
  return {
    words: async () => await page.locator('#mirror').textContent() ?? '',
    choose: (...names) => activate(page, tools, ...names),
    async copy(name) {
      await page.evaluate(() => navigator.clipboard.writeText(''));
      await activate(page, tools, name);
      return until(() => page.evaluate(() => navigator.clipboard.readText()), 'the text is copied');
    },
    async paste(box, text) {
      await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
      await tools.press(box);
      await until(() => page.locator('#field').evaluate((input) => input === document.activeElement), 'the text box has the focus');
      await page.keyboard.press('Control+v');
      await tools.settled();
    },
    async visit(url) {
      await page.goto(`${tools.address}icon.svg`);
      await page.goto(url);
      await tools.ready();
    },
  };
}

test('two students solve an assignment and one fails it, and altered codes do not pass', async () => {
  await withPage(kOptions, async (page, tools) => {
    const {press, ready, settled} = tools;
    const {words, choose, copy, paste, visit} = stepsOn(page, tools);
    await press('Open: For teachers');
    await choose('Set an assignment', kElectionTask);
    const link = await copy('Copy the link for students');
    const signIn = async (name, number) => {
      await visit(link);
      await paste('Your name', name);
      await paste('Your student number', number);
      await press('Start the assignment');
    };

    await signIn('Zoë', '1001');
    await electLaggingServer({words, press});
    await page.reload();
    await ready();
    await press('Hand in');
    assert.match(await words(), /You reached the goal in 5 moves/);
    const first = await copy('Copy the code');
    await until(() => page.url() === `${link}/${first}`, 'the URL holds the moves');
    await reopen(page);
    await ready();
    await settled();
    assert.match(await words(), /Goal reached, 5 of \d+ moves/);

    await signIn('李明', '1002');
    await electLaggingServer({words, press});
    await press('Hand in');
    const [download] = await Promise.all([page.waitForEvent('download'), press('Save as a file')]);
    const second = readFileSync(await download.path(), 'utf8');

    await signIn('Sam', '1003');
    await press('Time out: A\'s election timer');
    await press('Hand in');
    assert.match(await words(), /You have not reached the goal/);
    const third = await copy('Copy the code');
    await page.goto(link.slice(0, -5));
    await until(async () => /incomplete or was altered/.test(await words()), 'a damaged link is reported');
    assert.match(await words(), /Not reached yet, 1 of/);

    assert.equal(codeOf(linesOf(first)), first);
    const mistyped = third.slice(0, 20) + (third[20] === 'A' ? 'B' : 'A') + third.slice(21);
    const shortcut = codeOf(linesOf(first).filter((_, line) => line !== 4));
    await visit(tools.address);
    await press('Open: For teachers');
    await press('Mark an assignment');
    await paste('Paste the assignment\'s link', link);
    await paste('Paste hand-in codes', `My code is ${first}.\n${second}${third}\n${mistyped}\n${shortcut}\n`);
    await press('Mark the codes');
    await choose('Open: 李明 (1002)');
    assert.match(await words(), /Goal reached, 5 of.*李明 \(student number 1002\)/);
    await page.goBack();
    await until(async () => /codes reached the goal/.test(await words()), 'Back returns to the table');
    const asksFirst = () => !window.dispatchEvent(new Event('beforeunload', {cancelable: true}));
    assert.ok(await page.evaluate(asksFirst));
    const table = await words();
    assert.match(table, /2 of 4 codes reached the goal/);
    assert.match(table, /Zoë \(1001\): Reached, 5 moves/);
    assert.match(table, /李明 \(1002\): Reached, 5 moves/);
    assert.match(table, /Sam \(1003\): Not reached, 1 move/);
    assert.match(table, /Line 4: The hand-in code is incomplete or was altered/);
    assert.match(table, /Zoë \(1001\), attempt 2: Invalid/);
  });
});

/** Runs in the page. Switches the theme as soon as progress is shown, and notes each progress that is shown with the new theme. */
function switchThemeWhileMarking() {
  const mirror = document.getElementById('mirror');
  const theme = mirror.querySelector('button[aria-label*="theme"]');
  const before = theme.ariaLabel;
  window.progress = [];
  new MutationObserver(() => {
    const [, marked] = /Replaying the codes: (\d+) of 300/.exec(mirror.textContent) ?? [];
    if (marked === undefined) return;
    if (window.progress.length === 0) theme.click();
    window.progress.push({marked: Number(marked), switched: theme.ariaLabel !== before});
  }).observe(mirror, {childList: true, subtree: true});
}

test('marking 300 codes shows progress, and the page reacts meanwhile', async () => {
  await withPage(kOptions, async (page, tools) => {
    const {words, choose, copy, paste} = stepsOn(page, tools);
    await tools.press('Open: For teachers');
    await choose('Set an assignment', 'Task: Make a committed entry disappear (Raft)', 'Variants: The same for all', 'Try it as a student');
    const limit = Number(/Not reached yet, 0 of (\d+) moves/.exec(await words())?.[1]);
    await tools.pressAll('Time out: B\'s election timer', 'Hand in');
    const [id, , , move] = linesOf(await copy('Copy the code'));
    await choose('Back to the teachers\' page', 'Mark an assignment');
    const codes = Array.from({length: 300}, (_, i) => codeOf([id, `Student ${i}`, '', ...Array(limit).fill(move)]));
    await paste('Paste hand-in codes', codes.join('\n'));
    await page.evaluate(switchThemeWhileMarking);
    await tools.button('Mark the codes').click();
    await until(async () => /0 of 300 codes reached the goal/.test(await words()), 'all codes are marked');
    assert.ok((await words()).includes(`Student 0: Not reached, ${limit} moves`));
    const progress = await page.evaluate(() => window.progress);
    assert.ok(progress.some(({marked, switched}) => switched && marked > progress[0].marked && marked < 300), JSON.stringify(progress));
  });
});
