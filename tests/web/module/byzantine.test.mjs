// Playing a Byzantine server through the JavaScript API.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {decodeLink, Simulation} from './engine.mjs';

const kScenario = `title = "Traitor"
duration = "2s"
protocols = ["pbft"]
[cluster]
servers = 4
`;

/**
 * Returns a run in which the primary A has proposed x=1 to B and C, and y=2 to D.
 * @returns {import('../../../web/paxoscope.d.ts').Simulation}
 */
function equivocation() {
  const run = Simulation.fromScenario(kScenario);
  for (const action of ['play A', 'propose A x=1', 'propose A y=2', 'deliver Request k1>A']) run.perform(action);
  const {byzantine, messages} = run.observe();
  assert.deepEqual([byzantine.marked, byzantine.played, byzantine.tolerated, byzantine.signed], [['A'], ['A'], 1, true]);
  assert.equal(byzantine.tray.length, 3);
  for (const {id, to, state, lies} of byzantine.tray) {
    assert.equal(state, 'waiting');
    assert.ok(lies.includes('request'));
    assert.equal(messages.find((/** @type {{id: number}} */ message) => message.id === id).tray, 'waiting');
    run.perform(to === 'D' ? `lie ${id} request y=2` : `send ${id}`);
  }
  return run;
}

test('observe() shows the tray, the certificates and the replies', () => {
  const run = equivocation();
  assert.equal(run.observe().byzantine.tray[2].told, 'request y=2');
  assert.equal(run.observe().messages.at(-1)?.lie, 'request');
  run.runUntil(40_000);
  const [, b, , d] = run.observe().servers;
  assert.deepEqual([b.cells[0].label, b.cells[0].phase, d.cells[0].label, d.cells[0].phase], ['x=1', 'prepared', 'y=2', 'pre-prepared']);
  const refused = d.certificates?.[0].votes.filter((vote) => vote.status === 'other-request');
  assert.deepEqual(refused?.map((vote) => vote.signer).sort(), ['B', 'C']);
  assert.deepEqual([b.lowWatermark, b.highWatermark], [0, 8]);
  run.runToEnd();
  assert.deepEqual(run.violations(), []);
  assert.deepEqual(run.observe().clients.map((client) => client.request?.accepted), [true, true]);
  run.delete();
});

test('a link restores twins and standing lies', async () => {
  const run = equivocation();
  for (const action of ['twin A', 'cut A′-B', 'lie every Reply A>clients wrong-reply']) run.perform(action);
  run.runUntil(300_000);
  const link = await decodeLink(await run.permalink());
  const opened = Simulation.fromScenario(link.source, link);
  opened.seek(link.at);
  assert.equal(opened.stateHash(), run.stateHash());
  assert.equal(opened.observe().servers[4].label, 'A′');
  assert.deepEqual(opened.observe().byzantine.standingLies, [{from: 'A', to: 'clients', name: 'Reply', lie: 'wrong-reply'}]);
  assert.throws(() => opened.perform('twin B'), /server B is correct/);
  opened.delete();
  run.delete();
});
