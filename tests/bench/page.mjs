// Benchmarks the page in headless Chromium: the start of each entry point at 10 Mbit/s, and the cost of frames and of seeking.
//
//   node tests/bench/page.mjs SITE [OTHER_SITE] [--visits N] [--only start|frames] [--row PART_OF_A_FRAME_ROW]
//
// A site is a directory that `cmake --install build/web` wrote. Two sites are measured alternately, so that both see the same load.
import assert from 'node:assert/strict';
import {parseArgs} from 'node:util';
import {serve} from '../../web/serve.mjs';
import {kFirstLesson, start, stop, withPage} from '../web/browser/page.mjs';
import {updateState} from '../web/browser/with_worker.mjs';
import {linkTo, mainThreadClock} from './page_tools.mjs';
import {slowLink} from './slow_link.mjs';

const kLab = '#v1/steady-replication/omnipaxos';
const kEntryPoints = [
  ['the bare address', ''],
  ['the first lesson', kFirstLesson],
  ['a later lesson', '#v1/omni-links-fail/omnipaxos'],
  ['the lab', kLab],
  ['an exam', '#v1/exam-9-1-2'],
  ['the lab, CPU 4 times slower', kLab, {slowdown: 4}],
  ['the first lesson, second visit', kFirstLesson, {returning: true}],
];
const kNetwork = {latencyMs: 20, bitsPerSecond: 10e6};

const {values: options, positionals: folders} = parseArgs({
  allowPositionals: true, options: {visits: {type: 'string', default: '5'}, only: {type: 'string'}, row: {type: 'string', default: ''}},
});
const visits = Number(options.visits);
if (folders.length < 1 || folders.length > 2 || !(visits >= 1) || ![undefined, 'start', 'frames'].includes(options.only)) {
  console.error('usage: node tests/bench/page.mjs SITE [OTHER_SITE] [--visits N] [--only start|frames]');
  process.exit(2);
}

const quantile = (values, share) => [...values].sort((a, b) => a - b)[Math.min(values.length - 1, Math.floor(values.length * share))];
const median = (values) => quantile(values, 0.5);
const spread = (ms) => `${median(ms).toFixed(2)} ms, p99 ${quantile(ms, 0.99).toFixed(2)} ms`;
const printRow = (name, cells) => console.log([name.padEnd(44), ...cells.map((cell) => cell.padEnd(40))].join(' ').trimEnd());

/** Measures a visit, from the navigation until the first picture is drawn and the main thread is free. */
async function visitIn(context, address, slowdown) {
  const page = await context.newPage();
  const devtools = await context.newCDPSession(page);
  let bytes = 0;
  devtools.on('Network.loadingFinished', ({encodedDataLength}) => { bytes += encodedDataLength; });
  await devtools.send('Network.enable');
  await devtools.send('Emulation.setCPUThrottlingRate', {rate: slowdown});
  const cpuTime = await mainThreadClock(devtools);
  await page.addInitScript(() => {
    const {prototype} = WebGL2RenderingContext;
    const {drawElements} = prototype;
    globalThis.firstPicture = new Promise((resolve) => {
      prototype.drawElements = function(...given) {
        prototype.drawElements = drawElements;
        setTimeout(() => resolve(performance.now()));
        drawElements.apply(this, given);
      };
    });
  });
  await page.goto(address, {waitUntil: 'domcontentloaded'});  // Any earlier, the script above may not have run.
  const ms = await page.evaluate(() => Promise.race([globalThis.firstPicture, new Promise((resolve) => setTimeout(resolve, 60_000))]));
  assert.ok(ms, `${address} draws nothing`);
  return {page, ms, bytes, cpuMs: await cpuTime()};
}

/** Measures a first visit or, with `returning`, the next one, which the service worker answers. */
async function measureVisit(address, {slowdown = 1, returning = false}) {
  const {browser} = await start({pixels: true});
  const context = await browser.newContext({viewport: {width: 1440, height: 900}, colorScheme: 'dark'});
  try {
    const first = await visitIn(context, address, slowdown);
    if (!returning) return first;
    await updateState(first.page);
    await first.page.close();
    return await visitIn(context, address, slowdown);
  } finally {
    await context.close();
  }
}

/** Returns the time until a first visit paints its text, or NaN if the site has no such page. */
async function firstText(address) {
  const {browser} = await start({pixels: true});
  const context = await browser.newContext({viewport: {width: 1440, height: 900}});
  try {
    const page = await context.newPage();
    if (!(await page.goto(address, {waitUntil: 'commit'})).ok()) return NaN;
    return await page.evaluate(() => new Promise((resolve) => new PerformanceObserver((list) => {
      for (const paint of list.getEntriesByName('first-contentful-paint')) resolve(paint.startTime);
    }).observe({type: 'paint', buffered: true})));
  } finally {
    await context.close();
  }
}

