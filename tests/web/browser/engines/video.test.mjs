// A video that Firefox's own encoder writes, which FFmpeg must decode without a complaint.
import assert from 'node:assert/strict';
import {spawnSync} from 'node:child_process';
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {test} from 'node:test';
import {serve} from '../../../../web/serve.mjs';
import {kSite} from '../../module/native.mjs';
import {kFirstLesson, until} from '../page.mjs';
import {startFirefox} from './firefox.mjs';

const kFrameMs = 40;
const kFramesPerKeyFrame = 125;

/** Runs in the page. Chooses the first two steps, and keeps the file in `window.saved`, because BiDi reports no downloads. */
function prepareExport() {
  const {createObjectURL} = URL;
  let file;
  URL.createObjectURL = (blob) => createObjectURL(file = blob);
  HTMLAnchorElement.prototype.click = function () {
    const reader = new FileReader();
    reader.onload = () => { window.saved = {name: this.download, base64: reader.result.split(',')[1]}; };
    reader.readAsDataURL(file);
  };
  const [first, last] = document.querySelectorAll('#slides input[type=number]');
  const speed = document.querySelectorAll('#slides select')[1];
  [first.value, last.value, speed.value] = [1, 2, 2];
  speed.dispatchEvent(new Event('input', {bubbles: true}));
}

test('a lesson is exported as a video in Firefox', async (t) => {
  const server = await serve(kSite);
  t.after(() => server.close());
  const directory = mkdtempSync(path.join(tmpdir(), 'paxoscope-'));
  t.after(() => rmSync(directory, {recursive: true}));
  const browser = await startFirefox();
  t.after(() => browser.close());

  const status = () => browser.evaluate("return document.querySelector('#slides [role=status]')?.textContent ?? ''");
  const plannedFrames = () => until(async () => Number(/(\d+) frames/.exec(await status())?.[1]), 'the animation is planned');
  await browser.open(server.address + kFirstLesson);
  for (const label of ['Export a figure', 'Export for slides']) {
    await until(() => browser.evaluate(`const button = document.querySelector('[aria-label="${label}"]'); button?.click(); return Boolean(button)`), label);
  }
  await plannedFrames();
  await browser.evaluate(`(${prepareExport})()`);
  const frames = await plannedFrames();
  assert.ok(frames > kFramesPerKeyFrame, 'the video has a second key frame');
  await browser.evaluate("[...document.querySelectorAll('#slides button')].find((button) => /MP4|WebM/.test(button.textContent)).click()");
  await until(async () => /Saved|failed/.test(await status()), 'the export ends');
  assert.match(await status(), /Saved as/);

  const {name, base64} = await until(() => browser.evaluate('return window.saved'), 'the file is read');
  const file = path.join(directory, name);
  writeFileSync(file, Buffer.from(base64, 'base64'));
  const probe = spawnSync('ffprobe', ['-v', 'warning', '-of', 'json', '-show_entries', 'stream=codec_name,width,height:frame=pts_time', file],
    {encoding: 'utf8'});
  assert.equal(probe.stderr, '');
  const {streams: [stream], frames: decoded} = JSON.parse(probe.stdout);
  t.diagnostic(`| ${name}: ${decoded.length} frames of ${stream.codec_name}`);
  assert.deepEqual([path.extname(name), stream.width, stream.height], [stream.codec_name === 'h264' ? '.mp4' : '.webm', 1920, 1080]);
  assert.deepEqual(decoded.map((frame) => Math.round(frame.pts_time * 1000)), Array.from({length: frames}, (_, i) => i * kFrameMs));
});
