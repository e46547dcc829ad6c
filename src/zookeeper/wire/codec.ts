/* Codecs define how a value is encoded in a frame, once for both directions. Records combine the codecs of their fields in wire order. */
import { hexOfBytes, bytesOfHex, noBytes, type Bytes } from '../../base/bytes.ts';
import type { Int64 } from '../../base/int64.ts';
import {
  bytesLeft,
  readBoolean,
  readBuffer,
  readInt,
  readInt64,
  readLong,
  readString,
  readVector,
  WireError,
  type Reader,
} from './reader.ts';
import {
  writeBoolean,
  writeBuffer,
  writeInt,
  writeInt64,
  writeLong,
  writeString,
  writeVector,
  type Writer,
} from './writer.ts';

export interface Codec<T> {
  readonly read: (from: Reader) => T;
  readonly write: (to: Writer, value: T) => void;
}

export type Fields<T> = { readonly [Name in keyof T]: Codec<T[Name]> };

/** Encodes the fields one after another, in the listed order. */
export function record<Value extends object>(fields: Fields<Value>): Codec<Value> {
  return fieldsBehind(() => ({}), fields);
}

/** Codec of a record whose `op` is not on the wire, because a header or the request determines it. */
export function tagged<Op extends string, Rest extends object>(
  op: Op,
  fields: Fields<Rest>,
): Codec<{ readonly op: Op } & Rest> {
  return fieldsBehind(() => ({ op }), fields);
}

/** Codec of a record without fields. */
export function bare<Op extends string>(op: Op): Codec<{ readonly op: Op }> {
  return fieldsBehind(() => ({ op }), {});
}

/** `begin` creates the object to fill. Adding fields to a new literal is thirty times as fast as adding them to a copy. */
function fieldsBehind<First extends object, Rest extends object>(
  begin: () => First,
  fields: Fields<Rest>,
): Codec<First & Rest> {
  const entries = Object.entries(fields) as [keyof Rest, Codec<unknown>][];
  return {
    read: (from) => {
      const value = begin() as Record<keyof Rest, unknown>;
      for (const [name, codec] of entries) value[name] = codec.read(from);
      return value as First & Rest;
    },
    write: (to, value) => {
      for (const [name, codec] of entries) codec.write(to, value[name]);
    },
  };
}

export const int: Codec<number> = { read: readInt, write: writeInt };
export const boolean: Codec<boolean> = { read: readBoolean, write: writeBoolean };
/** A 64-bit id, as 16 hex digits. */
export const id64: Codec<Int64> = { read: readInt64, write: writeInt64 };
/** A 64-bit number, such as a zxid, a time or a TTL. */
export const long: Codec<number> = { read: readLong, write: writeLong };
export const buffer: Codec<Bytes | null> = { read: readBuffer, write: writeBuffer };
export const string: Codec<string | null> = { read: readString, write: writeString };

/** A string for which Java does not accept null. Null makes the record undecodable. */
export const text: Codec<string> = { read: (from) => nonNull(from, readString(from), 'a string'), write: writeString };
/** A string for which Java treats null as the empty string. */
export const textOrNone: Codec<string> = { read: (from) => readString(from) ?? '', write: writeString };
/** A buffer, as hex digits. */
export const hexBuffer: Codec<string> = {
  read: (from) => hexOfBytes(readBuffer(from) ?? noBytes),
  write: (to, hex) => writeBuffer(to, bytesOfHex(hex)),
};
/** An optional boolean at the end of a record. Null if an old client omits it (WIRE-04). */
export const lastBoolean: Codec<boolean | null> = {
  read: (from) => (bytesLeft(from) > 0 ? readBoolean(from) : null),
  write: (to, value) => {
    if (value !== null) writeBoolean(to, value);
  },
};

export const texts: Codec<readonly string[]> = vector(4, text);

function nonNull<T>(from: Readonly<Reader>, value: T | null, what: string): T {
  if (value === null) throw new WireError(`byte ${from.at - 4}: expected ${what}, found null`);
  return value;
}

/** Codec of a vector. `bytesMin` is the minimum size of an item and is used to reject impossible counts. */
export function vector<T>(bytesMin: number, item: Codec<T>): Codec<readonly T[]> {
  return {
    read: (from) => nonNull(from, readVector(from, bytesMin, item.read), 'a vector'),
    write: (to, items) => writeVector(to, items, item.write),
  };
}

/** Codec of a vector for which null means empty. */
export function vectorOrNone<T>(bytesMin: number, item: Codec<T>): Codec<readonly T[]> {
  return {
    read: (from) => readVector(from, bytesMin, item.read) ?? [],
    write: (to, items) => writeVector(to, items, item.write),
  };
}

/** Puts an int in front of `codec`. It is written as 0 and ignored when read, such as an unused version or type. */
export function withZeroPrefix<T>(codec: Codec<T>): Codec<T> {
  return {
    read: (from) => {
      readInt(from);
      return codec.read(from);
    },
    write: (to, value) => {
      writeInt(to, 0);
      codec.write(to, value);
    },
  };
}

/** Codec of a field that is not on the wire. Reading returns `value`; writing does nothing. */
export function constant<T>(value: T): Codec<T> {
  return { read: () => value, write: () => undefined };
}
