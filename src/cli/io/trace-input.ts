/** Reads a trace of lab 7 that's named on the command line. */

import { readFileSync } from 'node:fs';
import { isTraceFile, TRACE_BYTES_MAX } from '../../lab/trace/format.ts';
import { InputError } from '../../scenario/input-error.ts';
import { decodeLeniently, decodeTextFile } from '../../scenario/share/decode-text.ts';
import { statOf } from './scenario-files.ts';
import { readFileWithLimit } from './scenario-input.ts';

export function namesTrace(named: string): boolean {
  try {
    return isTraceFile(
      named,
      statOf(named)?.isFile() === true ? decodeLeniently(readFileWithLimit(named).subarray(0, 100)) : '',
    );
  } catch {
    // The next reader of the file says why it can't be read.
    return isTraceFile(named, '');
  }
}

/** Throws InputError if the file can't be read. One that isn't text is left for `readTrace` to refuse. */
export function readTraceText(file: string): string {
  const refuse = (why: string): InputError => new InputError({ file, line: 0, column: 0 }, why);
  const stat = statOf(file);
  if (stat?.isFile() !== true) {
    throw refuse("there's no such trace. A step has one only while it fails, so run `npm test` to see which do.");
  }

  if (stat.size > TRACE_BYTES_MAX) {
    throw refuse(`this file is too large for a trace, which has at most ${TRACE_BYTES_MAX / 1_000_000} MB.`);
  }

  try {
    return decodeTextFile(readFileSync(file)) ?? '';
  } catch {
    throw refuse("can't read this trace. Check its permissions.");
  }
}
