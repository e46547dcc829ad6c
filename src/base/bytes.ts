/*
 * Immutable byte strings, for znode data and passwords. Each UTF-16 unit, 0..255, is one byte. Engines store such a string as one byte a unit, JSON
 * holds it, and `===`, tables and hashes work on it directly.
 */
import { assert } from './assert.ts';
import { decodeUtf8, encodeUtf8, textOfUnits } from './utf8.ts';

declare const brand: unique symbol;

/** Byte string, made only by the functions below. `a < b` orders by unsigned bytes; `===` compares content. */
export type Bytes = string & { readonly [brand]: true };

export const noBytes: Bytes = brandOf('');

/** Casts to Bytes. The caller must know that every unit is 0..255. */
function brandOf(units: string): Bytes {
  return units as Bytes;
}

export function bytesOfArray(array: Uint8Array | readonly number[]): Bytes {
  return array instanceof Uint8Array ? brandOf(textOfUnits(array)) : bytesOfUnits(textOfUnits(Uint16Array.from(array)));
}

export function arrayOfBytes(bytes: Bytes): Uint8Array {
  const array = new Uint8Array(bytes.length);
  putBytes(array, 0, bytes);
  return array;
}

/** Writes `bytes` into `array`, beginning at index `start`. */
export function putBytes(array: Uint8Array, start: number, bytes: Bytes): void {
  for (let i = 0; i < bytes.length; i++) array[start + i] = bytes.charCodeAt(i);
}

/** Converts a string with one byte per UTF-16 unit, for example from JSON. Throws InternalError if a unit exceeds 255. */
export function bytesOfUnits(units: string): Bytes {
  assert(/^[\0-\xff]*$/.test(units), 'a unit above 255 is not a byte');
  return brandOf(units);
}

/** Encodes `text` as UTF-8. A lone surrogate becomes U+FFFD. */
export function bytesOfUtf8(text: string): Bytes {
  // ASCII text is its own UTF-8 encoding.
  return /^[\0-\x7f]*$/.test(text) ? brandOf(text) : bytesOfArray(encodeUtf8(text));
}

/** Decodes UTF-8. Invalid sequences become U+FFFD. */
export function utf8OfBytes(bytes: Bytes): string {
  return /^[\0-\x7f]*$/.test(bytes) ? bytes : decodeUtf8(arrayOfBytes(bytes));
}

/** Reads pairs of hex digits. Throws InternalError on anything else. */
export function bytesOfHex(hex: string): Bytes {
  assert(/^([0-9a-f]{2})*$/i.test(hex), () => `'${hex}' is not pairs of hex digits`);
  return bytesOfArray(Uint8Array.fromHex(hex));
}

/** Lowercase hex, two digits a byte. */
export function hexOfBytes(bytes: Bytes): string {
  return arrayOfBytes(bytes).toHex();
}

export function bytesLength(bytes: Bytes): number {
  return bytes.length;
}

/** Value 0..255 of the byte at index `i`. Throws InternalError if `i` is out of range. */
export function byteAt(bytes: Bytes, i: number): number {
  assert(i >= 0 && i < bytes.length, () => `byte ${i} of ${bytes.length}`);
  return bytes.charCodeAt(i);
}
