/**
 * Immutable sets of names that keep the order of Java's HashSet. Each change returns a new set that shares most of its
 * data with the old one, and forks share sets.
 *
 * Names are ordered by their slot in the hash table, and within a slot by insertion. Large sets are trees, so a change
 * copies only some dozens of names. Java uses another order if more than eight names share a slot, which happens only
 * to names chosen to collide.
 */

import { compareText } from '../../../base/text.ts';

export interface Names {
  readonly length: number;
  /**
   * Number of slots in the hash table, a power of two. It never shrinks, so the order also depends on the largest size
   * that the set has had.
   */
  readonly slots: number;
  readonly tree: Tree;
}

/** Names of a range of slots: one list, or BRANCHES subtrees that each cover an equal part of the range. */
type Tree = readonly string[] | Branch;

interface Branch {
  readonly trees: readonly Tree[];
}

const BRANCHES = 16;
/** Largest number of slots whose names are in one list. */
const LEAF_SLOTS = 64;
const LOAD_MAX = 0.75;

const noTree: readonly string[] = [];

/** Empty set with 8 slots, the initial number in Java's DataNode. */
export const noNames: Names = { length: 0, slots: 8, tree: noTree };

/** Returns the names in the order of the hash table. */
export function listOf({ tree }: Names): readonly string[] {
  if (!('trees' in tree)) return tree;
  const names: string[] = [];
  collect(tree, names);
  return names;
}

/** Returns the names sorted by UTF-16 unit. */
export function sortedListOf(names: Names): readonly string[] {
  return names.length < 2 ? listOf(names) : listOf(names).toSorted(compareText);
}

function collect(tree: Tree, names: string[]): void {
  if ('trees' in tree) for (const part of tree.trees) collect(part, names);
  else for (const name of tree) names.push(name);
}

export function hasName({ slots, tree }: Names, name: string): boolean {
  const hash = spreadHash(name);
  let part = tree;
  let width = slots;
  for (; 'trees' in part; width /= BRANCHES) part = part.trees[branchOf(hash, width)] ?? noTree;
  return placeOf(part, width, hash, name) >= 0;
}

/** Adds a name behind the others in its slot. Returns the same set if it already contains the name. */
export function withName(names: Names, name: string): Names {
  const { slots } = names;
  const tree = changed(names.tree, slots, spreadHash(name), name, true);
  if (tree === names.tree) return names;

  const length = names.length + 1;
  return length <= LOAD_MAX * slots
    ? { length, slots, tree }
    : { length, slots: 2 * slots, tree: doubled({ length, slots, tree }) };
}

/** Removes a name. Returns the same set if it does not contain the name. */
export function withoutName(names: Names, name: string): Names {
  const tree = changed(names.tree, names.slots, spreadHash(name), name, false);
  return tree === names.tree ? names : { length: names.length - 1, slots: names.slots, tree };
}

/**
 * Whether both sets contain the same names in the same order. Shared subtrees are not compared, so versions of one set
 * are compared quickly.
 */
export function isSameSet(a: Names, b: Names): boolean {
  return a === b || (a.length === b.length && a.slots === b.slots && isSameTree(a.tree, b.tree));
}

function isSameTree(a: Tree, b: Tree): boolean {
  if (a === b) return true;
  if (!('trees' in a)) return !('trees' in b) && a.length === b.length && a.every((name, i) => name === b[i]);
  return 'trees' in b && a.trees.every((tree, i) => isSameTree(tree, b.trees[i] ?? noTree));
}

function changed(tree: Tree, slots: number, hash: number, name: string, isIn: boolean): Tree {
  if (!('trees' in tree)) return changedList(tree, slots, hash, name, isIn);
  const at = branchOf(hash, slots);
  const before = tree.trees[at] ?? noTree;
  const part = changed(before, slots / BRANCHES, hash, name, isIn);
  if (part === before) return tree;

  const trees = tree.trees.slice();
  trees[at] = part;
  return { trees };
}

function changedList(
  names: readonly string[],
  slots: number,
  hash: number,
  name: string,
  isIn: boolean,
): readonly string[] {
  const place = placeOf(names, slots, hash, name);
  if (place >= 0 === isIn) return names;

  const next = names.slice();
  if (~place === names.length) next.push(name);
  else if (isIn) next.splice(~place, 0, name);
  else next.splice(place, 1);

  return next;
}

/** Returns the index of `name`, or `~i` if it is missing and belongs at index i. */
function placeOf(names: readonly string[], slots: number, hash: number, name: string): number {
  const slot = hash & (slots - 1);
  let low = 0;
  let high = names.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (slotOf(names[middle], slots) <= slot) low = middle + 1;
    else high = middle;
  }

  for (let i = low - 1; i >= 0; i--) {
    if (names[i] === name) return i;
    if (slotOf(names[i], slots) !== slot) break;
  }

  return ~low;
}

/**
 * Doubles the number of slots. Some names of each slot move to the new half of the table; all keep their relative
 * order.
 */
function doubled(names: Names): Tree {
  const { slots } = names;
  const list = listOf(names);
  const staying = list.filter((name) => (spreadHash(name) & slots) === 0);
  const moving = list.filter((name) => (spreadHash(name) & slots) !== 0);
  return treeOf(staying.concat(moving), 2 * slots);
}

function treeOf(names: readonly string[], slots: number): Tree {
  if (slots <= LEAF_SLOTS) return names;
  const lists = Array.from({ length: BRANCHES }, (): string[] => []);
  for (const name of names) lists[branchOf(spreadHash(name), slots)]?.push(name);
  return { trees: lists.map((list) => treeOf(list, slots / BRANCHES)) };
}

function branchOf(hash: number, slots: number): number {
  return Math.floor((hash & (slots - 1)) / (slots / BRANCHES));
}

function slotOf(name: string | undefined, slots: number): number {
  return spreadHash(name ?? '') & (slots - 1);
}

/** String.hashCode, with its upper half mixed into the lower one as in HashMap. */
function spreadHash(name: string): number {
  let hash = 0;
  for (let i = 0; i < name.length; i++) hash = (Math.imul(hash, 31) + name.charCodeAt(i)) | 0;
  return hash ^ (hash >>> 16);
}
