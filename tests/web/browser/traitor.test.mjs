// Playing PBFT's primary as a traitor, by mouse clicks alone.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {stop, until, withPage} from './page.mjs';

after(stop);

/**
 * Returns the name of a button in the tray.
 * @param {string} choice The button's text.
 * @param {string} message
 * @param {string} receiver
 * @param {number} index
 * @returns {string}
 */
const trayButton = (choice, message, receiver, index = 1) => `${choice}: ${message} from A to ${receiver}, view 1, index ${index}`;

test('an equivocating primary cannot split the backups, and a view change removes it', () => withPage({hash: '#v1/lab/omnipaxos'}, async (page, tools) => {
  const {button, middle, observe, press, pressAll} = tools;
  /** Returns the commands that each correct server has committed, after checking that no invariant is violated. */
  const committed = async () => {
    const {servers, checks} = await observe();
    assert.deepEqual(checks.filter(({holds}) => !holds), []);
    return servers.slice(1).map(({cells, decidedIndex}) => cells.filter(({index}) => index <= decidedIndex).map(({label}) => label));
  };
  const stepUntil = async (condition, what) => {
    for (let steps = 0; !await condition(); ++steps) {
      assert.ok(steps < 40, what);
      await press('Step forward');
    }
  };

  await pressAll('Protocol', 'PBFT', 'More faults', 'Play as A', 'Propose', 'Server A', 'Propose', 'Server A');
  assert.equal((await observe()).servers.length, 4);
  // Play pauses by itself each time that A's proposal of a request reaches the tray.
  await pressAll('Play', 'Play');
  await pressAll(trayButton('Send x=1', 'PrePrepare', 'B'), trayButton('Send x=1', 'PrePrepare', 'C'), trayButton('Send y=2', 'PrePrepare', 'D'));
  await pressAll(...['B', 'C', 'D'].map((receiver) => trayButton('Withhold', 'PrePrepare', receiver, 2)));
  await press('Play');
  await until(() => button(trayButton('Send x=1', 'Commit', 'B')).count(), 'A\'s Commit reaches the tray');
  assert.deepEqual((await observe()).servers.slice(1).map(({cells}) => cells[0].label), ['x=1', 'x=1', 'y=2']);

  await pressAll(trayButton('Send x=1', 'Commit', 'B'), trayButton('Withhold', 'Commit', 'C'), trayButton('Withhold', 'Commit', 'D'));
  for (const name of ['Other lies', 'Standing lies for A…', 'Send nothing at all']) {
    const {x, y} = await middle(name);
    await page.mouse.click(x, y);
  }
  await stepUntil(async () => (await committed())[0].length === 1, 'B commits');
  assert.deepEqual(await committed(), [['x=1'], [], []]);

  await pressAll('Run until', 'A leader is elected');
  assert.equal((await observe()).servers[1].role, 'leader');
  assert.match(await page.locator('#mirror').textContent(), /View change phase: \d+ messages for view 2/);
  for (let runs = 0; (await committed()).some((log) => log.length < 2); ++runs) {
    assert.ok(runs < 8, 'the new view commits both requests');
    await pressAll('Run until', 'An entry is committed');
  }
  assert.deepEqual(await committed(), Array(3).fill(['x=1', 'y=2']));
  assert.deepEqual((await observe()).servers.slice(1).map(({role}) => role), ['leader', 'follower', 'follower']);
}));
