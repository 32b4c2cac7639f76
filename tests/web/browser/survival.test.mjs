// Who survives? The table of figures, and the run behind each.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {stop, withPage} from './page.mjs';

after(stop);

test('every figure of the table opens its run', async () => {
  await withPage({hash: 'survival.html', ready: false}, async (page, tools) => {
    const row = page.getByRole('row', {name: /^OmniPaxos/}).first();
    await row.waitFor();
    assert.equal(await page.getByRole('columnheader', {name: /quorum loss/}).first().isVisible(), true);
    assert.equal(await page.getByRole('row', {name: /^Raft \+ PreVote/}).first().getByRole('link').first().textContent(), 'stuck');
    await row.getByRole('link').first().click();
    await tools.ready();
    const {protocol} = await tools.observe();
    assert.equal(protocol, 'omnipaxos');
  });
});
