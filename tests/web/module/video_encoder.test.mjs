// The video export with a scripted WebCodecs encoder that has the faults of real ones.
import assert from 'node:assert/strict';
import path from 'node:path';
import {test} from 'node:test';
import {pathToFileURL} from 'node:url';
import {kSite} from './native.mjs';

const {encodeAnimation, findVideoFormat} = await import(pathToFileURL(path.join(kSite, 'slides-encoding.js')).href);

const kSps = [0x67, 0x42, 0xc0, 0x28, 0xda, 0x01, 0xe0, 0x08, 0x9f, 0x95];
const kPps = [0x68, 0xce, 0x3c, 0x80];
const kOtherPps = [0x68, 0x53, 0x8f, 0x20];
const kSlice = [0x65, 0x88, 0x84];
const kFrames = 4;

const recordOf = (sps, pps, flags = [0xff, 0xe1]) =>
  Uint8Array.from([1, ...kSps.slice(1, 4), ...flags, 0, sps.length, ...sps, 1, 0, pps.length, ...pps]);
const lengthPrefixed = (...units) => units.flatMap((unit) => [0, 0, 0, unit.length, ...unit]);
const annexB = (...units) => units.flatMap((unit) => [0, 0, 0, 1, ...unit]);
const doubled = (unit) => [unit[0], ...unit];
const refuse = () => {
  throw new Error('Not supported');
};

globalThis.Image = class {
  set src(_) {
    queueMicrotask(() => this.onload());
  }
};
globalThis.document = {
  createElement: () => ({
    getContext() {
      return {canvas: this, drawImage() {}};
    },
  }),
};
globalThis.VideoFrame = class {
  constructor(_, {timestamp}) {
    this.timestamp = timestamp;
  }
  close() {}
};
globalThis.EncodedVideoChunk = class {
  constructor(fields) {
    Object.assign(this, fields, {byteLength: fields.data.length});
  }
  copyTo(target) {
    target.set(this.data);
  }
};

/**
 * Installs an encoder that has `fault` with the codecs that match `faulty`, and returns the list of its instances. A fault may have
 * `configure` and `flush`, which replace those methods, and `output`, which returns what differs for a frame, or null to drop it.
 */
function installEncoder(fault, faulty) {
  const encoders = [];
  globalThis.VideoEncoder = class {
    static isConfigSupported = async () => ({supported: true});
    encodeQueueSize = 0;
    frames = 0;
    constructor(callbacks) {
      Object.assign(this, callbacks);
      encoders.push(this);
    }
    configure({codec}) {
      Object.assign(this, {codec, fault: faulty.test(codec) ? fault : {}});
      this.fault.configure?.(this);
    }
    encode({timestamp}, {keyFrame}) {
      const changes = this.fault.output?.(this.frames++, timestamp);
      if (changes === null) return;
      const {description, ...chunk} = {type: keyFrame ? 'key' : 'delta', timestamp, duration: 40_000, data: lengthPrefixed(kSlice),
        description: this.codec.startsWith('avc') ? recordOf(kSps, kPps) : undefined, ...changes};
      const decoderConfig = {codec: this.codec, codedWidth: 1920, codedHeight: 1080, description};
      queueMicrotask(() => this.output(new EncodedVideoChunk(chunk), chunk.type === 'key' ? {decoderConfig} : {}));
    }
    async flush() {
      await this.fault.flush?.();
    }
    close() {
      this.state = 'closed';
    }
  };
  return encoders;
}

async function exportVideo(fault, {faulty = /^avc/, signal = new AbortController().signal, draw = () => '<svg />'} = {}) {
  const encoders = installEncoder(fault, faulty);
  const file = await encodeAnimation({frames: [1, kFrames - 1], frameRate: 25, draw}, await findVideoFormat(), signal, () => {});
  assert.ok(encoders.every(({state}) => state === 'closed'));
  return {type: file.type, bytes: Buffer.from(await file.arrayBuffer()), codecs: encoders.map(({codec}) => codec.slice(0, 4))};
}

/** Returns an MP4 file's bytes after the headers that hold its creation time. */
const withoutDates = ({bytes}) => bytes.subarray(bytes.indexOf('hdlr')).toString('hex');

