// Draws the characters that the app's own fonts lack, such as Chinese and emoji, with the system's fonts.

// In the order of ui::Font: regular, semibold, mono.
const kFaces = [[400, 'system-ui, sans-serif'], [600, 'system-ui, sans-serif'], [500, 'ui-monospace, monospace']];
// A few characters are many times wider than the font size. They are cropped.
const kMaxEms = 4;

/**
 * Returns whether the app's whole fonts may have a character: Latin Extended, Greek and Cyrillic.
 * @param {number} codePoint
 */
export const isEuropeanLetter = (codePoint) => (codePoint >= 0x100 && codePoint <= 0x491) || codePoint === 0x1E9E;

/** @param {number} advance */
export const blankGlyph = (advance) => ({advance, left: 0, top: 0, width: 0, height: 0, pixels: new Uint8ClampedArray()});

/** @type {CanvasRenderingContext2D | null} */
let context = null;

/**
 * Draws one character in white, or in its own colours if it has any. The result matches ui::GlyphImage.
 * @param {number} codePoint
 * @param {number} face an index into ui::Font
 * @param {number} em the font size in device pixels
 * @returns {{advance: number, left: number, top: number, width: number, height: number, pixels: Uint8ClampedArray}}
 */
export function drawGlyph(codePoint, face, em) {
  context ??= document.createElement('canvas').getContext('2d', {willReadFrequently: true});
  if (!context) return blankGlyph(em);
  const side = Math.ceil(kMaxEms * em);
  if (context.canvas.height < side || context.canvas.width < side) context.canvas.width = context.canvas.height = side;
  const [weight, families] = kFaces[face];
  context.font = `${weight} ${em}px ${families}`;
  context.fillStyle = '#ffffff';

  const character = String.fromCodePoint(codePoint);
  const box = context.measureText(character);
  // A margin of one pixel holds the smoothed edges.
  const left = Math.floor(-box.actualBoundingBoxLeft) - 1;
  const top = Math.ceil(box.actualBoundingBoxAscent) + 1;
  const fit = (/** @type {number} */ length) => Math.min(Math.max(length, 1), side);
  const width = fit(Math.ceil(box.actualBoundingBoxRight) + 1 - left);
  const height = fit(top + Math.ceil(box.actualBoundingBoxDescent) + 1);
  context.clearRect(0, 0, width, height);
  context.fillText(character, -left, top);
  return {advance: Math.round(box.width), left, top, width, height, pixels: context.getImageData(0, 0, width, height).data};
}
