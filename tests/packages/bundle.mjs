// Bundles a program that imports 'paxoscope', and checks in headless Chromium that it simulates a scenario as Node does.
// Usage: node bundle.mjs CASE, in the project that bundlers.sh installs.
import assert from 'node:assert/strict';
import {mkdirSync, readdirSync, rmSync, writeFileSync} from 'node:fs';
import {createRequire} from 'node:module';
import path from 'node:path';
import {pathToFileURL} from 'node:url';
import {promisify} from 'node:util';

import {serve} from '../../web/serve.mjs';
import {start, stop, until} from '../web/browser/page.mjs';

/** @typedef {{address: string, close: () => Promise<unknown>}} Server */
/**
 * @typedef {object} Case
 * @property {() => Promise<Server>} start Bundles src/index.js, and serves a page that loads it.
 * @property {string} [entry] The module that the program imports, if not 'paxoscope'.
 * @property {boolean} [passesUrl] The program imports the URL of engine.wasm, and passes it as the option `wasm`.
 * @property {boolean} [separateEngine] dist/ must hold the engine once, as a file of its own.
 * @property {RegExp} [error] The error that the program must get.
 */

const kHost = '127.0.0.1';
/** @param {string} name A package that is installed in the project. */
const load = (name) => import(pathToFileURL(createRequire(path.resolve('package.json')).resolve(name)).href);

/**
 * @param {string} directory
 * @param {string} attributes of the script element
 */
function writePage(directory, attributes) {
  mkdirSync(directory, {recursive: true});
  writeFileSync(path.join(directory, 'index.html'), `<!doctype html><link rel="icon" href="data:,"><script ${attributes}></script>`);
}

/** @returns {Promise<Server>} */
async function webpackDev() {
  const [{default: webpack}, {default: DevServer}] = await Promise.all([load('webpack'), load('webpack-dev-server')]);
  writePage('public', 'src="main.js"');
  const server = new DevServer({host: kHost, port: 0}, webpack({mode: 'development', stats: 'errors-warnings'}));
  await server.start();
  return {address: `http://${kHost}:${server.server.address().port}/`, close: () => server.stop()};
}

async function webpackBuild() {
  const {default: webpack} = await load('webpack');
  const {errors, warnings} = (await promisify(webpack)({mode: 'production'})).toJson();
  assert.deepEqual([...errors, ...warnings].map(({message}) => message).filter((text) => !/size limit|performance/.test(text)), []);
  writePage('dist', 'src="main.js"');
  return serve('dist');
}

const kEsbuildOptions = {entryPoints: ['src/index.js'], bundle: true, outdir: 'dist'};

/** @returns {Promise<Server>} */
async function esbuildDev() {
  const context = await (await load('esbuild')).context(kEsbuildOptions);
  writePage('dist', 'src="index.js"');
  await context.rebuild();
  const {port} = await context.serve({host: kHost, port: 0, servedir: 'dist'});
  return {address: `http://${kHost}:${port}/`, close: () => context.dispose()};
}

/** @param {Record<string, unknown>} options */
const esbuildBuild = (options) => async () => {
  const {warnings} = await (await load('esbuild')).build({...kEsbuildOptions, minify: true, ...options});
  assert.deepEqual(warnings, []);
  writePage('dist', `src="index.js"${options.format === 'esm' ? ' type="module"' : ''}`);
  return serve('dist');
};

/** @param {string} vite */
const viteDev = (vite) => async () => {
  writePage('.', 'type="module" src="/src/index.js"');
  const server = await (await load(vite)).createServer({logLevel: 'warn', server: {host: kHost, port: 0}});
  await server.listen();
  return {address: server.resolvedUrls.local[0], close: () => server.close()};
};

/** @param {string} vite */
const viteBuild = (vite) => async () => {
  writePage('.', 'type="module" src="/src/index.js"');
  await (await load(vite)).build({logLevel: 'warn'});
  return serve('dist');
};

/** @type {Record<string, Case>} */
const kCases = {
  'webpack-dev': {start: webpackDev},
  'webpack-build': {start: webpackBuild, separateEngine: true},
  'esbuild-dev': {start: esbuildDev},
  'esbuild-build': {start: esbuildBuild({})},
  'esbuild-esm': {start: esbuildBuild({format: 'esm'})},
  'esbuild-file': {start: esbuildBuild({loader: {'.wasm': 'file'}}), entry: 'paxoscope/site/paxoscope.js', passesUrl: true, separateEngine: true},
  'esbuild-missing': {start: esbuildBuild({conditions: ['production']}), error: /import 'paxoscope\/inline'/},
  'esbuild-inline': {start: esbuildBuild({conditions: ['production']}), entry: 'paxoscope/inline'},
  'vite7-dev': {start: viteDev('vite7')},
  'vite7-build': {start: viteBuild('vite7'), separateEngine: true},
  'vite8-dev': {start: viteDev('vite8')},
  'vite8-build': {start: viteBuild('vite8'), separateEngine: true},
};

/**
 * Runs both in Node and in the bundle.
 * @param {import('../../web/paxoscope.js').Paxoscope} paxoscope
 */
async function simulate({Simulation}) {
  const run = Simulation.fromBuiltin('quorum-loss', {seed: 7});
  run.runUntil(500_000);
  run.perform('crash B');
  run.runToEnd();
  return `${run.stateHash()} ${await run.permalink()}`;
}

const chosen = kCases[process.argv[2]];
for (const output of ['dist', 'public', 'node_modules/.vite']) rmSync(output, {recursive: true, force: true});
mkdirSync('src', {recursive: true});
writeFileSync('src/index.js', `
import createPaxoscope from '${chosen.entry ?? 'paxoscope'}';
${chosen.passesUrl ? 'import wasm from \'paxoscope/site/engine.wasm\';' : ''}
createPaxoscope(${chosen.passesUrl ? '{wasm}' : ''}).then(${simulate}).catch(String).then((result) => { document.title = result; });
`);

const server = await chosen.start();
try {
  const page = await (await start()).browser.newPage();
  /** @type {string[]} */
  const problems = [];
  page.on('pageerror', (error) => problems.push(error.message));
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
  await page.goto(server.address);
  const result = await until(async () => await page.title() || problems[0], 'the program has finished');
  if (chosen.error) assert.match(result, chosen.error);
  else assert.deepEqual([result, ...problems], [await simulate(await (await load('paxoscope')).default())]);
  if (chosen.separateEngine) {
    assert.equal(readdirSync('dist', {recursive: true}).filter((name) => String(name).endsWith('.wasm')).length, 1);
  }
} finally {
  await stop();
  await server.close();
}
