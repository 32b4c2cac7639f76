// Improvising a cancellation in the empty lab, and reading the future's life from the Shadow log tab.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {stop, withPage} from './page.mjs';

after(stop);

test('a proposal in the minority is pending, accepted, overwritten and cancelled', async () => {
  await withPage({hash: '#v1/empty-lab/omnipaxos?n=5'}, async (page, {press, observe}) => {
    /** @param {string[]} names */
    const pressAll = async (...names) => {
      for (const name of names) await press(name);
    };
    const stages = () => page.getByRole('button', {name: /^B#1 stage/})
      .evaluateAll((buttons) => buttons.map((button) => button.getAttribute('aria-label')?.replace(/^.*: /, '')));

    await pressAll('Run until', 'A leader is elected', 'Propose', 'At server A', 'Run until', 'A future is resolved or cancelled');
    await pressAll('Inject fault', 'Partition…', 'A on the other side', 'B on the other side', 'Partition A, B from C, D, E');
    await pressAll('Propose', 'Retry automatically', 'At server B', 'Run until', 'A leader is elected');
    await pressAll('Propose', 'At server C', 'Run until', 'A future is resolved or cancelled');
    await pressAll('Shadow log', 'B#1 at index 2 on A');
    assert.deepEqual(await stages(), ['Pending', 'Accepted at 2']);

    await pressAll('Inject fault', 'Heal all links', 'Run until', 'A future is resolved or cancelled');
    assert.deepEqual(await stages(), ['Pending', 'Accepted at 2', 'Overwritten', 'Pending again', 'Cancelled']);
    assert.match(await page.locator('#mirror').textContent() ?? '', /Final outcome.*every later leader must start from that log/);

    const {lives, servers} = await observe();
    assert.deepEqual(lives[1].attempts[0].stages.map((/** @type {{kind: string}} */ stage) => stage.kind),
      ['pending', 'accepted', 'overwritten', 'pending', 'cancelled']);
    assert.equal(servers[1].cells[1].shadow.name, 'C#1');
  });
});
