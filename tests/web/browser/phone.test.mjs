// The page on a phone, by touch, role and name.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {stop, withPage} from './page.mjs';

after(stop);

const kPhone = {size: [390, 844], ratio: 2, hasTouch: true, isMobile: true};
const kMoment = '#v1/quorum-loss/omnipaxos?seed=1&at=900';

/** Touches the middle of a mirrored item. */
async function tap(page, tools, name) {
  const {x, y} = await tools.middle(name);
  await page.touchscreen.tap(x, y);
  await tools.settled();
}

test('a phone has two sheets and its tools, each by role and name and by touch', async () => {
  await withPage({...kPhone, hash: kMoment}, async (page, tools) => {
    const opens = async (name, shows) => {
      const box = await tools.button(name).boundingBox();
      assert.ok(box.width >= 44 && box.height >= 44, `${name} is ${box.width} × ${box.height}`);
      await tap(page, tools, name);
      assert.equal(await tools.button(name).getAttribute('aria-pressed'), 'true');
      for (const shown of [shows, 'Server A', 'Play']) assert.ok(await tools.button(shown).isVisible(), `${name} shows ${shown}`);
    };
    await opens('Act', 'Partition');
    await opens('Tools', 'More tools');
    await opens('State', 'Inspect A');
    await opens('Pending', 'Filter by kind');
    for (const [name, shows] of [['Timeline', 'Event order'], ['Futures', 'All futures']]) {
      await tap(page, tools, 'More tools');
      await tap(page, tools, name);
      assert.ok(await tools.button(shows).isVisible(), `${name} shows ${shows}`);
    }
  });
});

test('the Tools sheet opens over the logs to all steps, and closes again', async () => {
  await withPage({...kPhone, hash: kMoment}, async (page, tools) => {
    const steps = page.getByRole('button', {name: /^Step \d+: /});
    const logs = page.locator('#mirror > p', {hasText: /^[A-E]'s log: /});
    assert.deepEqual([await steps.count(), await logs.count()], [0, 5]);
    await tap(page, tools, 'Tools');
    assert.ok(await steps.count() >= 3);
    await tap(page, tools, 'Tools');
    assert.deepEqual([await steps.count(), await logs.count()], [0, 5]);
    assert.ok(await tools.button('Play').isVisible());
  });
});

test('a server is crashed from the Act sheet', async () => {
  await withPage({...kPhone, hash: kMoment}, async (page, tools) => {
    for (const name of ['Act', 'Crash', 'Server B']) await tap(page, tools, name);
    assert.equal((await tools.position()).journal, '900 crash B\n');
  });
});

test('a finger on the strip scrubs through the run', async () => {
  await withPage({...kPhone, hash: kMoment}, async (page, tools) => {
    const box = await page.getByRole('slider', {name: 'Position in the run'}).boundingBox();
    assert.ok(box.height >= 44);
    const before = await tools.event();
    await page.touchscreen.tap(box.x + 12, box.y + box.height / 2);
    await tools.settled();
    assert.ok(await tools.event() < before);
  });
});
