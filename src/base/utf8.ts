/* UTF-8 by the Encoding Standard, which every engine follows exactly. A byte order mark is preserved. */

// Pure layers are compiled without the host's types.
declare const TextEncoder: new () => { encode: (text: string) => Uint8Array };
declare const TextDecoder: new (
  encoding: 'utf-8',
  options: { ignoreBOM: true },
) => { decode: (bytes: Uint8Array) => string };

/** Encodes `text`. A lone surrogate becomes U+FFFD. */
export function encodeUtf8(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

/** Number of bytes of the encoded `text`. Every transaction's path is measured, so ASCII allocates nothing. */
export function utf8Length(text: string): number {
  for (let i = 0; i < text.length; i++) if (text.charCodeAt(i) > 0x7f) return encodeUtf8(text).length;
  return text.length;
}

/** Decodes `bytes`. Each maximal part of an invalid sequence becomes one U+FFFD. */
export function decodeUtf8(bytes: Uint8Array): string {
  return new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);
}

/**
 * Converts in pieces, because a call takes a limited number of arguments. TextDecoder won't do, because its `latin1` is
 * Windows-1252.
 */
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
