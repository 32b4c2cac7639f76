// Links between the module and the native command: random journals give the same states both ways. And links over time: no run
// changes under one version.
import assert from 'node:assert/strict';
import {execFileSync, spawnSync} from 'node:child_process';
import {readFileSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {test} from 'node:test';
import {decodeLink, kLinkVersion, Simulation} from './engine.mjs';
import {effort, kRoot} from './native.mjs';

const kCommand = path.join(kRoot, 'build/native/paxoscope');
const kRuns = effort(1000, 200);

/** The same numbers every time (xorshift). */
function createRandom(seed) {
  let state = seed;
  const next = () => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return state >>> 0;
  };
  return {
    below: (count) => next() % count,
    chance: (percent) => next() % 100 < percent,
    pick: (list) => list[next() % list.length],
    seed64: () => ((BigInt(next()) << 32n) | BigInt(next())).toString(),
  };
}

const kSwitches = new Map(Simulation.protocols().map((protocol) => [protocol,
  JSON.parse(execFileSync(kCommand, ['rules', '--protocol', protocol, '--json'], {encoding: 'utf8'}))
    .rules.flatMap((rule) => rule.switches.map((one) => one.id))]));

const kBuiltin = Simulation.builtin();
const kFirstProtocol = new Map(kBuiltin.map(({id}) => {
  const run = Simulation.fromBuiltin(id);
  const {protocol} = run.position();
  run.delete();
  return [id, protocol];
}));

const kRevised = new Set(Simulation.builtin().filter(({released}) => released !== undefined).map(({id}) => id));

/** Something that a person may try; it need not be possible here. */
function anyAction(random, run, labels) {
  const server = random.pick(labels), other = random.pick(labels);
  const pending = run.pending().filter((item) => item.action).map((item) => item.action);
  return random.pick([
    `cut ${server}-${other}`, `cut ${server}>${other}`, `heal ${server}-${other}`, 'heal all', `isolate ${server}`,
    `only ${server}`, `partition ${server},${other}`, `crash ${server}`, `restart ${server}`, `pause ${server}`,
    `resume ${server}`, `wipe ${server}`, `propose ${server} x=${random.below(100)}`, `propose ${server} é√ & +%`,
    `latency ${server}-${other} ${1 + random.below(40)}ms`, `loss ${server}>${other} ${random.below(101)}%`,
    `duplication ${server}-${other} ${random.below(50)}%`, `clock ${server} +${random.below(300)}ms`,
    `rate ${server} ${random.below(1000)}ppm`, `disk ${server} full`, `snapshot all`,
    `play ${server}`, `byzantine ${server}`, `twin ${server}`, `cut ${server}′-${other}`, 'send all',
    `withhold every message ${server}>${other}`, `lie every message ${server}>all request`,
    ...(pending.length ? [random.pick(pending), random.pick(pending)] : []),
  ]);
}

/** Plays on for a while and acts now and then. */
function wander(random, run) {
  const labels = run.observe().servers.map((server) => server.label);
  let event = 0;
  for (let tries = random.below(9); tries > 0; --tries) {
    event += random.below(40);
    run.seek(event);
    if (run.position().event < event) break;  // the scenario has ended
    try {
      run.perform(anyAction(random, run, labels));
    } catch {
      continue;  // not possible here
    }
    event = run.position().event;
  }
  run.seek(event + 1 + random.below(60));
}

async function makeLink(random, number) {
  const scenario = random.pick(kBuiltin);
  const protocol = random.chance(30) ? random.pick(Simulation.protocols()) : kFirstProtocol.get(scenario.id);
  const options = {
    protocol, seed: random.seed64(), servers: random.chance(25) ? 1 + random.below(9) : 0,
    off: random.chance(30) ? [random.pick(kSwitches.get(protocol)), random.pick(kSwitches.get(protocol))] : [],
  };
  const own = number % 8 === 0;
  const run = own ? Simulation.fromScenario(`# own ⟨${number}⟩\n${scenario.toml}`, options)
    : Simulation.fromBuiltin(scenario.id, {...options, edition: number % 3 === 0 ? 1 : 2});
  wander(random, run);
  const {stateHash, event, journal} = run.position();
  const link = await run.permalink();
  run.delete();
  // Nothing happens without clients and rivals; such a link names no moment, and the command plays on.
  if (event === 0) return makeLink(random, number);
  return {link, stateHash, event, own, actions: journal.match(/^\d/gm)?.length ?? 0, protocol};
}

async function openLink(hash) {
  const link = await decodeLink(hash);
  const run = link.source === null ? Simulation.fromBuiltin(link.scenario, link) : Simulation.fromScenario(link.source, link);
  try {
    run.seek(link.at);
    return run.stateHash();
  } finally {
    run.delete();
  }
}

