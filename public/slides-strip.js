// The list of moments in the "Export for slides" dialog, from which a figure strip is made.
import {element} from './slides-form.js';

/**
 * @typedef {{branch: number, event: number}} Moment
 * @typedef {object} Moments what a strip can be made from; see ui/app/slides/slide_export.cpp
 * @property {number} limit
 * @property {{name: string, last: number}[]} branches
 * @property {(Moment & {label: string})[]} choices
 * @property {Moment[]} suggestion
 * @property {Moment} current the one that the user is looking at
 *
 * @typedef {{heading: string, caption: string, state: string}} Description a moment's default texts, and its fingerprint
 * @typedef {Moment & {state: string, heading?: string, caption?: string}} SavedMoment has only the texts that the user edited
 *
 * @typedef {object} StripSession
 * @property {() => string} moments returns Moments as JSON
 * @property {(branch: number, event: number) => string} describe returns a Description as JSON
 * @property {() => void} clearMoments
 * @property {(branch: number, event: number, heading: string, caption: string) => void} addMoment
 */

const letterOf = (/** @type {number} */ position) => `(${String.fromCharCode('a'.charCodeAt(0) + position)})`;

/** A text field that follows its default until the user edits it. */
export class DefaultedText {
  edited = false;

  /** @param {HTMLInputElement} input */
  constructor(input) {
    this.input = input;
    input.addEventListener('input', () => { this.edited = true; });
  }

  /** @param {string} text */
  setDefault(text) {
    if (!this.edited) this.input.value = text;
  }

  /** The user's text, or undefined while the field follows its default. */
  get edit() {
    return this.edited ? this.input.value : undefined;
  }

  set edit(text) {
    this.edited = text !== undefined;
    this.input.value = text ?? '';
  }
}

class MomentRow {
  letter = element('b', {});
  heading = new DefaultedText(element('input', {type: 'text', maxLength: 80}));
  caption = new DefaultedText(element('input', {type: 'text', maxLength: 400}));
  earlier = element('button', {type: 'button'}, '↑');
  later = element('button', {type: 'button'}, '↓');
  remove = element('button', {type: 'button'}, 'Remove');

  /**
   * @param {Moment & Partial<SavedMoment>} moment
   * @param {Moments['branches'][number]} source its branch
   */
  constructor({branch, event, heading, caption, state = ''}, source) {
    this.branch = branch;
    /** The last valid event that the user chose, and its fingerprint. */
    this.shown = {event, state};
    this.heading.edit = heading;
    this.caption.edit = caption;
    this.event = element('input', {type: 'number', required: true, min: '0', max: `${source.last}`, value: `${event}`});
    this.element = element('div', {className: 'moment'},
      this.letter, this.heading.input, this.caption.input, this.event, this.earlier, this.later, this.remove);
  }

  /**
   * @param {number} position
   * @param {number} count
   */
  place(position, count) {
    const letter = letterOf(position);
    this.letter.textContent = letter;
    this.heading.input.ariaLabel = `Heading of ${letter}`;
    this.caption.input.ariaLabel = `Caption of ${letter}`;
    this.event.ariaLabel = `Event of ${letter}`;
    this.earlier.ariaLabel = this.earlier.title = `Move ${letter} earlier`;
    this.later.ariaLabel = this.later.title = `Move ${letter} later`;
    this.remove.ariaLabel = `Remove ${letter}`;
    this.earlier.disabled = position === 0;
    this.later.disabled = position === count - 1;
  }
}

/** @type {StripEditor | null} */
let latestEditor = null;
// A strip's edits are not stored, so leaving the page asks first.
window.addEventListener('beforeunload', (event) => latestEditor && !latestEditor.reset.hidden && event.preventDefault());

export class StripEditor {
  /** @type {MomentRow[]} */
  rows = [];
  list = element('div', {});
  choice = element('select', {ariaLabel: 'Moment to add'});
  add = element('button', {type: 'button'}, 'Add this moment');
  count = element('span', {});
  reset = element('button', {type: 'button'}, 'Reset moments');

