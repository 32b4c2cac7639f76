// Improvising a cancellation in the empty lab, and reading the future's life from the Futures tool.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {stop, withPage} from './page.mjs';

after(stop);

test('a proposal in the minority is pending, accepted, overwritten and cancelled', async () => {
  await withPage({hash: '#v1/empty-lab/omnipaxos?n=5'}, async (page, {pressAll, observe}) => {
    const stages = () => page.getByRole('button', {name: /^B#1 stage/})
      .evaluateAll((buttons) => buttons.map((button) => button.getAttribute('aria-label')?.replace(/^.*: /, '')));

    await pressAll('Run until', 'A leader is elected', 'Propose', 'Server A', 'Run until', 'A future is resolved or cancelled');
    await pressAll('More faults', 'Partition…', 'A on the other side', 'B on the other side', 'Partition A, B from C, D, E');
    await pressAll('Propose', 'Options', 'Retry automatically', 'At server B', 'Run until', 'A leader is elected');
    await pressAll('Propose', 'Server C', 'Run until', 'A future is resolved or cancelled');
    await pressAll('B#1 at index 2 on A');
    assert.deepEqual(await stages(), ['Pending', 'Accepted at index 2']);

    await pressAll('More faults', 'Heal all links', 'Run until', 'A future is resolved or cancelled');
    // The entry is pending again only within one step, so the tool leaves that stage out. The observation has it.
    assert.deepEqual(await stages(), ['Pending', 'Accepted at index 2', 'Overwritten', 'Cancelled']);
    assert.match(await page.locator('#mirror').textContent() ?? '', /Why is this certain\?.*every later leader must start from that log/);

    const {lives, servers} = await observe();
    assert.deepEqual(lives[1].attempts[0].stages.map((/** @type {{kind: string}} */ stage) => stage.kind),
      ['pending', 'accepted', 'overwritten', 'pending', 'cancelled']);
    assert.equal(servers[1].cells[1].shadow.name, 'C#1');
  });
});
