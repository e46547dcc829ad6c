/*
 * UTF-8 as ZooKeeper's Java code reads and writes it. Decoding differs from the Encoding Standard in one case: an encoded surrogate becomes one
 * replacement character, not three. Encoding follows Jute, which writes each UTF-16 unit separately as one to three bytes. A character beyond U+FFFF
 * is therefore read back as two replacement characters.
 */
import { textOfUnits } from '../../base/utf8.ts';

const replacement = 0xfffd;

/** Decodes `bytes`. Each invalid sequence becomes one U+FFFD. */
export function decodeJavaUtf8(bytes: Uint8Array): string {
  return isAscii(bytes) ? textOfUnits(bytes) : textOfUnits(unitsOf(bytes));
}

function isAscii(bytes: Uint8Array): boolean {
  for (let i = 0; i < bytes.length; i++) if ((bytes[i] ?? 0) > 0x7f) return false;
  return true;
}

/** The result has at most as many units as there are bytes. */
function unitsOf(bytes: Uint8Array): Uint16Array {
  const units = new Uint16Array(bytes.length);
  let end = 0;
  for (let at = 0; at < bytes.length;) {
    const size = sequenceLength(bytes, at);
    end = putUnits(units, end, size > 0 ? codePointAt(bytes, at, size) : replacement);
    at += Math.abs(size);
  }
  return units.subarray(0, end);
}

/** Returns the length of the sequence at `at`. Negative for an invalid sequence of that length. */
function sequenceLength(bytes: Uint8Array, at: number): number {
  const lead = bytes[at] ?? 0;
  if (lead < 0x80) return 1;
  if (lead < 0xc2 || lead > 0xf4) return -1;

  const length = lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4;
  // These bounds of the second byte exclude overlong forms and code points above U+10FFFF.
  const low = lead === 0xe0 ? 0xa0 : lead === 0xf0 ? 0x90 : 0x80;
  const high = lead === 0xf4 ? 0x8f : 0xbf;
  const second = bytes[at + 1] ?? 0;
  if (second < low || second > high) return -1;

  for (let i = 2; i < length; i++) if (((bytes[at + i] ?? 0) & 0xc0) !== 0x80) return -i;
  const isSurrogate = lead === 0xed && second >= 0xa0;
  return isSurrogate ? -3 : length;
}

/** Code point of a valid sequence of `length` bytes. */
function codePointAt(bytes: Uint8Array, at: number, length: number): number {
  const lead = bytes[at] ?? 0;
  if (length === 1) return lead;

  let point = lead & (0x7f >> length);
  for (let i = 1; i < length; i++) point = (point << 6) | ((bytes[at + i] ?? 0) & 0x3f);
  return point;
}

/** Writes the one or two UTF-16 units of `point` at `at`. Returns the index behind them. */
function putUnits(units: Uint16Array, at: number, point: number): number {
  if (point < 0x1_0000) {
    units[at] = point;
    return at + 1;
  }
  units[at] = 0xd800 + ((point - 0x1_0000) >> 10);
  units[at + 1] = 0xdc00 + (point & 0x3ff);
  return at + 2;
}

/** Returns the number of bytes that `putJavaUtf8` writes for `text`. */
export function javaUtf8Length(text: string): number {
  let length = text.length;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit > 0x7f) length += unit > 0x7ff ? 2 : 1;
  }
  return length;
}

/** Writes `text` into `bytes` from index `start` on. Returns the index after the last byte. */
export function putJavaUtf8(bytes: Uint8Array, start: number, text: string): number {
  let at = start;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit < 0x80) {
      bytes[at++] = unit;
      continue;
    }
    if (unit < 0x800) {
      bytes[at++] = 0xc0 | (unit >> 6);
    } else {
      bytes[at++] = 0xe0 | (unit >> 12);
      bytes[at++] = 0x80 | ((unit >> 6) & 0x3f);
    }
    bytes[at++] = 0x80 | (unit & 0x3f);
  }
  return at;
}
