// How long a first visit waits until it can play, printed. Machines differ, so no time is asserted; what is asserted is that
// the page came up. PAXOSCOPE_COMPARE=http://127.0.0.1:8081/ measures another built page beside this one, in turn.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {start, stop} from './page.mjs';

after(stop);

const kVisits = Number(process.env.PAXOSCOPE_VISITS ?? 3);
const kLatencyMs = 20;
const kMegabit = 1e6 / 8;

/**
 * From the navigation to the first frame that shows a run, after which the main thread is free: {time, work} in ms. `work`
 * is the processor time of the main thread, which other programs on the machine hardly change.
 */
async function startCost(address, {megabits, slower, hash = ''}) {
  const {browser} = await start({pixels: true});
  const context = await browser.newContext({viewport: {width: 1440, height: 900}, colorScheme: 'dark'});
  try {
    const page = await context.newPage();
    const devtools = await context.newCDPSession(page);
    await devtools.send('Network.enable');
    const throughput = megabits * kMegabit;
    await devtools.send('Network.emulateNetworkConditions',
      {offline: false, latency: kLatencyMs, downloadThroughput: throughput, uploadThroughput: throughput});
    await devtools.send('Performance.enable', {timeDomain: 'threadTicks'});
    await devtools.send('Emulation.setCPUThrottlingRate', {rate: slower});
    await page.addInitScript(() => {
      let app;
      Object.defineProperty(window, 'paxoscope', {
        get: () => app,
        set(value) {
          app = value;
          // The page has asked for its frame already, so this comes behind it.
          requestAnimationFrame(() => setTimeout(() => globalThis.canPlay(performance.now())));
        },
      });
    });
    const started = new Promise((resolve) => { page.exposeFunction('canPlay', resolve); });
    await page.goto(address + hash, {waitUntil: 'commit'});
    const time = await started;
    const {metrics} = await devtools.send('Performance.getMetrics');
    assert.ok(await page.evaluate(() => window.paxoscope.simulation.position()), 'a run is shown');
    return {time, work: 1000 * metrics.find(({name}) => name === 'TaskDuration').value};
  } finally {
    await context.close();
  }
}

const median = (costs) => costs.sort((a, b) => a - b)[costs.length >> 1].toFixed(0);

for (const [what, aimMs, conditions] of [
  ['10 Mbit/s', 1200, {megabits: 10, slower: 1}],
  ['10 Mbit/s, a processor 4 times slower', 2200, {megabits: 10, slower: 4}],
  ['10 Mbit/s, by a link into the lab', 1200, {megabits: 10, slower: 1, hash: '#v1/steady-replication/omnipaxos'}],
]) {
  test(`a first visit at ${what}`, async (t) => {
    const pages = [['this page', (await start({pixels: true})).server.address]];
    if (process.env.PAXOSCOPE_COMPARE) pages.push(['the other page', process.env.PAXOSCOPE_COMPARE]);
    const costs = pages.map(() => []);
    for (let visit = 0; visit < kVisits; ++visit) {
      for (const [i, [, address]] of pages.entries()) costs[i].push(await startCost(address, conditions));
    }
    for (const [i, [name]] of pages.entries()) {
      const times = costs[i].map(({time}) => time);
      t.diagnostic(`| ${`start, ${what}, ${name}`.padEnd(64)} median ${median(times)} ms, least ${times[0].toFixed(0)} ms, ` +
        `aim ${aimMs} ms, main thread busy ${median(costs[i].map(({work}) => work))} ms (${kVisits} visits)`);
    }
  });
}
