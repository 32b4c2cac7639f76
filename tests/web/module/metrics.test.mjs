// Simulation.metrics() under Node.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {Simulation} from './engine.mjs';

const kScenario = `title = "Fixed latency"
duration = "1s"
[cluster]
servers = 3
first_leader = "A"
[network]
latency = "10ms"
[[client]]
server = "A"
[[step]]
at = "600ms"
do = "crash C"
`;

test('metrics() measures both sides of the whole run without moving it', () => {
  const run = Simulation.fromScenario(kScenario, {protocol: 'omnipaxos', right: 'raft', seed: 5});
  const {series, csv} = run.metrics({seeds: 2, windowUs: 250_000});
  assert.equal(run.position().event, 0);
  assert.deepEqual(series.map((/** @type {{protocol: string}} */ side) => side.protocol), ['omnipaxos', 'raft']);
  assert.equal(csv.trimEnd().split('\n').length, 1 + 2 * 2 * 4);
  for (const {summary, runs} of series) {
    assert.deepEqual(summary.p50_us, {median: 20_000, min: 20_000, max: 20_000});
    assert.equal(runs[1].seed, '6');
    assert.deepEqual(runs[1].faults, [{from_us: 600_000, to_us: 1_000_000, label: 'C down'}]);
    assert.equal(runs[0].windows[2].ops_per_s, 4 * runs[0].windows[2].operations);
  }
  run.runToEnd();
  assert.equal(series[0].runs[0].operations, run.summary().futures.resolved);
  run.delete();
});

test('metrics() refuses options beyond its limits', () => {
  const run = Simulation.fromScenario(kScenario);
  for (const seeds of [0, 1.5, 1001, NaN, 'many']) assert.throws(() => run.metrics({seeds}), /number of seeds must be from 1 to 1000/);
  for (const windowUs of [0, -1000, 1500, Infinity]) assert.throws(() => run.metrics({windowUs}), /whole number of milliseconds/);
  run.delete();
});
