// The budget for what a first visit downloads before the page can be used.
import assert from 'node:assert/strict';
import {existsSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {after, test} from 'node:test';
import {brotliCompressSync, constants, gzipSync} from 'node:zlib';
import {serve} from '../../../web/serve.mjs';
import {kSite} from '../module/native.mjs';
import {kBlankPage, kFirstLesson, stop, withPage} from './page.mjs';

after(stop);

const kBudgetBytes = 2_300_000;
// The quality of `web/run.sh --publish`. An installed site is 13% smaller, but compressing that well takes 30 times as long.
const kBrotliQuality = 5;
const kEntryPoints = ['', kFirstLesson, '#v1/exam-9-1-2'];
// The browser asks for these when it likes, and the page does not wait for them. The favicon is for the test's blank page.
const kNotAwaited = ['service-worker.js', 'manifest.webmanifest', 'favicon.ico'];

/** Returns the names of the files that the entry points request until they are at rest. */
async function startUpFiles() {
  const names = new Set();
  const server = await serve(kSite, 0, '127.0.0.1', (request, response) => {
    const name = new URL(request.url, server.address).pathname.slice(1) || 'index.html';
    if (kNotAwaited.includes(name)) return response.writeHead(404).end();
    names.add(name);
    return false;
  });
  try {
    await withPage({elsewhere: server.address, hash: kBlankPage, ready: false, faults: true, before() {}}, async (page, {ready, settled}) => {
      for (const hash of kEntryPoints) {
        await page.goto('about:blank');
        await page.goto(server.address + hash);
        await ready();
        await settled();
      }
    });
  } finally {
    await server.close();
  }
  return [...names];
}

function compressedSize(name) {
  const bytes = readFileSync(path.join(kSite, name));
  const params = {[constants.BROTLI_PARAM_QUALITY]: kBrotliQuality, [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length};
  return brotliCompressSync(bytes, {params}).length;
}

test('a first visit to the home screen, the first lesson or an exam stays within the download budget', async (t) => {
  assert.ok(existsSync(path.join(kSite, 'app.wasm.br')), 'The budget is for the published site. Set PAXOSCOPE_SITE=build/web-published.');
  const files = (await startUpFiles()).map((name) => ({name, bytes: compressedSize(name)})).sort((a, b) => b.bytes - a.bytes);
  assert.ok(files.some(({name}) => name === 'app.wasm'), 'the app is among the counted files');
  const total = files.reduce((sum, {bytes}) => sum + bytes, 0);
  const format = (bytes) => bytes.toLocaleString('en-US');
  const summary = `A first visit downloads ${format(total)} bytes at Brotli quality ${kBrotliQuality}, and the budget is ${format(kBudgetBytes)}.`;
  const gzipped = files.reduce((sum, {name}) => sum + gzipSync(readFileSync(path.join(kSite, name)), {level: 6}).length, 0);
  t.diagnostic(`| ${summary} With gzip, it downloads ${format(gzipped)}.`);
  assert.ok(total <= kBudgetBytes, [`${summary} Make these files smaller, or load them later:`,
    ...files.map(({name, bytes}) => `${format(bytes).padStart(11)}  ${name}`)].join('\n'));
});
