// Uses one feature of a site for features.py, on the scenario run.toml in the current directory.
//
//   node feature_probe.mjs SITE api METHOD [SEEDS]    calls a method of the JavaScript API, at the end of the run
//   node feature_probe.mjs SITE page [CONTROL…]       plays the run in the page, presses the controls, and writes cost.json
import {readFileSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {pathToFileURL} from 'node:url';
import {linkTo, mainThreadClock} from './page_tools.mjs';

const [site, kind, ...names] = process.argv.slice(2);
const toml = readFileSync('run.toml', 'utf8');

async function callApi(method, seeds) {
  const {default: createPaxoscope} = await import(pathToFileURL(path.join(site, 'paxoscope.js')));
  const {Simulation, bench} = await createPaxoscope();
  if (method === 'bench') return bench();
  if (method === 'vary') return Simulation.fromBuiltin('quorum-loss').vary('latency=1ms,5ms', {seeds: Number(seeds)});
  const run = Simulation.fromScenario(toml);
  run.runToEnd();
  return run[method]();
}

/** Runs in the page, and keeps the app's memory. That never shrinks, so its size is the peak. */
function watchMemory() {
  const {get} = Object.getOwnPropertyDescriptor(WebAssembly.Instance.prototype, 'exports');
  Object.defineProperty(WebAssembly.Instance.prototype, 'exports', {get() {
    globalThis.appMemory = Object.values(get.call(this)).find((value) => value instanceof WebAssembly.Memory);
    return get.call(this);
  }});
}

/** The cost is the main thread's processor time, without the page's start. */
async function usePage(controls) {
  const {serve} = await import('../../web/serve.mjs');
  const {stop, withPage} = await import('../web/browser/page.mjs');
  const server = await serve(site);
  const hash = linkTo(toml, /^protocols = \["(.*)"\]/.exec(toml)[1]);
  try {
    await withPage({elsewhere: server.address, hash, before: (page) => page.addInitScript(watchMemory)}, async (page, tools) => {
      const cpuTime = await mainThreadClock(await page.context().newCDPSession(page));
      const before = await cpuTime();
      // The clock counts the page's own tasks, but not an evaluated script.
      await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => resolve(window.paxoscope.simulation.runToEnd()))));
      await page.evaluate(() => window.paxoscope.wake());
      await tools.settled();
      await tools.pressAll(...controls);
      const bytes = await page.evaluate(() => globalThis.appMemory.buffer.byteLength);
      writeFileSync('cost.json', JSON.stringify({seconds: (await cpuTime() - before) / 1000, mebibytes: bytes / 2 ** 20}));
    });
  } finally {
    await stop();
    await server.close();
  }
}

await (kind === 'api' ? callApi(...names) : usePage(names));
