// "Export for slides": the user chooses a figure, previews it and saves it. This module is loaded on first use.
import {rasterize, svgAddress, viewSize, withSize} from './rasterize.js';
import {encodeAnimation, findVideoFormat, yieldToBrowser} from './slides-encoding.js';
import {createSlidesForm, element} from './slides-form.js';
import {DefaultedText, StripEditor} from './slides-strip.js';

/**
 * @typedef {FigureSession & import('./slides-strip.js').StripSession} Session
 * @typedef {object} FigureSession see web/app/slides.cpp
 * @property {() => string} open
 * @property {(kind: number) => {min: number, max: number, first: number, last: number} | null} range
 * @property {(kind: number) => boolean} prepare
 * @property {(kind: number, first: number, last: number, speed: number) => Plan | {error: string}} plan
 * @property {(shot: number, captions: boolean, dark: boolean, title: string) => string} draw
 * @property {(event: number) => string} time
 * @property {() => string} key
 * @property {() => string} names
 * @property {(typed: string) => string} rename
 * @property {(kind: string, shown: boolean) => void} show
 * @property {() => void} delete
 *
 * @typedef {{frames: number[], frameRate: number, maxMinutes: number, title: string, kinds: {name: string, shown: boolean}[]}} Plan
 * @typedef {(ending: string, file: Blob) => string} Save saves a file, and returns a confirmation
 * @typedef {import('./slides-encoding.js').VideoFormat} VideoFormat
 *
 * @typedef {object} Edits
 * @property {string} [title]
 * @property {{of: string, typed: string}} [names] what the user typed in place of the scenario's names
 * @property {boolean} [captions]
 * @property {boolean} [dark]
 * @property {Plan['kinds']} [kinds]
 * @property {import('./slides-strip.js').SavedMoment[]} [moments]
 */

/** In the order of ui::SlideKind. `unit` is what the figure's range counts, and `named` means that the user can rename its servers. */
const kFigures = [
  {id: 'lesson', label: 'Animation of the lesson', unit: 'step', animated: true},
  {id: 'diagram', label: 'Space-time diagram', unit: 'event', named: true},
  {id: 'run', label: 'Animation of the run', unit: 'event', animated: true},
  {id: 'metrics', label: 'Latency and throughput'},
  {id: 'latency', label: 'Latency'},
  {id: 'throughput', label: 'Throughput'},
  {id: 'strip', label: 'Figure strip of logs', named: true},
];
const kSvgWidth = 1280;
const kPngWidth = 2560;
const kNoVideo = 'Video needs a browser with a WebCodecs encoder, and a page on HTTPS or localhost. You can still save a GIF.';
const kNoMp4 = 'This browser could not encode MP4, so the video is WebM. If your slide program does not play it, save a GIF.';

/** The user's edits to each run's figures. They last until the page is closed. @type {Map<string, Edits>} */
const editsByRun = new Map();

const frameCount = (/** @type {Plan} */ plan) => plan.frames.reduce((sum, frames) => sum + frames, 0);

/** @param {string} svg */
function svgFile(svg) {
  const [width, height] = viewSize(svg);
  return new Blob([withSize(svg, kSvgWidth, Math.round(kSvgWidth * height / width))], {type: 'image/svg+xml'});
}

class SlidesDialog {
  form = createSlidesForm();
  title = new DefaultedText(this.form.title);
  /** @type {StripEditor | undefined} */
  strip;
  /** The preview keeps the last valid names while the user types, but cannot be saved. */
  namesError = '';
  /** Stops the planning or the export that is under way. */
  work = new AbortController();
  exporting = false;
  /** What the range in the form counts. */
  unit = '';
  /** @type {Plan | undefined} */
  plan;

  /**
   * @param {Session} session is deleted when the dialog closes
   * @param {VideoFormat | undefined} videoFormat
   * @param {Save} save
   */
  constructor(session, videoFormat, save) {
    this.session = session;
    this.videoFormat = videoFormat;
    this.save = save;
    const {dialog, options, moments, names, figure, position, saves, close} = this.form;
    names.defaultValue = session.names();
    this.edits = editsByRun.get(session.key()) ?? {};
    this.restoreEdits();
    figure.addEventListener('input', () => this.suggestRange());
    for (const controls of [options, moments]) controls.addEventListener('input', () => this.replan());
    position.addEventListener('input', () => this.showPreview());
    saves.svg.onclick = () => this.export('svg', async () => svgFile(this.draw(0)));
    saves.png.onclick = () => this.export('png', () => rasterize(this.draw(0), kPngWidth));
    saves.gif.onclick = () => this.exportAnimation('gif');
    if (videoFormat) {
      saves.video.textContent = `Save ${videoFormat.name}`;
      saves.video.onclick = () => this.exportAnimation(videoFormat);
    }
    close.onclick = () => (this.exporting ? this.work.abort() : dialog.close());
    // A slide show that embeds the page must not turn its slides on these keys.
    dialog.addEventListener('keydown', (event) => event.stopPropagation());
    dialog.addEventListener('close', () => {
      this.work.abort();
      this.saveEdits();
      dialog.remove();
      session.delete();
    });
  }

