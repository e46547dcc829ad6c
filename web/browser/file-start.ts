import { decodeLeniently } from '../../src/scenario/share/decode-text.ts';

/** Reads enough of a file to tell its kind. A read error is ignored here, and reported when the file is opened. */
export function readFileStart(file: File, bytes: number): Promise<string> {
  return file
    .slice(0, bytes)
    .arrayBuffer()
    .then((start) => decodeLeniently(new Uint8Array(start)))
    .catch(() => '');
}
