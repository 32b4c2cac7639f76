// Chooses the order of a module's functions and the indices of their locals so that the module compresses well. Brotli and gzip
// replace repeated bytes with a reference to the earlier copy, which is cheaper the nearer that copy is and the longer the match is.
import {readModule, usesLocal, writeModule} from './wasm_module.mjs';

/** @typedef {import('./wasm_module.mjs').Body} Body */
/** @typedef {import('./wasm_module.mjs').Module} Module */

/** LEB128 encodes an index below this limit in one byte. */
const kOneByteLimit = 128;
const kHashBits = 22;
/** The length in bytes of a shingle. Two functions are similar if they have many shingles in common. */
const kShingleBytes = 6;
/** A shingle that occurs in more functions says little about similarity, and costs the most time. */
const kMaxFunctionsPerShingle = 600;
/** A placed shingle's attraction falls by the factor e over this many bytes of code. */
const kDecayBytes = 25_000;
/** A function's score is divided by this power of its size. With 1, small functions would always win, and with 0, large ones. */
const kSizeExponent = 0.8;
/** The contexts in which a use of a local is recognized, as [instructions before it, instructions after it]. */
const kContexts = [[1, 1], [2, 2], [0, 2], [2, 0], [0, 4], [4, 0], [1, 3], [3, 1]];

/**
 * @param {number} hash
 * @param {number} value
 */
const mix = (hash, value) => Math.imul(hash ^ value, 0x9e3779b1) + (hash >>> 15) | 0;
/** @param {number} hash */
const bucketOf = (hash) => Math.imul(hash, 0x85ebca6b) >>> 32 - kHashBits;

/**
 * @param {Uint8Array} bytes
 * @param {number} start
 * @param {number} end
 */
function hashBytes(bytes, start, end) {
  let hash = end - start;
  for (let i = start; i < end; ++i) hash = mix(hash, bytes[i] + 256);
  return hash;
}

/**
 * Returns each function's hashed shingles, and an inverted index: shingle s occurs in `owners[starts[s]]` to `owners[starts[s + 1] - 1]`.
 * Shingles that occur in only one function, or in very many, are left out.
 * @param {Body[]} bodies
 */
function indexShingles(bodies) {
  const counts = new Int32Array(2 ** kHashBits);
  const lastOwners = new Int32Array(2 ** kHashBits).fill(-1);
  const distinct = bodies.map(({bytes}, body) => {
    const found = [];
    for (let i = 0; i + kShingleBytes <= bytes.length; ++i) {
      const shingle = bucketOf(hashBytes(bytes, i, i + kShingleBytes));
      if (lastOwners[shingle] === body) continue;
      lastOwners[shingle] = body;
      ++counts[shingle];
      found.push(shingle);
    }
    return found;
  });
  /** @param {number} shingle */
  const isUseful = (shingle) => counts[shingle] > 1 && counts[shingle] <= kMaxFunctionsPerShingle;
  const shingles = distinct.map((found) => found.filter(isUseful));

  const starts = new Int32Array(counts.length + 1);
  for (let shingle = 0; shingle < counts.length; ++shingle) starts[shingle + 1] = starts[shingle] + (isUseful(shingle) ? counts[shingle] : 0);
  const owners = new Int32Array(starts[counts.length]);
  const next = starts.slice();
  shingles.forEach((found, body) => {
    for (const shingle of found) owners[next[shingle]++] = body;
  });
  return {shingles, starts, owners};
}

/**
 * Returns the functions that deserve the one-byte indices because they are named most often, and then all others.
 * @param {Module} module
 */
function splitByUse({importCount, bodies}) {
  const uses = new Int32Array(importCount + bodies.length);
  for (const {references} of bodies) {
    for (const {target} of references) ++uses[target];
  }
  const ranked = [...bodies.keys()].sort((a, b) => uses[importCount + b] - uses[importCount + a]);
  const shortCount = Math.max(0, kOneByteLimit - importCount);
  return [ranked.slice(0, shortCount), ranked.slice(shortCount).sort((a, b) => a - b)];
}

/**
 * Returns a permutation of the indices of `module.bodies`. It is greedy: the next function is the one that has the most in common
 * with the code just before it, where rare shingles count more than common ones.
 * @param {Module} module
 */
function orderFunctions(module) {
  const {bodies} = module;
  const {shingles, starts, owners} = indexShingles(bodies);
  const sizeFactors = Float64Array.from(bodies, ({bytes}) => bytes.length ** -kSizeExponent);
  // A function's score is the sum of its shingles' attractions. Instead of decaying all of them, each step raises the weight of new ones.
  const scores = new Float64Array(bodies.length);
  const attractions = new Float64Array(2 ** kHashBits);
  let weight = 1;

  /** @param {number} body */
  const place = (body) => {
    weight *= Math.exp(Math.min(bodies[body].bytes.length / kDecayBytes, 100));
    if (weight > 1e200) {  // Rescale before the numbers overflow.
      for (const values of [scores, attractions]) {
        for (let i = 0; i < values.length; ++i) values[i] /= weight;
      }
      weight = 1;
    }
    for (const shingle of shingles[body]) {
      const start = starts[shingle], end = starts[shingle + 1];
      const gain = (weight - attractions[shingle]) * Math.log(bodies.length / (end - start));
      attractions[shingle] = weight;
      for (let i = start; i < end; ++i) scores[owners[i]] += gain;
    }
  };

  const order = [];
  for (const unplaced of splitByUse(module)) {
    while (unplaced.length > 0) {
      const [body] = unplaced.splice(positionOfBest(unplaced, scores, sizeFactors), 1);
      order.push(body);
      place(body);
    }
  }
  return order;
}