  restoreEdits() {
    const {form, edits: {title, names, captions = true, dark = false, kinds = []}} = this;
    this.title.edit = title;
    if (names?.of === form.names.defaultValue) form.names.value = names.typed;
    form.captions.checked = captions;
    form.dark.checked = dark;
    for (const {name, shown} of kinds) this.session.show(name, shown);
  }

  saveEdits() {
    const {names, captions, dark} = this.form;
    editsByRun.set(this.session.key(), {
      title: this.title.edit,
      names: {of: names.defaultValue, typed: names.value},
      captions: captions.checked,
      dark: dark.checked,
      kinds: this.edits.kinds,
      moments: this.strip ? this.strip.save() : this.edits.moments,
    });
  }

  /** @param {string} figureId the figure to begin with; '' for the first that is offered */
  show(figureId) {
    for (const [kind, {id, label}] of kFigures.entries()) {
      if (this.session.range(kind)) this.form.figure.add(new Option(label, `${kind}`, false, id === figureId));
    }
    document.body.append(this.form.dialog);
    this.suggestRange();
    this.form.dialog.showModal();
    this.form.figure.focus();
    return this.replan();
  }

  get kind() {
    return Number(this.form.figure.value);
  }

  /** @param {number} shot */
  draw(shot) {
    return this.session.draw(shot, this.form.captions.checked, this.form.dark.checked, this.form.title.value);
  }

  startWork() {
    this.work.abort();
    this.work = new AbortController();
    return this.work.signal;
  }

  /** Keeps the user's range if the new figure counts the same unit, so that a diagram can be used to choose what to animate. */
  suggestRange() {
    const {unit} = kFigures[this.kind];
    const range = this.session.range(this.kind);
    if (!range || !unit || unit === this.unit) return;
    this.unit = unit;
    this.form.first.reset(`First ${unit}`, range.min, range.max, range.first);
    this.form.last.reset(`Last ${unit}`, range.min, range.max, range.last);
  }

  /** Shows `message`, and the controls that apply now. @param {string} message */
  update(message) {
    const {form, exporting} = this;
    const {id, unit, animated = false, named} = kFigures[this.kind];
    form.status.textContent = message;
    form.dialog.dataset.figure = id;
    form.titleRow.hidden = animated;
    form.namesRow.hidden = !named || !form.names.defaultValue;
    form.kinds.hidden = id !== 'diagram';
    form.moments.hidden = id !== 'strip';
    form.first.row.hidden = form.last.row.hidden = !unit;
    form.speedRow.hidden = form.position.hidden = form.saves.video.hidden = form.saves.gif.hidden = !animated;
    form.saves.svg.hidden = form.saves.png.hidden = animated;
    for (const control of [...Object.values(form.saves), form.position]) control.disabled = exporting || !this.plan || this.namesError !== '';
    form.saves.video.disabled ||= !this.videoFormat;
    form.options.disabled = form.moments.disabled = form.kinds.inert = exporting;
    form.preview.hidden = !this.plan;
    form.progress.hidden = !exporting;
    form.close.textContent = exporting ? 'Cancel' : 'Close';
  }

  async replan() {
    const signal = this.startWork();
    const {form, session, kind} = this;
    const {id, unit, named} = kFigures[kind];
    this.namesError = named && form.names.defaultValue ? session.rename(form.names.value) : '';
    const bounds = [form.first.number, form.last.number];
    this.plan = undefined;
    if (unit && bounds.some((input) => !input.validity.valid)) return this.update(`Choose ${unit}s from ${bounds[0].min} to ${bounds[0].max}.`);
    this.update('Simulating the whole run…');
    while (session.prepare(kind)) {
      await yieldToBrowser();
      if (signal.aborted) return;
    }
    if (id === 'strip') {
      this.strip ??= new StripEditor(session, form.moments, this.edits.moments);
      const error = this.strip.apply();
      if (error) return this.update(error);
    }
    for (const {number, note} of [form.first, form.last]) note.textContent = unit === 'event' ? session.time(number.valueAsNumber) : '';
    const [first, last] = bounds.map((input) => (unit ? input.valueAsNumber : 0));
    const plan = session.plan(kind, first, last, Number(form.speed.value));
    if ('error' in plan) return this.update(plan.error);
    this.plan = plan;
    this.title.setDefault(plan.title);
    if (id === 'diagram') this.showKinds(plan.kinds);
    form.position.max = `${plan.frames.length - 1}`;
    form.position.value = form.position.max;
    this.showPreview();
    this.update(this.namesError || this.describe(plan));
  }

