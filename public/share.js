// What a person takes along: a link, a report, pictures and texts for other tools.
import {writeSheets} from './workers.js';
import {kIsLoopback} from './address.js';
import {fromPageBuild} from './build.js';
import {say} from './cards.js';
import {writeClipboard} from './clipboard.js';
import {acceptFiles} from './files.js';
import {lessonLink} from './keep.js';
import {rasterize} from './rasterize.js';
import {encodeLink, kLinkStart, kReleasedEdition} from './link.js';

const kTypes = {
  svg: ['svg', 'image/svg+xml'],
  stage: ['stage.svg', 'image/svg+xml'],
  logs: ['logs.svg', 'image/svg+xml'],
  figure: ['figure.svg', 'image/svg+xml'],
  sheet: ['html', 'text/html'],
  mermaid: ['mmd', 'text/plain'],
  shiviz: ['shiviz.log', 'text/plain'],
  trace: ['jsonl', 'application/jsonl'],
  metrics: ['metrics.csv', 'text/csv'],
};
const kSayMs = 4000;
const kSheets = 30;  // as many as a class has students
// The menu that asked is gone from the second frame on.
const kFramesToPicture = 2;

/** Starts the download, and returns a confirmation for the user. */
function download(name, blob) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
  // A sandboxed iframe drops a download silently unless it has the allow-downloads permission.
  const sandboxed = self.origin === 'null';
  return sandboxed ? `Saving ${name}. If no file appears, open Paxoscope in its own tab.` : `Saved as ${name}`;
}

const save = (name, blob) => say(download(name, blob), kSayMs);

/** Do not await `content` before the call: writeClipboard() must run during the user's gesture. */
async function copy(content, what) {
  const [text, copied] = await Promise.all([content, writeClipboard(content)]);
  if (copied) {
    if (kIsLoopback && text.startsWith(location.origin)) say(`${what} copied. It works only on this computer.`, 2 * kSayMs);
    else say(`${what} copied`, kSayMs);
  } else {
    say(`The browser blocked access to the clipboard. ${what}: ${text}`, 10 * kSayMs);
  }
}

