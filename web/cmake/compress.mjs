// Writes FILE.gz and FILE.br beside each file, for servers that send precompressed files. A directory stands for its files.
//
//   node compress.mjs FILE…                 quickly
//   node compress.mjs --best CACHE FILE…    as small as possible. That takes a minute, so the results are kept in the directory CACHE.
import {createHash} from 'node:crypto';
import {mkdir, readFile, readdir, rename, stat, writeFile} from 'node:fs/promises';
import path from 'node:path';
import {parseArgs, promisify} from 'node:util';
import {brotliCompress, constants, gzip} from 'node:zlib';

const kQuickQuality = 5;
const {values: {best: cache}, positionals} = parseArgs({allowPositionals: true, options: {best: {type: 'string'}}});

/**
 * @param {Buffer} bytes
 * @param {number} quality
 */
function brotli(bytes, quality) {
  return promisify(brotliCompress)(bytes, {params: {[constants.BROTLI_PARAM_QUALITY]: quality, [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length}});
}

/**
 * Returns `bytes` at Brotli's best quality, from `directory` if they were compressed before. A cache file begins with its input's hash.
 * @param {string} directory
 * @param {string} name
 * @param {Buffer} bytes
 */
async function bestBrotli(directory, name, bytes) {
  const hash = createHash('sha256').update(bytes).digest();
  const file = path.join(directory, name);
  const kept = await readFile(file).catch(() => null);
  if (kept?.subarray(0, hash.length).equals(hash)) return kept.subarray(hash.length);
  const compressed = await brotli(bytes, constants.BROTLI_MAX_QUALITY);
  await mkdir(directory, {recursive: true});
  await writeFile(`${file}.${process.pid}`, Buffer.concat([hash, compressed]));
  await rename(`${file}.${process.pid}`, file);
  return compressed;
}

/**
 * Returns the uncompressed files in a directory, or else the file itself.
 * @param {string} name
 */
async function filesAt(name) {
  if (!(await stat(name)).isDirectory()) return [name];
  return (await readdir(name)).filter((file) => !/\.(br|gz)$/.test(file)).map((file) => path.join(name, file));
}

const files = (await Promise.all(positionals.map(filesAt))).flat();
await Promise.all(files.map(async (file) => {
  const bytes = await readFile(file);
  await writeFile(`${file}.gz`, await promisify(gzip)(bytes, {level: cache ? 9 : 6}));
  await writeFile(`${file}.br`, await (cache ? bestBrotli(cache, path.basename(file), bytes) : brotli(bytes, kQuickQuality)));
}));
