/** Finds the code under a scenario's `code` key, however the YAML is laid out. */

import { InputError } from './input-error.ts';
import { readPlainOrNull, readYaml, valueAt } from './yaml-text.ts';

/** False if the text isn't valid YAML, which its parser will report. */
export function hasCode(text: string): boolean {
  return /\bcode["']?\s*:/.test(text) && valueAt(readPlainOrNull(text), ['code']) !== undefined;
}

/**
 * The sandbox calls the code under `mine` mine.ts, which isn't a file. This moves such an error to its place in the
 * scenario.
 */
export function locateCodeError(error: InputError, text: string, file: string): InputError {
  const { plain, placeOf } = readYaml(text, file);
  const path = ['code', error.place.file.replace(/\.ts$/, '')];
  if (!error.place.file.endsWith('.ts') || valueAt(plain, path) === undefined) return error;

  const start = placeOf(path);
  const lines = text.split(/\r\n?|\n/);

  // Only a literal block has the same lines as the code.
  if (lines[start.line - 1]?.[start.column - 1] !== '|' || error.place.line === 0) {
    return new InputError(start, error.what, error.choices);
  }

  const line = start.line + error.place.line;
  return new InputError(
    { file, line, column: Math.max(0, lines[line - 1]?.search(/\S/) ?? 0) + 1 },
    error.what,
    error.choices,
  );
}
