/**
 * Rewrites a WebAssembly module so that every loop and every bulk copy burns fuel, and the module traps when that runs
 * out. QuickJS can't interrupt its own built-in functions, and some run for hours. Unlike a watchdog, fuel needs no
 * second thread and no clock.
 *
 * The encoding follows chapter 5 of the WebAssembly Core Specification.
 */

import { assert } from '../../base/assert.ts';

interface Reader {
  readonly bytes: Uint8Array;
  at: number;
}

type Chunk = ArrayLike<number>;

const HEADER_BYTES = 8;
const SECTION = { table: 4, global: 6, export: 7, code: 10 } as const;
const OP = {
  unreachable: 0x00,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  get: 0x23,
  set: 0x24,
  const: 0x41,
  less: 0x48,
  sub: 0x6b,
  shift: 0x76,
  prefix: 0xfc,
} as const;
const NO_RESULT = 0x40;
const MEMORY_COPY = 10;
const MEMORY_FILL = 11;
/** A mutable i32 that starts at its largest value. */
const NEW_GLOBAL = [0x7f, 1, OP.const, 0xff, 0xff, 0xff, 0xff, 0x07, OP.end];
const EXPORT_KIND = { table: 1, global: 3 } as const;

/**
 * The result also exports `fuel`, its function `table`, and `stack`, the C stack's pointer, which a trap leaves where
 * it was.
 */
export function addFuel(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const reader = { bytes, at: HEADER_BYTES };
  const chunks: Chunk[] = [bytes.subarray(0, HEADER_BYTES)];
  let fuel = 0;
  while (reader.at < bytes.length) {
    const id = readNumber(reader);
    let section = readSized(reader);
    if (id === SECTION.table) {
      section = removeTableMaximum(section);
    } else if (id === SECTION.global) {
      fuel = readNumber({ bytes: section, at: 0 });
      section = appendEntries(section, [NEW_GLOBAL, NEW_GLOBAL]);
    } else if (id === SECTION.export) {
      section = appendEntries(section, [
        encodeExport('fuel', 'global', fuel),
        encodeExport('stack', 'global', 0),
        encodeExport('table', 'table', 0),
      ]);
    } else if (id === SECTION.code) {
      section = meterFunctions(section, fuel);
    }
    chunks.push([id], encodeNumber(section.length), section);
  }

  return concat(chunks);
}

/** The section has a count of 1, the type, a flag for the maximum, and then the limits. */
function removeTableMaximum(bytes: Uint8Array): Uint8Array {
  return concat([bytes.subarray(0, 2), [0], encodeNumber(readNumber({ bytes, at: 3 }))]);
}

function encodeExport(name: string, kind: keyof typeof EXPORT_KIND, index: number): Chunk {
  return [name.length, ...new TextEncoder().encode(name), EXPORT_KIND[kind], index];
}

function appendEntries(bytes: Uint8Array, entries: readonly Chunk[]): Uint8Array {
  const reader = { bytes, at: 0 };
  const count = readNumber(reader);
  return concat([encodeNumber(count + entries.length), bytes.subarray(reader.at), ...entries]);
}

function meterFunctions(bytes: Uint8Array, fuel: number): Uint8Array {
  const trapIfEmpty = [OP.get, fuel, OP.const, 0, OP.less, OP.if, NO_RESULT, OP.unreachable, OP.end];
  const burn = (amount: readonly number[]): number[] => [OP.get, fuel, ...amount, OP.sub, OP.set, fuel, ...trapIfEmpty];

  // A copy's length is on top of the stack. It's kept in the second new global, and costs a unit per 16 bytes.
  const length = fuel + 1;
  const beforeCopy = [OP.set, length, ...burn([OP.get, length, OP.const, 4, OP.shift]), OP.get, length];
  const inLoop = burn([OP.const, 1]);
  const reader = { bytes, at: 0 };
  const chunks: Chunk[] = [encodeNumber(readNumber(reader))];
  while (reader.at < bytes.length) {
    const body = meterBody(readSized(reader), inLoop, beforeCopy);
    chunks.push(encodeNumber(body.length), body);
  }

  return concat(chunks);
}

