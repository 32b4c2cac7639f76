// A small static server for the built page: right types, the compressed files that the build wrote beside the others, and
// the strict content security policy as a header.
// node web/serve.mjs [FOLDER] [PORT] [HOST]      port 0 or a taken port: the next free one
import {createReadStream, statSync} from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import {fileURLToPath} from 'node:url';

export const kPolicy = [
  "default-src 'none'", "script-src 'self' 'wasm-unsafe-eval'", "style-src 'self'", "img-src 'self' data:",
  "font-src 'self'", "connect-src 'self'", "worker-src 'self'", "manifest-src 'self'", "base-uri 'none'",
  "form-action 'none'", "require-trusted-types-for 'script'", 'trusted-types paxoscope',
].join('; ');

const kTypes = {
  '.html': 'text/html; charset=utf-8', '.js': 'text/javascript', '.mjs': 'text/javascript', '.css': 'text/css',
  '.wasm': 'application/wasm', '.svg': 'image/svg+xml', '.png': 'image/png', '.txt': 'text/plain; charset=utf-8',
  '.json': 'application/json', '.jsonl': 'application/jsonl', '.webmanifest': 'application/manifest+json', '.ts': 'text/plain; charset=utf-8',
  '.toml': 'text/plain; charset=utf-8', '.gif': 'image/gif', '.xml': 'application/xml',
};
const kEncodings = {br: '.br', gzip: '.gz'};  // the best one first

/** The file a request means, or null: only known types inside the folder. */
function fileOf(root, address) {
  let name;
  try {
    name = decodeURIComponent(new URL(address, 'http://local').pathname);
  } catch {
    return null;
  }
  const file = path.join(root, name.endsWith('/') ? `${name}index.html` : name);
  if (!file.startsWith(root + path.sep) || file.includes('\0') || !kTypes[path.extname(file)]) return null;
  const stat = statSync(file, {throwIfNoEntry: false});
  return stat?.isFile() ? {file, stat} : null;
}

/**
 * Returns the weight, from 0 (not acceptable) to 1, that an Accept-Encoding header gives a content coding (RFC 9110, section 12.5.3).
 * @param {string} header
 * @param {string} coding
 */
function encodingWeight(header, coding) {
  const weights = new Map(header.toLowerCase().split(',').map((item) => {
    const [name, parameter = 'q=1'] = item.split(';').map((part) => part.trim());
    return [name, /^q=(0(\.\d{0,3})?|1(\.0{0,3})?)$/.test(parameter) ? Number(parameter.slice(2)) : 0];
  }));
  return weights.get(coding) ?? weights.get('*') ?? 0;
}

/**
 * Returns whether an If-None-Match header names `etag`, by weak comparison.
 * @param {string} header
 * @param {string} etag
 */
function matchesEtag(header, etag) {
  return header.split(',').map((item) => item.trim()).some((item) => item === '*' || item === etag || `W/${item}` === etag);
}

/** What to send of `found`: a compressed file beside it that is not older, if the browser takes its encoding. */
function travelling(found, accepted) {
  const weight = (coding) => encodingWeight(accepted, coding);
  for (const [encoding, ending] of Object.entries(kEncodings).sort(([a], [b]) => weight(b) - weight(a))) {
    if (weight(encoding) === 0 || weight(encoding) < weight('identity')) continue;
    const stat = statSync(found.file + ending, {throwIfNoEntry: false});
    if (stat?.mtimeMs >= found.stat.mtimeMs) return {file: found.file + ending, stat, encoding};
  }
  return found;
}

async function answer(root, request, response) {
  const found = ['GET', 'HEAD'].includes(request.method) ? fileOf(root, request.url) : null;
  if (!found) {
    response.writeHead(404, {'content-type': 'text/plain'}).end('Not found\n');
    return;
  }
  const headers = {
    'content-type': kTypes[path.extname(found.file)],
    'content-security-policy': kPolicy,
    'x-content-type-options': 'nosniff',
    'referrer-policy': 'no-referrer',
    'cache-control': 'no-cache',
    'vary': 'accept-encoding',
    'etag': `W/"${found.stat.mtimeMs}-${found.stat.size}"`,
  };
  // A sandboxed iframe has an opaque origin, so its scripts and fetches are cross-origin requests. Plain text files that
  // the page does not fetch are left out, because a build directory has some that name local paths.
  const isReference = /^(glossary|sheets|search-topics)\.txt$/.test(path.basename(found.file));
  if (isReference || !headers['content-type'].startsWith('text/plain')) headers['access-control-allow-origin'] = '*';
  if (matchesEtag(request.headers['if-none-match'] ?? '', headers.etag)) {
    response.writeHead(304, headers).end();
    return;
  }
  const {file, stat, encoding} = travelling(found, request.headers['accept-encoding'] ?? '');
  if (encoding) headers['content-encoding'] = encoding;
  response.writeHead(200, {...headers, 'content-length': stat.size});
  if (request.method === 'HEAD') return response.end();
  createReadStream(file).pipe(response);
}

/**
 * Serves `folder` at an address of this machine. Resolves to {address, close()}.
 * @param {(request: http.IncomingMessage, response: http.ServerResponse) => boolean} [intercept] returns true if it answers the request
 */
export async function serve(folder, port = 0, host = '127.0.0.1', intercept = () => false) {
  const root = path.resolve(folder);
  const server = http.createServer((request, response) => {
    if (intercept(request, response)) return;
    answer(root, request, response).catch((error) => {
      console.error(error.message);
      if (!response.headersSent) response.writeHead(500);
      response.end();
    });
  });
  const listen = (wanted) => new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(wanted, host, () => {
      server.removeListener('error', reject);
      resolve();
    });
  });
  for (let wanted = port; ; ++wanted) {
    try {
      await listen(wanted);
      break;
    } catch (error) {
      if (error.code !== 'EADDRINUSE' || wanted >= port + 20) throw error;
    }
  }
  return {
    address: `http://${host.includes(':') ? `[${host}]` : host}:${server.address().port}/`,
    close: () => new Promise((resolve) => {
      server.closeAllConnections();
      server.close(resolve);
    }),
  };
}

/**
 * Serves `folder` as serve() does, for a command that will exit, so that browsers keep no service worker for its port.
 * @param {string} folder
 * @param {number} port
 * @param {string} [host]
 * @param {(request: http.IncomingMessage, response: http.ServerResponse) => boolean} [intercept]
 */
export function serveTemporarily(folder, port, host, intercept = () => false) {
  return serve(folder, port, host, (request, response) => {
    if (request.url === '/service-worker.js') request.url = '/retired-worker.js';
    return intercept(request, response);
  });
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const folder = process.argv[2] ?? fileURLToPath(new URL('../build/web', import.meta.url));
  const {address} = await serveTemporarily(folder, Number(process.argv[3] ?? 8080), process.argv[4]);
  console.log(`Paxoscope is running at ${address}   (press Ctrl-C to stop)`);
}
