/* UTF-8 by the Encoding Standard, without the engine's TextEncoder, which pure layers lack. A byte order mark is preserved. */

const replacement = 0xfffd;

/** Encodes `text`. A lone surrogate becomes U+FFFD. */
export function encodeUtf8(text: string): Uint8Array {
  const bytes = new Uint8Array(utf8Length(text));
  let at = 0;
  for (let i = 0; i < text.length; i++) {
    const point = codePointOf(text, i);
    if (point > 0xffff) i++;
    at = putPoint(bytes, at, point);
  }
  return bytes;
}

/** Number of bytes of the encoded `text`. */
export function utf8Length(text: string): number {
  let length = 0;
  for (let i = 0; i < text.length; i++) {
    const point = codePointOf(text, i);
    if (point > 0xffff) i++;
    length += point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x1_0000 ? 3 : 4;
  }
  return length;
}

function codePointOf(text: string, i: number): number {
  const point = text.codePointAt(i) ?? replacement;
  return point >= 0xd800 && point <= 0xdfff ? replacement : point;
}

function putPoint(bytes: Uint8Array, start: number, point: number): number {
  let at = start;
  if (point < 0x80) {
    bytes[at++] = point;
    return at;
  }

  if (point < 0x800) {
    bytes[at++] = 0xc0 | (point >> 6);
  } else {
    if (point < 0x1_0000) {
      bytes[at++] = 0xe0 | (point >> 12);
    } else {
      bytes[at++] = 0xf0 | (point >> 18);
      bytes[at++] = 0x80 | ((point >> 12) & 0x3f);
    }
    bytes[at++] = 0x80 | ((point >> 6) & 0x3f);
  }

  bytes[at++] = 0x80 | (point & 0x3f);
  return at;
}

/** Decodes `bytes`. Each maximal part of an invalid sequence becomes one U+FFFD. */
export function decodeUtf8(bytes: Uint8Array): string {
  const units = new Uint16Array(bytes.length); // each byte decodes to at most one UTF-16 unit
  let end = 0;
  for (let at = 0; at < bytes.length;) {
    const length = sequenceLength(bytes, at);
    end = putUnits(units, end, length > 0 ? codePointAt(bytes, at, length) : replacement);
    at += Math.abs(length);
  }
  return textOfUnits(units.subarray(0, end));
}

/** Converts in pieces, because a call takes a limited number of arguments. */
export function textOfUnits(units: Uint8Array | Uint16Array): string {
  if (units.length <= 4096) return textOfSome(units);
  let text = '';
  for (let at = 0; at < units.length; at += 4096) text += textOfSome(units.subarray(at, at + 4096));
  return text;
}

/**
 * Converts one piece. `apply` is ten times faster than spreading a typed array; it takes any ArrayLike, though its type
 * does not say so.
 */
function textOfSome(units: ArrayLike<number>): string {
  return String.fromCharCode.apply(null, units as number[]);
}

/** Length of the valid sequence at `at`, or the negated length of an invalid part. */
function sequenceLength(bytes: Uint8Array, at: number): number {
  const lead = bytes[at] ?? 0;
  if (lead < 0x80) return 1;
  if (lead < 0xc2 || lead > 0xf4) return -1;

  const length = lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4;
  // Bounds of the second byte, which exclude overlong forms, surrogates and code points above U+10FFFF.
  const low = lead === 0xe0 ? 0xa0 : lead === 0xf0 ? 0x90 : 0x80;
  const high = lead === 0xed ? 0x9f : lead === 0xf4 ? 0x8f : 0xbf;
  const second = bytes[at + 1] ?? 0;
  if (second < low || second > high) return -1;

  for (let i = 2; i < length; i++) if (((bytes[at + i] ?? 0) & 0xc0) !== 0x80) return -i;
  return length;
}

/** Code point of a valid sequence of `length` bytes. */
export function codePointAt(bytes: Uint8Array, at: number, length: number): number {
  const lead = bytes[at] ?? 0;
  if (length === 1) return lead;

  let point = lead & (0x7f >> length);
  for (let i = 1; i < length; i++) point = (point << 6) | ((bytes[at + i] ?? 0) & 0x3f);
  return point;
}

/** Writes the one or two UTF-16 units of `point` at `at`. Returns the index behind them. */
export function putUnits(units: Uint16Array, at: number, point: number): number {
  if (point < 0x1_0000) {
    units[at] = point;
    return at + 1;
  }
  units[at] = 0xd800 + ((point - 0x1_0000) >> 10);
  units[at + 1] = 0xdc00 + (point & 0x3ff);
  return at + 2;
}