async function benchmarkStart(sites) {
  for (const [name, path] of [['the home screen', ''], ['a book page', 'book/raft-log-repair.html']]) {
    const samples = sites.map(() => []);
    for (let visit = 0; visit < visits; ++visit) {
      for (const [i, {address}] of sites.entries()) samples[i].push(await firstText(address + path));
    }
    printRow(`readable: ${name}`, samples.map((ms) => (Number.isNaN(ms[0]) ? 'no such page' : `${median(ms).toFixed(0)} ms`)));
  }
  for (const [name, hash, settings = {}] of kEntryPoints) {
    const samples = sites.map(() => []);
    for (let visit = 0; visit < visits; ++visit) {
      for (const [i, {address}] of sites.entries()) samples[i].push(await measureVisit(address + hash, settings));
    }
    printRow(`start: ${name}`, samples.map((site) => {
      const [ms, cpuMs, bytes] = ['ms', 'cpuMs', 'bytes'].map((field) => median(site.map((sample) => sample[field])));
      return `${ms.toFixed(0)} ms, CPU ${cpuMs.toFixed(0)} ms, ${(bytes / 1000).toFixed(0)} KB`;
    }));
  }
}

/** The main thread's CPU time per frame while a run plays, including the accessibility mirror and the calls to WebGL. */
async function playing(page, {button}) {
  const cpuTime = await mainThreadClock(await page.context().newCDPSession(page));
  await button('Play').click();
  const costs = [];
  for (let sample = 0; sample < 20; ++sample) {
    const before = await cpuTime();
    const drawn = await page.evaluate(async () => {
      const first = window.paxoscope.frames();
      for (let frame = 0; frame < 10; ++frame) await new Promise(requestAnimationFrame);
      return window.paxoscope.frames() - first;
    });
    assert.ok(drawn >= 5, `${drawn} frames of 10 were drawn`);
    costs.push((await cpuTime() - before) / drawn);
  }
  assert.ok(await button('Pause').count(), 'the run still plays');
  return spread(costs);
}

/** The same while the steps of a demonstration move, without the frames in which the press is carried out. */
async function movingSteps(page, {button, press, settled}) {
  const cpuTime = await mainThreadClock(await page.context().newCDPSession(page));
  await press('Crash the leader');
  const costs = [];
  for (const label of Array(4).fill(['Next', 'Next', 'Next', 'Next', 'Next', 'Back', 'Back', 'Back', 'Back', 'Back']).flat()) {
    await button(label).evaluate(async (pressed) => {
      pressed.click();
      for (let frame = 0; frame < 3; ++frame) await new Promise(requestAnimationFrame);
    });
    const first = await page.evaluate(() => window.paxoscope.frames()), before = await cpuTime();
    const drawn = await page.evaluate(async () => {
      for (let frame = 0; frame < 10; ++frame) await new Promise(requestAnimationFrame);
      return window.paxoscope.frames();
    }) - first;
    if (label === 'Next' && drawn >= 8) costs.push((await cpuTime() - before) / drawn);
    await settled();
  }
  return costs.length >= 10 ? spread(costs) : 'no motion';
}

async function framesWhileIdle(page, {frames}) {
  const before = await frames();
  await page.waitForTimeout(2000);
  return `${await frames() - before} frames`;
}

/** The time to lay out a frame and build its draw list. Fewer samples would measure code that the browser has not yet optimized. */
async function frameCost(page) {
  return spread(await page.evaluate(async () => {
    const costs = [];
    for (let frame = 0; frame < 105; ++frame) {
      await new Promise(requestAnimationFrame);
      costs.push(window.paxoscope.frameCost());
    }
    return costs.slice(5);
  }));
}

function crowded(clients, every, messageCount) {
  const client = `[[client]]\nserver = "A"\nloop = "open"\nevery = "${every}"\noutstanding = 64\ntimeout = "10s"\n`;
  const hash = linkTo(`title = "Crowded"\nduration = "20s"\n[cluster]\nservers = 9\nfirst_leader = "A"\nelection_timeout = "2s"
[network]\nlatency = ["300ms", "400ms"]\n${client.repeat(clients)}`);
  return [`frame: 9 servers, ${messageCount} messages`, {hash}, async (page, {settled, observe}) => {
    await page.evaluate(() => window.paxoscope.simulation.runUntil(5_000_000));
    await settled();
    assert.ok((await observe()).messages.length >= messageCount);
    return frameCost(page);
  }];
}

