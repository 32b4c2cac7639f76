// The Solve screen on the page: its text area, its address, and the text view.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {stop, until, withPage} from './page.mjs';

after(stop);

const kHistory = 'P1: W(x)1 R(y)0\nP2: W(y)1 R(x)0';
const editor = (page) => page.getByRole('textbox', {name: 'Your question'});
const verdict = ({button}, question) => button(question).getAttribute('aria-description');

test('a question is typed from the home screen, and its link opens it with the answers hidden', async () => {
  await withPage({hash: '', permissions: ['clipboard-read', 'clipboard-write']}, async (page, tools) => {
    await tools.pressAll('Open: Solve', 'History');
    await editor(page).click();
    await page.keyboard.press('ControlOrMeta+a');
    // The letters t and o are shortcuts outside the text area.
    await page.keyboard.type(`# two variables\n${kHistory}`);
    await tools.press('Reveal: Causally consistent?');
    assert.equal(await verdict(tools, 'Causally consistent?'), 'Yes');
    await tools.press('Copy link');
    const link = await until(() => page.evaluate(() => navigator.clipboard.readText()), 'the link is copied');
    await until(() => page.url() === link, 'the address is the link');
    await page.reload();
    await tools.ready();
    assert.equal(await editor(page).inputValue(), `# two variables\n${kHistory}`);
    assert.equal(await tools.button('Reveal: Causally consistent?').count(), 1);
  });
});

test('Solve works in the text view, by keyboard, at a phone\'s size', async () => {
  await withPage({hash: '#solve/history', size: [390, 844]}, async (page, tools) => {
    await tools.button('Text view').press('Enter');
    await tools.settled();
    await editor(page).fill(kHistory);
    await tools.settled();
    await tools.button('Reveal: Sequentially consistent?').press('Enter');
    await tools.settled();
    assert.equal(await verdict(tools, 'Sequentially consistent?'), 'No');
    assert.ok(await page.getByText(/^1\. P\d [RW]/).isVisible());
  });
});

test('the browser\'s Back button returns from a run to the revealed answer', async () => {
  await withPage({hash: '#solve/paxos'}, async (page, tools) => {
    await tools.press('Reveal: Can this state occur?');
    await tools.button('Show a run: how it arises').press('Enter');
    await page.waitForURL(/#v1\//);
    await page.goBack();
    assert.equal(await verdict(tools, 'Can this state occur?'), 'Yes');
  });
});

test('a reload keeps the text of the other tabs', async () => {
  const typed = 'P1: W(z)7\nP2: R(z)7';  // kHistory is one of the examples, which need not be kept.
  await withPage({hash: '#solve/history'}, async (page, tools) => {
    await editor(page).fill(typed);
    await tools.settled();
    await page.evaluate(() => { location.hash = '#solve/clocks'; });
    await until(async () => await editor(page).inputValue() !== typed, 'the other tab is shown');
    await page.reload();
    await tools.ready();
    await tools.press('History');
    assert.equal(await editor(page).inputValue(), typed);
  });
});

test('a link that was cut off is refused', async () => {
  await withPage({hash: '#solve/logs/20/UzE6IDE'}, async (page) => {
    await page.locator('#mirror').getByText(/damaged or incomplete/).waitFor();
  });
});
