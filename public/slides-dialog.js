// "Export for slides": the user chooses a figure, previews it and saves it. This module is loaded on first use.
import {rasterize, svgAddress, withSize} from './rasterize.js';
import {encodeAnimation, findVideoFormat, yieldToBrowser} from './slides-encoding.js';
import {createSlidesForm} from './slides-form.js';

/**
 * @typedef {object} Session see web/app/slides.cpp
 * @property {() => string} open
 * @property {(kind: number) => {min: number, max: number, first: number, last: number} | null} range
 * @property {(kind: number) => boolean} prepare
 * @property {(kind: number, first: number, last: number, speed: number) => Plan | {error: string}} plan
 * @property {(shot: number, captions: boolean, dark: boolean) => string} draw
 * @property {() => void} delete
 *
 * @typedef {{frames: number[], frameRate: number, maxMinutes: number}} Plan
 * @typedef {(ending: string, file: Blob) => string} Save saves a file, and returns a confirmation
 * @typedef {import('./slides-encoding.js').VideoFormat} VideoFormat
 */

/** In the order of ui::SlideKind. `unit` is what the figure's range counts. */
const kFigures = [
  {id: 'lesson', label: 'Animation of the lesson', unit: 'step', animated: true},
  {id: 'diagram', label: 'Space-time diagram', unit: 'event'},
  {id: 'run', label: 'Animation of the run', unit: 'event', animated: true},
  {id: 'metrics', label: 'Latency and throughput'},
  {id: 'latency', label: 'Latency'},
  {id: 'throughput', label: 'Throughput'},
];
const kPngWidth = 2560;
const kNoVideo = 'Video needs a browser with a WebCodecs encoder, and a page on HTTPS or localhost. You can still save a GIF.';
const kNoMp4 = 'This browser could not encode MP4, so the video is WebM. If your slide program does not play it, save a GIF.';

const frameCount = (/** @type {Plan} */ plan) => plan.frames.reduce((sum, frames) => sum + frames, 0);

class SlidesDialog {
  form = createSlidesForm();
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
    const {dialog, options, figure, position, saves, close} = this.form;
    figure.addEventListener('input', () => this.suggestRange());
    options.addEventListener('input', () => this.replan());
    position.addEventListener('input', () => this.showPreview());
    saves.svg.onclick = () => this.export('svg', async () => new Blob([withSize(this.draw(0), 1280, 720)], {type: 'image/svg+xml'}));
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
      dialog.remove();
      session.delete();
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
    return this.session.draw(shot, this.form.captions.checked, this.form.dark.checked);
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
    const {unit, animated = false} = kFigures[this.kind];
    form.status.textContent = message;
    form.first.row.hidden = form.last.row.hidden = !unit;
    form.speedRow.hidden = form.position.hidden = form.saves.video.hidden = form.saves.gif.hidden = !animated;
    form.saves.svg.hidden = form.saves.png.hidden = animated;
    for (const control of [...Object.values(form.saves), form.position]) control.disabled = exporting || !this.plan;
    form.saves.video.disabled ||= !this.videoFormat;
    form.options.disabled = exporting;
    form.preview.hidden = !this.plan;
    form.progress.hidden = !exporting;
    form.close.textContent = exporting ? 'Cancel' : 'Close';
  }

  async replan() {
    const signal = this.startWork();
    const {form, session, kind} = this;
    const {unit} = kFigures[kind];
    const bounds = [form.first.number, form.last.number];
    this.plan = undefined;
    if (unit && bounds.some((input) => !input.validity.valid)) return this.update(`Choose ${unit}s from ${bounds[0].min} to ${bounds[0].max}.`);
    this.update('Simulating the whole run…');
    while (session.prepare(kind)) {
      await yieldToBrowser();
      if (signal.aborted) return;
    }
    const [first, last] = bounds.map((input) => (unit ? input.valueAsNumber : 0));
    const plan = session.plan(kind, first, last, Number(form.speed.value));
    if ('error' in plan) return this.update(plan.error);
    this.plan = plan;
    form.position.max = `${plan.frames.length - 1}`;
    form.position.value = form.position.max;
    this.showPreview();
    this.update(this.describe(plan));
  }

  /** @param {Plan} plan */
  describe(plan) {
    const {animated, unit} = kFigures[this.kind];
    if (!animated) return unit ? 'Messages are named where there is room. A shorter range names more of them.' : '';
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
