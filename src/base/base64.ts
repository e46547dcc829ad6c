/* Base64 with padding (RFC 4648), for zkCli's `-b` and for digest ids. */
import { bytesOfUnits, type Bytes } from './bytes.ts';

// Pure layers are compiled without the host's types.
declare const btoa: (bytes: string) => string;
declare const atob: (text: string) => string;

export function base64OfBytes(bytes: Bytes): string {
  return btoa(bytes);
}

/** Null when `text` is not base64 with padding, or has bits beyond its last byte. */
export function bytesOfBase64(text: string): Bytes | null {
  try {
    const units = atob(text);
    // `atob` also accepts spaces, missing padding, and extra bits.
    return btoa(units) === text ? bytesOfUnits(units) : null;
  } catch {
    return null;
  }
}
