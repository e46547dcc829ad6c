/** Network faults: partitions, broken connections, and interventions on single messages. */

import type { ActionResult } from '../base/action-result.ts';
import { lengthOf } from '../base/deque.ts';
import { own, peek, type Ref } from '../base/parts.ts';
import { drawBelow, streamOf, subStream } from '../base/random.ts';
import type { Item, LinkId } from '../base/step.ts';
import { breakLink, type Break } from './link-close.ts';
import { afterPathChange, rescheduleArrivals } from './link-cut.ts';
import { isSideOf, linkOf, linkSlot, linkSlots, otherSide } from './link-index.ts';
import {
  canRoundTripOn,
  canDeliverOn,
  isBlocked,
  isBlockedOn,
  listRetries,
  retriesMax,
  retryDelay,
} from './link-path.ts';
import { matches } from './message-rules.ts';
import { aboutPacket, noteNetwork } from './network-note.ts';
import {
  FIRST_GUEST,
  guestDirection,
  type Guest,
  type InFlight,
  type LinkPart,
  type MessageMatch,
  type Side,
} from './network-state.ts';
import { hostOfEndpoint, isGuest, withGuests } from './node-index.ts';
import { isUp } from './node.ts';
import { loseTransmission, recoversLosses } from './tcp/loss-recovery.ts';
import { waitsForAck } from './tcp/missing-acks.ts';
import type { World } from './world.ts';

const BREAK = streamOf('break');

/** All open links, ordered by id. */
export function openLinks(world: World): Readonly<LinkPart>[] {
  return linkSlots(world).map((slot) => peek<LinkPart>(world.parts, slot));
}

type Direction = readonly [from: number, to: number];

/** Adds a guest, which starts with its host's cuts. Returns its endpoint. */
export function addGuest(world: World, guest: Guest): number {
  const others = allEndpoints(world);
  const network = own(world.parts, world.network);
  const endpoint = FIRST_GUEST + network.guests.length;
  network.guests = [...network.guests, guest];
  const inherited = others.flatMap((other): Direction[] => [
    ...(isBlocked(world, guest.host, other) ? [[endpoint, other] as const] : []),
    ...(isBlocked(world, other, guest.host) ? [[other, endpoint] as const] : []),
  ]);

  setAllBlocked(world, inherited, true);
  return endpoint;
}

function allEndpoints(world: World): number[] {
  return world.nodes.flatMap(({ index }) => withGuests(world, index));
}

/** Lists the directions from one endpoint and its guests to another and its guests. */
function directionsBetween(world: World, from: number, to: number): Direction[] {
  return withGuests(world, from).flatMap((a) => withGuests(world, to).map((b) => [a, b] as const));
}

/**
 * Cuts or restores the direction from one endpoint to another. Packets in flight are held back; after a heal they
 * arrive by retransmission.
 */
export function setBlocked(world: World, from: number, to: number, blocked: boolean): ActionResult {
  return from === to ? 'already' : setAllBlocked(world, directionsBetween(world, from, to), blocked);
}

/** Changes exactly these directions. The connections that it updates are those of the first one's sender. */
function setAllBlocked(world: World, directions: readonly Direction[], blocked: boolean): ActionResult {
  const changed = directions.filter(([from, to]) => from !== to && isBlocked(world, from, to) !== blocked);
  const [first] = changed;
  if (first === undefined) return 'already';

  const network = own(world.parts, world.network);
  for (const [from, to] of changed) {
    if (!isGuest(from) && !isGuest(to)) network.blocked[from * world.nodes.length + to] = blocked;
    else if (blocked) network.guestCuts.add(guestDirection(from, to));
    else network.guestCuts.delete(guestDirection(from, to));
    network.cuts += blocked ? 1 : -1;
  }

  for (const slot of linkSlots(world, hostOfEndpoint(world, first[0]))) {
    const { origin, ends } = peek(world.parts, slot);
    if (changed.some(([from, to]) => origin === from && ends[1].node === to)) afterPathChange(world, slot, 0);
    if (changed.some(([from, to]) => ends[1].node === from && origin === to)) afterPathChange(world, slot, 1);
  }

  return 'done';
}

/** Cuts or restores one connection. */
export function setLinkCut(world: World, id: LinkId, isCut: boolean): ActionResult {
  const slot = linkSlot(world, id);
  if (slot === -1) return 'no-connection';
  if (peek(world.parts, slot).isCut === isCut) return 'already';

  own(world.parts, slot).isCut = isCut;
  for (const side of [0, 1] as const) afterPathChange(world, slot, side);
  return 'done';
}