  /**
   * Fills `container`, and sends it an input event after each change.
   * @param {StripSession} session whose strip has been prepared
   * @param {HTMLElement} container
   * @param {SavedMoment[] | undefined} saved from the last time that the dialog was open on this run
   */
  constructor(session, container, saved) {
    this.session = session;
    this.container = container;
    /** @type {Moments} */
    this.moments = JSON.parse(session.moments());
    const {branches, choices, suggestion, current} = this.moments;
    const groups = branches.map(() => element('optgroup', {}));
    for (const [i, {branch, event}] of choices.entries()) {
      const isCurrent = branch === current.branch && event === current.event;
      groups[branch].append(new Option('', `${i}`, isCurrent, isCurrent));
    }
    this.choice.append(...groups);
    this.choice.addEventListener('input', (event) => event.stopPropagation());
    this.add.onclick = () => this.insert(choices[Number(this.choice.value)]);
    const titles = element('div', {className: 'moment', ariaHidden: 'true'},
      ...['', 'Heading', 'Caption', 'After event'].map((title) => element('span', {}, title)));
    container.append(titles, this.list, element('div', {className: 'add'}, this.choice, this.add, this.count, this.reset));

    const kept = (saved ?? []).flatMap((moment) => this.locate(moment) ?? []);
    latestEditor = this;
    /** How many saved moments the run no longer has. */
    this.lost = (saved?.length ?? 0) - kept.length;
    // The button is hidden for as long as the strip is the suggested one.
    this.reset.hidden = !saved || (this.lost > 0 && kept.length === 0);
    container.addEventListener('input', (event) => {
      if (event.target === this.choice) return;  // Browsing the moments changes nothing.
      this.reset.hidden = false;
      this.lost = 0;
    }, {capture: true});
    this.reset.onclick = () => {
      this.rows = suggestion.map((moment) => this.createRow(moment));
      this.changed(this.choice);
      this.reset.hidden = true;
    };
    this.rows = (this.reset.hidden ? suggestion : kept).map((moment) => this.createRow(moment));
    this.showRows();
  }

  /** @type {(branch: number, event: number) => Description} */
  describe(branch, event) {
    return JSON.parse(this.session.describe(branch, event));
  }

  /** Finds a saved moment by its fingerprint, because branches may have been added or deleted since. @param {SavedMoment} moment */
  locate(moment) {
    const {branches} = this.moments;
    const branch = [moment.branch, ...branches.keys()].find((candidate) =>
      moment.event <= branches[candidate]?.last && this.describe(candidate, moment.event).state === moment.state);
    return branch === undefined ? undefined : {...moment, branch};
  }

  /** Returns nothing if the strip is the suggested one, which then follows the run. @returns {SavedMoment[] | undefined} */
  save() {
    if (this.reset.hidden) return undefined;
    return this.rows.map(({branch, shown, heading, caption}) => ({branch, ...shown, heading: heading.edit, caption: caption.edit}));
  }

  /** @param {Moment} moment */
  createRow(moment) {
    const row = new MomentRow(moment, this.moments.branches[moment.branch]);
    row.earlier.onclick = () => this.move(row, -1);
    row.later.onclick = () => this.move(row, 1);
    row.remove.onclick = () => {
      const position = this.rows.indexOf(row);
      this.rows.splice(position, 1);
      this.changed((this.rows[position] ?? this.rows.at(-1))?.remove ?? this.choice);
    };
    return row;
  }

  /** Puts a moment before the first later one of its branch, or else last. @param {Moment} moment */
  insert(moment) {
    const row = this.createRow(moment);
    const next = this.rows.findIndex(({branch, event}) => branch === moment.branch && event.valueAsNumber > moment.event);
    this.rows.splice(next < 0 ? this.rows.length : next, 0, row);
    this.changed(row.heading.input);
  }

  /**
   * @param {MomentRow} row
   * @param {-1 | 1} by
   */
  move(row, by) {
    const position = this.rows.indexOf(row) + by;
    this.rows.splice(position - by, 1);
    this.rows.splice(position, 0, row);
    // The button that was pressed is disabled once the row has reached an end.
    const goesEarlier = position === this.rows.length - 1 || (by < 0 && position > 0);
    this.changed(goesEarlier ? row.earlier : row.later);
  }

  /** @param {HTMLElement} focused */
  changed(focused) {
    this.showRows();
    focused.focus();
    this.container.dispatchEvent(new Event('input'));
  }

  showRows() {
    const {rows, moments: {limit}} = this;
    for (const [position, row] of rows.entries()) row.place(position, rows.length);
    this.list.replaceChildren(...rows.map((row) => row.element));
    this.add.disabled = rows.length >= limit;
    this.count.textContent = `${rows.length} of at most ${limit} moments`;
  }

  /** Refreshes the default texts, and hands the moments to the session. Returns an error message, or ''. */
  apply() {
    /** @type {Moments} The labels contain the server names, which the user may have changed. */
    const {branches, choices} = JSON.parse(this.session.moments());
    this.choice.querySelectorAll('optgroup').forEach((group, i) => { group.label = branches[i].name; });
    for (const option of this.choice.options) {
      const {label, event} = choices[Number(option.value)];
      option.text = `${label} (event ${event})`;
    }
    this.session.clearMoments();
    let error = '';
    for (const [position, {branch, event, shown, heading, caption}] of this.rows.entries()) {
      event.title = branches[branch].name;
      if (event.validity.valid) shown.event = event.valueAsNumber;
      else error ||= `Choose an event from 0 to ${event.max} for ${letterOf(position)}.`;
      const defaults = this.describe(branch, shown.event);
      shown.state = defaults.state;
      heading.setDefault(defaults.heading);
      caption.setDefault(defaults.caption);
      this.session.addMoment(branch, shown.event, heading.input.value, caption.input.value);
    }
    return error;
  }
}
