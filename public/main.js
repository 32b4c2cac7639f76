// Starts the page: downloads the app, opens the canvas, joins listeners, frames, mirror and address.
import createApp from './app.js';
import {kViewNames} from './link.js';
import {loadModule} from './loader.js';
import {simulationClass} from './simulation.js';
import {watchAddress} from './address.js';
import {succeeds} from './attempt.js';
import {watchCanvasSize} from './canvas.js';
import {say, showFailure, showProgress, startScreen} from './cards.js';
import {answerParent} from './embed.js';
import {createFrames} from './frames.js';
import {blankGlyph, drawGlyph, isEuropeanLetter} from './glyphs.js';
import {keepWhenUnloaded} from './keep.js';
import {listenToKeys} from './keyboard.js';
import {createLecture} from './lecture.js';
import {createLibrary, prefetchFor} from './library.js';
import {createMirror} from './mirror.js';
import {keepForNextVisit} from './offline.js';
import {listenToPointer} from './pointer.js';
import {joinCourse} from './scorm.js';
import {rememberSettings} from './settings.js';
import {createShare} from './share.js';
import {createTextField} from './textfield.js';
import {createTextView} from './textview.js';
import {watchTheme} from './theme.js';
import {keepWork, readStoredWork} from './work-store.js';
import {createAhead, startSearch} from './workers.js';

/** Whether a server or a watcher of a running cluster has served this page. */
const kIsLive = 'live' in document.documentElement.dataset;

const screen = document.getElementById('screen');
const canvas = document.getElementById('stage');

function copyToClipboard(text) {
  // The browser refuses this without a recent gesture or in a frame without permission.
  succeeds(() => navigator.clipboard.writeText(text));
}

/** Days since 1970 by the clock on the wall. */
const today = () => Math.floor((Date.now() - new Date().getTimezoneOffset() * 60_000) / 86_400_000);

const showStop = (error) => showFailure('The simulator stopped', `${error.message} Reload the page to continue.`);

async function start() {
  prefetchFor(location.hash);
  const storedWork = readStoredWork();
  // While the app is on its way: a browser may take a tenth of a second for it. ImGui smooths its own edges and needs neither
  // depth nor stencil. Resizing the drawing buffer later would make the start wait for the graphics process.
  canvas.width = Math.round(canvas.clientWidth * devicePixelRatio);
  canvas.height = Math.round(canvas.clientHeight * devicePixelRatio);
  canvas.getContext('webgl2', {alpha: false, antialias: false, depth: false, stencil: false});
  const app = await loadModule(createApp, new URL('./app.wasm', import.meta.url), {
    onProgress: showProgress,
    drawGlyph: (codePoint, face, em) => (isEuropeanLetter(codePoint) && library.awaitsFonts(() => frames.wake())
      ? blankGlyph(0.6 * em) : drawGlyph(codePoint, face, em)),
    onCopy: copyToClipboard, onScenario: (id) => address.openScenario(id), onScenarioText: (toml) => address.openStoredText(toml),
    onExam: (exam) => drawAhead(exam), onSearch: (order) => startSearch(order, library, () => frames.wake()),
    counterexamples: () => library.counterexamples(), onReferenceWanted: (index) => library.wantReference(index),
    onTextsWanted: () => library.supplyTexts().then(() => frames.wake()),
    onShare: (kind, words, about) => ({text: text.toggle, code: lecture.toggleCode}[kind] ?? share.share)(kind, words, about),
  });
  const drawable = app._ui_open() !== 0;
  const drawAhead = createAhead(app);
  const library = createLibrary(app, () => frames.wake());
  const Simulation = simulationClass(app);
  // A link to the run on the screen also names the lab's open view, and whether that follows the story.
  const simulation = new (class extends Simulation {
    place() {
      const place = super.place();
      return place && {...place, view: kViewNames[app.labView()], follow: app.labFollows()};
    }
  })(app.shownEngine());
  const mirror = createMirror(app, canvas, () => frames.wake(), () => text.on());
  const field = createTextField(app, canvas, () => frames.wake());
  const settings = rememberSettings(app, () => frames.wake());
  const work = keepWork(app, storedWork, () => frames.wake());
  const theme = watchTheme(app, () => frames.wake());
  const pointer = listenToPointer(app, screen, canvas, () => frames.wake());
  const frames = createFrames(app, canvas, {
    afterFrame(more) {
      work.flush();
      share.afterFrame();
      pointer.showCursor();
      mirror.update(more);
      field.update();
      theme.update();
      parent.afterFrame();
      lecture.afterFrame();
      address.afterFrame();
      live?.afterFrame();
    },
    onIdle() {
      address.update();
      settings.update();
      course?.update();
    },
    onFailure: showStop,
  });
  frames.beforeEach(() => app._ui_today(today()));
  listenToKeys(app, screen, canvas, () => frames.wake());
  const address = watchAddress(app, simulation, library, () => frames.wake());
  const lecture = createLecture(app, simulation, () => frames.wake());
  const share = createShare(app, simulation, canvas, {wake: () => frames.wake(), openText: (toml) => address.openText(toml),
    textual: () => text.on()});
  const course = joinCourse(app);
  const shown = course ? address.follow().then(() => app.recall(course.memo)) : address.follow(keepWhenUnloaded(simulation, app));
  const parent = answerParent(simulation, app, {shown, open: (hash) => address.openLink(hash), wake: () => frames.wake()});
  watchCanvasSize(app, canvas, frames);
  const text = createTextView(app, screen, canvas, () => frames.wake(), !drawable);
  await shown;
  const live = kIsLive && !location.hash ? (await import('./live.js')).watchCluster(app, () => frames.wake()) : null;
  startScreen();
  if (!drawable) {
    say('WebGL 2 is unavailable or disabled in this browser, so Paxoscope is showing its text-only view.', 20_000);
  }
  frames.start();
  if (!course && !kIsLive) keepForNextVisit();  // A cached live view would outlast its cluster.

  // For the console and for tests.
  window.paxoscope = {
    Simulation,
    simulation,
    frames: () => app._ui_frames(),
    wake: () => frames.wake(),
    /** Draws a frame now; what it took up to the list for the graphics, ms. */
    frameCost() {
      app._ui_frame(performance.now());
      return app._ui_cost_ms();
    },
    idle: () => frames.idle() && !library.busy() && !work.busy(),
    /** Resolves when the texts of all scenarios are here, for Simulation.builtin() and fromBuiltin(). */
    fetchScenarios: library.fetchTexts,
  };
}

start().catch((error) => {
  console.error(error);
  showFailure('The simulator could not be loaded', error.message);
});
