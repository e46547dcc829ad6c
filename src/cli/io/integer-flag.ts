/** Reads a flag whose value is a whole number. */

import { InputError } from '../../scenario/input-error.ts';

export function parseIntegerFlag(text: string, flag: string, most: number): number {
  const n = /^\d{1,9}$/.test(text) ? Number(text) : 0;
  if (n < 1 || n > most) throw flagError(flag, text, `a whole number from 1 to ${most}`);
  return n;
}

export function flagError(file: string, found: string, expected: string): InputError {
  return new InputError({ file, line: 0, column: 0 }, `must be ${expected}, but got "${found}".`);
}
