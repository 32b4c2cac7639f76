// Reads a WebAssembly module far enough to find every use of a function or a local, and writes it with its functions in another order.
// https://webassembly.github.io/spec/core/binary/ defines the format.

/**
 * @typedef {object} Reference A function index in a run of bytes.
 * @property {number} start The offset of its first byte.
 * @property {number} end The offset after its last byte.
 * @property {number} target The index.
 *
 * @typedef {{id: number, bytes: Uint8Array, references: Reference[]}} Section
 *
 * @typedef {object} Body A function that the module defines.
 * @property {number} type The index of its signature.
 * @property {Uint8Array} bytes Its declarations of locals, and then its instructions.
 * @property {Reference[]} references
 * @property {Uint32Array} offsets Where each instruction starts in `bytes`, and then where the last one ends.
 * @property {{start: number, end: number}[]} localGroups The ranges of indices whose locals are declared together, with one type.
 *
 * @typedef {object} Module
 * @property {Section[]} sections
 * @property {number} importCount The number of imported functions. `bodies[i]` has the function index `importCount + i`.
 * @property {Body[]} bodies
 */

const kHeader = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);
const kSection = {custom: 0, type: 1, import: 2, function: 3, global: 6, export: 7, start: 8, element: 9, code: 10};
const kKind = {function: 0, table: 1, memory: 2, global: 3};
const kFunctionType = 0x60;
const kLowestPlainValueType = 0x6f;
const kOpcode = {
  end: 0x0b, brTable: 0x0e, call: 0x10, returnCall: 0x12, typedSelect: 0x1c, localGet: 0x20, localTee: 0x22, f32Const: 0x43, f64Const: 0x44,
  refFunc: 0xd2, prefix: 0xfc,
};

/** The number of LEB128 operands of each plain instruction, as rows of [first opcode, last opcode, count]. */
const kOperandRanges = [
  [0x00, 0x01, 0], [0x02, 0x04, 1], [0x05, 0x05, 0], [0x0b, 0x0b, 0], [0x0c, 0x0d, 1], [0x0f, 0x0f, 0], [0x11, 0x11, 2], [0x13, 0x13, 2],
  [0x1a, 0x1b, 0], [0x20, 0x26, 1], [0x28, 0x3e, 2], [0x3f, 0x42, 1], [0x45, 0xc4, 0], [0xd0, 0xd0, 1], [0xd1, 0xd1, 0],
];
const kOperandCounts = Array.from({length: 256}, (_, opcode) => kOperandRanges.find(([first, last]) => first <= opcode && opcode <= last)?.[2]);
/** The same after the prefix 0xfc: saturating conversions, bulk memory and tables. */
const kPrefixedOperandCounts = [0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1, 2, 1, 2, 1, 1, 1];

/** The module uses something that may hold an index which this file cannot find. */
export class UnsupportedModule extends Error {}

/**
 * Whether the opcode is local.get, local.set or local.tee.
 * @param {number} opcode
 */
export const usesLocal = (opcode) => opcode >= kOpcode.localGet && opcode <= kOpcode.localTee;

/** A cursor that collects the function indices that it passes. */
class Reader {
  offset = 0;
  /** @type {Reference[]} */
  references = [];

  /** @param {Uint8Array} bytes */
  constructor(bytes) {
    this.bytes = bytes;
  }

  get done() {
    return this.offset >= this.bytes.length;
  }

  byte() {
    if (this.done) throw new Error('The WebAssembly module is truncated.');
    return this.bytes[this.offset++];
  }

