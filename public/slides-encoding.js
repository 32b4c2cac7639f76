// Encodes an animation frame by frame. Timestamps come from frame numbers, so the machine's speed does not matter.
import {loadSvg} from './rasterize.js';
import {checkAvcFrame, repairAvcRecord} from './slides-avc.js';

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
    try {
      const {port1, port2} = new MessageChannel();
      port1.onmessage = () => resolve(port1.close());
      port2.postMessage(null);
    } catch {
      setTimeout(resolve);
    }
  });
}

/** The browser's encoder failed, or returned something that cannot be saved. Another codec may work. */
class EncoderError extends Error {
  /** @param {unknown} cause */
  constructor(cause) {
    super(cause instanceof Error ? cause.message : String(cause), {cause});
  }
}

/**
 * Returns the best format that this browser claims to encode. Only encoding shows whether it does.
 * @param {VideoFormat} [failed] limits the choice to the formats after this one
 * @returns {Promise<VideoFormat | undefined>}
 */
export async function findVideoFormat(failed) {
  if (typeof VideoEncoder === 'undefined') return undefined;
  for (const format of kVideoFormats.slice(kVideoFormats.findIndex(({codec}) => codec === failed?.codec) + 1)) {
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

/** @param {AllowSharedBufferSource} source */
const toBytes = (source) => (ArrayBuffer.isView(source) ? new Uint8Array(source.buffer, source.byteOffset, source.byteLength) : new Uint8Array(source));

/** Checks an encoder's output, chunk by chunk, and corrects what is known to be harmless. */
class ChunkChecker {
  /** The numbers of the frames that have arrived. @type {Set<number>} */
  frames = new Set();
  /** @type {number | undefined} */
  firstTimestamp;
  /** H.264's configuration, as the file stores it. @type {Uint8Array | undefined} */
  avcRecord;

  /**
   * @param {VideoFormat} format
   * @param {number} frameRate
   */
  constructor(format, frameRate) {
    this.format = format;
    this.frameRate = frameRate;
  }

  /**
   * Returns what the file is to store for `chunk`, or throws.
   * @param {EncodedVideoChunk} chunk
   * @param {VideoDecoderConfig} [config]
   */
  check(chunk, config) {
    const data = new Uint8Array(chunk.byteLength);
    chunk.copyTo(data);
    if (data.length === 0) throw new Error('It returned an empty frame.');
    // VP8 and VP9 have no description. H.264 without one is an Annex B stream, which the MP4 writer checks and converts.
    const description = this.format.family === 'avc' && config?.description ? repairAvcRecord(toBytes(config.description)) : undefined;
    if (this.frames.size === 0) this.avcRecord = description;
    if (this.avcRecord) checkAvcFrame(data, this.avcRecord, description);

    // Some of Firefox's encoders shift every timestamp by one frame.
    this.firstTimestamp ??= chunk.timestamp;
    const frame = Math.round((chunk.timestamp - this.firstTimestamp) * this.frameRate / 1_000_000);
    if (this.frames.has(frame)) throw new Error('It returned a frame twice.');
    this.frames.add(frame);
    return {data, seconds: frame / this.frameRate, decoderConfig: config && {...config, description}};
  }

  /** Throws unless exactly the first `count` frames have arrived. @param {number} count */
  checkComplete(count) {
    if (this.frames.size !== count) throw new Error(`It returned ${this.frames.size} of ${count} frames.`);
    if (![...this.frames].every((frame) => frame >= 0 && frame < count)) throw new Error('It returned wrong timestamps.');
  }
}

/**
 * The writer rejects with an EncoderError if the encoder is at fault.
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
  const context = createContext(kVideo);

  let submitted = 0;
  let written = Promise.resolve();
  let resume = () => {};
  /** @type {EncoderError | undefined} */
  let failure;
  const fail = (/** @type {unknown} */ error) => {
    failure ??= new EncoderError(error);
    resume();
  };
  /** Waits until `isDone()`, unless the encoder fails or the user cancels. */
  const waitUntil = async (/** @type {() => boolean} */ isDone) => {
    while (!failure && !signal.aborted && !isDone()) await new Promise((resolve) => { resume = () => resolve(null); });
    signal.throwIfAborted();
    if (failure) throw failure;
  };
  const attempt = (/** @type {() => void} */ call) => {
    try {
      call();
    } catch (error) {
      fail(error);
    }
  };

  const checker = new ChunkChecker(format, frameRate);
  const encoder = new VideoEncoder({
    output: (chunk, metadata) => attempt(() => {
      const {data, seconds, decoderConfig} = checker.check(chunk, metadata?.decoderConfig);
      const packet = new EncodedPacket(data, chunk.type, seconds, 1 / frameRate);
      written = written.then(() => track.add(packet, {decoderConfig})).catch(fail);
    }),
    error: fail,
  });
  encoder.ondequeue = () => resume();
  signal.addEventListener('abort', () => resume());
  attempt(() => encoder.configure({...kVideo, codec: format.codec, framerate: frameRate, latencyMode: 'quality'}));

  async function finalize() {
    await encoder.flush();
    await written;
    checker.checkComplete(submitted);
    await output.finalize();
  }

  const duration = 1_000_000 / frameRate;
  return {
    context,
    // A pause repeats its frame, because some players and editors mishandle a variable frame rate.
    async add(frames) {
      for (const end = submitted + frames; submitted < end; ++submitted) {
        await waitUntil(() => encoder.encodeQueueSize <= kMaxQueuedFrames);
        const frame = new VideoFrame(context.canvas, {timestamp: submitted * duration, duration, alpha: 'discard'});
        attempt(() => encoder.encode(frame, {keyFrame: submitted % (kKeyFrameSeconds * frameRate) === 0}));
        frame.close();
      }
    },
    async finish() {
      let finalized = false;
      finalize().then(() => {
        finalized = true;
        resume();
      }, fail);
      await waitUntil(() => finalized);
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
 * @param {Animation} animation
 * @param {Writer} writer
 * @param {AbortSignal} signal
 * @param {(frames: number) => void} onProgress
 */
async function writeAnimation(animation, writer, signal, onProgress) {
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

/**
 * Returns the animation as a file. If the browser's encoder fails with a video format, this starts again with the next one, so the
 * file's type may differ from `format`. Rejects soon after `signal` is aborted.
 * @param {Animation} animation
 * @param {VideoFormat | 'gif'} format
 * @param {AbortSignal} signal
 * @param {(frames: number) => void} onProgress receives the number of finished frames
 * @returns {Promise<Blob>}
 */
export async function encodeAnimation(animation, format, signal, onProgress) {
  const writer = await (format === 'gif' ? createGifWriter(animation.frameRate) : createVideoWriter(format, animation.frameRate, signal));
  try {
    return await writeAnimation(animation, writer, signal, onProgress);
  } catch (error) {
    if (format === 'gif' || !(error instanceof EncoderError)) throw error;
    const next = await findVideoFormat(format);
    if (next) return encodeAnimation(animation, next, signal, onProgress);
    throw new Error(`The browser's video encoder failed with every format. ${error.message.replace(/\.?$/, '.')} Save a GIF, or use another browser.`,
      {cause: error});
  }
}
