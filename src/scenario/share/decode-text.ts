/** Decodes users' files: as UTF-16 if a byte order mark says so, and otherwise as UTF-8. The mark is removed. */

import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/** Returns the decoder for a file that begins with `start`. */
export function textDecoderFor(start: Uint8Array, options: { readonly fatal?: boolean } = {}) {
  return new TextDecoder(getBOMEncoding(start) ?? 'utf-8', options);
}

/** Invalid bytes become U+FFFD, so use this only where they can't change a run's data, or on a part of a file. */
export function decodeLeniently(bytes: Uint8Array): string {
  return textDecoderFor(bytes).decode(bytes);
}

/** Returns null if the file has invalid bytes or a NUL, which no text has. */
export function decodeTextFile(bytes: Uint8Array): string | null {
  try {
    const text = textDecoderFor(bytes, { fatal: true }).decode(bytes);
    return text.includes('\0') ? null : text;
  } catch {
    return null;
  }
}
