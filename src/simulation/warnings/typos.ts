/** Tells a typo from a name that's meant to be another one. */

import { editDistance } from '../../base/text.ts';

/** In a shorter word, another letter makes another name, as in worker-a and worker-b. */
const WORD_LENGTH_MIN = 4;
const TEXT_LENGTH_MAX = 200;

/**
 * Whether the texts differ only in case, in the separators between words, or by one slip in a word. Another number is
 * never a slip.
 */
export function isTypo(written: string, actual: string): boolean {
  if (written === actual || written.length > TEXT_LENGTH_MAX || Math.abs(written.length - actual.length) > 2) {
    return false;
  }

  const [ours, theirs] = [splitWords(written), splitWords(actual)];
  if (ours.join('') === theirs.join('')) return true;

  const differing = ours.flatMap((word, i) => (word === theirs[i] ? [] : [[word, theirs[i] ?? ''] as const]));
  return ours.length === theirs.length && differing.length === 1 && differing.every(([a, b]) => isSlip(a, b));
}

function splitWords(text: string): string[] {
  const spaced = text.toLowerCase().replaceAll(/(?<=\p{L})[-_]/gu, ' ');
  return spaced.match(/\p{L}+|\S/gu) ?? [];
}

function isSlip(a: string, b: string): boolean {
  const withoutDoubles = (word: string): string => word.replaceAll(/(.)\1+/g, '$1');
  const isLong = Math.max(a.length, b.length) >= WORD_LENGTH_MIN;
  return editDistance(a, b, 1) === 1 && (isLong || withoutDoubles(a) === withoutDoubles(b));
}
