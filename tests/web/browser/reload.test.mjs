// A reload loses none of the user's own work, whichever screen is in front.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {deflateSync} from 'node:zlib';
import {kFirstLesson, stop, until, withPage} from './page.mjs';

after(stop);

const kLessonText = `title = "My own lesson"
protocols = ["raft"]
duration = "1s"
[cluster]
first_leader = "A"
[lesson]
track = "Mine"
minutes = 1
learnt = "Who leads?"
answer = "A does."
[[step]]
at = "50ms"
say = "Opening step"
ask = "Who leads next?"
answers = ["Still A | role A leader | Nothing fails.", "Then B | role B leader | B hears from A."]
[[step]]
at = "100ms"
say = "Middle step"
[[step]]
at = "150ms"
say = "Closing step"
`;
const kOwnLesson = `#v1/~/?seed=7&s=${deflateSync(kLessonText).toString('base64url')}`;
const kLab = '#v1/empty-lab/raft';

const read = (page) => page.locator('#mirror').textContent();

async function reload(page, {ready, settled}) {
  await page.reload();
  await ready();
  await settled();
}

test('a shared lesson resumes at its step with its answers, and its address still opens it', async () => {
  let hash;
  await withPage({hash: kOwnLesson}, async (page, tools) => {
    await tools.press('Answer: Then B');
    hash = await until(() => page.evaluate((opened) => location.hash !== opened && location.hash, kOwnLesson), 'the address is written');
    await reload(page, tools);
    assert.match(await read(page), /Middle step/);
    assert.match(await read(page), /You said: Then B/);
  });
  await withPage({hash}, async (page, {position, settled}) => {
    await settled();
    assert.match(await read(page), /Opening step/);
    assert.equal((await position()).seed, '7');
  });
});

test('an action survives a slow reload, during which the page writes its new address', async () => {
  const delayDocument = (page) => page.route((url) => url.pathname === '/', (route) => setTimeout(() => route.continue(), 1000));
  await withPage({hash: kLab, before: delayDocument}, async (page, tools) => {
    await tools.press('Link A–B');
    await reload(page, tools);
    assert.match((await tools.position()).journal, /cut A-B/);
  });
});

test('a shared lesson survives a reload in the lab and on the home screen', async () => {
  await withPage({hash: kOwnLesson}, async (page, tools) => {
    await tools.press('Answer: Still A');
    await tools.press('Open the lab');
    await tools.press('Link A–B');
    await reload(page, tools);
    assert.match((await tools.position()).journal, /cut A-B/);
    await tools.press('Home');
    await until(() => page.evaluate(() => location.hash === ''), 'the home screen has the bare address');
    await reload(page, tools);
    await tools.press('Show: Lab');
    await tools.press('Back to the lesson');
    assert.match(await read(page), /Middle step/);
  });
});

test('the lab keeps its run through a reload during a lesson, and one during playback', async () => {
  await withPage({hash: kLab}, async (page, tools) => {
    await tools.button('Play').click();
    await tools.button('Pause').waitFor();
    await page.evaluate(() => window.paxoscope.simulation.perform('cut A-B'));
    const {journal} = await tools.position();
    assert.match(journal, /cut A-B/);
    await reload(page, tools);
    assert.equal((await tools.position()).journal, journal);
    await page.evaluate((lesson) => { location.hash = lesson; }, kFirstLesson);
    await tools.button('Open the lab').waitFor();
    await reload(page, tools);
    await tools.press('Show: Lab');
    assert.equal((await tools.position()).journal, journal);
  });
});

test('a draft survives a reload in the editor and while it is being tried', async () => {
  await withPage({hash: kLab}, async (page, tools) => {
    await tools.pressAll('Menu', 'Create a lesson from this run');
    await tools.press('Run to the next committed entry');
    await tools.press('Add a step');
    await page.keyboard.type('The first leader');
    await tools.settled();
    await reload(page, tools);
    await tools.press('Try it');
    assert.match(await read(page), /The first leader/);
    await reload(page, tools);
    await tools.press('Try it');
    assert.match(await read(page), /The first leader/);
  });
});

test('a new address is not replaced by the kept work', async () => {
  await withPage({hash: kLab}, async (page, tools) => {
    await tools.press('Link A–B');
    await Promise.all([page.waitForEvent('load'), page.evaluate(() => {
      location.hash = '#v1/chained/omnipaxos?at=20';
      location.reload();
    })]);
    await tools.ready();
    assert.equal((await tools.position()).scenario, 'chained');
  });
});

test('an address that comes while the kept work is restored is not replaced by the earlier one', async () => {
  await withPage({hash: kLab}, async (page, tools) => {
    await tools.pressAll('Link A–B', 'Home');
    await until(() => page.evaluate(() => location.hash === ''), 'the home screen has the bare address');
    const held = [];
    await page.context().route('**/scenarios.json*', (route) => held.push(route));
    await page.reload();
    await until(() => held.length > 0, 'the page fetches the kept run\'s scenario');
    await page.evaluate(() => { location.hash = '#solve'; });
    await Promise.all([page.waitForEvent('requestfinished'), held[0].continue()]);
    await tools.ready();
    await until(() => page.evaluate(() => location.hash !== '#solve'), 'the page writes its address');
    assert.match(page.url(), /#solve\//);
    assert.equal((await tools.position())?.scenario, 'empty-lab', 'the kept run is still in the lab');
  });
});
