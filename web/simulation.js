// The public class over the WebAssembly engine: plain objects in and out, an Error where the engine returns a sentence.
import {encodeLink, kCurrentEdition, kReleasedEdition, markJournal, meansReleased, splitJournal} from './link.js';

const kMaxSources = 32;
/** Actions that no release before edition 2 had. The other Byzantine actions need one of these first. */
const kActionSinceEdition2 = /^\S+ (byzantine|play|prepare|twin) /m;
const kAmbiguousJournal = 'The journal names no edition and fits both editions of this lesson, so it is replayed in edition 1. ' +
  'If Paxoscope 0.2.0 recorded it, pass the option edition: 2.';

function unwrap(result) {
  if (result?.error !== undefined) throw new Error(result.error);
  return result;
}

function seedText(seed) {
  if (seed === undefined) return '';
  if (typeof seed === 'number' && !Number.isSafeInteger(seed)) {
    throw new Error('A seed must be a whole number. Above 2^53, pass it as a string or a BigInt.');
  }
  return String(seed);
}

/**
 * Returns the edition that links to a built-in scenario must name: 0 if it has only one, or if `text` is neither of them.
 * @param {{toml: string, released?: string} | undefined} scenario
 * @param {string} text
 * @returns {number}
 */
function editionOf(scenario, text) {
  if (scenario?.released === undefined) return 0;
  if (text === scenario.toml) return kCurrentEdition;
  return text === scenario.released ? kReleasedEdition : 0;
}

/**
 * Returns the editions that best fit a journal or position that names none, as releases up to 0.2.0 wrote them. The older one is
 * first. Throws if the journal replays in neither.
 * @param {(edition: number) => import('./paxoscope.js').Simulation} start starts a run with the journal
 * @param {Partial<import('./paxoscope.js').Position>} recorded
 * @returns {number[]}
 */
function fittingEditions(start, {journal, event, timeUs}) {
  const {actions} = splitJournal(journal);
  const runs = [];
  let failure;
  for (const edition of [kReleasedEdition, kCurrentEdition]) {
    try {
      runs.push(start(edition));
    } catch (error) {
      failure ??= error;
    }
  }
  if (runs.length === 0) throw failure;

  const positionAt = (run, number) => {
    run.seek(number);
    return run.position();
  };
  const hasEvent = Number.isSafeInteger(event) && event >= 0;
  const actionTimes = [...actions.matchAll(/^(\d+)@(\d+) /gm)];
  // A clue that fits neither edition is ignored.
  const clues = [
    (run) => hasEvent && positionAt(run, event).event === event && run.position().timeUs === timeUs,
    (run) => actionTimes.every(([, after, time]) => positionAt(run, Number(after) + 1).timeUs === Number(time)),
    (run) => run.edition() === kCurrentEdition && kActionSinceEdition2.test(actions),
  ];
  let fitting = runs;
  for (const clue of clues) {
    const narrowed = fitting.filter(clue);
    if (narrowed.length > 0) fitting = narrowed;
  }
  const editions = fitting.map((run) => run.edition());
  for (const run of runs) run.delete();
  return editions;
}

/**
 * Returns the edition that the options mean for a lesson that has two, with a warning if that is a guess.
 * @param {(edition: number) => import('./paxoscope.js').Simulation} start starts a run with the options
 * @param {import('./paxoscope.js').RunOptions & {at?: number}} options
 * @returns {{edition: number, warning?: string}}
 */
function resolveEdition(start, options) {
  const {journal, event, version, at} = options;
  const named = options.edition || splitJournal(journal).edition;
  const isLink = version !== undefined || at !== undefined;
  if (named || isLink || (!journal && event === undefined)) {
    return {edition: meansReleased({edition: named, at, journal}) ? kReleasedEdition : kCurrentEdition};
  }
  const editions = fittingEditions(start, options);
  // An empty journal is what the current edition writes, so only its position can speak for the older one.
  if (!journal) return {edition: editions.at(-1)};
  return {edition: editions[0], warning: editions.length > 1 ? kAmbiguousJournal : undefined};
}

