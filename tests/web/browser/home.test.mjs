// The home screen, navigation between the sections, and the lab's presenter mode.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {createRequire} from 'node:module';
import {after, test} from 'node:test';
import {deflateSync} from 'node:zlib';
import {kFirstLesson, reopen, stop, until, withPage} from './page.mjs';

after(stop);

const kHeadline = 'See how consensus algorithms work, one message at a time';
const kLab = '#v1/quorum-loss/omnipaxos?seed=1&at=400';
const headline = (page) => page.locator('#mirror').getByRole('heading', {name: kHeadline});
const hashOf = (page) => page.evaluate(() => location.hash);
const permalink = (page) => page.evaluate(() => window.paxoscope.simulation.permalink());

test('a first visit opens the home screen, whose button starts the course; Back returns to it', async () => {
  await withPage({hash: ''}, async (page, {button, settled}) => {
    await headline(page).waitFor();
    await page.getByRole('button', {name: /^Start: /}).click();
    await button('Open the lab').waitFor();
    await until(async () => /^#v\d+\//.test(await hashOf(page)), 'the address names the lesson');
    await page.keyboard.press('Space');
    await settled();
    await page.goBack();
    await headline(page).waitFor();
    assert.equal(await page.getByRole('button', {name: /^Continue: /}).count(), 1);
  });
});

test('Forward returns to the lesson at the step where Back left it', async () => {
  await withPage({hash: ''}, async (page, {button, position, settled}) => {
    await page.getByRole('button', {name: /^Start: /}).click();
    await until(async () => /^#v\d+\//.test(await hashOf(page)), 'the address names the lesson');
    const first = await position();
    await until(async () => {
      await page.keyboard.press('Space');
      await settled();
      return (await position()).stateHash !== first.stateHash;
    }, 'the lesson moves on');
    const left = await position();
    await page.goBack();
    await headline(page).waitFor();
    await page.goForward();
    await button('Open the lab').waitFor();
    await settled();
    assert.equal((await position()).stateHash, left.stateHash);
  });
});

test('the headline stays where the HTML had it', async () => {
  await withPage({hash: ''}, async (page, {settled}) => {
    for (const [width, height] of [[1440, 900], [1366, 768], [1000, 700], [390, 844]]) {
      await page.setViewportSize({width, height});
      await until(() => page.evaluate((wanted) => document.getElementById('stage').width === wanted, width), 'the canvas is resized');
      await settled();
      const drawn = await headline(page).boundingBox();
      const written = await page.evaluate(() => {
        const intro = document.getElementById('intro');
        intro.hidden = false;
        const {x, y, height} = intro.querySelector('h1').getBoundingClientRect();
        intro.hidden = true;
        return {x, y, height};
      });
      for (const side of ['x', 'y', 'height']) {
        assert.ok(Math.abs(drawn[side] - written[side]) <= 2, `${side} at ${width}: drawn ${drawn[side]}, written ${written[side]}`);
      }
    }
  });
});

test('the home screen draws frames only while its animation plays and is visible', async () => {
  await withPage({hash: '', size: [390, 600], reducedMotion: 'no-preference'}, async (page, {button, frames, settled}) => {
    const animates = async () => {
      const before = await frames();
      await until(async () => await frames() > before + 15, 'the animation plays');
    };
    await page.mouse.move(195, 100);
    await animates();
    await page.mouse.wheel(0, 20_000);
    await settled();
    await page.mouse.wheel(0, -20_000);
    await animates();
    await page.setViewportSize({width: 1440, height: 900});
    await button('Pause the animation').press('Enter');
    await settled();
  });
});

test('a link cut on the home screen opens in the lab, and the lab\'s address brings that run back', async () => {
  await withPage({hash: ''}, async (page, {button, position, press, ready}) => {
    await button('Link C–D').press('Enter');
    await press('Open in the lab');
    const {stateHash, journal} = await position();
    assert.match(journal, /cut C-D/);
    await until(async () => (await hashOf(page)).includes('at='), 'the address names the moment');
    await reopen(page);
    await ready();
    assert.equal((await position()).stateHash, stateHash);
  });
});

test('axe finds nothing on the home screen, and "For teachers" leads to the manual', async () => {
  const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
  await withPage({hash: '', bypassCSP: true}, async (page, {address, button, settled}) => {
    await settled();
    await page.addScriptTag({content: axe});
    const {violations} = await page.evaluate(() => globalThis.axe.run());
    assert.deepEqual(violations.map((found) => `${found.id}: ${found.nodes.slice(0, 3).map((node) => node.html)}`), []);
    await button('Open: For teachers').click();
    await button('Teach a class').click();
    const [manual] = await Promise.all([page.context().waitForEvent('page'), button('Open the teaching guide').click()]);
    await manual.waitForURL(`${address}docs/teaching.html`);
    assert.ok(await manual.getByRole('heading', {level: 1}).isVisible());
  });
});

test('the lab keeps its run through every other section, and the address follows', async () => {
  await withPage({hash: kLab}, async (page, {position, press}) => {
    await press('Link A–B');
    const left = await position();
    await press('Home');
    await until(async () => await hashOf(page) === '', 'the home screen has the bare address');
    for (const section of ['Course', 'Practice', 'Reference', 'Lab']) await press(`Show: ${section}`);
    assert.deepEqual(await position(), left);
    await until(async () => await hashOf(page) === await permalink(page), 'the address names the run again');
  });
});

const kOwnScenario = `#v1/~/raft?seed=3&at=20&s=${deflateSync('# A comment\ntitle = "Own"\nprotocols = ["raft"]\nduration = "1s"\n').toString('base64url')}`;
for (const [what, hash] of [['a built-in scenario', kLab], ['the user\'s own scenario', kOwnScenario]]) {
  test(`the lab's link to ${what} is the same after a lesson`, async () => {
    await withPage({hash}, async (page, {button, press}) => {
      const link = await permalink(page);
      await page.evaluate((lesson) => { location.hash = lesson; }, kFirstLesson);
      await button('Open the lab').waitFor();
      await press('Show: Lab');
      assert.equal(await permalink(page), link);
    });
  });
}

test('presenter mode fills the screen, still steps, and ends by its button or with the full screen', async () => {
  await withPage({hash: kLab}, async (page, {button, event, press, settled}) => {
    const fullScreen = (wanted) => until(async () => await page.evaluate(() => document.fullscreenElement !== null) === wanted,
      wanted ? 'the full screen begins' : 'the full screen ends');
    await page.keyboard.press('q');
    await fullScreen(true);
    await settled();
    assert.equal(await button('Show: Course').count(), 0);
    const before = await event();
    await page.keyboard.press('ArrowRight');
    await until(async () => await event() > before, 'a step forward');
    await press('Exit lecture mode');
    await fullScreen(false);

    await press('Lecture mode');
    await fullScreen(true);
    await page.evaluate(() => document.exitFullscreen());
    await button('Show: Course').waitFor();
  });
});