  /** Reads an unsigned LEB128 number, or skips a signed one. */
  number() {
    for (let value = 0, scale = 1; ; scale *= 128) {
      const byte = this.byte();
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
  }

  /** Reads a length and that many bytes. */
  sizedBytes() {
    const length = this.number();
    if (this.offset + length > this.bytes.length) throw new Error('The WebAssembly module is truncated.');
    this.offset += length;
    return this.bytes.subarray(this.offset - length, this.offset);
  }

  /**
   * Reads a count and that many items.
   * @template T
   * @param {() => T} readItem
   */
  vector(readItem) {
    return Array.from({length: this.number()}, readItem);
  }

  functionIndex() {
    const start = this.offset;
    const target = this.number();
    this.references.push({start, end: this.offset, target});
  }

  /** Reads an instruction and returns its opcode. */
  instruction() {
    const opcode = this.byte();
    if (opcode === kOpcode.call || opcode === kOpcode.returnCall || opcode === kOpcode.refFunc) this.functionIndex();
    else if (opcode === kOpcode.f32Const) this.offset += 4;
    else if (opcode === kOpcode.f64Const) this.offset += 8;
    else {
      let count = kOperandCounts[opcode];
      if (opcode === kOpcode.brTable) count = this.number() + 1;
      if (opcode === kOpcode.typedSelect) count = this.number();
      if (opcode === kOpcode.prefix) count = kPrefixedOperandCounts[this.number()];
      if (count === undefined) throw new UnsupportedModule(`an instruction with the opcode 0x${opcode.toString(16)}`);
      for (; count > 0; --count) this.number();
    }
    return opcode;
  }

  constantExpression() {
    while (this.instruction() !== kOpcode.end);
  }

  valueType() {
    if (this.byte() < kLowestPlainValueType) throw new UnsupportedModule('a typed reference');
  }

  /** Reads a signature and returns its number of parameters. */
  signature() {
    if (this.byte() !== kFunctionType) throw new UnsupportedModule('a type that is not a signature');
    const parameters = this.vector(() => this.valueType());
    this.vector(() => this.valueType());
    return parameters.length;
  }

  /** Reads an import and returns its kind. */
  import() {
    this.sizedBytes();
    this.sizedBytes();
    const kind = this.byte();
    if (kind > kKind.global) throw new UnsupportedModule(`an import of kind ${kind}`);
    if (kind === kKind.table || kind === kKind.global) this.valueType();
    const first = this.number();
    if (kind === kKind.table || kind === kKind.memory) {  // `first` holds the flags of the limits.
      this.number();
      if (first & 1) this.number();
    }
    return kind;
  }

  global() {
    this.valueType();
    this.byte();
    this.constantExpression();
  }

  export() {
    this.sizedBytes();
    if (this.byte() === kKind.function) this.functionIndex();
    else this.number();
  }

  elementSegment() {
    const flags = this.number();
    if (flags !== 0) throw new UnsupportedModule(`an element segment with the flags ${flags}`);
    this.constantExpression();
    this.vector(() => this.functionIndex());
  }
}

/**
 * @param {Uint8Array} bytes
 * @param {number} type
 * @param {number} parameterCount
 * @returns {Body}
 */
function readBody(bytes, type, parameterCount) {
  const reader = new Reader(bytes);
  let end = parameterCount;
  const localGroups = reader.vector(() => {
    const start = end;
    end += reader.number();
    reader.valueType();
    return {start, end};
  });
  const offsets = [reader.offset];
  while (!reader.done) {
    const start = reader.offset;
    if (usesLocal(reader.instruction()) && reader.offset - start > 2 && bytes[reader.offset - 1] === 0) {
      throw new UnsupportedModule('a padded index of a local');
    }
    offsets.push(reader.offset);
  }
  return {type, bytes, references: reader.references, offsets: Uint32Array.from(offsets), localGroups};
}

/**
 * Returns views of `bytes`, not copies. Throws UnsupportedModule for a module with debug information, exceptions, SIMD, atomics or garbage collection.
 * @param {Uint8Array} bytes
 * @returns {Module}
 */
export function readModule(bytes) {
  if (Buffer.compare(bytes.subarray(0, kHeader.length), kHeader) !== 0) throw new Error('The file is not a WebAssembly module.');
  /** @type {Module} */
  const module = {sections: [], importCount: 0, bodies: []};
  /** @type {number[]} */
  let types = [];
  /** @type {number[]} */
  let parameterCounts = [];
  for (const file = new Reader(bytes.subarray(kHeader.length)); !file.done;) {
    const id = file.byte();
    const reader = new Reader(file.sizedBytes());
    if (id === kSection.custom) {
      const name = new TextDecoder().decode(reader.sizedBytes());
      if (name !== 'producers' && name !== 'target_features') throw new UnsupportedModule(`the custom section "${name}"`);
    }
    if (id === kSection.type) parameterCounts = reader.vector(() => reader.signature());
    if (id === kSection.import) module.importCount = reader.vector(() => reader.import()).filter((kind) => kind === kKind.function).length;
    if (id === kSection.function) types = reader.vector(() => reader.number());
    if (id === kSection.global) reader.vector(() => reader.global());
    if (id === kSection.export) reader.vector(() => reader.export());
    if (id === kSection.start) reader.functionIndex();
    if (id === kSection.element) reader.vector(() => reader.elementSegment());
    if (id === kSection.code) {
      module.bodies = reader.vector(() => reader.sizedBytes()).map((body, i) => readBody(body, types[i], parameterCounts[types[i]]));
    }
    module.sections.push({id, bytes: reader.bytes, references: reader.references});
  }
  return module;
}

/**
 * Encodes an unsigned LEB128 number.
 * @param {number} value
 */
function encode(value) {
  const bytes = [];
  for (; value >= 0x80; value >>>= 7) bytes.push(value & 0x7f | 0x80);
  return Uint8Array.of(...bytes, value);
}

/**
 * Returns the module's binary with its functions renumbered. Each table slot keeps its function, so function pointers do not change.
 * @param {Module} module
 * @param {number[]} order A permutation of the indices of `module.bodies`.
 */
export function writeModule({sections, importCount, bodies}, order) {
  if (order.length !== bodies.length || new Set(order).size !== bodies.length) throw new Error('The order must list each function once.');
  const newIndices = Array.from({length: importCount + bodies.length}, (_, index) => encode(index));
  order.forEach((body, position) => { newIndices[importCount + body] = encode(importCount + position); });

  /** @param {Section | Body} part */
  const renumbered = ({bytes, references}) => {
    const pieces = [];
    let copied = 0;
    for (const {start, end, target} of references) {
      pieces.push(bytes.subarray(copied, start), newIndices[target]);
      copied = end;
    }
    return Buffer.concat([...pieces, bytes.subarray(copied)]);
  };
  /** @param {Uint8Array} bytes */
  const sized = (bytes) => Buffer.concat([encode(bytes.length), bytes]);
  /** @param {Section} section */
  const contents = (section) => {
    if (section.id === kSection.function) return Buffer.concat([encode(order.length), ...order.map((i) => encode(bodies[i].type))]);
    if (section.id === kSection.code) return Buffer.concat([encode(order.length), ...order.map((i) => sized(renumbered(bodies[i])))]);
    return renumbered(section);
  };
  return Buffer.concat([kHeader, ...sections.flatMap((section) => [Uint8Array.of(section.id), sized(contents(section))])]);
}
