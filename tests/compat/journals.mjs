// Records a run with actions in every lesson of a built site, as a program that saves its user's work would: node journals.mjs SITE
import path from 'node:path';
import {fileURLToPath, pathToFileURL} from 'node:url';

/** Plays a run to its end, and returns how it ends. State hashes are left out, because they can change between releases. */
export function endingOf(run) {
  // A violation pauses a run.
  for (let before = -1; before !== run.position().event; run.runToEnd()) before = run.position().event;
  const {event, timeUs} = run.position();
  return `${event} events, ${timeUs} us, decided ${run.summary().servers.map(({decided}) => decided).join(' ')}`;
}

/** Performs the first of `actions` that is possible after `event`, unless the run ends before. */
function actAt(run, event, actions) {
  run.seek(event);
  if (run.position().event !== event) return;
  for (const action of actions()) {
    try {
      return run.perform(action);
    } catch {
      continue;
    }
  }
}

/** Returns the position after the last action, and the ending, of a run of each edition of each lesson. */
async function recordJournals(site) {
  const {default: createPaxoscope} = await import(pathToFileURL(path.join(site, 'paxoscope.js')).href);
  const {Simulation} = await createPaxoscope();
  const lessons = Simulation.builtin().filter(({toml}) => /^\[lesson\]/m.test(toml)).map(({id}) => id).sort();
  const revised = Simulation.builtin().filter(({released}) => released !== undefined).map(({id}) => id).sort();
  const editions = [...lessons.map((id) => ({id})), ...revised.map((id) => ({id, edition: 1}))];
  return editions.map(({id, edition}, index) => {
    const run = Simulation.fromBuiltin(id, {seed: 1 + index % 3, edition});
    const pending = () => run.pending().map(({action}) => action).filter(Boolean);
    actAt(run, 6, () => ['cut A-B']);
    // A message's number fits few runs, whereas a crash fits nearly all.
    actAt(run, 24, () => [...(index % 2 === 0 ? pending() : []), 'crash B']);
    actAt(run, 40, () => ['heal all']);
    const recorded = {position: run.position(), ending: endingOf(run)};
    run.delete();
    return recorded;
  });
}

if (process.argv[1] === fileURLToPath(import.meta.url)) console.log(JSON.stringify(await recordJournals(process.argv[2])));
