#!/usr/bin/env node
// The npm package's command. It serves the visualizer on loopback and opens it in a browser, like the native `paxoscope open`,
// and hands the other subcommands to the native program.
import {spawn} from 'node:child_process';
import {randomBytes, timingSafeEqual} from 'node:crypto';
import {closeSync, createReadStream, existsSync, mkdtempSync, openSync, readFileSync, readSync, rmSync, statSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {pipeline} from 'node:stream';
import {fileURLToPath} from 'node:url';
import {parseArgs} from 'node:util';

import {kMaxSourceBytes} from '../link.js';
import {serveTemporarily} from '../serve.mjs';
import {findNativeProgram, kManifest, kNativeSubcommands, runNativeProgram} from './native.mjs';

const kSite = new URL('../../build/npm/', import.meta.url);
const kDefaultPort = 8080;
const kSniffedBytes = 1024 * 1024;
// One byte more than the page reads of any file (public/files.js), so that it notices a longer one.
const kMaxServedBytes = 256 * 1024 * 1024 + 1;
const kUsage = `Usage: paxoscope [open] [SCENARIO|FILE...|LINK] [--port PORT] [--no-browser]

Serves the Paxoscope visualizer on loopback and shows a built-in scenario, a shared link, a scenario file,
a history, or the traces of one cluster.

  --port PORT    Use this port, or the next free one. Default: ${kDefaultPort}.
  --no-browser   Print the URL without starting a browser.
  --version      Print the version number and exit.

The other subcommands, such as test, run and fuzz, run the native program.`;

/**
 * Prints a line with its control characters escaped, because it may quote a user's file.
 * @param {NodeJS.WriteStream} stream
 * @param {string} text
 */
function printLine(stream, text) {
  const escape = (/** @type {string} */ character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  stream.write(`${text.replace(/[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu, escape)}\n`);
}

/**
 * Returns whether `target` is a file with a trace or a history. It decides as kind_of_file() in opened_files.cpp does.
 * @param {string} target
 */
function holdsRecordedData(target) {
  const file = existsSync(target) ? statSync(target) : undefined;
  if (!file?.isFile() || file.size === 0) return false;
  const buffer = Buffer.alloc(kSniffedBytes);
  const descriptor = openSync(target, 'r');
  const head = new TextDecoder().decode(buffer.subarray(0, readSync(descriptor, buffer)));
  closeSync(descriptor);
  // No scenario begins with a brace, whereas a trace does, whatever its name.
  if (head.trimStart().startsWith('{')) return true;
  return !target.endsWith('.toml') && !/^(title|protocols|duration)[ \t]*=/m.test(head);
}

/** @typedef {(request: import('node:http').IncomingMessage, response: import('node:http').ServerResponse) => boolean} Handler */

/** Returns a query with a secret, which keeps what this port serves from the machine's other users. */
const drawTokenQuery = () => `?token=${randomBytes(16).toString('hex')}`;

/**
 * Returns the path that a request names, and whether its query is `tokenQuery`.
 * @param {import('node:http').IncomingMessage} request
 * @param {string} tokenQuery
 */
function readTarget({url = ''}, tokenQuery) {
  const [name] = url.split('?');
  const [given, expected] = [url.slice(name.length), tokenQuery].map((query) => Buffer.from(query));
  return {name, hasToken: given.length === expected.length && timingSafeEqual(given, expected)};
}

/**
 * Returns the path of an HTML file that redirects to `url`, that only its owner can read, and that is removed at exit. Other users can
 * read the browser's command line, so this file stands in for a URL that has a token or a file's contents.
 * @param {string} url
 */
function createRedirectFile(url) {
  const directory = mkdtempSync(path.resolve(tmpdir(), 'paxoscope-'));
  const remove = () => rmSync(directory, {recursive: true, force: true});
  process.once('exit', remove);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    process.once(signal, () => {
      remove();
      process.kill(process.pid, signal === 'SIGHUP' && process.platform === 'win32' ? 'SIGTERM' : signal);
    });
  }
  const file = path.join(directory, 'open.html');
  const escaped = url.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
  writeFileSync(file, `<!doctype html><title>Paxoscope</title><meta http-equiv="refresh" content="0;url=${escaped}">\n`, {mode: 0o600});
  return file;
}

/**
 * Returns a handler for the requests of public/files.js: /opened lists the files' names, and /opened/N is one of them.
 * The page parses the files, and reports what is wrong with them.
 * @param {string[]} files
 * @param {string} tokenQuery
 * @returns {Handler}
 */
function openedFilesHandler(files, tokenQuery) {
  for (const file of files) {
    if (!existsSync(file) || !statSync(file).isFile()) {
      throw new Error(`there is no file named '${file}' (see paxoscope open --help)`);
    }
    closeSync(openSync(file, 'r'));
  }
  const headers = {'x-content-type-options': 'nosniff', 'cache-control': 'no-store', 'cross-origin-resource-policy': 'same-origin'};
  return (request, response) => {
    const {name: asked, hasToken} = readTarget(request, tokenQuery);
    const file = files.find((_, i) => asked === `/opened/${i}`);
    if (request.method !== 'GET' || (file === undefined && asked !== '/opened')) return false;
    // Another site could otherwise read the files by making its own host name resolve to loopback.
    if (!/^(127\.0\.0\.1|localhost|\[::1\])(:\d+)?$/i.test(request.headers.host ?? '')) {
      response.writeHead(403, {'content-type': 'text/plain'}).end('Use the address 127.0.0.1 or localhost.\n');
    } else if (!hasToken) {
      response.writeHead(403, {'content-type': 'text/plain'}).end('Open the URL that paxoscope open printed, with its token.\n');
    } else if (file === undefined) {
      response.writeHead(200, {...headers, 'content-type': 'application/json'});
      response.end(JSON.stringify(files.map((name) => path.basename(name))));
    } else {
      response.writeHead(200, {...headers, 'content-type': 'application/octet-stream'});
      pipeline(createReadStream(file, {end: kMaxServedBytes - 1}), response, (error) => {
        if (error?.syscall) printLine(process.stderr, `paxoscope: ${error.message}`);
      });
    }
    return true;
  };
}

/**
 * Checks a scenario id, file or link, and returns the part of the page's URL from '#' on that shows it.
 * @param {string} target
 * @returns {Promise<string>}
 */
async function fragmentOf(target) {
  /** @type {typeof import('../paxoscope.js')} */
  const engine = await import(new URL('paxoscope.js', kSite).href);
  const file = existsSync(target) ? statSync(target) : undefined;
  if (!file && target.includes('#')) {
    const fragment = target.slice(target.indexOf('#'));
    if (/[^!-~]/.test(fragment)) throw new Error('the link contains a space or another character that a URL cannot contain');
    if (fragment.startsWith('#v')) await engine.decodeLink(fragment);
    return fragment;
  }
  const {Simulation} = await engine.default();
  if (file?.isFile()) {
    if (file.size > kMaxSourceBytes) throw new Error(`${target} is longer than ${kMaxSourceBytes} bytes`);
    const bytes = readFileSync(target);
    const {protocol} = Simulation.fromScenario(bytes, {name: target}).position();
    return engine.encodeLink({source: new TextDecoder().decode(bytes), protocol});
  }
  if (!Simulation.builtin().some(({id}) => id === target)) {
    throw new Error(`there is no file or built-in scenario named '${target}' (see paxoscope open --help)`);
  }
  return engine.encodeLink({scenario: target, protocol: Simulation.fromBuiltin(target).position().protocol});
}

/** @returns {string[][]} The commands to try, in order. The URL is appended to each. */
function browserCommands() {
  const {BROWSER, DISPLAY, WAYLAND_DISPLAY, WSL_DISTRO_NAME} = process.env;
  const windows = ['rundll32.exe', 'url.dll,FileProtocolHandler'];
  if (process.platform === 'win32') return BROWSER ? [[BROWSER], windows] : [windows];
  const commands = (BROWSER ?? '').split(':').filter(Boolean).map((program) => [program]);
  if (process.platform === 'darwin') commands.push(['open']);
  if (WSL_DISTRO_NAME) commands.push(['wslview'], windows);
  // Without a display, xdg-open would start a text-mode browser.
  if (DISPLAY || WAYLAND_DISPLAY) commands.push(['xdg-open']);
  return commands;
}

/**
 * Resolves to false if no program could be started.
 * @param {string} url
 */
async function launchBrowser(url) {
  for (const [program, ...words] of browserCommands()) {
    /** @type {boolean} */
    const started = await new Promise((resolve) => {
      const child = spawn(program, [...words, url], {detached: true, stdio: 'ignore'});
      child.once('spawn', () => resolve(true)).once('error', () => resolve(false)).unref();
    }).catch(() => false);
    if (started) return true;
  }
  return false;
}

/**
 * @param {string} url
 * @param {boolean} isPrivate
 */
async function showInBrowser(url, isPrivate) {
  try {
    if (!await launchBrowser(isPrivate ? createRedirectFile(url) : url)) throw new Error('could not start a browser');
    if (isPrivate) printLine(process.stderr, 'If the browser reports a missing file, open the URL above yourself.');
  } catch (error) {
    printLine(process.stderr, `paxoscope: ${/** @type {Error} */ (error).message}; open the URL above yourself`);
  }
}

async function main() {
  const words = process.argv.slice(2);
  const {program, problem} = findNativeProgram();
  const isNative = kNativeSubcommands.includes(words[0]);
  if (program && (isNative || words[0] === '--help' || words[0] === '-h')) return runNativeProgram(program, words, fileURLToPath(kSite));
  if (isNative) throw new Error(`'${words[0]}' needs the native program. ${problem}`);

  const {values, positionals} = parseArgs({
    allowPositionals: true,
    options: {
      'port': {type: 'string'},
      'no-browser': {type: 'boolean'},
      'version': {type: 'boolean'},
      'help': {type: 'boolean', short: 'h'},
    },
  });
  if (values.help) return console.log(problem ? `${kUsage}\n${problem}` : kUsage);
  if (values.version) return console.log(`paxoscope ${kManifest.version}`);
  const targets = positionals[0] === 'open' ? positionals.slice(1) : positionals;
  const port = values.port ?? String(kDefaultPort);
  if (!/^\d+$/.test(port) || Number(port) > 65535) throw new Error('--port must be a number from 0 to 65535');
  if (!existsSync(new URL('index.html', kSite))) {
    throw new Error('the site is missing, because npm did not run this package\'s prepare script; install without --ignore-scripts');
  }

  const recorded = targets.length > 1 || targets.some(holdsRecordedData);
  const tokenQuery = drawTokenQuery();
  const intercept = recorded ? openedFilesHandler(targets, tokenQuery) : undefined;
  const location = recorded ? `${tokenQuery}#opened` : targets.length ? await fragmentOf(targets[0]) : '';
  const {address} = await serveTemporarily(fileURLToPath(kSite), Number(port), undefined, intercept);
  printLine(process.stdout, `Paxoscope is running at ${address}${location}   (press Ctrl-C to stop)`);
  if (!values['no-browser']) await showInBrowser(address + location, targets.some((target) => existsSync(target)));
}

main().catch((error) => {
  printLine(process.stderr, `paxoscope: ${error.message}`);
  process.exitCode = 2;
});
