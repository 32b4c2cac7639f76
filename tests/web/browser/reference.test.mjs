// The reference's data files, which the page fetches when it needs them and a teacher may correct.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {after, test} from 'node:test';
import {kFirstLesson, stop, until, withPage} from './page.mjs';
import {withWorker} from './with_worker.mjs';

after(stop);

const kCorrected = "[[term]]\nname = 'Zebra'\ndefinition = 'A striped quorum.'\n";

const shows = (page, words) => until(async () => words.test(await page.locator('#mirror').textContent()), `the page shows ${words}`);
const finds = (page, name) => page.getByRole('button', {name}).first().waitFor();

/** Opens the page afresh, and searches for `words` with the keyboard. */
async function visitAndSearch(page, address, words) {
  await page.goto('about:blank');
  await page.goto(address + kFirstLesson);
  await page.getByRole('button', {name: 'Search', exact: true}).press('Enter');
  await page.keyboard.type(words);
}

test('the search says that the reference is missing, and the next key tries again', async () => {
  const before = (page) => page.context().route('**/glossary.txt', (route) => route.abort());
  await withPage({hash: kFirstLesson, faults: true, before}, async (page, {search}) => {
    await search('AB');
    await shows(page, /The reference could not be loaded/);
    await page.context().unroute('**/glossary.txt');
    await page.keyboard.type('D');
    await finds(page, /^ABD/);
  });
});

test('a file with a mistake is reported, and the other files still work', async () => {
  const before = (page) => page.context().route('**/glossary.txt', (route) => route.fulfill({body: `${kCorrected}colour = 1`}));
  await withPage({hash: kFirstLesson, faults: true, before}, async (page, {search}) => {
    await shows(page, /glossary\.txt, line 4/);
    await search('nextIndex');
    await finds(page, /^nextIndex/);
  });
});

test('a correction on the site reaches an export at once, and later visits also offline', async () => {
  let corrected = false;
  const site = (request, response) => corrected && request.url === '/glossary.txt' && Boolean(response.end(kCorrected));
  await withWorker(site, async (page, server) => {
    corrected = true;
    const exported = await page.evaluate(async () => {
      const {makeScormFile} = await import('./scorm-file.js');
      return new Uint8Array(await (await makeScormFile({title: 'T', opens: ''})).arrayBuffer()).toBase64();
    });
    const read = 'import io, sys, zipfile; print(zipfile.ZipFile(io.BytesIO(sys.stdin.buffer.read())).read("glossary.txt").decode(), end="")';
    assert.equal(execFileSync('python3', ['-c', read], {input: Buffer.from(exported, 'base64'), encoding: 'utf8'}), kCorrected);
    await server.close();
    await visitAndSearch(page, server.address, 'Zebra');
    await finds(page, /^Zebra/);
  });
});
