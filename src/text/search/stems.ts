/** Both searches compare words by their stems, so that "deleting" finds "delete". */

import { stemmer } from 'stemmer';

const knownStems = new Map<string, string>();

export function stemOf(word: string): string {
  const stem = knownStems.get(word) ?? stemmer(word);
  knownStems.set(word, stem);
  return stem;
}

export function haveSameStems(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((word, i) => stemOf(word) === stemOf(b[i] ?? ''));
}