/**
 * Returns the index of the endpoint's group, or -1 for those in no group. A guest that isn't listed is in its host's
 * group.
 */
export function groupOfEndpoint(world: World, groups: readonly (readonly number[])[], endpoint: number): number {
  const listed = groups.findIndex((group) => group.includes(endpoint));
  return listed === -1 && isGuest(endpoint)
    ? groups.findIndex((group) => group.includes(hostOfEndpoint(world, endpoint)))
    : listed;
}

/** Cuts every direction between endpoints of different groups. Those in no group form a group of their own. */
export function partition(world: World, groups: readonly (readonly number[])[]): ActionResult {
  const isApart = ([from, to]: Direction): boolean =>
    groupOfEndpoint(world, groups, from) !== groupOfEndpoint(world, groups, to);
  const { cuts } = peek(world.parts, world.network);
  for (const a of world.nodes) {
    for (const b of world.nodes) setAllBlocked(world, directionsBetween(world, a.index, b.index).filter(isApart), true);
  }
  return peek(world.parts, world.network).cuts === cuts ? 'already' : 'done';
}

export function healAll(world: World): ActionResult {
  const cut = openLinks(world).filter(({ isCut }) => isCut);
  if (peek(world.parts, world.network).cuts === 0 && cut.length === 0) return 'already';

  for (const a of world.nodes) {
    for (const b of world.nodes) setAllBlocked(world, directionsBetween(world, a.index, b.index), false);
  }

  for (const { id } of cut) setLinkCut(world, id, false);
  return 'done';
}

/**
 * Breaks every connection between two endpoints, on one port or on all. Unless `how` is given, a random number of
 * packets in flight is lost.
 */
export function breakBetween(world: World, a: number, b: number, port: string | null, how: Break | null): ActionResult {
  let result: ActionResult = 'no-connection';
  for (const link of openLinks(world)) {
    const joins = (isSideOf(link, 0, a) && isSideOf(link, 1, b)) || (isSideOf(link, 0, b) && isSideOf(link, 1, a));
    if (!joins || (port !== null && link.port !== port) || !isUnbroken(world, link)) continue;
    breakLink(world, link.id, how ?? drawnBreak(world, link));
    result = 'done';
  }
  return result;
}

/** Whether both processes can exchange packets on this connection. */
export function isLinkIntact(world: World, id: LinkId): boolean {
  const link = linkOf(world, id);
  return link !== null && isUnbroken(world, link) && canRoundTripOn(world, link, 0);
}

/**
 * Whether both processes have the connection or are about to get it. False once one side has ended or a break is
 * pending.
 */
function isUnbroken(world: World, { state, ends, answer }: Readonly<LinkPart>): boolean {
  if (state === 'connecting') return answer === null && isUp(world, ends[1].node);
  return ends.every((end) => end.state === 'open' && end.reset === null);
}

/** Breaks one connection, losing a random number of its last packets in flight. */
export function breakOne(world: World, id: LinkId): ActionResult {
  const link = linkOf(world, id);
  if (link === null || !isUnbroken(world, link)) return 'no-connection';
  breakLink(world, id, drawnBreak(world, link));
  return 'done';
}

function drawnBreak(world: World, link: Readonly<LinkPart>): Break {
  const stream = subStream(link.stream, BREAK);
  const keep = (side: Side): number => drawBelow(world.key, stream, side, lengthOf(link.flows[side].queue) + 1);
  const notice = (side: Side): number => drawBelow(world.key, stream, side + 2, 2000);
  return { keep: [keep(0), keep(1)], noticeUs: [notice(0), notice(1)] };
}

/** Identifies a packet in flight as a user selects it. */
export interface PacketName {
  readonly link: LinkId;
  readonly direction: Side;
  readonly n: number;
}

export interface PacketInFlight extends PacketName {
  readonly from: number;
  readonly to: number;
  readonly port: string;
  readonly packet: Item;
  readonly entry: InFlight;
}

/** Packets that were sent and not yet read. */
export function packetsInFlight(world: World): PacketInFlight[] {
  const packets: PacketInFlight[] = [];
  for (const link of openLinks(world)) {
    for (const direction of [0, 1] as const) {
      const { queue } = link.flows[direction];
      const from = link.ends[direction].node;
      const to = link.ends[otherSide(direction)].node;
      for (const entry of queue.items.slice(queue.head)) {
        packets.push({ link: link.id, direction, n: entry.n, from, to, port: link.port, packet: entry.packet, entry });
      }
    }
  }
  return packets;
}