for (const [name, output] of Object.entries({
  'doubles the header bytes of the parameter sets': () => ({description: recordOf(doubled(kSps), doubled(kPps))}),
  'doubles the header byte of the SPS alone': () => ({description: recordOf(doubled(kSps), kPps).buffer}),
  'leaves the reserved bits unset': () => ({description: recordOf(kSps, kPps, [3, 1])}),
  'shifts every timestamp by a frame': (_, timestamp) => ({timestamp: timestamp + 40_000}),
  'gives no durations': () => ({duration: null}),
})) {
  test(`an encoder that ${name} gives the same MP4 as a correct one`, async () => {
    const correct = await exportVideo({});
    assert.ok(correct.bytes.includes(Buffer.from([...Buffer.from('avcC'), ...recordOf(kSps, kPps)])));
    assert.equal(withoutDates(await exportVideo({output})), withoutDates(correct));
  });
}

test('Annex B output, and new parameter sets that the frame contains, are saved as MP4', async () => {
  for (const output of [
    () => ({description: undefined, data: annexB(kSps, kPps, kSlice)}),
    (frame) => (frame === 2 ? {type: 'key', description: recordOf(kSps, kOtherPps), data: lengthPrefixed(kSps, kOtherPps, kSlice)} : {}),
  ]) assert.equal((await exportVideo({output})).type, 'video/mp4');
});

for (const [name, fault] of Object.entries({
  'reports an error once it is configured': {configure: (encoder) => queueMicrotask(() => encoder.error(new Error('Not supported')))},
  'throws when it is configured': {configure: refuse},
  'throws in the middle': {output: (frame) => (frame === 2 ? refuse() : {})},
  'fails to flush': {flush: refuse},
  'returns nothing': {output: () => null},
  'drops a frame': {output: (frame) => (frame === 2 ? null : {})},
  'returns an empty frame': {output: (frame) => (frame === 2 ? {data: []} : {})},
  'gives all frames one timestamp': {output: () => ({timestamp: 0})},
  'stretches the timestamps': {output: (_, timestamp) => ({timestamp: 2 * timestamp})},
  'does not begin with a key frame': {output: () => ({type: 'delta'})},
  'returns no parameter sets': {output: () => ({description: undefined})},
  'truncates the parameter sets': {output: () => ({description: recordOf(kSps, kPps).subarray(0, -1)})},
  'swaps the parameter sets': {output: () => ({description: recordOf(kPps, kSps)})},
  'doubles the header byte of the PPS alone': {output: () => ({description: recordOf(kSps, doubled(kPps))})},
  'returns Annex B although it has a description': {output: () => ({data: annexB(kSlice)})},
  'changes the parameter sets in the middle': {output: (frame) => (frame === 2 ? {type: 'key', description: recordOf(kSps, kOtherPps)} : {})},
})) {
  test(`VP9 replaces an H.264 encoder that ${name}`, async () => {
    const {type, bytes, codecs} = await exportVideo(fault);
    assert.deepEqual([type, codecs, bytes.includes('V_VP9')], ['video/webm', ['avc1', 'vp09'], true]);
  });
}

test('VP8 is the last resort, after which the error says what to do', async () => {
  assert.ok((await exportVideo({configure: refuse}, {faulty: /^(avc|vp09)/})).bytes.includes('V_VP8'));
  await assert.rejects(exportVideo({configure: refuse}, {faulty: /./}), /failed with every format\. Not supported\. Save a GIF/);
});

test('cancelling ends an export whose encoder hangs, and starts no other encoder', async () => {
  const controller = new AbortController();
  let flushes = 0;
  const flush = () => new Promise(() => {
    ++flushes;
    setImmediate(() => controller.abort());
  });
  await assert.rejects(exportVideo({flush}, {faulty: /./, signal: controller.signal}), {name: 'AbortError'});
  assert.equal(flushes, 1);
});

test('a picture that cannot be drawn is not blamed on the encoder', async () => {
  await assert.rejects(exportVideo({}, {draw: refuse}), {message: 'Not supported'});
});
