// The elements of the "Export for slides" dialog.

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 * @param {(Node | string)[]} children
 */
function element(tag, properties, ...children) {
  const created = document.createElement(tag);
  Object.assign(created, properties).append(...children);
  return created;
}

/** Returns a number field and a slider that follow each other. */
function createBound() {
  const name = element('span', {});
  const number = element('input', {type: 'number', required: true});
  const slider = element('input', {type: 'range'});
  number.addEventListener('input', () => { slider.value = number.value; });
  slider.addEventListener('input', () => { number.value = slider.value; });
  return {
    row: element('div', {}, element('label', {}, name, number), slider),
    number,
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
  const options = element('fieldset', {}, element('label', {}, 'Figure', figure), first.row, last.row, speedRow,
    element('label', {}, 'Title and captions', captions), element('label', {}, 'Dark background', dark));

  const preview = element('img', {alt: 'Preview of the figure', hidden: true});
  const position = element('input', {type: 'range', min: '0', ariaLabel: 'Preview position'});
  const status = element('p', {role: 'status'});
  const progress = element('progress', {hidden: true, ariaLabel: 'Export progress'});
  const saves = {svg: button('Save SVG'), png: button('Save PNG'), video: button('Save video'), gif: button('Save GIF')};
  const close = button('Close');
  const dialog = element('dialog', {id: 'slides', ariaLabel: 'Export for slides'},
    element('h2', {}, 'Export for slides'),
    element('div', {className: 'preview'}, element('div', {}, preview), position),
    options,
    element('div', {className: 'actions'}, status, progress, ...Object.values(saves), close));
  return {dialog, options, figure, first, last, speed, speedRow, captions, dark, preview, position, status, progress, saves, close};
}
