// The elements of the "Export for slides" dialog.

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 * @param {(Node | string)[]} children
 */
export function element(tag, properties, ...children) {
  const created = document.createElement(tag);
  Object.assign(created, properties).append(...children);
  return created;
}

/** Returns a number field and a slider that follow each other. */
function createBound() {
  const name = element('span', {});
  const note = element('span', {className: 'note'});
  const number = element('input', {type: 'number', required: true});
  const slider = element('input', {type: 'range'});
  number.addEventListener('input', () => { slider.value = number.value; });
  slider.addEventListener('input', () => { number.value = slider.value; });
  return {
    row: element('div', {}, element('label', {}, name, note, number), slider),
    number,
    note,
    /** @type {(label: string, min: number, max: number, value: number) => void} */
    reset(label, min, max, value) {
      name.textContent = label;
      slider.setAttribute('aria-label', label);
      for (const input of [number, slider]) Object.assign(input, {min, max, value});
    },
  };
}

/** Returns the dialog, which is not in the document yet, and its controls. */
export function createSlidesForm() {
  const button = (/** @type {string} */ label) => element('button', {type: 'button'}, label);
  const figure = element('select', {});
  const first = createBound();
  const last = createBound();
  const speed = element('select', {}, ...[0.5, 1, 2, 4, 8].map((factor) => new Option(`${factor}×`, `${factor}`, factor === 1, factor === 1)));
  const speedRow = element('label', {}, 'Speed', speed);
  const captions = element('input', {type: 'checkbox', checked: true});
  const dark = element('input', {type: 'checkbox'});
  const title = element('input', {type: 'text', maxLength: 120});
  const titleRow = element('label', {className: 'text'}, 'Title', title);
  const names = element('input', {type: 'text', maxLength: 100, spellcheck: false, autocapitalize: 'off'});
  const namesHint = element('span', {id: 'slides-names-hint', className: 'note'}, 'Type S1 for S1, S2, S3… Each name has up to three characters.');
  names.setAttribute('aria-describedby', namesHint.id);
  names.addEventListener('focus', () => names.select());
  const namesRow = element('div', {}, element('label', {className: 'text'}, 'Server names', names), namesHint);
  const kinds = element('div', {className: 'kinds', role: 'group', ariaLabel: 'Show'});
  const moments = element('fieldset', {className: 'moments', ariaLabel: 'Moments of the strip'});
  const options = element('fieldset', {}, element('label', {}, 'Figure', figure), titleRow, namesRow, first.row, last.row, speedRow,
    element('label', {}, 'Title and captions', captions), element('label', {}, 'Dark background', dark));

  const preview = element('img', {alt: 'Preview of the figure', hidden: true});
  const position = element('input', {type: 'range', min: '0', ariaLabel: 'Preview position'});
  const status = element('p', {role: 'status'});
  const progress = element('progress', {hidden: true, ariaLabel: 'Export progress'});
  const saves = {svg: button('Save SVG'), png: button('Save PNG'), video: button('Save video'), gif: button('Save GIF')};
  const close = button('Close');
  const dialog = element('dialog', {id: 'slides', ariaLabel: 'Export for slides'},
    element('h2', {}, 'Export for slides'),
    element('div', {className: 'preview'}, element('div', {}, preview), position, kinds),
    options,
    moments,
    element('div', {className: 'actions'}, status, progress, ...Object.values(saves), close));
  return {dialog, options, figure, title, titleRow, names, namesRow, kinds, moments, first,
    last, speed, speedRow, captions, dark, preview, position, status, progress, saves, close};
}
