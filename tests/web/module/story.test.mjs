// Simulation.story() under Node.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {Simulation} from './engine.mjs';
import {runCommand} from './native.mjs';

test('story() equals the command line\'s, and does not move the run', () => {
  const run = Simulation.fromBuiltin('quorum-loss', {seed: 1});
  assert.deepEqual(run.story(), runCommand('quorum-loss', '--seed', '1', '--story').story);
  assert.equal(run.position().event, 0);
  run.delete();
});

test('story() tells of Paxos and the register', () => {
  for (const [name, headline] of [['paxos-one-value', 'tea is chosen.'], ['register', 'C answers get x with 1.']]) {
    const run = Simulation.fromBuiltin(name, {seed: 1});
    assert.ok(run.story().some((step) => step.headline === headline));
    run.delete();
  }
});

test('story() includes the user\'s actions, and refuses a protocol without a story', () => {
  const run = Simulation.fromBuiltin('lab', {protocol: 'raft'});
  run.runUntil(1_000_000);
  run.perform('crash B');
  assert.ok(run.story().some(({kind, headline}) => kind === 'action' && headline === 'Server B crashes.'));
  run.delete();
  const byzantine = Simulation.fromBuiltin('lab', {protocol: 'pbft'});
  assert.throws(() => byzantine.story(), /has no story/);
  byzantine.delete();
});