/** The `Simulation` class for one loaded module (the headless one or the page's). */
export function simulationClass(module) {
  return class Simulation {
    #engine;
    // The texts that were loaded, newest first, as {script, name, toml, own, edition}. The page's app keeps several runs, such as the
    // lab's and a lesson's, and switches between them without loading anything.
    #sources = [];
    /** Why the journal that was loaded may not replay as it was recorded; otherwise empty. */
    #journalWarning = '';

    constructor(engine) {
      this.#engine = engine;
    }

    /** Starts a scenario given as TOML text, or as the bytes of a file. Throws an Error with the loader's sentence. */
    static fromScenario(text, options = {}) {
      const simulation = new Simulation(new module.Engine());
      try {
        return simulation.load(text, options);
      } catch (error) {
        simulation.delete();
        throw error;
      }
    }

    /** Starts one of the scenarios that come with the module, by id. */
    static fromBuiltin(id, options = {}) {
      const scenario = Simulation.builtin().find((candidate) => candidate.id === id);
      if (!scenario) throw new Error(`There is no scenario named '${id}'.`);
      const start = (edition) => {
        const toml = edition === kReleasedEdition ? scenario.released : scenario.toml;
        if (!toml) throw new Error(`The text of '${id}' has not been loaded yet: await paxoscope.fetchScenarios() first.`);
        return Simulation.fromScenario(toml, {name: id, ...options});
      };
      if (scenario.released === undefined) return start(kCurrentEdition);
      const {edition, warning} = resolveEdition(start, options);
      const simulation = start(edition);
      if (warning) simulation.#journalWarning = warning;
      return simulation;
    }

    static builtin() {
      return module.builtinScenarios();
    }

    static protocols() {
      return module.protocols();
    }

    /** Replaces the run by another scenario. */
    load(text, {name = '', protocol = '', seed, off = [], servers = 0, journal = '', right = '', rightSeed, rightOff = [], version} = {}) {
      const list = (switches) => (typeof switches === 'string' ? switches : switches.join(','));
      const {edition: recordedIn, actions} = splitJournal(journal);
      const {script} = unwrap(this.#alive.load(text, {
        // An empty line takes the mark's place, so that an error names the right line.
        name, protocol, seed: seedText(seed), off: list(off), servers, journal: recordedIn ? `\n${actions}` : actions,
        right, rightSeed: seedText(rightSeed), rightOff: list(rightOff), version,
      }));
      // The engine has refused bytes that are not UTF-8.
      const toml = typeof text === 'string' ? text : new TextDecoder().decode(text);
      const builtin = module.builtinScenarios().find((scenario) => scenario.id === name);
      const edition = editionOf(builtin, toml);
      const own = edition === 0 && builtin?.toml !== toml;
      const others = this.#sources.filter((source) => source.script !== script);
      this.#sources = [{script, name, toml, own, edition}, ...others].slice(0, kMaxSources);
      const isMismatch = recordedIn !== 0 && edition !== 0 && recordedIn !== edition;
      this.#journalWarning = isMismatch ? `The journal was recorded in edition ${recordedIn} of this lesson, but is replayed in edition ${edition}.` : '';
      return this;
    }

    get #alive() {
      if (!this.#engine) throw new Error('This simulation was deleted.');
      return this.#engine;
    }

    step(unit = 'event') {
      return unwrap(this.#alive.step(unit)).moved;
    }
    stepBack(unit = 'event') {
      return unwrap(this.#alive.stepBack(unit)).moved;
    }
    runUntil(timeUs) {
      return unwrap(this.#alive.runUntil(timeUs)).moved;
    }
    seek(event) {
      return unwrap(this.#alive.seek(event)).moved;
    }
    runToEnd() {
      return unwrap(this.#alive.runToEnd()).moved;
    }
    perform(action) {
      unwrap(this.#alive.perform(action));
    }
    undo() {
      return unwrap(this.#alive.undo()).moved;
    }

    observe({first = 1, count = 16} = {}) {
      return this.#alive.observe(first, count);
    }
    pending() {
      return this.#alive.pending();
    }
    /** @returns {import('./paxoscope.js').CodeHandler[]} */
    pseudoCode() {
      return this.#alive.pseudoCode();
    }
    /** @returns {import('./paxoscope.js').ExecutedLine[]} */
    executedLines() {
      return this.#alive.executedLines();
    }
    violations() {
      return this.#alive.violations();
    }
    /** @returns {string[]} */
    warnings() {
      return this.#alive.warnings().concat(this.#journalWarning || []);
    }
    lesson() {
      return this.#alive.lesson();
    }
    summary() {
      return this.#alive.summary();
    }
    /** Says whether the cluster would answer requests now, from a trial run on a copy. */
    progress() {
      return this.#alive.progress();
    }
    /** Tells the story of the whole run, whatever its position. */
    story() {
      return unwrap(this.#alive.story());
    }
    /** Says of each outcome whether it was luck, and what would have changed it. */
    odds() {
      return unwrap(this.#alive.odds());
    }
    /** Plays the experiment with each of `values`, such as 'election_timeout=25ms,50ms'. */
    vary(values, {protocols = [], seeds = 20} = {}) {
      return unwrap(this.#alive.vary(String(values), String(protocols), Number(seeds)));
    }
    /** Measures the whole run on a copy, whatever its position. */
    metrics({windowUs = 500_000, seeds = 1} = {}) {
      return unwrap(this.#alive.metrics(Number(windowUs), Number(seeds)));
    }
    position() {
      const position = this.#alive.position();
      if (!position) return position;
      const script = this.#alive.script();
      const edition = this.#sources.find((source) => source.script === script)?.edition ?? 0;
      return {...position, edition, journal: markJournal(position.journal, edition)};
    }
    stateHash() {
      return this.#alive.position()?.stateHash;
    }

    /** The loaded text that the run comes from. A lesson's scene has a script of its own, but its lesson's name. */
    get #source() {
      const script = this.#alive.script();
      const name = this.#alive.position()?.scenario;
      return this.#sources.find((source) => source.script === script) ?? this.#sources.find((source) => source.name === name) ??
        this.#sources[0] ?? {toml: '', own: true};
    }

    /** The text of a scenario that the app has made itself; otherwise empty. */
    get #madeSource() {
      return this.#source.script === this.#alive.script() ? '' : this.#alive.madeSource();
    }

    /** The text of the run's scenario. */
    toml() {
      return this.#madeSource || this.#source.toml;
    }

    /** The text that was loaded, whichever of its scenes is shown; null where that is a built-in scenario. */
    ownSource() {
      const {own, toml} = this.#source;
      return own ? toml : null;
    }

    /**
     * Returns the edition of the built-in scenario that was loaded, or 0 if it has only one or is not built in.
     * @returns {number}
     */
    edition() {
      return this.#source.edition ?? 0;
    }

    /** What brings the run back to this very moment, as encodeLink() takes it; nothing without a scenario. */
    place() {
      const position = this.position();
      if (!position) return position;
      const source = this.#madeSource || this.ownSource();
      return {...position, at: position.event, source, edition: source === null ? this.#source.edition : 0};
    }
    /** The URL hash that brings another person there: `#v1/…`. */
    async permalink() {
      const place = this.place();
      if (!place) throw new Error('No scenario is loaded.');
      return encodeLink(place);
    }

    /** Frees the run. Simulations live in WebAssembly memory, which no garbage collector sees. */
    delete() {
      this.#engine?.delete();
      this.#engine = null;
    }
  };
}
