/** Index of the connections: by id, and by the processes that hold their sockets. */

import { at, lengthOf } from '../base/deque.ts';
import { peek, type Ref } from '../base/parts.ts';
import type { LinkId } from '../base/step.ts';
import { LINK, type InFlight, type LinkPart, type Side } from './network-state.ts';
import { hintIndex, makeHints } from './slot-cache.ts';
import type { World } from './world.ts';

const hints = makeHints();

/** Slot of the link; -1 after its end. Ids are never reused, so the id of an ended connection is safe to look up. */
export function linkSlot(world: World, id: LinkId): Ref<LinkPart> {
  const hint: Ref<LinkPart> = hints[hintIndex(id)] ?? 0;
  return world.parts.kinds[hint] === LINK && peek(world.parts, hint).id === id ? hint : lookUpLink(world, id);
}

function lookUpLink(world: World, id: LinkId): Ref<LinkPart> {
  const slot = peek(world.parts, world.links).slots.get(id);
  if (slot === undefined) return -1;
  hints[hintIndex(id)] = slot;
  return slot;
}

export function linkOf(world: World, id: LinkId): Readonly<LinkPart> | null {
  const slot = linkSlot(world, id);
  return slot === -1 ? null : peek(world.parts, slot);
}

/** Side whose socket this node's process holds; -1 for none. */
export function sideAt(link: Readonly<LinkPart>, node: number): Side | -1 {
  const side = link.ends[0].node === node ? 0 : 1;
  const end = link.ends[side];
  return end.node === node && end.state === 'open' ? side : -1;
}

export function endpointAt(link: Readonly<LinkPart>, side: Side): number {
  return side === 0 ? link.origin : link.ends[1].node;
}

/** Whether this side belongs to the endpoint or to one of its guests. */
export function isSideOf(link: Readonly<LinkPart>, side: Side, endpoint: number): boolean {
  return link.ends[side].node === endpoint || endpointAt(link, side) === endpoint;
}

/** First packet that a read on this side will return, whether or not it has arrived. */
export function headOf(world: World, id: LinkId, node: number): InFlight | null {
  const link = linkOf(world, id);
  const side = link === null ? -1 : sideAt(link, node);
  if (link === null || side === -1) return null;

  const { queue } = link.flows[otherSide(side)];
  return lengthOf(queue) > 0 ? at(queue, 0) : null;
}

/** Virtual time at which the connecting thread learns the result of its attempt; 0 if there is none. */
export function connectResultAt(world: World, id: LinkId): number {
  const link = linkOf(world, id);
  return link === null ? 0 : (link.answer?.at ?? Infinity);
}

export function otherSide(side: Side): Side {
  return side === 0 ? 1 : 0;
}

/** All connections, or those of one node, ordered by id. Unlike slots, ids do not depend on history. */
export function linkSlots(world: World, node: number | null = null): Ref<LinkPart>[] {
  const { slots } = peek(world.parts, world.links);
  const ids: LinkId[] = [];
  for (const [id, slot] of slots) {
    const { ends } = peek(world.parts, slot);
    if (node === null || ends[0].node === node || ends[1].node === node) ids.push(id);
  }
  return ids.sort((a, b) => a - b).map((id) => slots.get(id) ?? -1);
}
