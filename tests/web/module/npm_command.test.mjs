// `npx paxoscope` with traces and histories, in a copy of the package with a stand-in for the site.
import assert from 'node:assert/strict';
import {execFileSync, spawn, spawnSync} from 'node:child_process';
import {once} from 'node:events';
import {cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync} from 'node:fs';
import http from 'node:http';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {after, test} from 'node:test';

import {sharePerFile} from '../../../public/files.js';

const directory = mkdtempSync(path.join(tmpdir(), 'paxoscope-npm-'));
after(() => rmSync(directory, {recursive: true}));
for (const file of ['package.json', 'web/link.js', 'web/serve.mjs', 'web/npm']) {
  cpSync(new URL(`../../../${file}`, import.meta.url), path.join(directory, file), {recursive: true});
}
mkdirSync(path.join(directory, 'build/npm'), {recursive: true});
const kFiles = {
  'build/npm/index.html': '',
  'one.jsonl': '{"trace":1,"server":1}\n',
  'two.jsonl': '{"trace":1,"server":2}\n',
  'history.txt': '0 :invoke :write 1\n'.repeat(20_000),
};
for (const [name, text] of Object.entries(kFiles)) writeFileSync(path.join(directory, name), text);
const kCommand = ['web/npm/paxoscope.mjs', '--port', '0'];

async function whileServing(files, body, browser = '') {
  const words = [...kCommand, ...files, ...browser ? [] : ['--no-browser']];
  const server = spawn(process.execPath, words, {cwd: directory, env: {...process.env, BROWSER: browser}});
  const ended = once(server, 'exit');
  try {
    const [line] = await Promise.race([once(server.stdout, 'data'), once(server.stderr, 'data')]);
    assert.match(String(line), /running at \S+#opened /);
    await body(/http:\S+/.exec(line)[0]);
  } finally {
    server.kill();
    await ended;
  }
}

/** Returns the URL of `name` with the token of the printed `url`. */
const served = (name, url) => new URL(name + new URL(url).search, url);

test('npx paxoscope serves a history, a trace or several traces to the page', async () => {
  for (const files of [['history.txt'], ['one.jsonl'], ['one.jsonl', 'two.jsonl']]) {
    await whileServing(files.map((file) => `./${file}`), async (url) => {
      assert.deepEqual(await (await fetch(served('opened', url))).json(), files);
      for (const [i, file] of files.entries()) assert.equal(await (await fetch(served(`opened/${i}`, url))).text(), kFiles[file]);
      assert.equal((await fetch(served(`opened/${files.length}`, url))).status, 404);
    });
  }
});

test('npx paxoscope keeps the files from other sites and other users', () => whileServing(['one.jsonl'], async (url) => {
  for (const name of ['opened', 'opened/0', `opened/0?token=${'0'.repeat(32)}`]) {
    assert.equal((await fetch(new URL(name, url))).status, 403, name);
  }
  const file = served('opened/0', url);
  assert.equal((await fetch(file)).headers.get('access-control-allow-origin'), null);
  const [response] = await once(http.get(file, {headers: {host: 'other.test'}}), 'response');
  assert.equal(response.resume().statusCode, 403);
}));

test('npx paxoscope starts the browser on a private file that redirects, and removes it', async () => {
  const [browser, pipe] = ['browser', 'received'].map((name) => path.join(directory, name));
  writeFileSync(browser, '#!/bin/sh\nprintf %s "$1" >received\n', {mode: 0o755});
  execFileSync('mkfifo', [pipe]);
  let received = '';
  await whileServing(['one.jsonl'], (url) => {
    received = execFileSync('cat', [pipe], {encoding: 'utf8', timeout: 60_000});
    assert.equal(statSync(received).mode & 0o777, 0o600);
    assert.ok(readFileSync(received, 'utf8').includes(`"0;url=${url}"`));
  }, browser);
  assert.ok(!existsSync(path.dirname(received)));
});

test('npx paxoscope names a missing file', () => {
  const result = spawnSync(process.execPath, [...kCommand, 'one.jsonl', 'three.jsonl'], {cwd: directory, encoding: 'utf8'});
  assert.equal(result.status, 2);
  assert.match(result.stderr, /no file named 'three.jsonl'/);
});

test('the page gives long files the room that short ones leave', () => {
  const mebibyte = 2 ** 20;
  assert.equal(sharePerFile([1024, 56, 1024].map((size) => size * mebibyte)), 100 * mebibyte);
  assert.ok(sharePerFile([200 * mebibyte, 1]) >= 200 * mebibyte);
});
