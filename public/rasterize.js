// Turns the app's SVG figures, whose root has a viewBox but no width or height, into pixels.

/** Pixels per SVG unit. At this scale a figure is sharp on a slide or in print. */
const kScale = 2;

/** @type {(svg: string, width: number, height: number) => string} */
export const withSize = (svg, width, height) => svg.replace('<svg ', `<svg width="${width}" height="${height}" `);

/** Returns the width and the height of the viewBox. @param {string} svg */
export const viewSize = (svg) => (/viewBox="([^"]*)"/.exec(svg)?.[1] ?? '').split(' ').slice(2).map(Number);

/**
 * The page's content security policy allows data: images, but not blob: images.
 * @param {string} svg
 */
export const svgAddress = (svg) => `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;

/** @type {(svg: string, width: number, height: number) => Promise<HTMLImageElement>} */
export const loadSvg = (svg, width, height) => new Promise((resolve, reject) => {
  const image = new Image();
  image.onload = () => resolve(image);
  image.onerror = () => reject(new Error('The browser could not draw the figure.'));
  image.src = svgAddress(withSize(svg, width, height));
});

/**
 * @param {string} svg
 * @param {number} [width] of the PNG in pixels
 * @returns {Promise<Blob>}
 */
export async function rasterize(svg, width) {
  const [viewWidth, viewHeight] = viewSize(svg);
  const canvas = document.createElement('canvas');
  canvas.width = width ?? Math.ceil(kScale * viewWidth);
  canvas.height = Math.ceil(width ? width * viewHeight / viewWidth : kScale * viewHeight);
  canvas.getContext('2d')?.drawImage(await loadSvg(svg, canvas.width, canvas.height), 0, 0);
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('The canvas could not be encoded.'))));
  });
}