const kLongRun = linkTo(`title = "Long"\nduration = "60s"\n[cluster]\nservers = 3\nfirst_leader = "A"\n[network]\nlatency = "1ms"
${'[[client]]\nserver = "A"\nloop = "open"\nevery = "1ms"\noutstanding = 64\n'.repeat(4)}`);

async function runToEvent(page, {settled, event}, wanted) {
  await page.evaluate((last) => {
    const {simulation} = window.paxoscope;
    for (let us = 0; simulation.position().event < last && us < 60_000_000; us += 100_000) simulation.runUntil(us);
  }, wanted);
  await settled();
  assert.ok(await event() >= wanted);
}

async function longLogs(page, tools) {
  await runToEvent(page, tools, 100_000);
  assert.ok((await tools.observe()).servers.every((server) => server.logLength >= 14_000));
  return frameCost(page);
}

async function seeking(page, tools) {
  await runToEvent(page, tools, 100_000);
  return spread(await page.evaluate(() => Array.from({length: 60}, (_, i) => {
    const before = performance.now();
    window.paxoscope.simulation.seek((i + 1) * 61_803 % 100_000);
    return performance.now() - before;
  })));
}

/** The simulator's speed, once the browser has optimized it. */
async function simulating(page) {
  const rates = await page.evaluate(async () => {
    await window.paxoscope.fetchScenarios();
    return Array.from({length: 12}, () => {
      const before = performance.now();
      let events = 0;
      for (const id of ['quorum-loss', 'steady-replication']) {
        for (const protocol of ['omnipaxos', 'raft', 'multipaxos']) {
          const run = window.paxoscope.Simulation.fromBuiltin(id, {protocol});
          run.runToEnd();
          events += run.position().event;
          run.delete();
        }
      }
      return events / (performance.now() - before);
    }).slice(4);
  });
  return `${median(rates).toFixed(0)} events per ms`;
}

/** The time from a cut until the verdict on progress appears, and the longest frame while its trials and the search for a repair run. */
async function verdictAfterCut(page, {button, press, settled}) {
  if (await button('Verdict on progress').count() === 0) return 'no verdict';
  await page.evaluate(() => window.paxoscope.simulation.runUntil(1_000_000));
  await settled();
  await press('Verdict on progress');
  const delays = [], frames = [];
  for (let sample = 0; sample < 10; ++sample) {
    delays.push(await page.evaluate(async () => {
      const began = performance.now();
      window.paxoscope.simulation.perform('only E');
      window.paxoscope.wake();
      while (!document.getElementById('mirror').textContent.includes('Requests go unanswered')) {
        if (performance.now() - began > 10_000) throw new Error('no verdict appears');
        await new Promise(requestAnimationFrame);
      }
      return performance.now() - began;
    }));
    frames.push(...await page.evaluate(() => {
      const {simulation, frameCost: drawFrame} = window.paxoscope;
      simulation.undo();
      drawFrame();
      simulation.perform('only E');
      const costs = Array.from({length: 12}, drawFrame);
      simulation.undo();
      return costs;
    }));
    await settled();
  }
  return `${median(delays).toFixed(0)} ms, longest frame ${Math.max(...frames).toFixed(1)} ms`;
}

const kLateCrash = linkTo(`title = "Late crash"\nduration = "60s"\n[cluster]\nservers = 5\nfirst_leader = "A"\n[network]\nlatency = "5ms"
[[client]]\nserver = "B"\nthink = "10ms"\n[[step]]\nat = "25s"\ndo = "crash A"\n`);

/** The longest frame while Next leads to rest. One press crosses 20,000 events that have not been computed yet. */
async function nextInLongRun(page, {button, event}) {
  if (await button('Follow the story').count() === 0) return 'no story';
  let longest = 0;
  for (let before = -1; before !== await event();) {
    before = await event();
    longest = Math.max(longest, await button('Next').evaluate((next) => {
      next.click();
      return Math.max(...Array.from({length: 80}, window.paxoscope.frameCost));
    }));
  }
  assert.ok(await event() >= 20_000, `${await event()} events`);
  return `longest frame ${longest.toFixed(1)} ms`;
}

