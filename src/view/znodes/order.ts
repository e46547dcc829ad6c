/**
 * The order in which znodes are listed. Numbers sort by value, and sequential znodes come last, in the order of their
 * queue.
 */

import { compareText } from '../../base/text.ts';
import type { Names } from '../../zookeeper/server/tree/name-set.ts';

interface SortEntry {
  readonly text: string;
  readonly key: string;
}

/** Versions of a set share their subtrees, so after one more child among thousands, only its own branch is sorted again. */
const firstOfSubtree = new WeakMap<Names['tree'], { readonly count: number; readonly entries: readonly SortEntry[] }>();

export function inTreeOrder(paths: Iterable<string>): string[] {
  return sortEntries(Array.from(paths, (text) => ({ text, key: pathKey(text) }))).map(({ text }) => text);
}

export function firstNames({ tree }: Names, count: number): string[] {
  return firstEntries(tree, count).map(({ text }) => text);
}

function firstEntries(tree: Names['tree'], count: number): readonly SortEntry[] {
  const known = firstOfSubtree.get(tree);
  if (known !== undefined && known.count >= count) return known.entries.slice(0, count);

  const all =
    'trees' in tree
      ? tree.trees.flatMap((part) => firstEntries(part, count))
      : tree.map((text) => ({ text, key: nameKey(text) }));

  const entries = sortEntries(all).slice(0, count);
  firstOfSubtree.set(tree, { count, entries });
  return entries;
}

const sortEntries = (entries: SortEntry[]): SortEntry[] => entries.sort((a, b) => compareText(a.key, b.key));

/** Keys are joined with control characters, which no name contains. /zookeeper comes after the user's znodes. */
function pathKey(path: string): string {
  const names = path.split('/').slice(1);
  return (names[0] === 'zookeeper' ? '1' : '0') + names.map(nameKey).join('\0');
}

function nameKey(name: string): string {
  const sequence = /^\d{10}$/.exec(name.slice(-10))?.[0] ?? '';
  return `${sequence}\t${name.replace(/\d+/g, (digits) => digits.padStart(10, '0'))}\t${name}`;
}
