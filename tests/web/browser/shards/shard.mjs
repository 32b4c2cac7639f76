// Runs the browser tests in a few processes, each with one browser. `node --test` alone would start a process and a browser per file.
import {readdirSync, statSync} from 'node:fs';

const testFiles = (folder) => readdirSync(folder).filter((name) => name.endsWith('.test.mjs')).sort().map((name) => new URL(name, folder));

/** Divides the test files among the shards in this directory, by their size, and imports those of the shard at `url`. */
export async function runShard(url) {
  const shards = testFiles(new URL('.', import.meta.url)).map(({href}) => ({href, bytes: 0, files: []}));
  const files = testFiles(new URL('..', import.meta.url)).map((file) => ({file, bytes: statSync(file).size}));
  for (const {file, bytes} of files.sort((a, b) => b.bytes - a.bytes)) {
    const lightest = shards.reduce((least, shard) => (shard.bytes < least.bytes ? shard : least));
    lightest.bytes += bytes;
    lightest.files.push(file);
  }
  await Promise.all(shards.find(({href}) => href === url).files.map((file) => import(file)));
}
