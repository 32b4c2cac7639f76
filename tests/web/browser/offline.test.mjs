// The site as it is installed: complete, and nothing else. The second visit: the service worker keeps the page.
// deployment.test.mjs covers updates.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {after, test} from 'node:test';
import {pathToFileURL} from 'node:url';
import {serve} from '../../../web/serve.mjs';
import {kRoot} from '../module/native.mjs';
import {newContext, stop, until} from './page.mjs';
import {updateState} from './with_worker.mjs';

after(stop);

/** A new folder with what `cmake --install` makes of the build. */
function installSite() {
  const folder = mkdtempSync(path.join(tmpdir(), 'paxoscope-site-'));
  execFileSync('cmake', ['--install', path.join(kRoot, 'build/web'), '--prefix', folder], {stdio: 'pipe'});
  return folder;
}

/** A browser that was never here, and the installed site on a server that the test may switch off. */
async function withVisits(body) {
  const folder = installSite();
  const server = await serve(folder);
  const context = await newContext({});
  try {
    await body({server, async visit() {
      const page = await context.newPage();
      await page.goto(server.address);
      await until(() => page.evaluate(() => Boolean(window.paxoscope)), 'the app starts');
      return page;
    }});
  } finally {
    await context.close();
    await server.close();
    rmSync(folder, {recursive: true});
  }
}

const kept = (page, name) => page.evaluate(async (file) => {
  for (const cache of await caches.keys()) {
    for (const {url} of await (await caches.open(cache)).keys()) if (new URL(url).pathname.endsWith(file)) return true;
  }
  return false;
}, name);

test('the installed site is the page, the headless module, the book, the manual and nothing else', async () => {
  const folder = installSite();
  try {
    const worker = readFileSync(path.join(folder, 'service-worker.js'), 'utf8');
    const page = [...worker.matchAll(/"([^"]+)": ?"[0-9a-f]{64}"/g)].map(([, name]) => (name === './' ? 'index.html' : name))
      .filter((name) => !/^(book|docs)\//.test(name));
    const headless = ['engine.mjs', 'engine.wasm', 'paxoscope.js', 'paxoscope.d.ts'];
    const files = [...page, 'service-worker.js', 'retired-worker.js', ...headless].flatMap((name) => [name, `${name}.br`, `${name}.gz`]);
    const editable = ['glossary.txt', 'sheets.txt', 'search-topics.txt'];  // A compressed copy would hide a correction.
    // A site has a sitemap only if it was built with its address.
    assert.deepEqual(readdirSync(folder).filter((name) => name !== 'sitemap.xml').sort(), [...files, ...editable, 'book', 'docs'].sort());
    assert.ok(readdirSync(path.join(folder, 'docs')).includes('index.html'));
    assert.ok(readdirSync(path.join(folder, 'book')).includes('index.html'));
    writeFileSync(path.join(folder, 'package.json'), '{"type": "module"}');  // as in a project that uses it
    const {default: createPaxoscope} = await import(pathToFileURL(path.join(folder, 'paxoscope.js')).href);
    assert.ok((await createPaxoscope()).Simulation.builtin().length > 0);
  } finally {
    rmSync(folder, {recursive: true});
  }
});

test('the second visit needs no network, nor does another scenario, exporting an animation or the book', async () => {
  await withVisits(async ({server, visit}) => {
    const first = await visit();
    assert.equal(await updateState(first), 'current');
    assert.equal(await kept(first, '/app.wasm'), true);
    assert.equal(await kept(first, '/scenarios.json'), true);
    await first.close();
    await server.close();

    const second = await visit();
    await second.evaluate(() => { location.hash = '#v1/quorum-loss/omnipaxos?seed=3'; });
    await until(() => second.evaluate(() => window.paxoscope.simulation.position()?.scenario === 'quorum-loss'),
      'the scenario is there');

    for (const name of ['Share', 'Export for slides']) await second.getByRole('button', {name, exact: true}).click();
    await second.getByRole('combobox', {name: 'Figure'}).selectOption('Animation of the run');
    for (const name of ['First event', 'Last event']) await second.getByRole('spinbutton', {name}).fill('0');
    const [download] = await Promise.all([second.waitForEvent('download'), second.getByRole('button', {name: 'Save GIF'}).click()]);
    assert.equal(download.suggestedFilename(), 'quorum-loss.run.gif');

    await second.goto(`${server.address}book/`);
    await second.getByRole('main').getByRole('link', {name: 'What is consensus?'}).click();
    await second.getByRole('heading', {name: 'What is consensus?', level: 1}).waitFor();
  });
});
