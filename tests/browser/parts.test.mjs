// The app comes in two parts (public/parts.js): what a first visit weighs, that the first part is enough for the first lessons,
// and what happens to somebody who is quicker than the second.
import assert from 'node:assert/strict';
import {readFileSync, statSync} from 'node:fs';
import path from 'node:path';
import {after, test} from 'node:test';
import {kSite} from '../node/native.mjs';
import {effort, stop, until, withPage} from './page.mjs';

after(stop);

const kMostSteps = 30;
const siteFile = (name) => readFileSync(path.join(kSite, name));
const kEarlyLessons = /data-early-lessons="([^"]+)"/.exec(siteFile('index.html'))[1].split(' ');

/** A network on which the background download of the rest never ends. `answer(route)` serves a page that stands still for it. */
function slowRest(answer = (route) => route.continue()) {
  const network = {
    waits: 0,
    before: (page) => page.route('**/rest.wasm', (route) => {
      if (route.request().resourceType() !== 'xhr') return;
      ++network.waits;
      return answer(route);
    }),
  };
  return network;
}

/** To the lesson's end, with the first answer to each question. `how`: 'click' or 'tap'. */
async function goThrough(page, {settled, button}, how) {
  const mirrored = (name) => page.locator('#mirror').getByRole('button', {name}).first();
  await settled();
  for (let step = 0; step < kMostSteps && await button('Next lesson').count() === 0; ++step) {
    const answer = mirrored(/^Answer: /), next = mirrored(/^(Next|Show what happens|Show the answer)$/);
    const asks = await answer.count() > 0 && await button('Next').count() === 0;
    await (asks ? answer : next)[how]();
    await settled();
  }
  assert.equal(await button('Next lesson').count(), 1, 'the lesson has an end');
}

const kPhone = {size: [390, 844], ratio: 3, hasTouch: true, isMobile: true, colorScheme: 'light'};
for (const [what, settings, how] of [
  ['the first lesson by mouse', {hash: ''}, 'click'],
  ['the first lesson on a phone', {hash: '', ...kPhone}, 'tap'],
  ...effort(kEarlyLessons.slice(1), kEarlyLessons.slice(-1)).map((id) =>
    [`${id} from a lecturer's code`, {hash: `#v1/${id}/raft?step=2`, ...kPhone}, 'tap']),
]) {
  test(`${what} needs only the first part`, async () => {
    const network = slowRest();
    await withPage({...settings, before: network.before}, (page, tools) => goThrough(page, tools, how));
    assert.equal(network.waits, 0);
  });
}

test('who goes to the lab before the rest is there waits for it once, and is there', async () => {
  const network = slowRest();
  await withPage({hash: '', before: network.before}, async (page, {press, settled, button, position}) => {
    await press('Open the lab');
    assert.equal(await button('Step forward').count(), 1);
    await page.evaluate(() => { location.hash = '#v1/quorum-loss/omnipaxos?seed=1&at=929'; });
    await until(async () => (await position()).event === 929, 'another protocol runs');
    await settled();
  });
  assert.equal(network.waits, 1);
});

test('a download of the rest that fails disturbs no lesson, and is tried again when the rest is wanted', async () => {
  const before = (page) => page.route('**/rest.wasm', (route) => (route.request().resourceType() === 'xhr' ? route.continue() : route.abort()));
  await withPage({hash: '', before, faults: true}, async (page, {press, button}) => {
    await press('Next');
    await press('Open the lab');
    assert.equal(await button('Step forward').count(), 1);
    assert.equal(await page.getByRole('alert').count(), 0);
  });
});

function restOfAnotherBuild() {
  const bytes = siteFile('rest.wasm');
  const build = WebAssembly.Module.imports(new WebAssembly.Module(bytes))[0].module;
  return Buffer.from(bytes.toString('latin1').replaceAll(build, 'x'.repeat(build.length)), 'latin1');
}

for (const [what, answer, said] of [
  ['cannot be had', (route) => route.fulfill({status: 404}), /could not be loaded.*404.*Reload the page/s],
  ['is of another build', (route) => route.fulfill({body: restOfAnotherBuild()}), /newer version.*Reload the page/s],
]) {
  test(`a message where the rest is wanted and ${what}`, async () => {
    await withPage({hash: '', before: slowRest(answer).before, faults: true}, async (page, {button}) => {
      await button('Open the lab').click();
      await page.getByRole('alert').waitFor();
      assert.match(await page.getByRole('alert').textContent(), said);
    });
  });
}

test('a link into the lab waits for both parts behind the progress bar, and never stands still', async () => {
  const kinds = [];
  const before = (page) => page.on('request', (request) => request.url().endsWith('/rest.wasm') && kinds.push(request.resourceType()));
  await withPage({before}, async (page, {press}) => {
    await press('Step forward');
    const both = siteFile('app.wasm').length + siteFile('rest.wasm').length;
    assert.deepEqual(await page.locator('#progress').evaluate(({value, max}) => [value, max]), [both, both]);
  });
  assert.deepEqual(kinds, ['fetch']);
});

test('a first lesson begins after at most 550 KB gzip', async (t) => {
  const first = new Set();
  await withPage({hash: '', async before(page) {
    await slowRest().before(page);
    page.on('response', (response) => /^http/.test(response.url()) && first.add(new URL(response.url()).pathname.slice(1) || 'index.html'));
  }}, (page, {settled}) => settled());
  assert.ok(first.has('app.wasm') && !first.has('rest.wasm'));
  assert.ok(!first.has('scenarios.json'), 'the texts wait until they are wanted');
  const weigh = (what, names) => {
    const [gzip, brotli] = ['gz', 'br'].map((ending) => names.reduce((sum, name) => sum + statSync(path.join(kSite, `${name}.${ending}`)).size, 0));
    t.diagnostic(`| ${what.padEnd(44)} ${gzip} bytes gzip, ${brotli} brotli`);
    return {gzip, brotli};
  };
  assert.ok(weigh('weight until the first lesson begins', [...first]).gzip <= 550_000);
  weigh('weight with what follows it', [...first, 'rest.wasm', 'service-worker.js']);
});