/** The time that 20 seeds of every protocol take on a hub, and the longest wait for a frame meanwhile. */
async function testOnAllProtocols(page, {button, press}) {
  await page.evaluate(() => window.paxoscope.simulation.perform('only E'));
  await press('Compare side by side');
  if (await button('Test on all protocols').count() === 0) return 'not offered';
  return timeUntil(button('Test on all protocols'), ['on every seed']);
}

/** Presses `control`, and returns the time until the page says each of `awaited`, and the longest wait for a frame. */
function timeUntil(control, awaited) {
  return control.evaluate(async (pressed, patterns) => {
    const began = performance.now(), times = [];
    let longest = 0;
    pressed.click();
    for (const pattern of patterns) {
      while (!new RegExp(pattern).test(document.getElementById('mirror').innerHTML)) {
        const before = performance.now();
        if (before - began > 120_000) throw new Error(`${pattern} does not appear`);
        await new Promise(requestAnimationFrame);
        longest = Math.max(longest, performance.now() - before);
      }
      times.push(`${((performance.now() - began) / 1000).toFixed(2)} s`);
    }
    return `${times.join(', ')}, longest frame ${longest.toFixed(0)} ms`;
  }, awaited);
}

/** Opens Experiment for a write that only one follower has when the leader crashes. Its story has about twelve steps. */
async function openExperiment(page, {press, settled}) {
  await page.evaluate(() => {
    const {simulation} = window.paxoscope;
    for (const action of ['cut A-C,A-D,A-E', 'propose A z=3']) simulation.perform(action);
    simulation.runUntil(simulation.position().timeUs + 15_000);
    simulation.perform('crash A');
    window.paxoscope.wake();
  });
  await settled();
  await press('Experiment');
}

/** The times until the first bars, until 100 futures from each step, and until the edits have been played. */
async function wasItLuck(page, tools) {
  await openExperiment(page, tools);
  if (await tools.button('Was it luck?').count() === 0) return 'not offered';
  return timeUntil(tools.button('Was it luck?'), ['survives? in \\d+ of [1-9]', 'end the same way', 'The search played|changed the answer reliably']);
}

/** The time for six timeouts, two protocols and 20 seeds. */
async function varyTimeout(page, tools) {
  await openExperiment(page, tools);
  if (await tools.button('Vary').count() === 0) return 'not offered';
  await tools.button('Vary').evaluate((pressed) => pressed.click());
  await tools.press('Compare with: No other protocol');
  return timeUntil(tools.button('Raft'), ['Playing seed', 'Export CSV']);
}

async function benchmarkFrames(sites) {
  for (const [name, settings, measure] of [
    ['main thread per frame while playing', {hash: kLab, pixels: true, reducedMotion: 'no-preference'}, playing],
    ['main thread per frame while a step moves', {hash: '#lab', pixels: true, reducedMotion: 'no-preference'}, movingSteps],
    ['2 s idle in the lab', {hash: kLab, reducedMotion: 'no-preference'}, framesWhileIdle],
    ['frame: 5 servers', {hash: '#v1/quorum-loss/omnipaxos?seed=1&at=936'}, frameCost],
    ['verdict after a cut, 5 servers', {hash: '#v1/lab/multipaxos'}, verdictAfterCut],
    ['Next in 20,000 events', {hash: `${kLateCrash}&view=logs`}, nextInLongRun],
    ['test on all protocols, 5 servers', {hash: '#v1/lab/omnipaxos'}, testOnAllProtocols],
    ['was it luck: bars, 100 futures, edits', {hash: '#lab'}, wasItLuck],
    ['vary: 6 points, 2 protocols, 20 seeds', {hash: '#lab'}, varyTimeout],
    crowded(4, '3ms', 1000),
    crowded(8, '2ms', 2000),
    ['frame: 14,000 log entries', {hash: kLongRun}, longLogs],
    ['seek in 100,000 events', {hash: kLongRun}, seeking],
    ['simulator', {hash: kLab}, simulating],
  ]) {
    if (!name.includes(options.row)) continue;
    const cells = [];
    for (const {address} of sites) {
      await withPage({...settings, elsewhere: address}, async (page, tools) => {
        await tools.settled();
        cells.push(await measure(page, tools));
      });
    }
    printRow(name, cells);
  }
}

const sites = await Promise.all(folders.map((folder) => serve(folder)));
const links = await Promise.all(sites.map(({address}) => slowLink(address, kNetwork)));
try {
  printRow('medians', folders);
  if (options.only !== 'frames') await benchmarkStart(links);
  if (options.only !== 'start') await benchmarkFrames(sites);
} finally {
  await stop();
  for (const server of [...links, ...sites]) await server.close();
}
