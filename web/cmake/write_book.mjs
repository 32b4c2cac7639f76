// Writes the book into the site's directory, with the module that the build has linked for that.
//
//   node write_book.mjs MODULE SITE_DIRECTORY [SITE_URL]
import {copyFileSync, mkdirSync, rmSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {pathToFileURL} from 'node:url';
import {loadModule} from '../loader.js';

const [module, site, siteUrl = ''] = process.argv.slice(2);
const book = path.join(site, 'book');
for (const stale of [book, path.join(site, 'sitemap.xml')]) rmSync(stale, {recursive: true, force: true});
mkdirSync(book);

copyFileSync(new URL('../book/book.css', import.meta.url), path.join(book, 'book.css'));
const {default: factory} = await import(pathToFileURL(module).href);
const writer = await loadModule(factory, pathToFileURL(module.replace(/\.mjs$/, '.wasm')));
const error = writer.writeBook(siteUrl, (/** @type {string} */ name, /** @type {string} */ text) => {
  writeFileSync(path.join(site, name), text);
});
if (error) throw new Error(error);