function meterBody(bytes: Uint8Array, inLoop: Chunk, beforeCopy: Chunk): Uint8Array {
  const reader = { bytes, at: 0 };
  skipNumbers(reader, 2 * readNumber(reader)); // the locals
  const chunks: Chunk[] = [];
  let copied = 0;
  const insert = (at: number, code: Chunk): void => {
    chunks.push(bytes.subarray(copied, at), code);
    copied = at;
  };

  while (reader.at < bytes.length) {
    const start = reader.at;
    const op = bytes[reader.at++] ?? 0;
    skipOperands(reader, op);
    if (op === OP.loop) insert(reader.at, inLoop);
    else if (op === OP.prefix && (bytes[start + 1] ?? 0) >= MEMORY_COPY) insert(start, beforeCopy);
  }

  return concat([...chunks, bytes.subarray(copied)]);
}

/** The first and last opcode of each range, and how many variable-length operands its instructions have. */
const OPERAND_RANGES = [
  [0x00, 0x01, 0], // unreachable, nop
  [0x02, 0x04, 1], // block, loop, if
  [0x05, 0x05, 0], // else
  [0x0b, 0x0b, 0], // end
  [0x0c, 0x0d, 1], // br, br_if
  [0x0f, 0x0f, 0], // return
  [0x10, 0x10, 1], // call
  [0x11, 0x11, 2], // call_indirect
  [0x1a, 0x1b, 0], // drop, select
  [0x20, 0x24, 1], // locals and globals
  [0x28, 0x3e, 2], // loads and stores
  [0x3f, 0x42, 1], // memory.size, memory.grow, and integer constants
  [0x45, 0xc4, 0], // arithmetic
] as const;
const OPERAND_COUNTS = Array.from(
  { length: 256 },
  (_, op) => OPERAND_RANGES.find(([first, last]) => op >= first && op <= last)?.[2],
);
const BRANCH_TABLE = 0x0e;
const F32_CONST = 0x43;
const F64_CONST = 0x44;
const LAST_TRUNCATION = 7;

function skipOperands(reader: Reader, op: number): void {
  const count = OPERAND_COUNTS[op];
  if (count !== undefined) skipNumbers(reader, count);
  else if (op === BRANCH_TABLE) skipNumbers(reader, readNumber(reader) + 1);
  else if (op === F32_CONST) reader.at += 4;
  else if (op === F64_CONST) reader.at += 8;
  else skipPrefixed(reader, op);
}

function skipPrefixed(reader: Reader, op: number): void {
  const second = readNumber(reader);
  const isCopy = second === MEMORY_COPY || second === MEMORY_FILL;
  assert(op === OP.prefix && (isCopy || second <= LAST_TRUNCATION), "the interpreter's instructions are known");
  if (isCopy) skipNumbers(reader, second === MEMORY_COPY ? 2 : 1);
}

function skipNumbers(reader: Reader, count: number): void {
  for (let left = count; left > 0;) if ((reader.bytes[reader.at++] ?? 0) < 0x80) left -= 1;
}

/** Reads an unsigned LEB128 number. */
function readNumber(reader: Reader): number {
  const byte = reader.bytes[reader.at++] ?? 0;
  return byte < 0x80 ? byte : byte - 0x80 + 0x80 * readNumber(reader);
}

function encodeNumber(value: number): number[] {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...encodeNumber(value >>> 7)];
}

function readSized(reader: Reader): Uint8Array {
  const size = readNumber(reader);
  reader.at += size;
  return reader.bytes.subarray(reader.at - size, reader.at);
}

function concat(chunks: readonly Chunk[]): Uint8Array<ArrayBuffer> {
  const joined = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const chunk of chunks) {
    joined.set(chunk, at);
    at += chunk.length;
  }
  return joined;
}
