// Typing an exam's logs into the Setup panel, and holding an election among them.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {reopen, stop, until, withPage} from './page.mjs';

after(stop);

test('five typed logs are checked, elect a leader, and are stored in the link', async () => {
  await withPage({hash: '#v1/empty-lab/raft'}, async (page, {press, middle, scrollTo, observe, ready, settled}) => {
    const logs = async () => (await observe()).servers.map((server) => server.cells.map((cell) => parseInt(cell.epoch, 10)).join(' '));
    const typed = ['1 1 2', '1 1 2 3', '1', '1 1 2 2 2', '1 1'];

    await press('Setup');
    const panel = await middle('LAN');
    await scrollTo('Initial logs as terms', panel);
    await press('Initial logs as terms');
    await page.keyboard.type('A 1 1 2, B 1 1 2 3, C 1, D 1 1 2 2 2, E 1 1');
    await settled();
    const reveal = 'Reveal: Can a real run produce this state?';
    await scrollTo(reveal, panel);
    await press(reveal);
    assert.match(await page.locator('#mirror').innerHTML(), /Valid: a real run can produce these logs/);
    await press('Apply and rerun');
    assert.deepEqual(await logs(), typed);
    await until(() => page.url().includes('#v1/~/raft'), 'a link with the setup');
    await reopen(page);
    await ready();
    await settled();
    assert.deepEqual(await logs(), typed);

    await press('Server D', {button: 'right'});
    for (const name of ['Time out (election)', 'Run until', 'A leader is elected']) await press(name);
    const {servers} = await observe();
    assert.deepEqual(servers.filter((server) => server.role === 'leader').map((server) => server.id), [4]);
    assert.equal(parseInt(servers[3].epoch, 10), 4);
    assert.deepEqual(await logs(), typed);  // As in the paper, the leader appends no no-op.
  });
});

test('a text box that is opened with the keyboard takes spaces', async () => {
  await withPage({hash: '#v1/empty-lab/raft'}, async (page, {press, button, settled}) => {
    await press('Setup');
    await button('Initial logs as terms').press('Enter');
    await settled();
    await page.keyboard.type('A 1 2');
    await settled();
    assert.equal(await button('Initial logs as terms').getAttribute('aria-description'), 'A 1 2');
  });
});
