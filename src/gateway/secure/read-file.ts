/** Reads the files that security settings name: JAAS files, key stores, trust stores, and password files. */

import { readFileSync, statSync } from 'node:fs';
import { InputError } from '../../scenario/input-error.ts';
import type { RawSetting } from '../../scenario/settings/setting-handlers.ts';
import { decodeTextFile } from '../../scenario/share/decode-text.ts';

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

/** Throws InputError for invalid bytes, because replacing them would change a name or a password. */
export function decodeCredentials(bytes: Uint8Array, file: string): string {
  const text = decodeTextFile(bytes);
  if (text !== null) return text;
  throw new InputError(
    { file, line: 0, column: 0 },
    "this file isn't UTF-8 text. If it's in Latin-1 or another encoding, save it as UTF-8.",
  );
}
