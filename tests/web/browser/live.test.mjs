// The live view on three real servers: the page outlives the leader that served it, and its trace opens to the same state.
import assert from 'node:assert/strict';
import {execFileSync, spawn} from 'node:child_process';
import {once} from 'node:events';
import {mkdtempSync, readFileSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {after, test} from 'node:test';
import {kRoot, kSite} from '../module/native.mjs';
import {stop, until, withPage} from './page.mjs';

after(stop);

const kProgram = path.resolve(kRoot, process.env.PAXOSCOPE_PROGRAM ?? 'build/native/paxoscope');
// The HTTP ports, 2000 higher, stay below the ephemeral ports.
const kFirstPort = 25_000 + process.pid % 100 * 4;

/** @param {number} id */
const pageOf = (id) => `http://127.0.0.1:${kFirstPort + 1999 + id}/`;
/** @param {number} id */
const letterOf = (id) => 'ABC'[id - 1];

/**
 * Writes a key through a server, retrying until the cluster has a leader.
 * @param {number} id
 * @param {string} key
 * @param {string} body
 */
const write = (id, key, body) => until(async () => (await fetch(`${pageOf(id)}keys/${key}`, {method: 'PUT', body})).ok, `writing ${key}`);

/** @param {number} id */
const leaderKnownTo = async (id) => (await (await fetch(`${pageOf(id)}health`)).json()).leader;

test('the live view shows the election after its own server is killed, and its trace opens again', async (context) => {
  const cluster = spawn(kProgram, ['cluster', '--port', String(kFirstPort)], {env: {...process.env, PAXOSCOPE_SITE: kSite}});
  const ended = once(cluster, 'exit');
  context.after(() => cluster.kill() && ended);
  let output = '';
  for (const stream of [cluster.stdout, cluster.stderr]) stream.on('data', (bytes) => (output += bytes));
  await until(() => output.includes('Live view') || cluster.exitCode !== null, 'the cluster starts');
  assert.match(output, /Live view/);
  await write(1, 'x', '<b>1');
  const leader = await until(() => leaderKnownTo(1), 'a leader is known');
  const survivor = leader % 3 + 1;

  // The broken connection is a console error, and the other servers are other origins. A page with `before` is not reused,
  // which would need its server.
  await withPage({elsewhere: pageOf(leader), hash: '', faults: true, before() {}}, async (page, {button}) => {
    /** @type {string[]} */
    const errors = [];
    page.on('pageerror', (/** @type {Error} */ error) => errors.push(error.message));
    /** @param {string} name */
    const described = async (name) => await button(name).getAttribute('aria-description') ?? '';
    const text = async () => await page.locator('#mirror').textContent() ?? '';
    /** @param {number} id */
    const log = async (id) => await page.locator('#mirror > p', {hasText: `${letterOf(id)}'s log`}).textContent() ?? '';
    const state = () => Promise.all([1, 2, 3].flatMap((id) => [described(`Server ${letterOf(id)}`), log(id)]));

    // A busy machine may cause further elections at any time, so the leader is looked up again in each round.
    const showsLeader = (id, deposed) => until(async () => {
      const current = await leaderKnownTo(id);
      return current && current !== deposed && (await described(`Server ${letterOf(current)}`)).startsWith('Leader') && current;
    }, 'the leader is shown');

    await until(async () => (await text()).includes('All 3 servers are responding'), 'the servers answer');
    await until(async () => (await log(leader)).includes('x=<b>1'), 'the first entry is shown');
    await showsLeader(leader);

    process.kill(Number(output.match(new RegExp(`Server ${leader} .*process (\\d+)`))?.[1]), 'SIGKILL');
    await write(survivor, 'y', '2');
    const successor = await showsLeader(survivor, leader);
    await until(async () => (await log(successor)).includes('y=2'), 'the second entry is shown');
    await until(async () => /Connection: Live.*2 of 3 servers are responding|2 of 3 servers are responding.*Connection: Live/s.test(await text()), 'the page is live');
    assert.doesNotMatch(await described(`Server ${letterOf(leader)}`), /^Leader/);

    await button('Detach').click();
    await until(async () => (await text()).includes('Connection: Recorded'), 'the recording stops');
    const live = await state();
    const events = (await text()).match(/Event: (\d+) \/ \1/)?.[0];
    assert.ok(events);
    const [download] = await Promise.all([page.waitForEvent('download'), button('Save the trace').click()]);
    await page.evaluate((/** @type {string} */ trace) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([trace], 'saved.jsonl'));
      window.dispatchEvent(new DragEvent('drop', {dataTransfer}));
    }, readFileSync(await download.path(), 'utf8'));
    await until(async () => !(await text()).includes('Connection: '), 'the saved trace opens');
    await button('Jump to end').click();
    await until(async () => (await text()).includes(events), 'the saved trace is at its end');
    assert.deepEqual(await state(), live);
    assert.deepEqual([...errors, ...await page.evaluate(() => globalThis.violations)], []);
  });
});

test("the live view of a cluster with TLS keeps its token out of the page's URL, also after a reload", async (context) => {
  const directory = mkdtempSync(path.join(tmpdir(), 'paxoscope-'));
  const options = {cwd: directory, env: {...process.env, PAXOSCOPE_SITE: kSite}};
  /** @type {(() => Promise<unknown>)[]} */
  const stoppers = [];
  context.after(async () => {
    await Promise.all(stoppers.map((stopper) => stopper()));
    rmSync(directory, {recursive: true});
  });
  /** Starts a command, and returns its first output. */
  const run = async (/** @type {string} */ command) => {
    const child = spawn(kProgram, command.split(' '), options);
    const ended = once(child, 'exit');
    stoppers.push(() => (child.kill(), ended));
    return String(await Promise.race([once(child.stdout, 'data'), ended]));
  };
  const [peerPort, pagePort] = [kFirstPort + 3, kFirstPort + 1003];
  execFileSync(kProgram, ['certificates', 'pki', '127.0.0.1', '--client', 'app'], options);
  await run(`serve --id 1 --peers 1=${peerPort} --data data --tls pki/127.0.0.1 --clients off --page off`);
  const [, origin, query] = (await run(`watch --peers ${peerPort} --tls pki/app --page ${pagePort}`)).match(/(http:\S+\/)(\?token=\w+)/) ?? [];
  assert.ok(query);

  await withPage({elsewhere: origin, hash: query, faults: true, before() {}}, async (page) => {
    const isLive = () => until(async () => (await page.locator('#mirror').textContent())?.includes('Connection: Live'), 'the page is live');
    await isLive();
    assert.equal(page.url(), origin);
    await page.reload();
    await isLive();
  });
});
