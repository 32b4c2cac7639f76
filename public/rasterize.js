// Turns one of the app's SVG figures into a PNG.

/** Pixels per SVG unit. At this scale a figure is sharp on a slide or in print. */
const kScale = 2;

/**
 * @param {string} svg a document whose root has a viewBox but no width or height
 * @returns {Promise<Blob>}
 */
export async function rasterize(svg) {
  const [, , width, height] = (/viewBox="([^"]*)"/.exec(svg)?.[1] ?? '').split(' ').map((number) => Math.ceil(kScale * Number(number)));
  const image = new Image();
  // The page's content security policy allows data: images, but not blob: images.
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg.replace('<svg ', `<svg width="${width}" height="${height}" `))}`;
  await image.decode();
  const canvas = document.createElement('canvas');
  canvas.width = width;
  canvas.height = height;
  canvas.getContext('2d')?.drawImage(image, 0, 0);
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('The canvas could not be encoded.'))));
  });
}
