/** Reads the files that security settings name: JAAS files, key stores, trust stores, and password files. */

import { readFileSync, statSync } from 'node:fs';
import { InputError } from '../../scenario/input-error.ts';
import type { RawSetting } from '../../scenario/settings/setting-handlers.ts';

/** Reads a file next to the zoo.cfg, with one character per byte. Returns null if it can't be read. */
export type RelativeFileReader = (name: string) => string | null;

const BYTES_MAX = 10_000_000;

/**
 * A relative path is resolved against the working directory, as in Java, or else against the zoo.cfg's directory.
 * Throws InputError.
 */
export function readFileNamedBySetting(
  { key, place }: RawSetting,
  path: string,
  readBeside: RelativeFileReader,
): Buffer {
  let why: string;
  try {
    const stats = statSync(path);
    if (stats.isFile() && stats.size <= BYTES_MAX) return readFileSync(path);
    why = stats.isFile() ? "it's larger than 10 MB" : "it isn't a regular file";
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const beside = code === 'ENOENT' ? readBeside(path) : null;
    if (beside !== null) return Buffer.from(beside, 'latin1');
    why = code === 'ENOENT' ? "it doesn't exist" : `of the error ${code}`;
  }
  throw new InputError(place, `can't read "${path}" because ${why}. Check ${key}.`);
}

/** Decodes UTF-8, UTF-16 with a byte order mark, or else Latin-1. The mark is removed. */
export function decodeTextFile(bytes: Buffer): string {
  const encoding = { fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)] ?? 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return bytes.toString('latin1');
  }
}