/**
 * @param {number[]} candidates
 * @param {Float64Array} scores
 * @param {Float64Array} factors
 */
function positionOfBest(candidates, scores, factors) {
  let best = 0, bestScore = 0;
  for (let i = 0; i < candidates.length; ++i) {
    const score = scores[candidates[i]] * factors[candidates[i]];
    if (score <= bestScore) continue;
    best = i;
    bestScore = score;
  }
  return best;
}

/**
 * Returns the offset of each one-byte index of a local, and `kContexts.length` hashes for each, in which all locals look alike.
 * @param {Body} body
 */
function findLocalUses({bytes, offsets}) {
  const hashes = new Int32Array(offsets.length - 1);
  for (let i = 0; i < hashes.length; ++i) hashes[i] = hashBytes(bytes, offsets[i], usesLocal(bytes[offsets[i]]) ? offsets[i] + 1 : offsets[i + 1]);
  const uses = [], contexts = [];
  for (let i = 0; i < hashes.length; ++i) {
    if (!usesLocal(bytes[offsets[i]]) || bytes[offsets[i] + 1] >= kOneByteLimit) continue;
    uses.push(offsets[i] + 1);
    for (let kind = 0; kind < kContexts.length; ++kind) {
      const last = Math.min(i + kContexts[kind][1], hashes.length - 1);
      let hash = kind + 1;
      for (let j = Math.max(i - kContexts[kind][0], 0); j <= last; ++j) hash = mix(hash, hashes[j]);
      contexts.push(bucketOf(hash));
    }
  }
  return {uses, contexts};
}

/**
 * Returns a new index for each one-byte index of a local. Parameters keep theirs, and other locals stay within their group.
 * @param {Body['localGroups']} localGroups
 * @param {Map<number, number>} votes The support for each move, with the key `kOneByteLimit * from + to`.
 */
function assignLocals(localGroups, votes) {
  const newIndices = Uint8Array.from({length: kOneByteLimit}, (_, index) => index);
  const moves = [...votes].sort((a, b) => b[1] - a[1]).map(([key]) => [Math.floor(key / kOneByteLimit), key % kOneByteLimit]);
  for (const {start, end} of localGroups) {
    const group = Array.from({length: Math.min(end, kOneByteLimit) - start}, (_, i) => start + i);
    const unassigned = new Set(group), free = new Set(group);
    for (const [from, to] of moves) {
      if (!unassigned.has(from) || !free.has(to)) continue;
      newIndices[from] = to;
      unassigned.delete(from);
      free.delete(to);
    }
    const remaining = [...free];
    [...unassigned].forEach((from, i) => { newIndices[from] = remaining[i]; });
  }
  return newIndices;
}

/**
 * Permutes each function's locals in place, so that its code repeats that of the functions before it. Each use of a local votes
 * for the index that last appeared among the same instructions.
 * @param {Body[]} bodies The functions, in the order in which they will be written.
 */
function renumberLocals(bodies) {
  const lastIndices = new Int8Array(2 ** kHashBits).fill(-1);
  for (const body of bodies) {
    const {bytes} = body;
    const {uses, contexts} = findLocalUses(body);
    /** @param {number} context */
    const localAt = (context) => bytes[uses[Math.floor(context / kContexts.length)]];
    const votes = new Map();
    contexts.forEach((bucket, context) => {
      if (lastIndices[bucket] < 0) return;
      const move = kOneByteLimit * localAt(context) + lastIndices[bucket];
      votes.set(move, (votes.get(move) ?? 0) + 1);
    });
    const newIndices = assignLocals(body.localGroups, votes);
    for (const offset of uses) bytes[offset] = newIndices[bytes[offset]];
    contexts.forEach((bucket, context) => { lastIndices[bucket] = localAt(context); });
  }
}

/**
 * Returns a module that differs from `bytes` only in the indices of its functions and locals. Throws what `readModule` throws.
 * @param {Uint8Array} bytes
 */
export function reorderModule(bytes) {
  const module = readModule(new Uint8Array(bytes));  // A copy, because locals are renumbered in place.
  renumberLocals(module.bodies);  // This makes similar functions share more shingles.
  const order = orderFunctions(module);
  renumberLocals(order.map((body) => module.bodies[body]));
  return writeModule(module, order);
}