/** `openText(toml)` shows a scenario of one's own; `textual()`: nothing is drawn. */
export function createShare(app, simulation, canvas, {wake, openText, textual}) {
  // A SCORM package reports scores, and a retake has the same questions, so it hands out no answer key.
  const inLmsPackage = Boolean(document.documentElement.dataset.opens);
  if (inLmsPackage) app.useLmsPackage(true);
  let picture = 0;
  const name = (ending) => `${simulation.position()?.scenario || 'paxoscope'}.${ending}`;
  const linkToExam = () => app.examId() && kLinkStart + app.examId();
  const link = async () => location.href.replace(/#.*/s, '') + (app.showsLecture() ? await encodeLink(app.lectureLink()) : linkToExam() || await simulation.permalink());

  const draftHash = (source, at) => encodeLink({protocol: '', seed: app.isLectureText(source) ? '' : simulation.position().seed, source, at});
  const linkTo = async (source, at) => location.href.replace(/#.*/s, '') + await draftHash(source, at);

  /**
   * @param {string} draft the text of the editor's lesson, or '' to embed the exam, lesson or run in front
   * @param {string} title the name of the user's experiment, or ''
   */
  async function embed(draft, title) {
    try {
      if (inLmsPackage || 'live' in document.documentElement.dataset) throw new Error('This copy of Paxoscope cannot be shown in another page.');
      const {openEmbedDialog, scenarioTitle} = await fromPageBuild(import('./embed-dialog.js'));
      if (draft) return await openEmbedDialog(await draftHash(draft), scenarioTitle(draft));
      if (app.showsLecture()) return await openEmbedDialog(await draftHash(app.lectureLink().source), scenarioTitle(app.lectureLink().source));
      if (linkToExam()) return await openEmbedDialog(linkToExam(), 'Exam questions');
      const lesson = app.teaching() && lessonLink(simulation, app);
      if (lesson === null) throw new Error('To embed a draft, go back to the editor and choose Share.');
      // Without a step, a lesson begins with its opening example.
      const step = app.lessonStep() > 1 ? app.lessonStep() : 0;
      await openEmbedDialog(await (lesson ? encodeLink({...lesson, step}) : simulation.permalink()), title || scenarioTitle(simulation.toml()));
    } catch (error) {
      say(error.message, 2 * kSayMs);
    }
  }

  /** Opens a page of the book, at the step that the lesson in front has reached. */
  function openBook(page) {
    const step = page === 'comparison' || page === 'index' ? 0 : app.lessonStep();
    window.open(new URL(`book/${page}.html${step > 1 ? `#step-${step}` : ''}`, import.meta.url), '_blank', 'noopener');
  }

  /** Saves a SCORM package that opens this lesson or exam in an LMS. `exam` is an exam's id, or '' for the lesson. */
  async function saveScormFile(title, exam = app.examId()) {
    say('Creating the SCORM package…', 10 * kSayMs);
    try {
      const {makeScormFile} = await fromPageBuild(import('./scorm-file.js'));
      const {scenario} = exam ? {} : simulation.position();
      // The lab or a task may be running another protocol than the lesson's.
      const protocol = app.standing()?.protocol ?? app.lessonProtocol();
      const edition = !exam && simulation.edition() === kReleasedEdition ? kReleasedEdition : 0;
      const opens = exam ? kLinkStart + exam : await encodeLink({scenario, protocol, edition, source: simulation.ownSource()});
      save(`${exam || scenario || 'lesson'}.zip`, await makeScormFile({title, opens, exam: exam !== ''}));
    } catch (error) {
      say(error.message, 2 * kSayMs);
    }
  }

  /** @param {string} text the text form of an assignment that is solved in the lab */
  async function saveTaskPackage(text) {
    say('Creating the SCORM package…', 10 * kSayMs);
    try {
      const {makeScormFile} = await fromPageBuild(import('./scorm-file.js'));
      save('assignment.zip', await makeScormFile({title: app.assignmentTitle(text), opens: kLinkStart + text, exam: false}));
    } catch (error) {
      say(error.message, 2 * kSayMs);
    }
  }

  async function saveSheets(exam) {
    say(`Generating ${kSheets} exam sheets. You can keep working in the meantime.`, 5 * kSayMs);
    try {
      save(`${exam}-other-questions.html`, new Blob([await writeSheets(exam, kSheets)], {type: 'text/html'}));
    } catch (error) {
      say(error.message, 2 * kSayMs);
    }
  }

  async function exportForSlides(figureId) {
    try {
      const {openSlidesDialog} = await fromPageBuild(import('./slides-dialog.js'));
      await openSlidesDialog(app, figureId, (ending, file) => download(name(ending), file));
    } catch (error) {
      say(`The export could not be opened. ${error.message}`, 2 * kSayMs);
    }
  }

  async function saveFigureAsPng(svg) {
    try {
      save(name('figure.png'), await rasterize(svg));
    } catch {
      say('The browser could not create the PNG. Export the figure as SVG instead.', 2 * kSayMs);
    }
  }

  /** Spreadsheets need the byte order mark to recognize UTF-8, and decoding the app's text may have removed it. */
  const saveResults = (csv) => save('results.csv', new Blob([csv.replace(/^\uFEFF?/, '\uFEFF')], {type: 'text/csv'}));

  const askForFiles = acceptFiles(app, {openScenario: openText, wake});

  return {
    async share(kind, text, {title, stem, event}) {
      if (inLmsPackage && (kind === 'sheet' || kind === 'sheets')) say('Sheets contain answers, so they are not available in an LMS package.', 2 * kSayMs);
      else if (kind === 'link') await copy(link(), 'Link');
      else if (kind === 'command') await copy(text, 'Command');
      else if (kind === 'progress') await copy(location.href.replace(/#.*/s, '') + text, 'Progress link');
      else if (kind === 'question') await copy(location.href.replace(/#.*/s, '') + text, 'Link');
      else if (kind === 'lesson') await copy(linkTo(text, event), event || app.showsLecture() ? 'Link' : 'Lesson link');
      else if (kind === 'work') save(`${stem || 'my-work'}.paxoscope`, new Blob([text], {type: 'application/octet-stream'}));
      else if (kind === 'embed') await embed(text, title);
      else if (kind === 'report') await copy(link().then((url) => `${text}Link: ${url}\nBrowser: ${navigator.userAgent}\n`), 'Report');
      else if (kind === 'scorm') await saveScormFile(text);
      else if (kind === 'sheets') await saveSheets(text || app.examId());
      else if (kind === 'assignment-link') await copy(location.href.replace(/#.*/s, '') + kLinkStart + text, 'Link');
      else if (kind === 'assignment-package' && inLmsPackage) say('An LMS package cannot export another one.', 2 * kSayMs);
      else if (kind === 'assignment-package') await saveScormFile(`Paxoscope exam (${text})`, text);
      else if (kind === 'task-package') await saveTaskPackage(text);
      else if (kind === 'hand-in') save('hand-in.txt', new Blob([text], {type: 'text/plain'}));
      else if (kind === 'results') saveResults(text);
      else if (kind === 'history') save('history.html', new Blob([text], {type: 'text/html'}));
      else if (kind === 'connectivity-table') window.open(new URL('atlas.html', import.meta.url), '_blank', 'noopener');
      else if (kind === 'slides') await exportForSlides(text);
      else if (kind === 'metrics-slide') await exportForSlides('metrics');
      else if (kind === 'figure-png') await saveFigureAsPng(text);
      else if (kind.startsWith('reference-')) save(`${kind}.html`, new Blob([text], {type: 'text/html'}));
      else if (kind === 'manual' && inLmsPackage) say('The manual is not included in an LMS package.', 2 * kSayMs);
      else if (kind === 'manual') window.open(new URL(`docs/${text}.html`, import.meta.url), '_blank', 'noopener');
      else if (kind === 'book') openBook(text);
      else if (kind === 'open') askForFiles();
      else if (kind === 'png' && textual()) say('The text view cannot be saved as a PNG. You can still export the cluster and the timeline as SVG.', 2 * kSayMs);
      else if (kind === 'png') picture = kFramesToPicture;
      else if (kind === 'toml') save(stem ? `${stem}.toml` : name('toml'), new Blob([text || simulation.toml()], {type: 'application/toml'}));
      else save(name(kTypes[kind][0]), new Blob([text], {type: kTypes[kind][1]}));
      wake();
    },
    /** The canvas keeps its picture only until the frame's task ends. */
    afterFrame() {
      if (picture === 0) return;
      if (--picture > 0) wake();
      else canvas.toBlob((blob) => save(name('png'), blob));
    },
  };
}
