// A stored journal replays in the edition of the lesson in which it was recorded.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import path from 'node:path';
import {test} from 'node:test';
import {endingOf} from '../../compat/journals.mjs';
import {decodeLink, encodeLink, Simulation, withRun} from './engine.mjs';
import {kRoot} from './native.mjs';

const kLesson = 'raft-one-entry';
/** In this run of 0.1.0 replies keep arriving late, to which servers of later releases respond with longer timeouts (upgrading.md). */
const kRunWithLateReplies = 'members-replace';
const kRevised = Simulation.builtin().filter(({released}) => released !== undefined).map(({id}) => id);

const readFixture = (...names) => JSON.parse(readFileSync(path.join(kRoot, 'tests/compat', ...names), 'utf8'));
const kCorrectedEndings = readFixture('corrections.json')['journal-endings'];
const journalsOf = (release) => readFixture(release, 'journals.json')
  .map(({position, ending}) => ({position, ending: kCorrectedEndings[ending] ?? ending}));

const replay = (id, options) => withRun(id, options, (run) => ({
  edition: run.edition(), warning: run.warnings().find((warning) => warning.includes('edition')), ending: endingOf(run),
}));

/** Returns the position after an action at event 10. */
const record = (id, edition) => withRun(id, {edition}, (run) => {
  run.seek(10);
  run.perform('cut A-B');
  return run.position();
});

test('journals of 0.1.0 replay, alone or with their whole position', () => {
  for (const {position, ending} of journalsOf('6f9e6d80')) {
    const {scenario, seed, journal} = position;
    for (const options of [{seed, journal}, position]) {
      const replayed = replay(scenario, options);
      assert.notEqual(replayed.edition, 2, scenario);
      if (scenario !== kRunWithLateReplies) assert.equal(replayed.ending, ending, scenario);
    }
  }
});

test('journals of 0.2.0 replay if the program names their edition', () => {
  for (const {position: {scenario, seed, journal}, ending} of journalsOf('a6b796cd')) {
    for (const options of [{seed, journal, edition: 2}, {seed, journal: `# edition 2\n${journal}`}]) {
      const replayed = replay(scenario, options);
      assert.deepEqual([replayed.ending, replayed.warning], [ending, undefined], scenario);
    }
  }
});

test('a journal of 0.2.0 replays if anything tells its edition, and has a warning otherwise', (t) => {
  const recorded = journalsOf('a6b796cd').filter(({position}) => kRevised.includes(position.scenario));
  const countRecognized = (optionsOf) => recorded.filter(({position, ending}) => {
    const replayed = replay(position.scenario, optionsOf(position));
    if (replayed.edition === 2) assert.deepEqual([replayed.ending, replayed.warning], [ending, undefined], position.scenario);
    else assert.match(replayed.warning, /fits both editions.*edition: 2/, position.scenario);
    return replayed.edition === 2;
  }).length;
  const alone = countRecognized(({seed, journal}) => ({seed, journal}));
  const whole = countRecognized((position) => position);
  t.diagnostic(`| Recognized of ${recorded.length}: ${alone} by the journal, ${whole} with the whole position`);
  assert.ok(0 < alone && alone < whole);
});

for (const [version, release] of [['0.3.0', '4b5bd5d4'], ['0.4.0', 'a58d9801'], ['0.5.0', '399863af'], ['0.6.0', '6a78ff73'], ['0.7.0', 'b8a68595']]) {
  test(`journals of ${version} replay in the edition that they name, without a warning`, () => {
    const recorded = journalsOf(release);
    for (const edition of [1, 2]) assert.ok(recorded.some(({position}) => position.journal.startsWith(`# edition ${edition}\n`)));
    for (const {position, ending} of recorded) {
      const {scenario, seed, journal, edition} = position;
      for (const options of [{seed, journal}, position]) {
        const replayed = replay(scenario, options);
        assert.deepEqual([replayed.ending, replayed.warning], [ending, undefined], scenario);
        if (journal.startsWith('#')) assert.equal(replayed.edition, edition, scenario);
      }
    }
  });
}

test('the time of an action, or an action that 0.1.0 lacked tells the edition', () => {
  for (const edition of [1, 2]) {
    // The page records when an action happened between two events.
    const nextEventUs = withRun(kLesson, {edition}, (run) => run.seek(19) && run.position().timeUs);
    const byTime = replay(kLesson, {journal: `18@${nextEventUs - 1} cut A-B\n`});
    assert.deepEqual([byTime.edition, byTime.warning], [edition, undefined]);
  }
  assert.equal(replay(kLesson, {journal: '3 byzantine A\n'}).edition, 2);
});

test('a new journal names its edition, even if the program keeps nothing else', () => {
  for (const id of kRevised) {
    for (const edition of [1, 2]) {
      const {journal, event, stateHash} = record(id, edition);
      assert.equal(journal, `# edition ${edition}\n${event - 1} cut A-B\n`);
      withRun(id, {journal}, (run) => {
        run.seek(event);
        assert.deepEqual([run.position().edition, run.stateHash(), run.place().journal], [edition, stateHash, journal], id);
      });
    }
  }
});

test('a journal has no mark where it needs none', () => {
  const emptyJournal = (edition) => withRun(kLesson, {edition}, (run) => run.position().journal);
  assert.deepEqual([emptyJournal(1), emptyJournal(2)], ['# edition 1\n', '']);
  assert.equal(replay(kLesson, {journal: '', event: 3}).edition, 2);
  for (const edition of [1, 2]) assert.equal(replay(kLesson, {journal: emptyJournal(edition).trim()}).edition, edition);
  assert.equal(record('quorum-loss', 1).journal, '10 cut A-B\n');
});

test("a link has its journal's edition in e, and gives the same journal back", async () => {
  for (const edition of [1, 2]) {
    const {journal} = record(kLesson, edition);
    const start = `#v1/${kLesson}/raft?`;
    const hash = await encodeLink({scenario: kLesson, protocol: 'raft', journal});
    assert.equal(hash, `${start}e=${edition}&d=${Buffer.from('10 cut A-B\n').toString('base64url')}`);
    for (const written of [hash, `${start}d=${Buffer.from(journal).toString('base64url')}`]) {
      const link = await decodeLink(written);
      assert.deepEqual([link.edition, link.journal], [edition, journal]);
    }
  }
});

test('a journal is replayed in another edition on request, with a warning', () => {
  const {edition, warning} = replay(kLesson, {journal: record(kLesson, 2).journal, edition: 1});
  assert.deepEqual([edition, warning], [1, 'The journal was recorded in edition 2 of this lesson, but is replayed in edition 1.']);
});

test('a bad journal is an error that names its line', () => {
  for (const [journal, message] of [['# edition 3\n', /newer version/], ['# edition two\n', /line 1/], ['# edition 2\n3 eat A\n', /line 2/],
    ['3 eat A\n', /line 1/], ['5 deliver 999999\n', /does not match/]]) {
    assert.throws(() => Simulation.fromBuiltin(kLesson, {journal}), message);
  }
});
