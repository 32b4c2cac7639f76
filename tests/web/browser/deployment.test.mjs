// An open page never mixes its files with those of a later deployment, with or without a service worker.
import assert from 'node:assert/strict';
import {createHash} from 'node:crypto';
import {cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {after, test} from 'node:test';
import {serve} from '../../../web/serve.mjs';
import {kSite} from '../module/native.mjs';
import {newContext, stop, until} from './page.mjs';

after(stop);

/** Turns the site in `folder` into another build, with a new id, another scenario text and a Worker that only marks itself. */
function deploy(folder) {
  const edits = {
    'index.html': (text) => text.replace(/data-build="\w+"/, 'data-build="newer"'),
    'scenarios.json': (text) => JSON.stringify({...JSON.parse(text), chained: `${JSON.parse(text).chained}\n# newer\n`}),
    'worker.js': (text) => `${text}\n// newer\n`,
  };
  const hash = (text) => createHash('sha256').update(text).digest('hex');
  let serviceWorker = readFileSync(path.join(folder, 'service-worker.js'), 'utf8');
  for (const [name, edit] of Object.entries(edits)) {
    const text = readFileSync(path.join(folder, name), 'utf8');
    writeFileSync(path.join(folder, name), edit(text));
    serviceWorker = serviceWorker.replace(hash(text), hash(edit(text)));
  }
  writeFileSync(path.join(folder, 'service-worker.js'), serviceWorker);
}

/** Opens a copy of the site. `body` gets the page and the copy's folder. */
async function withOpenPage(settings, body) {
  const folder = mkdtempSync(path.join(tmpdir(), 'paxoscope-site-'));
  cpSync(kSite, folder, {recursive: true, filter: (name) => name === kSite || /\.(html|js|css|json|jsonl|wasm|svg|txt|webmanifest)$/.test(name)});
  const server = await serve(folder);
  const context = await newContext(settings);
  try {
    const page = await context.newPage();
    await page.goto(server.address);
    await until(() => page.evaluate(() => Boolean(window.paxoscope)), 'the app starts');
    await body(page, folder);
  } finally {
    await context.close();
    await server.close();
    rmSync(folder, {recursive: true});
  }
}

const scenarioText = (page) => page.evaluate(async () => {
  await window.paxoscope.fetchScenarios();
  return window.paxoscope.Simulation.builtin().find(({id}) => id === 'chained').toml;
});

test('an open page keeps its own scenarios and Workers, and a reload brings the new build', async () => {
  await withOpenPage({}, async (page, folder) => {
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => true));
    deploy(folder);
    await until(() => page.evaluate(async () => {
      const registration = await navigator.serviceWorker.getRegistration();
      if (!registration.installing && !registration.waiting) await registration.update();
      return registration.waiting !== null;
    }), 'the new build is installed and waits');

    assert.doesNotMatch(await scenarioText(page), /# newer/);
    assert.doesNotMatch(await page.evaluate(async () => (await fetch('worker.js')).text()), /\/\/ newer/);

    await page.evaluate(() => location.reload());
    const build = () => page.evaluate(() => window.paxoscope && document.documentElement.dataset.build).catch(() => '');
    await until(async () => await build() === 'newer', 'the new build starts');
    assert.match(await scenarioText(page), /# newer/);
  });
});

test('without a service worker, an open page refuses newer scenarios and Workers and asks for a reload', async () => {
  await withOpenPage({serviceWorkers: 'block'}, async (page, folder) => {
    const sheets = () => page.evaluate(async () => (await import('./workers.js')).writeSheets('exam-9-1-2', 1));
    assert.match(await sheets(), /<h1>/);
    deploy(folder);
    await assert.rejects(scenarioText(page), /newer version.*Reload/);
    await assert.rejects(sheets(), /Reload/);
  });
});