export function findPackets(world: World, match: MessageMatch): PacketInFlight[] {
  return packetsInFlight(world).filter(({ link: id, direction, packet }) => {
    const link = linkOf(world, id);
    return link !== null && matches(world, match, link, direction, packet);
  });
}

type Touch = 'lose' | 'drop' | 'hold' | 'release' | 'deliver' | 'duplicate' | { readonly at: number };

/** Applies an action to one packet in flight. `drop` and `duplicate` deliberately break TCP's guarantee. */
export function applyPacketFault(world: World, name: PacketName, action: Touch): ActionResult {
  const slot: Ref<LinkPart> = linkSlot(world, name.link);
  if (slot === -1) return 'no-packet';

  const link = peek(world.parts, slot);
  const { queue } = link.flows[name.direction];
  const i = queue.items.findIndex((entry, index) => index >= queue.head && entry.n === name.n);
  if (i === -1) return 'no-packet';

  const { datagrams = false } = world.config.network;
  const first = datagrams || action !== 'deliver' ? i : queue.head;
  const result = predictResult(world, link, name.direction, queue.items.slice(first, i + 1), action);
  if (result !== 'done') return result;

  rescheduleArrivals(world, slot, name.direction, (items) => {
    const entry = items[i];
    if (entry === undefined) return;
    if (action === 'drop') items.splice(i, 1);
    else if (action === 'lose') loseOnce(world, own(world.parts, slot), name.direction, i, entry);
    else if (action === 'duplicate') items.splice(i, 0, entry);
    else if (action === 'hold') items[i] = { ...entry, at: Infinity, held: 'rule' };
    else if (action === 'release' && waitsForAck(world, link, name.direction, entry.sentAt)) {
      items[i] = { ...entry, held: 'partition' };
    } else if (action === 'release') {
      items[i] = { ...entry, at: canDeliverOn(world, link, name.direction) ? world.now : Infinity, held: null };
    } else if (action === 'deliver') bringForward(items, first, i, world.now);
    else items[i] = { ...entry, at: Math.max(world.now, action.at), held: null };
    if (datagrams) {
      items.splice(
        queue.head,
        items.length,
        ...items.slice(queue.head).sort((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : 0)),
      );
    }
  });

  return 'done';
}

/**
 * Predicts the effect of an action on the last of `packets`. No action bypasses a partition: a released packet arrives
 * once the network is whole.
 */
function predictResult(
  world: World,
  link: Readonly<LinkPart>,
  side: Side,
  packets: readonly InFlight[],
  action: Touch,
): ActionResult {
  const held = packets.at(-1)?.held ?? null;
  if (action === 'drop' || action === 'duplicate') return 'done';
  if (action === 'lose' && (held === 'rule' || (packets.at(-1)?.drops ?? 0) >= retriesMax(world))) return 'no-packet';
  if (action === 'hold') return held === 'rule' ? 'already' : 'done';
  if (action === 'release' && held !== 'partition') return held === null ? 'already' : 'done';
  if (action === 'deliver' && packets.every(({ at }) => at <= world.now)) return 'already';

  const isUnsent = packets.some(({ sentAt }) => waitsForAck(world, link, side, sentAt));
  if (isUnsent || isBlockedOn(world, link, side)) return 'partition';
  return held === 'partition' || !canDeliverOn(world, link, side) ? 'no-receiver' : 'done';
}

/**
 * Loses the latest transmission of the packet at this index of its queue, so that TCP repeats it as it would on a lossy
 * link.
 */
function loseOnce(world: World, link: LinkPart, side: Side, index: number, entry: InFlight): void {
  const { items } = link.flows[side].queue;
  if (recoversLosses(world)) loseTransmission(world, link, side, index);
  else {
    const { triedAt: _, ...packet } = entry;
    const drops = entry.drops + 1;
    items[index] = {
      ...packet,
      drops,
      at: Math.max(world.now, entry.at) + retryDelay(world, link, drops) - retryDelay(world, link, entry.drops),
    };
  }

  if (!world.traced) return;

  const retriesAt = listRetries(world, link, items[index] ?? entry);
  noteNetwork(world, {
    type: 'packet-dropped',
    ...aboutPacket(link, side, entry.packet),
    why: 'loss',
    retriesAt,
    arrives: true,
  });
}

/** Delivers a range of packets now. A stream is read in order, so everything before the selected packet arrives as well. */
function bringForward(items: InFlight[], first: number, last: number, now: number): void {
  for (let i = first; i <= last; i++) {
    const entry = items[i];
    if (entry !== undefined) items[i] = { ...entry, at: Math.min(entry.at, now), held: null };
  }
}
