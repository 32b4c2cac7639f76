// Exporting for slides. FFmpeg decodes the files, and their frames are compared with the dialog's preview.
import assert from 'node:assert/strict';
import {execFileSync, spawnSync} from 'node:child_process';
import {readFileSync} from 'node:fs';
import {after, test} from 'node:test';
import {kFirstLesson, stop, until, withPage} from './page.mjs';

after(stop);

const kNeedsFfmpeg = {skip: spawnSync('ffprobe', ['-version']).error && 'FFmpeg is not installed'};
const kFrameMs = 40;
const kGreyBytes = 320 * 180;

/** Returns the pictures in a file, or in `input`, as small greyscale images. */
function decode(file, input) {
  const bytes = execFileSync('ffmpeg', ['-v', 'error', '-xerror', '-i', file, '-vsync', 'passthrough', '-vf', 'scale=320:180:flags=area',
    '-pix_fmt', 'gray', '-f', 'rawvideo', '-'], {input, maxBuffer: 1 << 28});
  return Array.from({length: bytes.length / kGreyBytes}, (_, i) => bytes.subarray(i * kGreyBytes, (i + 1) * kGreyBytes));
}

function probe(file) {
  const {streams: [stream], packets, format} = JSON.parse(execFileSync('ffprobe', ['-v', 'error', '-of', 'json', '-show_entries',
    'stream=codec_name,width,height:packet=pts_time:format=duration', file]));
  return {
    stream: [stream.codec_name, stream.width, stream.height],
    startsMs: packets.map((packet) => Math.round(packet.pts_time * 1000)),
    lengthMs: Math.round(format.duration * 1000),
  };
}

const differingPixels = (a, b) => a.reduce((count, grey, i) => count + (Math.abs(grey - b[i]) > 16), 0);
const statusOf = (page) => page.getByRole('dialog').getByRole('status');

async function save(page, label) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', {name: label}).click()]);
  return {name: download.suggestedFilename(), file: await download.path()};
}

async function chooseRange(page, first, last) {
  await page.getByRole('spinbutton', {name: 'First'}).fill(`${first}`);
  await page.getByRole('spinbutton', {name: 'Last'}).fill(`${last}`);
}

/** Renders every shot through the preview. It goes backwards, so that no picture can depend on the one before. */
async function previewShots(page, width, height) {
  const pngs = await page.getByLabel('Preview position').evaluate(async (slider, size) => {
    const canvas = Object.assign(document.createElement('canvas'), size);
    const image = slider.parentElement.querySelector('img');
    const pictures = [];
    for (let shot = Number(slider.max); shot >= 0; --shot) {
      slider.value = shot;
      slider.dispatchEvent(new Event('input'));
      await image.decode();
      canvas.getContext('2d', {willReadFrequently: true}).drawImage(image, 0, 0, size.width, size.height);
      pictures.unshift(canvas.toDataURL().split(',')[1]);
    }
    return pictures;
  }, {width, height});
  return decode('-', Buffer.concat(pngs.map((png) => Buffer.from(png, 'base64'))));
}

/** Checks that picture i of `file` shows shot `shotOf[i]`, and resembles no other shot more. */
function assertPictures(file, shots, shotOf) {
  const pictures = decode(file);
  assert.equal(pictures.length, shotOf.length);
  assert.ok(shots.slice(1).filter((shot, i) => differingPixels(shot, shots[i]) > 50).length >= 2, 'the shots can be told apart');
  for (const [i, picture] of pictures.entries()) {
    const differences = shots.map((shot) => differingPixels(picture, shot));
    assert.ok(differences[shotOf[i]] <= Math.min(25, ...differences), `frame ${i} should show shot ${shotOf[i]}: ${differences}`);
  }
}

/** Saves the chosen animation in both formats. They must agree with the preview, the announced length and each other. */
async function assertAnimation(page, videoButton, videoName, codec) {
  const frames = Number(/(\d+) frames/.exec(await statusOf(page).textContent())[1]);
  const gif = await save(page, 'Save GIF');
  const {stream, startsMs: shotStartsMs, lengthMs} = probe(gif.file);
  assert.deepEqual([stream, lengthMs], [['gif', 1280, 720], frames * kFrameMs]);
  const shots = await previewShots(page, 1280, 720);
  assertPictures(gif.file, shots, [...shots.keys()]);

  const video = await save(page, videoButton);
  assert.equal(video.name, videoName);
  const startsMs = Array.from({length: frames}, (_, i) => i * kFrameMs);
  assert.deepEqual(probe(video.file), {stream: [codec, 1920, 1080], startsMs, lengthMs});
  assertPictures(video.file, await previewShots(page, 1920, 1080), startsMs.map((ms) => shotStartsMs.findLastIndex((start) => start <= ms)));
}

/** Runs in the page, so that the export cannot finish first. Stores the name of the button that it pressed in `cancelledBy`. */
function cancelAtFirstProgress(progress) {
  window.cancelledBy = null;
  new MutationObserver((_, observer) => {
    if (progress.value === 0) return;
    observer.disconnect();
    window.cancelledBy = document.activeElement.textContent;
    document.activeElement.click();
  }).observe(progress, {attributeFilter: ['value']});
}

