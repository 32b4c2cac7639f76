// Goes through lessons as their first visitors would, without a browser, so that split.mjs learns which functions they call.
// What is forgotten here still works on the page, but waits for the second part; tests/browser/parts.test.mjs would say so.
import {simulationClass} from '../simulation.js';

const kMostSteps = 20;
const kMostFrames = 300;
const kFrameMs = 100;
const kWordsPerItem = 12;  // ui/kit/semantics.h
const kLeft = 2, kRight = 3, kSpace = 13;  // web/app/input_queue.h
const kAll = [
  {size: [1440, 900, 1], dark: 1, still: 0, textual: 0},
  {size: [1170, 2532, 3], dark: 0, still: 1, textual: 0},
  {size: [1280, 720, 1], dark: 0, still: 1, textual: 0},
  {size: [640, 400, 1], dark: 1, still: 1, textual: 0},
  {size: [1440, 900, 1], dark: 1, still: 1, textual: 1},
];
const kWideAndPhone = kAll.slice(0, 2).map((screen) => ({...screen, still: 1}));

/** Replaces the graphics among the app's imports by functions that succeed. `heap()` is its memory as 32-bit numbers. */
export function pretendGraphics(imports, heap) {
  for (const name of Object.keys(imports).filter((one) => /^(gl|emscripten_webgl_)/.test(one))) {
    if (/^glGet\w+iv$/.test(name)) imports[name] = (object, asked, answerAt) => { heap()[answerAt >> 2] = 1; };
    else imports[name] = () => (name.endsWith('make_context_current') ? 0 : 1);
  }
}

/** What a person can do, each until the picture stands still. */
function visitor(app, simulation) {
  let nowMs = 0;
  function settle() {
    for (let frame = 0; frame < kMostFrames && app._ui_frame(nowMs += kFrameMs); ++frame);
    // What the page's scripts ask after a frame.
    for (const name of ['lessonStep', 'lecturing', 'teaching', 'standing', 'playing', 'examId', 'settings', '_ui_cursor', '_ui_theme',
      '_ui_letter_keys', '_ui_wants_text', '_ui_wants_wheel', '_ui_wants_zoom', '_ui_frames', '_sem_hash', '_sem_live',
      '_sem_live_sequence', '_sem_live_length']) app[name]();
    app.lessonLeads(true);
    app.lessonLeads(false);
    simulation.place();
  }
  const then = (act) => (...given) => {
    act(...given);
    settle();
  };
  return {
    settle,
    /** What is on the screen: [{id, x, y, label}], each with its middle. */
    items: () => Array.from({length: app._sem_count()}, (_, i) => {
      const at = (app._sem_items() >> 2) + i * kWordsPerItem;
      const [id, , , , x, y, width, height, labelAt, length] = app.HEAP32.subarray(at, at + kWordsPerItem);
      const from = app._sem_text() + labelAt;
      return {id, x: x + width / 2, y: y + height / 2, label: new TextDecoder().decode(app.HEAPU8.subarray(from, from + length))};
    }),
    lookAt: then(({id, x, y}) => (app._ui_move(x, y), app._sem_focus(id), app._ui_wheel(0, -1))),
    click: then(({x, y}) => (app._ui_move(x, y), app._ui_button(0, 1), app._ui_button(0, 0))),
    activate: then(({id}) => app._sem_activate(id)),
    press: then((key) => {
      app._ui_key(key, 1, 0);
      if (key === kSpace) app._ui_char(32);
      app._ui_key(key, 0, 0);
      app._ui_blur();
    }),
  };
}

function goThrough(app, person, thorough) {
  for (let step = 0; step < kMostSteps && !app.standing().ended; ++step) {
    if (thorough) person.items().forEach(person.lookAt);
    const answer = person.items().find(({label}) => label.startsWith('Answer: '));
    if (answer) (thorough ? person.click : person.activate)(answer);
    person.press(kSpace);
  }
  person.press(kLeft);
  person.press(kRight);
}

/** `lessons`: [{id, toml}]. The first one is tried on more screens, and everything in it is pointed at. */
export function rehearse(app, lessons) {
  if (!app._ui_open()) throw new Error('The app did not take the pretended graphics.');
  const simulation = new (simulationClass(app))(app.shownEngine());
  const person = visitor(app, simulation);
  app._ui_today(1);
  for (const lesson of lessons) {
    for (const screen of lesson === lessons[0] ? kAll : kWideAndPhone) {
      app.useSettings(app.settings());
      app.useLmsPackage(false);
      app._ui_dark(screen.dark);
      app._ui_reduced_motion(screen.still);
      app._ui_textual(screen.textual);
      app._ui_size(...screen.size);
      simulation.load(lesson.toml, {name: lesson.id, seed: ''});
      app.recall('');
      person.settle();
      if (!app.teaching()) throw new Error(`${lesson.id} is no lesson.`);
      goThrough(app, person, screen === kAll[0]);
      app.goToStep(2);
      person.settle();
    }
  }
}