  /** Lists what the diagram can show. The checkboxes are reused, so that the one in use keeps the focus. @param {Plan['kinds']} kinds */
  showKinds(kinds) {
    const list = this.form.kinds;
    const names = JSON.stringify(kinds.map(({name}) => name));
    if (list.dataset.names !== names) {
      list.dataset.names = names;
      list.replaceChildren(kinds.length > 0 ? 'Show:' : '', ...kinds.map(({name}) => {
        const box = element('input', {type: 'checkbox'});
        box.addEventListener('input', () => {
          this.session.show(name, box.checked);
          const shown = [...list.querySelectorAll('input')].map((input, i) => ({name: kinds[i].name, shown: input.checked}));
          this.edits.kinds = [...(this.edits.kinds ?? []).filter((old) => !shown.some((kind) => kind.name === old.name)), ...shown];
          this.replan();
        });
        return element('label', {}, box, name);
      }));
    }
    for (const [i, box] of list.querySelectorAll('input').entries()) box.checked = kinds[i].shown;
  }

  /** @param {Plan} plan */
  describe(plan) {
    const {id, animated, unit} = kFigures[this.kind];
    if (id === 'strip' && this.strip?.lost) return `This run no longer has ${this.strip.lost} of the moments that you had chosen.`;
    if (id === 'strip') return 'Captions can contain **bold** and `code`. To add a moment from elsewhere in the run, close this dialog and go there: your edits are kept.';
    if (!animated) return unit ? 'Messages are named where there is room. Choose a shorter range or fewer kinds of message to name more of them.' : '';
    const length = `${(frameCount(plan) / plan.frameRate).toFixed(1)} seconds, ${frameCount(plan)} frames. The limit is ${plan.maxMinutes} minutes.`;
    return this.videoFormat ? length : `${length} ${kNoVideo}`;
  }

  showPreview() {
    this.form.preview.src = svgAddress(this.draw(this.form.position.valueAsNumber));
  }

  /** @param {VideoFormat | 'gif'} format */
  async exportAnimation(format) {
    if (!this.plan) return;
    const animation = {...this.plan, draw: this.draw.bind(this)};
    const {progress} = this.form;
    progress.max = frameCount(this.plan);
    await this.export(format === 'gif' ? format : format.extension,
      (signal) => encodeAnimation(animation, format, signal, (frames) => { progress.value = frames; }));
  }

  /**
   * @param {string} extension the format that the user chose. A video may turn out to have another.
   * @param {(signal: AbortSignal) => Promise<Blob>} createFile
   */
  async export(extension, createFile) {
    const signal = this.startWork();
    this.exporting = true;
    this.form.progress.value = 0;
    this.update('Rendering…');
    this.form.close.focus();
    let outcome;
    try {
      const file = await createFile(signal);
      signal.throwIfAborted();
      const actual = file.type === 'video/webm' ? 'webm' : extension;
      outcome = this.save(`${kFigures[this.kind].id}.${actual}`, file);
      if (actual !== extension) outcome = `${kNoMp4} ${outcome}`;
    } catch (error) {
      outcome = signal.aborted ? 'Cancelled. Nothing was saved.' : `The export failed. ${error instanceof Error ? error.message : ''}`;
    }
    this.exporting = false;
    this.update(outcome);
  }
}

/**
 * Opens the dialog for the lesson or run that the app shows.
 * @param {{SlideSession: new () => Session}} app
 * @param {string} figureId
 * @param {Save} save
 */
export async function openSlidesDialog(app, figureId, save) {
  const videoFormat = await findVideoFormat();
  if (document.getElementById('slides')) return;
  const session = new app.SlideSession();
  const error = session.open();
  if (error) {
    session.delete();
    throw new Error(error);
  }
  await new SlidesDialog(session, videoFormat, save).show(figureId);
}
