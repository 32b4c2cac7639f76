// A lecture in the page: its link, its address, a reload and its QR code.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {stop, until, withPage} from './page.mjs';

after(stop);

const read = (page) => page.locator('#mirror').textContent();

test('a lecture that begins with a built-in lesson waits for its text', async () => {
  await withPage({hash: '#teachers'}, async (page, tools) => {
    await tools.pressAll('Raft', 'Part 2: Log replication');
    await until(() => page.evaluate(() => /step=2/.test(location.hash)), 'the lesson opens');
  });
});

test('five experiments with a remark each fit into a QR code, and a reload keeps the place in their lecture', async () => {
  let link = '';
  await withPage({hash: '#v1/lab/omnipaxos?at=30', permissions: ['clipboard-read', 'clipboard-write']}, async (page, tools) => {
    const links = ['A–B', 'A–C', 'B–C', 'A–D', 'B–D'];
    for (const ends of links) await tools.pressAll(`Link ${ends}`, 'Scenario', 'Start over without my actions');
    await page.evaluate(() => { location.hash = '#work'; });
    for (const ends of links) {
      await until(() => tools.button(`Put Cut ${ends} in a lecture`).count(), 'My work lists the experiment');
      await tools.button(`Put Cut ${ends} in a lecture`).evaluate((box) => box.click());
      await tools.settled();
    }
    await tools.press('Make a lecture of 5 items');
    for (const [position, ends] of links.entries()) {
      await tools.pressAll(`Part ${position + 1}: OmniPaxos: Cut ${ends}`, 'Remark at its first step');
      await page.keyboard.type(`Watch what the cut of ${ends} does to the leader.`);
      await tools.settled();
    }
    await tools.press('Copy link');
    link = await until(() => page.evaluate(() => navigator.clipboard.readText()), 'the link is copied');
    assert.ok(link.length <= 2331, `${link.length} characters`);
  });
  await withPage({hash: link.slice(link.indexOf('#'))}, async (page, tools) => {
    await tools.press('Part 2: OmniPaxos: Cut A–C');
    assert.match(await read(page), /Watch what the cut of A–C does/);
    await until(() => page.evaluate(() => /step=2/.test(location.hash)), 'the address names the part');
    await page.reload();
    await tools.ready();
    await until(async () => /Watch what the cut of A–C does/.test(await read(page)), 'the part opens again');
  });
});
