/**
 * Notes about caught and dropped packets, retransmissions, and resets. They never affect the run. Except for catches,
 * only traced runs have them.
 */

import type { Item, LinkId } from '../base/step.ts';
import { endpointAt, linkOf, otherSide } from './link-index.ts';
import type { InFlight, LinkPart, MessageMatch, MessageRule, ResetReason, Side } from './network-state.ts';
import type { World } from './world.ts';

/** `sender` and `receiver` are endpoints, `packet` is the packet's type, and `zxid` is -1 for a packet without one. */
interface AboutPacket {
  readonly sender: number;
  readonly receiver: number;
  readonly port: string;
  readonly packet: string;
  readonly zxid: number;
}

/** How a fault on packets has caught one. */
export interface Catch {
  readonly action: Exclude<MessageRule['action'], 'reset'>;
  /** Null for a fault on packets that were already in flight. */
  readonly rule: number | null;
  readonly match: MessageMatch;
  /** Counts the fault's catches, from 1. */
  readonly nth: number;
  /** Whether this one uses the fault up. */
  readonly isLast: boolean;
  /** Null unless it's a delay. */
  readonly delayUs: number | null;
  /** The packet's number in its direction of the connection. */
  readonly n: number;
}

export interface CaughtNote extends AboutPacket, Catch {
  readonly type: 'packet-caught';
  readonly link: LinkId;
  readonly side: Side;
  /** Whether later packets wait behind it, as they do on TCP. */
  readonly blocks: boolean;
  readonly cargo: Item;
}

/** The oldest packet on a connection, in either direction, that nobody has read. A timeout that closes one notes it. */
export interface OverdueNote extends AboutPacket {
  readonly type: 'packet-overdue';
  /** The event that sent it. */
  readonly sent: number;
  readonly afterUs: number;
  /** It's `caught` while a message rule holds it. */
  readonly state: 'caught' | 'underway' | 'arrived';
}

export type NetworkNote =
  | CaughtNote
  | OverdueNote
  /**
   * Noted by the event that sends the packet. Retransmissions aren't events, so `retriesAt` lists their virtual times
   * in advance. Under Linux's TCP, later packets can still move them. It's empty unless `why` is 'loss'. `arrives`
   * tells whether the last of them gets through.
   */
  | (AboutPacket & {
      readonly type: 'packet-dropped';
      readonly why: 'loss' | 'cut' | 'rule' | 'reset';
      readonly retriesAt: readonly number[];
      readonly arrives: boolean;
      /** The number of the message rule that dropped it. */
      readonly rule?: number;
    })
  /**
   * Recorded when the packet is read. `drops` counts its randomly lost transmissions, and is 0 if only a network cut
   * delayed it.
   */
  | (AboutPacket & { readonly type: 'packet-retransmitted'; readonly drops: number; readonly afterUs: number })
  /** Noted by the event that reads the reset. `other` is the node at the far end. */
  | { readonly type: 'connection-reset'; readonly other: number; readonly port: string; readonly why: ResetReason };

/** Stands for the end of a stream, which a cut can hold up like any packet. */
const FIN = { type: 'FIN' } as const;

export function aboutPacket(link: Readonly<LinkPart>, side: Side, { type, zxid = -1 }: Item): AboutPacket {
  return {
    sender: endpointAt(link, side),
    receiver: endpointAt(link, otherSide(side)),
    port: link.port,
    packet: type,
    zxid,
  };
}

export function noteNetwork({ record }: World, note: NetworkNote): void {
  record.notes.push(note);
}

/** No event causes a timeout, so this note is the only link to what held the connection up. */
export function noteOverdue(world: World, link: Readonly<LinkPart>): void {
  const overdue = findOverdue(world, link);
  if (overdue !== null) noteNetwork(world, overdue);
}

export function findOverdue(world: World, link: Readonly<LinkPart>): OverdueNote | null {
  const due = ([0, 1] as const).flatMap((side) => {
    const { queue, end } = link.flows[side];
    const entry = queue.items[queue.head] ?? (end?.how === 'eof' ? { ...end, packet: FIN } : undefined);
    return entry === undefined ? [] : { side, entry };
  });
  const [oldest] = due.sort((a, b) => a.entry.cause - b.entry.cause);
  if (oldest === undefined) return null;

  const { packet, cause: sent, sentAt = world.now, at, held } = oldest.entry;
  const progress = at <= world.now ? 'arrived' : 'underway';
  return {
    type: 'packet-overdue',
    ...aboutPacket(link, oldest.side, packet),
    sent,
    afterUs: world.now - sentAt,
    state: held === 'rule' ? 'caught' : progress,
  };
}

/**
 * Notes that a fault has caught a packet. A hunt's drivers hear no notes, but their choices depend on which events have
 * any, so their runs get this one only if they're traced.
 */
export function noteCatch(world: World, link: Readonly<LinkPart>, side: Side, packet: Item, how: Catch): void {
  const { cargoOf, driver, network } = world.config;
  if (cargoOf === undefined || (!world.traced && driver?.hear === undefined)) return;

  const where = { ...aboutPacket(link, side, packet), link: link.id, side };
  noteNetwork(world, {
    type: 'packet-caught',
    ...where,
    ...how,
    blocks: makesLate(how) && network.datagrams !== true,
    cargo: cargoOf(world, link, packet),
  });
}

/** Whether the fault only makes its packet late. TCP can do that, but it never drops or duplicates one. */
export function makesLate({ action }: Pick<Catch, 'action'>): boolean {
  return action === 'hold' || action === 'delay';
}

/** Whether a caught packet is still late. It isn't if it waits for the network anyway. */
export function isBlocking(world: World, note: CaughtNote): boolean {
  return findCaught(world, note) !== null;
}

/** Returns a caught packet that's still late, and those that wait behind it. */
export function listBlockedPackets(world: World, note: CaughtNote): InFlight[] {
  const found = findCaught(world, note);
  return found === null ? [] : found.items.slice(found.index, note.blocks ? undefined : found.index + 1);
}

function findCaught(
  world: World,
  note: CaughtNote,
): { readonly items: readonly InFlight[]; readonly index: number } | null {
  const { link, side, n } = note;
  const queue = linkOf(world, link)?.flows[side].queue;
  if (queue === undefined || !makesLate(note)) return null;

  const { items, head } = queue;
  for (let index = head; index < items.length; index++) {
    const entry = items[index];
    if (entry?.n === n && entry.at > world.now && entry.held !== 'partition') return { items, index };
  }

  return null;
}
