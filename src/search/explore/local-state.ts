/**
 * One node's view of an explored state. An event accesses only the state of its own node, that node's connections, and
 * what all nodes share, such as the network. A node's possible events depend on nothing else, so they're computed once
 * for each distinct view.
 */

import { assert } from '../../base/assert.ts';
import { makeHash, roll, type Hash64 } from '../../base/hash.ts';
import type { PartsImage } from '../../base/parts-snapshot.ts';
import type { ExternalMove } from './actions.ts';
import { COMMON_OWNER, hashToMapKey, nodesThatSee, type SlotLayout } from './layout.ts';
import type { CachedMoveRef } from './move-cache.ts';
import type { EventMove, Readiness } from './moves.ts';

/** Interned: equal views are the same object. */
export interface NodeLocalState {
  readonly node: number;
  /** Hash of the state that isn't shared by all nodes but is visible to this one, in two halves. */
  readonly ownLo: number;
  readonly ownHi: number;
  readonly hi: number;
  /** The node's possible moves and readiness. Null until a state that contains this local state is first expanded. */
  view: View | null;
  /** Cached effect of each script move and fault move in this local state. Event moves store their own. */
  readonly acts: Map<ExternalMove, CachedMoveRef>;
}

interface View {
  readonly moves: readonly EventMove[];
  readonly readiness: Readiness;
}

export type LocalStateCache = Map<number, NodeLocalState>;

const localStateHash = makeHash();

/**
 * Returns a node's cached local state, given the hashes of its own state and of the state that all nodes share, and the
 * time.
 */
export function internLocalState(
  locals: LocalStateCache,
  node: number,
  ownLo: number,
  ownHi: number,
  commonLo: number,
  commonHi: number,
  now: number,
): NodeLocalState {
  localStateHash.lo = ownLo;
  localStateHash.hi = ownHi;
  roll(localStateHash, now);
  localStateHash.lo = (localStateHash.lo + commonLo) | 0;
  localStateHash.hi = (localStateHash.hi + commonHi) | 0;
  roll(localStateHash, node);
  const name = hashToMapKey(localStateHash);
  const known = locals.get(name);
  if (known !== undefined) {
    assert(known.hi === localStateHash.hi, 'no two sides of states share 53 bits');
    return known;
  }

  const made: NodeLocalState = { node, ownLo, ownHi, hi: localStateHash.hi, view: null, acts: new Map() };
  locals.set(name, made);
  return made;
}

export function cachedMoveRefFor({ acts }: NodeLocalState, act: ExternalMove): CachedMoveRef {
  let holder = acts.get(act);
  if (holder === undefined) {
    holder = { memory: null };
    acts.set(act, holder);
  }
  return holder;
}

/** Returns one hash sum per node, over the state that it can access, followed by one for the state that all nodes share. */
export function hashSumsByNode({ hashes }: PartsImage, { owners }: SlotLayout, nodes: number): number[] {
  const sums = emptyHashSums(nodes);
  for (let slot = 0; slot < hashes.length; slot++) {
    addPartHash(sums, owners[slot] ?? COMMON_OWNER, hashes[slot] ?? null, slot, 1);
  }
  return sums;
}

export function emptyHashSums(nodes: number): number[] {
  return Array.from({ length: 2 * nodes + 2 }, () => 0);
}

const partHash = makeHash();

/**
 * Adds the hash of a piece of state and its slot number to the sum of each node that can access it. Subtracts it if
 * `sign` is -1.
 */
export function addPartHash(sums: number[], owner: number, hash: Hash64 | null, slot: number, sign: 1 | -1): void {
  if (hash === null) return;
  partHash.lo = hash.lo;
  partHash.hi = hash.hi;
  roll(partHash, slot);
  const nodes = sums.length / 2 - 1;
  if (owner === COMMON_OWNER) addToSum(sums, nodes, sign);
  else for (const node of nodesThatSee(owner, nodes)) addToSum(sums, node, sign);
}

function addToSum(sums: number[], place: number, sign: 1 | -1): void {
  sums[2 * place] = ((sums[2 * place] ?? 0) + sign * partHash.lo) | 0;
  sums[2 * place + 1] = ((sums[2 * place + 1] ?? 0) + sign * partHash.hi) | 0;
}
