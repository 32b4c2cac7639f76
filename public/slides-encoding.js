// Encodes an animation frame by frame. Timestamps come from frame numbers, so the machine's speed does not matter.
import {loadSvg} from './rasterize.js';

/**
 * @typedef {object} Animation
 * @property {number[]} frames for how many frames each shot is shown
 * @property {number} frameRate
 * @property {(shot: number) => string} draw returns a shot as an SVG document
 *
 * @typedef {object} Writer
 * @property {CanvasRenderingContext2D} context
 * @property {(frames: number) => Promise<void>} add appends what is drawn in `context`
 * @property {() => Promise<Blob>} finish
 * @property {() => void} [close]
 *
 * @typedef {typeof kVideoFormats[number]} VideoFormat
 */

/** In order of preference. Slide programs play H.264, but not all of them play WebM. */
const kVideoFormats = [
  {name: 'MP4', extension: 'mp4', family: 'avc', codec: 'avc1.420028'},
  {name: 'WebM', extension: 'webm', family: 'vp9', codec: 'vp09.00.40.08'},
  {name: 'WebM', extension: 'webm', family: 'vp8', codec: 'vp8'},
];
const kVideo = {width: 1920, height: 1080, bitrate: 6_000_000};
const kGif = {width: 1280, height: 720};
const kKeyFrameSeconds = 5;
const kMaxQueuedFrames = 4;

/** Lets the browser handle input. Unlike a timer, a message is not delayed in a background tab. */
export function yieldToBrowser() {
  return new Promise((resolve) => {
    const {port1, port2} = new MessageChannel();
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(null);
  });
}

/** @returns {Promise<VideoFormat | undefined>} the best format that this browser can encode */
export async function findVideoFormat() {
  if (typeof VideoEncoder === 'undefined') return undefined;
  for (const format of kVideoFormats) {
    const support = await VideoEncoder.isConfigSupported({...kVideo, codec: format.codec}).catch(() => undefined);
    if (support?.supported) return format;
  }
  return undefined;
}

/** @param {{width: number, height: number}} size */
function createContext({width, height}) {
  const context = Object.assign(document.createElement('canvas'), {width, height}).getContext('2d', {willReadFrequently: true});
  if (!context) throw new Error('The browser could not create a canvas.');
  return context;
}

/** The build makes this module (web/cmake/Encoders.cmake). */
const loadLibraries = () => import(new URL('slides-libraries.js', import.meta.url).href);

/**
 * @param {VideoFormat} format
 * @param {number} frameRate
 * @param {AbortSignal} signal
 * @returns {Promise<Writer>}
 */
async function createVideoWriter(format, frameRate, signal) {
  const {BufferTarget, EncodedPacket, EncodedVideoPacketSource, Mp4OutputFormat, Output, WebMOutputFormat} = await loadLibraries();
  const container = format.extension === 'mp4' ? new Mp4OutputFormat({fastStart: 'in-memory'}) : new WebMOutputFormat();
  const output = new Output({format: container, target: new BufferTarget()});
  const track = new EncodedVideoPacketSource(format.family);
  output.addVideoTrack(track, {frameRate});
  await output.start();

  let submitted = 0;
  let encoded = 0;
  let written = Promise.resolve();
  let resume = () => {};
  /** @type {Error | undefined} */
  let failure;
  const fail = (/** @type {Error} */ error) => {
    failure ??= error;
    resume();
  };
  const encoder = new VideoEncoder({
    output(chunk, metadata) {
      ++encoded;
      written = written.then(() => track.add(EncodedPacket.fromEncodedChunk(chunk), metadata)).catch(fail);
    },
    error: fail,
  });
  encoder.ondequeue = () => resume();
  signal.addEventListener('abort', () => fail(signal.reason));
  encoder.configure({...kVideo, codec: format.codec, framerate: frameRate, latencyMode: 'quality'});

  const context = createContext(kVideo);
  const duration = 1_000_000 / frameRate;
  return {
    context,
    // A pause repeats its frame, because some players and editors mishandle a variable frame rate.
    async add(frames) {
      for (const end = submitted + frames; submitted < end; ++submitted) {
        while (!failure && encoder.encodeQueueSize > kMaxQueuedFrames) await new Promise((resolve) => { resume = () => resolve(null); });
        if (failure) throw failure;
        const frame = new VideoFrame(context.canvas, {timestamp: submitted * duration, duration, alpha: 'discard'});
        encoder.encode(frame, {keyFrame: submitted % (kKeyFrameSeconds * frameRate) === 0});
        frame.close();
      }
    },
    async finish() {
      await encoder.flush();
      await written;
      if (failure) throw failure;
      if (encoded !== submitted) throw new Error("The browser's video encoder dropped frames. Save a GIF, or use another browser.");
      await output.finalize();
      return new Blob([output.target.buffer], {type: `video/${format.extension}`});
    },
    close() {
      if (encoder.state !== 'closed') encoder.close();
    },
  };
}

/**
 * @param {number} frameRate
 * @returns {Promise<Writer>}
 */
async function createGifWriter(frameRate) {
  const {GIFEncoder, applyPalette, quantize} = await loadLibraries();
  const kTransparent = 255;
  const kKeepPreviousImage = 1;
  const {width, height} = kGif;
  const gif = GIFEncoder();
  const context = createContext(kGif);
  const positions = new Uint32Array(width * height);
  let previous = new Uint32Array(width * height);
  return {
    context,
    // Unchanged pixels are transparent, which keeps the file small and leaves the palette to what has changed.
    async add(frames) {
      const pixels = new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
      let count = 1;  // The first pixel is always written. It has the background's colour.
      for (let i = 1; i < pixels.length; ++i) if (pixels[i] !== previous[i]) positions[count++] = i;
      previous = pixels;
      const changed = new Uint8Array(positions.subarray(0, count).map((i) => pixels[i]).buffer);
      // The background keeps its exact colour, or moving messages would leave trails on it.
      const palette = [[...changed.subarray(0, 3)], ...quantize(changed, kTransparent - 1)];
      const colours = applyPalette(changed, palette);
      const image = new Uint8Array(pixels.length).fill(kTransparent);
      for (let i = 0; i < count; ++i) image[positions[i]] = colours[i];
      while (palette.length <= kTransparent) palette.push(palette[0]);
      gif.writeFrame(image, width, height,
        {palette, delay: frames * 1000 / frameRate, transparent: true, transparentIndex: kTransparent, dispose: kKeepPreviousImage});
    },
    async finish() {
      gif.finish();
      return new Blob([gif.bytes()], {type: 'image/gif'});
    },
  };
}

/**
 * Returns the animation as a file. Rejects soon after `signal` is aborted.
 * @param {Animation} animation
 * @param {VideoFormat | 'gif'} format
 * @param {AbortSignal} signal
 * @param {(frames: number) => void} onProgress receives the number of finished frames
 */
export async function encodeAnimation(animation, format, signal, onProgress) {
  const writer = await (format === 'gif' ? createGifWriter(animation.frameRate) : createVideoWriter(format, animation.frameRate, signal));
  const {width, height} = writer.context.canvas;
  try {
    let finished = 0;
    for (const [shot, frames] of animation.frames.entries()) {
      signal.throwIfAborted();
      writer.context.drawImage(await loadSvg(animation.draw(shot), width, height), 0, 0);
      await writer.add(frames);
      signal.throwIfAborted();
      onProgress(finished += frames);
      await yieldToBrowser();
    }
    return await writer.finish();
  } finally {
    writer.close?.();
  }
}
