// The build step that renumbers a module's functions and locals, on a small module whose results show any mix-up.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {UnsupportedModule, readModule, writeModule} from '../../../web/cmake/wasm_module.mjs';
import {reorderModule} from '../../../web/cmake/wasm_order.mjs';

const kCount = 300;  // Enough functions for indices of one and of two bytes.
const kI32 = 0x7f, kI64 = 0x7e;
const kCall = 0x10, kGet = 0x20, kSet = 0x21, kConst = 0x41, kAdd = 0x6a, kSub = 0x6b, kMul = 0x6c, kWrap = 0xa7, kExtend = 0xac, kEnd = 0x0b;

const leb = (value) => (value < 128 ? [value] : [value & 127 | 128, ...leb(value >> 7)]);
const sized = (bytes) => [...leb(bytes.length), ...bytes];
const vector = (items) => [...leb(items.length), ...items.flat()];
const name = (text) => sized([...Buffer.from(text)]);
const section = (id, items) => [id, ...sized(vector(items))];
const indices = Array.from({length: kCount}, (_, i) => i + 1);  // Function 0 is imported.

/** Function `index` calls function `index / 2`. Its locals have different roles in different functions, and some indices need two bytes. */
function body(index) {
  const [a, b, c] = [1 + index % 3, 1 + (index + 1) % 3, 4 + index % 197].map(leb);
  const wide = leb(201 + index % 2);
  return sized([
    ...vector([[...leb(200), kI32], [2, kI64]]),
    kGet, 0, kConst, index % 61, kAdd, kSet, ...a,
    kGet, ...a, kCall, ...leb(index >> 1), kSet, ...b,
    kGet, ...b, kConst, 3, kMul, kSet, ...c,
    kGet, ...a, kExtend, kSet, ...wide,
    kGet, ...c, kGet, ...wide, kWrap, kSub, kGet, ...b, kMul, kGet, ...a, kAdd, kEnd,
  ]);
}

const sample = (lastBody = body(kCount)) => Uint8Array.from([
  0, 0x61, 0x73, 0x6d, 1, 0, 0, 0,
  ...section(1, [[0x60, 1, kI32, 1, kI32]]),
  ...section(2, [[...name('env'), ...name('f'), 0, 0]]),
  ...section(3, indices.map(() => [0])),
  ...section(4, [[0x70, 0, ...leb(kCount)]]),
  ...section(7, [[...name('table'), 1, 0], ...indices.map((index) => [...name(`f${index}`), 0, ...leb(index)])]),
  ...section(9, [[0, kConst, 0, kEnd, ...vector(indices.map(leb))]]),
  ...section(10, [...indices.slice(0, -1).map(body), lastBody]),
]);

/** Calls every function, by its export and through the table. */
function results(bytes) {
  const {exports} = new WebAssembly.Instance(new WebAssembly.Module(bytes), {env: {f: (x) => x + 7}});
  return indices.map((index) => [exports[`f${index}`](5), exports.table.get(index - 1)(11)]);
}

test('a module that is written in its own order keeps its bytes', () => {
  const module = readModule(sample());
  assert.deepEqual(writeModule(module, [...module.bodies.keys()]), Buffer.from(sample()));
});

test('calls, exports and table slots follow their functions', () => {
  const module = readModule(sample());
  assert.deepEqual(results(writeModule(module, [...module.bodies.keys()].reverse())), results(sample()));
});

test('a reordered module computes the same, and its locals are numbered alike', () => {
  const original = sample();
  const reordered = reorderModule(original);
  assert.deepEqual(original, sample());
  assert.deepEqual(results(reordered), results(original));
  const firstAssigned = (bytes) => new Set(readModule(bytes).bodies.map((found) => found.bytes[found.offsets[3] + 1]));
  assert.equal(firstAssigned(original).size, 3);
  assert.equal(firstAssigned(reordered).size, 1);
});

test('a module with function names or an unknown instruction is unsupported, and a truncated one is an error', () => {
  assert.throws(() => reorderModule(Uint8Array.from([...sample(), 0, ...sized(name('name'))])), UnsupportedModule);
  assert.throws(() => reorderModule(sample(sized([0, kGet, 0, 0xfd, 0x11, 0xfd, 0x1b, 0, kEnd]))), UnsupportedModule);
  assert.throws(() => reorderModule(sample().subarray(0, -1)), /truncated/);
});