test(`${kRuns} random journals: the native command is in the same state, and its links bring the same state back`, async (t) => {
  const random = createRandom(20261128);
  const made = [];
  for (let i = 0; i < kRuns; ++i) made.push(await makeLink(random, i));
  const result = spawnSync(kCommand, ['run', '--link', '-', '--json', '--print-link'],
    {input: made.map(({link}) => `${link}\n`).join(''), encoding: 'utf8', maxBuffer: 1 << 28});
  const native = result.stdout.trim().split('\n').map((line) => JSON.parse(line));
  for (const [i, {error}] of native.entries()) assert.equal(error, undefined, made[i].link);
  assert.ok(result.status === 0 || result.status === 1, result.stderr);  // 1: an expectation was broken on the way
  assert.equal(native.length, kRuns);
  for (const [i, {link, stateHash, event, own}] of made.entries()) {
    assert.deepEqual({stateHash: native[i].state_hash, event: native[i].events}, {stateHash, event}, link);
    // Packed texts may differ by the packer.
    if (!own) assert.equal(native[i].link, link);
    assert.equal(await openLink(native[i].link), stateHash, native[i].link);
  }
  const count = (holds) => made.filter(holds).length;
  const families = new Set(made.map(({protocol}) => protocol));
  assert.deepEqual([...families].sort(), [...Simulation.protocols()].sort());
  assert.ok(count(({actions}) => actions > 0) > kRuns / 2);
  t.diagnostic(`| ${count(({actions}) => actions > 0)} with actions, ${made.reduce((n, {actions}) => n + actions, 0)} in all, ` +
    `${count(({own}) => own)} own scenarios, ${new Set(made.map(({stateHash}) => stateHash)).size} different states`);
});

/**
 * "scenario/protocol" → how its run ends: of every scenario, and of one with every protocol. No hashes: they also change with no run.
 * A scenario with two editions has a row for each: the released one under that name, and the current one with "?e=2".
 */
function outcomes() {
  const runs = [...kFirstProtocol, ...Simulation.protocols().map((protocol) => ['leader-crash', protocol])];
  const editionsOf = (id) => (kRevised.has(id) ? [1, 2] : [1]);
  return new Map(runs.flatMap(([id, protocol]) => editionsOf(id).map((edition) => {
    const run = Simulation.fromBuiltin(id, {protocol, edition});
    run.runToEnd();
    const {events, servers, leader_changes: changes, longest_stall_us: stallUs} = run.summary();
    run.delete();
    const decided = servers.map((server) => server.held ?? server.decided).join(' ');
    return [`${id}/${protocol}${edition === 2 ? '?e=2' : ''}`,
      `${events} events, decided ${decided}, ${changes} leader changes, stall ${stallUs} us`];
  })));
}

test('a link names the edition of a revised lesson, and a released link replays the released text', async () => {
  assert.ok(kRevised.has('vr-view-change'));
  const {toml, released} = Simulation.builtin().find(({id}) => id === 'vr-view-change');
  const reopen = async (query) => {
    const link = await decodeLink(`#v1/vr-view-change/vr${query}`);
    const run = Simulation.fromBuiltin(link.scenario, link);
    run.seek(link.at);
    const opened = {released: run.toml() === released, current: run.toml() === toml, link: await run.permalink()};
    run.delete();
    return opened;
  };
  const start = '#v1/vr-view-change/vr?seed=1';
  assert.deepEqual(await reopen('?step=3'), {released: false, current: true, link: `${start}&e=2`});
  assert.deepEqual(await reopen('?at=5'), {released: true, current: false, link: `${start}&at=5&e=1`});
  assert.deepEqual(await reopen('?at=5&e=2'), {released: false, current: true, link: `${start}&at=5&e=2`});
  assert.deepEqual(await reopen('?e=1'), {released: true, current: false, link: `${start}&e=1`});
  assert.deepEqual(await reopen('?d=MCBjcmFzaCBCCg'), {released: true, current: false, link: `${start}&e=1&d=MCBjcmFzaCBCCg`});
  await assert.rejects(decodeLink(`${start}&e=3`), /newer version/);

  const unrevised = Simulation.fromBuiltin('quorum-loss', {edition: 1});
  assert.equal(await unrevised.permalink(), '#v1/quorum-loss/omnipaxos?seed=1');
  unrevised.delete();
});

test('no run changes unless the version of links rises', () => {
  const file = new URL('runs.txt', import.meta.url);
  const [head, ...rows] = readFileSync(file, 'utf8').trim().split('\n');
  const now = outcomes();
  if (head === `version ${kLinkVersion}`) {
    const changed = rows.map((row) => row.split(': ')).filter(([run, before]) => now.has(run) && now.get(run) !== before);
    assert.deepEqual(changed.map(([run, before]) => `${run}: was ${before}; is ${now.get(run)}`), [],
      `Links to these runs mean something else now, so scenarios/released/ needs their old text, or kLinkVersion must rise: ${changed.map(([run]) => run).join(', ')}`);
  }
  const text = [`version ${kLinkVersion}`, ...[...now].map((row) => row.join(': ')).sort(), ''].join('\n');
  if (process.env.PAXOSCOPE_UPDATE_GOLDEN) writeFileSync(file, text);
  assert.ok(text === readFileSync(file, 'utf8'), 'A new scenario or version: PAXOSCOPE_UPDATE_GOLDEN=1 writes runs.txt anew.');
});
