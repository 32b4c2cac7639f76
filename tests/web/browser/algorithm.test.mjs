// The Algorithm panel by clicks alone: disable a rule, find its counterexample and step to the guilty line.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {reopen, stop, until, withPage} from './page.mjs';

after(stop);

test('without the election restriction, the counterexample leads to the line that would have refused', async () => {
  await withPage({hash: '#v1/empty-lab/raft'}, async (page, {press, openTool, button, settled, position, observe, ready}) => {
    const mirror = async () => await page.locator('#mirror').textContent() ?? '';
    for (const name of ['Algorithm', 'Break a rule', 'Handler', 'RequestVote handler']) await press(name);
    await page.getByRole('button', {name: /^Rule R2\.uptodate on line/}).first().click();
    await until(() => page.evaluate(() => location.hash.includes('off=R2.uptodate')), 'the link has the rule');

    await button('Find counterexample').click();
    await until(async () => /Leader Completeness is violated/.test(await mirror()), 'the search ends');
    assert.match(await mirror(), /built-in counterexample for R2\.uptodate/);

    const times = [];
    while (!/would have refused\..{0,80}is disabled\./.test(await mirror())) {
      assert.ok(times.length < 11, 'a step names the disabled line');
      await press('Next step');
      times.push((await position()).timeUs);
    }
    assert.deepEqual(times, [270_000, 300_000], 'it opens three steps before the violation');
    await press('Algorithm');
    assert.match(await mirror(), /if lastLogTerm < log\.last\.term.*Disabled: would have refused here/s);

    await openTool('Script');
    await press('Next step');
    assert.ok((await observe()).checks.some(({id, holds}) => id === 'leader-complete' && !holds));

    // The link holds the whole counterexample.
    await until(() => page.evaluate(() => /^#v1\/~\/raft.*at=11/.test(location.hash)), 'the link has the run');
    await reopen(page);
    await ready();
    await settled();
    await press('Go to the offending line');
    assert.equal((await position()).event, 10);
    assert.match(await mirror(), /Disabled: would have refused here/);
  });
});
