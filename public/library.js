// The texts of the scenarios. The first is part of the app; the others come in one file, when one of them is wanted or
// when a person begins to use the page, so that later choices need no network. Released editions, which only
// older links need, come in a file of their own, and so do the built-in counterexamples, the fonts' rarer letters
// and each part of the reference.
import {fetchJson, fetchText, pageBuild} from './build.js';
import {decodeLink, kReleasedEdition} from './link.js';

/** The scenarios whose texts are part of the app, as scenarios/cmake/embed_scenarios.py chooses them. */
export const kEmbeddedScenarios = ['what-is-consensus', 'raft-one-entry', 'lab'];
/** Exams, practice and assignments have links like scenarios, but no text to fetch. */
const kGenerated = /^(exam-|practice-|task\d+\.)/;

/** As kDataFileNames in core/teaching/reference/data_files.h. */
const kReferenceFiles = ['glossary.txt', 'sheets.txt', 'search-topics.txt'];

/** The downloads that prefetchFor() has started and the library has not yet taken, by file. */
const prefetched = new Map();

/**
 * Starts to fetch the texts that a link needs, so that they arrive together with the app. Opening the link reports any error.
 * @param {string} hash
 */
export async function prefetchFor(hash) {
  const link = await decodeLink(hash).catch(() => null);
  if (!link?.scenario || kGenerated.test(link.scenario)) return;
  const released = link.edition === kReleasedEdition;
  if (!released && kEmbeddedScenarios.includes(link.scenario)) return;
  const file = released ? 'released.json' : 'scenarios.json';
  const content = fetchJson(file, pageBuild());
  prefetched.set(file, content);
  await content.catch(() => {});
}

/** Gives the app all texts, as far as they have arrived. `wake` asks for a frame. */
export function createLibrary(app, wake) {
  const scenarios = app.builtinScenarios();
  app.builtinScenarios = () => scenarios;
  let downloads = 0;
  let counterexamples = null;
  let wantsCounterexamples = false;

  /**
   * Returns a function that resolves when a file is here. What failed is tried again by the next call.
   * @param {string} file
   * @param {(content: any) => void} store Receives the file's content.
   * @param {string} what Names the content in an error.
   * @returns {() => Promise<void>}
   */
  function fetcher(file, store, what = 'scenarios', fetchFile = fetchJson) {
    let arriving = null;
    async function download() {
      ++downloads;
      try {
        store(await (prefetched.get(file) ?? fetchFile(file, pageBuild())));
      } finally {
        prefetched.delete(file);
        --downloads;
      }
    }
    return () => arriving ??= download().catch((error) => {
      arriving = null;
      throw new Error(`The ${what} could not be loaded: ${error.message}`);
    });
  }
  /** @param {'toml' | 'released'} member The member of each scenario that a file's texts fill. */
  const storeAs = (member) => (texts) => {
    for (const scenario of scenarios) if (scenario.id in texts) scenario[member] ||= texts[scenario.id];
  };
  const fetchTexts = fetcher('scenarios.json', storeAs('toml'));
  const fetchReleased = fetcher('released.json', storeAs('released'));
  const fetchCounterexamples = fetcher('counterexamples.json', (content) => { counterexamples = content; });

  const fetchFonts = fetcher('fonts.json', (faces) => faces.forEach(
    (face, index) => app.replaceFace(index, Uint8Array.from(atob(face), (byte) => byte.charCodeAt(0)))));
  /** @type {'unwanted' | 'arriving' | 'settled'} */
  let fonts = 'unwanted';

  const fetchReference = kReferenceFiles.map((file, index) => fetcher(file, (text) => {
    app.supplyReference(index, text);
    wake();
  }, 'reference', fetchText));
  /** The app asks for a missing part of the reference in every frame. After a failure, the next click or key tries again. */
  const wantedReference = new Set();

  for (const sign of ['pointerdown', 'keydown']) {
    const options = {capture: true, passive: true};
    const fetchers = [fetchTexts, fetchCounterexamples, ...fetchReference];
    window.addEventListener(sign, () => Promise.allSettled(fetchers.map((fetchOne) => fetchOne())), {...options, once: true});
    window.addEventListener(sign, () => wantedReference.clear(), options);
  }

  return {
    /**
     * Starts to fetch the fonts with all European letters, and returns whether they are still on their way.
     * @param {() => void} onSettled Called when they have arrived, or cannot be fetched.
     */
    awaitsFonts(onSettled) {
      if (fonts !== 'unwanted') return fonts === 'arriving';
      fonts = 'arriving';
      fetchFonts().catch(() => app.replaceFace(0, '')).then(() => {  // After a failure, the browser draws those letters.
        fonts = 'settled';
        onSettled();
      });
      return true;
    },
    /** Resolves when every text is here, the released editions included. */
    fetchTexts: () => Promise.all([fetchTexts(), fetchReleased()]).then(() => {}),
    /** Hands all texts to the app's search. If they cannot be fetched, it lacks the captions and asks again when next opened. */
    supplyTexts: () => fetchTexts().then(() => scenarios.forEach(({id, toml}) => app.addScenarioText(id, toml ?? '')), () => {}),
    fetchCounterexamples,
    /** For web/app/counterexamples.cpp. Returns null until the file is here. The first call fetches it, and wakes the app on its arrival. */
    counterexamples() {
      if (!wantsCounterexamples) fetchCounterexamples().then(wake, () => {});
      wantsCounterexamples = true;
      return counterexamples;
    },
    /**
     * For web/app/reference_files.cpp. Starts to fetch a part of the reference.
     * @param {number} index
     */
    wantReference(index) {
      if (wantedReference.has(index)) return;
      wantedReference.add(index);
      fetchReference[index]().catch(({message}) => {
        app.failReference(message);
        wake();
      });
    },
    busy: () => downloads > 0,
    first: scenarios[0]?.id,
    /** {id, toml} of the scenario with this id, in its released edition if `released` asks for that and it has one. */
    async find(id, released = false) {
      const found = scenarios.find((scenario) => scenario.id === id);
      if (!found) throw new Error(`There is no scenario named '${id}'.`);
      if (released && found.released !== undefined) {
        await fetchReleased();
        return {id, toml: found.released};
      }
      if (!found.toml) await fetchTexts();
      return found;
    },
  };
}
