// Simulation.odds() and Simulation.vary() under Node.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import path from 'node:path';
import {test} from 'node:test';
import {Simulation} from './engine.mjs';
import {kRoot, runCommand} from './native.mjs';

test('odds() has the counts and edits of the command line, and does not move the run', () => {
  for (const name of ['cancelled', 'raft-leader-gone']) {
    const run = Simulation.fromBuiltin(name, {seed: 1});
    const odds = run.odds();
    assert.ok(odds.length > 0);
    assert.deepEqual(odds, runCommand(name, '--seed', '1', '--odds').odds);
    assert.equal(run.position().event, 0);
    run.delete();
  }
});

test('vary() has the figures of the command line, and names a bad value', () => {
  const run = Simulation.fromBuiltin('chained');
  const values = 'election_timeout=50ms,100ms';
  const table = (format) => execFileSync(path.join(kRoot, 'build/native/paxoscope'),
    ['table', 'chained', '--vary', values, '--protocol', 'raft', '--seeds', '2', format], {encoding: 'utf8', stdio: 'pipe'});
  const {rows, csv} = run.vary(values, {protocols: ['raft'], seeds: 2});
  assert.equal(csv, table('--csv'));
  assert.deepEqual(rows, table('--json').trim().split('\n').map((line) => JSON.parse(line, (key, value) => (key === 'link' ? undefined : value))));
  assert.throws(() => run.vary('latency=fast'), /'fast'/);
  assert.throws(() => run.vary(values, {protocols: ['zab']}), /unknown protocol 'zab'/);
  run.delete();
});