test('a lesson is exported as MP4 and GIF after a cancelled attempt, and the lesson stays where it was', kNeedsFfmpeg, async () => {
  await withPage({hash: kFirstLesson}, async (page, {press, pressAll, position, settled}) => {
    const state = async () => [await position(), page.url(), await page.evaluate(() => JSON.stringify(localStorage))];
    await press('Export a figure');
    const before = await state();
    assert.ok(await page.evaluate(() => performance.getEntriesByType('resource').every(({name}) => !name.includes('slides-'))));
    await pressAll('Export for slides');

    let downloads = 0;
    page.on('download', () => ++downloads);
    for (const label of ['Save MP4', 'Save GIF']) {
      await page.locator('#slides progress').evaluate(cancelAtFirstProgress);
      await press(label);
      await until(() => page.evaluate(() => window.cancelledBy), 'the export is cancelled');
      assert.equal(await page.evaluate(() => window.cancelledBy), 'Cancel');
      await statusOf(page).getByText('Cancelled. Nothing was saved.').waitFor();
    }
    await chooseRange(page, 3, 3);
    await page.getByLabel('Speed').selectOption('4');
    await assertAnimation(page, 'Save MP4', 'raft-one-entry.lesson.mp4', 'h264');
    assert.equal(downloads, 2);

    await page.keyboard.press('Escape');
    await page.locator('#slides').waitFor({state: 'detached'});
    await settled();
    assert.deepEqual(await state(), before);
  });
});

test('a stretch of a run becomes WebM in a browser without H.264', kNeedsFfmpeg, async () => {
  await withPage({hash: `${kFirstLesson}?e=2&at=12`}, async (page, {pressAll}) => {
    await page.evaluate(() => {
      const isSupported = VideoEncoder.isConfigSupported;
      VideoEncoder.isConfigSupported = async (config) => (config.codec.startsWith('avc') ? {supported: false} : isSupported(config));
    });
    await pressAll('Share', 'Export for slides');
    await page.getByRole('combobox', {name: 'Figure'}).selectOption('Animation of the run');
    await chooseRange(page, 1, 5);
    await page.getByRole('combobox', {name: 'Speed'}).selectOption('8');
    await assertAnimation(page, 'Save WebM', 'raft-one-entry.run.webm', 'vp9');
  });
});

test('a video is saved as WebM, and the dialog says so, if the H.264 encoder fails', kNeedsFfmpeg, async () => {
  await withPage({hash: `${kFirstLesson}?e=2&at=12`}, async (page, {pressAll}) => {
    await page.evaluate(() => {
      const {configure} = VideoEncoder.prototype;
      // The browser reports a codec that it does not know through the error callback.
      VideoEncoder.prototype.configure = function (config) {
        configure.call(this, {...config, codec: config.codec.replace('avc1', 'none')});
      };
    });
    await pressAll('Share', 'Export for slides');
    await page.getByRole('combobox', {name: 'Figure'}).selectOption('Animation of the run');
    await chooseRange(page, 1, 2);
    await page.getByRole('combobox', {name: 'Speed'}).selectOption('8');
    const video = await save(page, 'Save MP4');
    assert.deepEqual([video.name, probe(video.file).stream], ['raft-one-entry.run.webm', ['vp9', 1920, 1080]]);
    await statusOf(page).getByText('could not encode MP4, so the video is WebM').waitFor();
  });
});

test('plots and diagrams are saved as SVG and PNG, and the dialog explains what it cannot do', async () => {
  await withPage({}, async (page, {pressAll, button}) => {
    await page.evaluate(() => { delete window.VideoEncoder; });
    await pressAll('Share', 'Export for slides');
    const figure = page.getByRole('combobox', {name: 'Figure'});
    for (const [label, id, text] of [['Latency and throughput', 'metrics', 'Commit latency'], ['Space-time diagram', 'diagram', 'Prepare']]) {
      await figure.selectOption(label);
      const svg = await save(page, 'Save SVG');
      assert.equal(svg.name, `steady-replication.${id}.svg`);
      assert.ok(readFileSync(svg.file, 'utf8').includes(`>${text}</text>`));
      const png = readFileSync((await save(page, 'Save PNG')).file);
      assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [2560, 1440]);
      if (kNeedsFfmpeg.skip) continue;
      const [picture] = decode('-', png);
      assert.ok(differingPixels(picture, Buffer.alloc(kGreyBytes, picture[0])) > kGreyBytes / 100, `${label} is not blank`);
    }
    for (const [first, last, message] of [[9, 3, /must not come after/], [-1, 3, /Choose events from 0/], [1.5, '', /Choose events from 0/]]) {
      await chooseRange(page, first, last);
      assert.match(await statusOf(page).textContent(), message);
      assert.ok(await button('Save SVG').isDisabled());
    }
    await chooseRange(page, 0, 5);
    await figure.selectOption('Animation of the run');
    assert.match(await statusOf(page).textContent(), /The limit is 5 minutes\. Video needs a browser with a WebCodecs encoder/);
    assert.deepEqual([await button('Save video').isDisabled(), await button('Save GIF').isDisabled()], [true, false]);

    await page.evaluate(readFileSync(new URL('../../../node_modules/axe-core/axe.min.js', import.meta.url), 'utf8'));
    assert.deepEqual(await page.evaluate(async () => (await window.axe.run('#slides', {preload: false})).violations.map(({id}) => id)), []);
    await page.setViewportSize({width: 390, height: 844});
    assert.ok(await page.getByRole('dialog').evaluate((dialog) => dialog.scrollWidth <= dialog.clientWidth));
  });
});
