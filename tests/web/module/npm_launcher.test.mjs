// The npm package's command starts the native program, here in a copy of the package beside a stand-in for the optional one.
import assert from 'node:assert/strict';
import {execFileSync, spawn, spawnSync} from 'node:child_process';
import {once} from 'node:events';
import {cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {after, test} from 'node:test';
import {fileURLToPath} from 'node:url';

import {kManifest, kNativeSubcommands} from '../../../web/npm/native.mjs';

const source = (file) => fileURLToPath(new URL(`../../../${file}`, import.meta.url));
const kProgram = source('build/native/paxoscope');
const kOptional = `paxoscope-${process.platform}-${process.arch}`;
const scratch = mkdtempSync(path.join(tmpdir(), 'paxoscope-launcher-'));
after(() => rmSync(scratch, {recursive: true}));

/** Returns the launcher of a new installation. `version` is that of the optional package, or null for none; `script` replaces its program. */
function install({version = kManifest.version, listed = {[kOptional]: kManifest.version}, script} = {}) {
  const modules = path.join(mkdtempSync(path.join(scratch, 'a prefix ')), 'node_modules');
  const main = path.join(modules, 'paxoscope');
  for (const file of ['web/link.js', 'web/serve.mjs', 'web/npm']) cpSync(source(file), path.join(main, file), {recursive: true});
  writeFileSync(path.join(main, 'package.json'), JSON.stringify({...kManifest, optionalDependencies: listed ?? undefined}));
  if (version) {
    const program = path.join(modules, kOptional, 'bin/paxoscope');
    mkdirSync(path.dirname(program), {recursive: true});
    writeFileSync(path.join(modules, kOptional, 'package.json'), JSON.stringify({version}));
    if (script) writeFileSync(program, `#!/bin/sh\n${script}\n`, {mode: 0o755});
    else symlinkSync(kProgram, program);
  }
  return path.join(main, 'web/npm/paxoscope.mjs');
}

/** The test runner names a site of its own, which the launcher would prefer. */
function run(launcher, words, input) {
  return spawnSync(process.execPath, [launcher, ...words], {input, encoding: 'utf8', env: {...process.env, PAXOSCOPE_SITE: ''}});
}

test('the launcher knows every subcommand', () => {
  const help = execFileSync(kProgram, ['--help'], {encoding: 'utf8'});
  assert.deepEqual(help.slice(help.indexOf('Subcommands:')).match(/(?<=^ {2})[a-z-]+/gm), ['open', ...kNativeSubcommands]);
  assert.equal(run(install({listed: null}), ['--help']).stdout, help);
});

test('the launcher passes on the arguments, the streams, the site and the exit code', () => {
  const launcher = install({script: 'cat; printf "%s|" "$@" "$PAXOSCOPE_SITE" >&2; exit 3'});
  const {status, stdout, stderr} = run(launcher, ['test', '--', 'a b', '--port'], 'input');
  assert.deepEqual([status, stdout], [3, 'input']);
  assert.match(stderr, /^test\|--\|a b\|--port\|.*paxoscope\/build\/npm\/\|$/);
});

test('the launcher ends by the signal that ended the program', () => {
  assert.equal(run(install({script: 'kill -s TERM $$'}), ['run']).signal, 'SIGTERM');
  assert.equal(run(install({script: 'kill -s PIPE $$'}), ['run']).status, 141);
});

test('the launcher forwards signals', async () => {
  for (const name of ['INT', 'TERM', 'HUP']) {
    const script = `trap 'exit 7' ${name}; echo ready; while sleep 0.05; do :; done`;
    const launcher = spawn(process.execPath, [install({script}), 'run']);
    await once(launcher.stdout, 'data');
    launcher.kill(`SIG${name}`);
    assert.deepEqual(await once(launcher, 'exit'), [7, null]);
  }
});

test('the program does not outlive a launcher that is killed', {timeout: 120_000}, async (context) => {
  // The shell only reports its ID. The program then waits for a history that never comes, because it holds the pipe itself.
  const fifo = path.join(scratch, 'fifo');
  execFileSync('mkfifo', [fifo]);
  const launcher = spawn(process.execPath, [install({script: `echo $$; exec '${kProgram}' "$@" <>'${fifo}'`}), 'check-history', '-']);
  let errors = '';
  launcher.stderr.on('data', (text) => errors += text);
  const id = Number(await once(launcher.stdout, 'data'));
  context.signal.onabort = () => spawnSync('kill', ['-9', String(id)]);
  launcher.kill('SIGKILL');
  await once(launcher, 'close');  // The streams stay open for as long as the program runs.
  context.signal.onabort = null;
  assert.equal(errors, '');
});

test('a missing program is explained, and the rest still works', () => {
  for (const [options, advice] of [
    [{version: null}, new RegExp(`missing, as after --omit=optional.*Install ${kOptional}@\\d.*install script`)],
    [{version: '0.0.1'}, /has version 0\.0\.1\. Install /],
    [{version: null, listed: {}}, /This release has none for /],
    [{version: null, listed: null}, /from a file or git\. Install a release's file .*\.tgz.*install script/],
  ]) {
    const launcher = install(options);
    const {status, stderr} = run(launcher, ['test', '--seeds', '1']);
    assert.equal(status, 2);
    assert.match(stderr, /^paxoscope: 'test' needs the native program\. /);
    assert.match(stderr, advice);
    assert.match(run(launcher, ['--help']).stdout, advice);
  }
});
