/**
 * Layout of the world's parts (the separately hashed pieces of simulator state): their slots, their owners, and the
 * connections made so far. The parts don't contain this information themselves. A cached effect can be applied to
 * another state only if the slots mean the same there.
 */

import { assert } from '../../base/assert.ts';
import { makeHash, roll, rollText, type Hash64 } from '../../base/hash.ts';
import { peek, type Parts } from '../../base/parts.ts';
import { DISK, FILE, type DiskPart, type FilePart } from '../../kernel/disk-state.ts';
import { DRIVER } from '../../kernel/driver.ts';
import { LINK, LINKS, NETWORK, type LinkPart, type LinksPart } from '../../kernel/network-state.ts';
import { NODE } from '../../kernel/node-state.ts';
import { THREAD, type ThreadPart } from '../../kernel/thread-state.ts';
import type { World } from '../../kernel/world.ts';

/** Owner of the parts that all nodes can see: the nodes' process records, the network, and the driver. */
export const COMMON_OWNER = -1;
/** Owner numbers at or below this value represent a connection and encode its two nodes. */
const CONNECTION_OWNER_BASE = -2;

/** Interned: equal layouts are the same object. */
export interface SlotLayout {
  readonly kinds: Parts['kinds'];
  /** Owner of each slot: a node, COMMON_OWNER, or the two nodes of a connection. */
  readonly owners: readonly number[];
  readonly lanes: Readonly<Hash64>;
  /** Hash of each node's connections and their slots, as two numbers per node. */
  readonly links: readonly number[];
}

export type SlotLayoutCache = Map<number, SlotLayout>;

/**
 * Returns the world's slot layout, shared with any equal one. `ownerOf` gives a slot's owning node if its contents
 * don't say.
 */
export function internLayout(layouts: SlotLayoutCache, world: World, ownerOf: (slot: number) => number): SlotLayout {
  const { kinds } = world.parts;
  const owners: number[] = [];
  const lanes = makeHash();
  for (let slot = 0; slot < kinds.length; slot++) {
    const kind = kinds[slot] ?? null;
    const owner = kind === null ? COMMON_OWNER : (storedOwner(world, slot) ?? ownerOf(slot));
    owners.push(owner);
    lanes.lo ^= kind?.tag ?? 0;
    roll(lanes, owner);
  }

  const links = peek(world.parts, world.links);
  hashLinks(lanes, links);
  const name = hashToMapKey(lanes);
  const known = layouts.get(name);
  if (known !== undefined) {
    assert(known.lanes.hi === lanes.hi, 'no two layouts share 53 bits');
    return known;
  }

  const made = { kinds, owners, lanes, links: linksByNode(owners, links, world.nodes.length) };
  layouts.set(name, made);
  return made;
}

function hashLinks(out: Hash64, { slots, dialled, ports }: Readonly<LinksPart>): void {
  for (const [id, slot] of slots) {
    roll(out, id);
    roll(out, slot);
  }
  for (const [first, count] of dialled) {
    roll(out, first);
    roll(out, count);
  }
  for (const port of ports) rollText(out, port);
}

function linksByNode(owners: readonly number[], { slots }: Readonly<LinksPart>, nodes: number): number[] {
  const sums = Array.from({ length: 2 * nodes }, () => 0);
  const one = makeHash();
  for (const [id, slot] of slots) {
    one.lo = slot;
    one.hi = 0;
    roll(one, id);
    for (const node of nodesThatSee(owners[slot] ?? COMMON_OWNER, nodes)) {
      sums[2 * node] = ((sums[2 * node] ?? 0) + one.lo) | 0;
      sums[2 * node + 1] = ((sums[2 * node + 1] ?? 0) + one.hi) | 0;
    }
  }
  return sums;
}

/** Combines 53 of the 64 bits into one number, for use as a Map key. */
export function hashToMapKey({ lo, hi }: Readonly<Hash64>): number {
  return (lo >>> 0) * 0x20_0000 + (hi & 0x1f_ffff);
}

/** Returns the owner recorded in the piece of simulator state at `slot`, or undefined if it records none. */
function storedOwner({ parts, nodes }: World, slot: number): number | undefined {
  const kind = parts.kinds[slot];
  if (kind === THREAD) return peek<ThreadPart>(parts, slot).node;
  if (kind === DISK) return peek<DiskPart>(parts, slot).node;
  if (kind === FILE) return peek<FilePart>(parts, slot).node;
  if (kind === NODE || kind === NETWORK || kind === LINKS || kind === DRIVER) return COMMON_OWNER;
  if (kind !== LINK) return undefined;

  const { ends } = peek<LinkPart>(parts, slot);
  return CONNECTION_OWNER_BASE - (ends[0].node * nodes.length + ends[1].node);
}

/** Returns the nodes that can access state with this owner. Empty if the state is shared by all nodes. */
export function nodesThatSee(owner: number, nodes: number): readonly number[] {
  if (owner > CONNECTION_OWNER_BASE) return owner === COMMON_OWNER ? [] : [owner];
  const pair = CONNECTION_OWNER_BASE - owner;
  return [Math.floor(pair / nodes), pair % nodes];
}
