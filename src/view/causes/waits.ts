/**
 * Finds what kept one node waiting for another, at the moment when it gives up. A fault on the network counts only if
 * it holds a packet between the two, so a cut over which nothing is due is a bystander.
 */

import { notesOf } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import { endpointAt, linkSlots } from '../../kernel/link-index.ts';
import { findOverdue, type OverdueNote } from '../../kernel/network-note.ts';
import type { LinkEnd, LinkPart } from '../../kernel/network-state.ts';
import { hostOfEndpoint, nodeOf } from '../../kernel/node-index.ts';
import type { World } from '../../kernel/world.ts';
import { ELECTION_PORT } from '../../zookeeper/zab/packet.ts';
import { findRuleOnset } from '../record/fault-spans.ts';
import type { Catch, CauseEvidence } from './evidence.ts';
import { findObstacle, LASTING_SHARE, type Obstacle, type Silence } from './obstacles.ts';

export interface Wait extends Silence {
  /** Pings go on while an ack is missing. A session's heartbeats may come over any connection. */
  readonly awaits: 'ack' | 'packet' | 'heartbeat';
}

/** The event of a fault that held something up, and the nodes that it affects. */
export type Holder = Pick<Obstacle, 'event' | 'nodes'>;

/** A packet is worth telling if it was overdue for this share of the wait. A proposal is as old as the wait for its ack. */
const OVERDUE_SHARES = { packet: LASTING_SHARE, heartbeat: LASTING_SHARE, ack: 0.75 } as const;

/** Returns the fault that held a packet between the two nodes, or that kept one of them from running. */
export function findBlocker(world: World, evidence: CauseEvidence, wait: Wait): Holder | undefined {
  // A destroyed server never answers again, but it leaves no obstacle.
  const removal = evidence.faultSnapshots.find(({ action }) => action?.type === 'remove' && action.node === wait.peer);
  if (removal !== undefined && hasLasted(removal.at, wait)) {
    const isEarlier = ({ severity, event }: Obstacle): boolean => severity === 'total' && event < removal.event;
    return findObstacle(evidence.faultSnapshots, wait, isEarlier) ?? { event: removal.event, nodes: [wait.peer] };
  }

  const links = listConnections(world, wait);
  const overdue = findAwaitedPacket(world, links, wait);
  const holder = overdue && findPacketHolder(world, evidence, overdue, wait);

  // Without a connection, a cut holds up the attempts to open one.
  const isOpen = wait.awaits !== 'heartbeat' && links.some((link) => findPeerEnd(link, wait) === 'open');
  const isStop = ({ severity, source }: Obstacle): boolean => severity === 'total' && (source === 'fault' || !isOpen);
  const stop = findObstacle(evidence.faultSnapshots, wait, isStop);
  const blocker = holder ?? findDrop(evidence, wait) ?? stop;
  return blocker ?? (removal === undefined ? findProcessEnd(evidence, links, wait) : undefined);
}

function hasLasted(beganUs: number, { sinceUs, untilUs }: Wait): boolean {
  return untilUs - beganUs >= (untilUs - sinceUs) * LASTING_SHARE;
}

/**
 * Returns the fault that ended the peer's process, if the two have had no connection since. A machine that has lost
 * power never tells its peers that theirs are gone, even once it's back.
 */
function findProcessEnd(
  { faultSnapshots }: CauseEvidence,
  links: readonly Readonly<LinkPart>[],
  wait: Wait,
): Holder | undefined {
  if (!links.every((link) => findPeerEnd(link, wait) === 'gone')) return undefined;

  const isEnd = ({ kind, nodes }: Obstacle): boolean => (kind === 'off' || kind === 'down') && nodes[0] === wait.peer;
  const last = faultSnapshots.findLastIndex(({ obstacles }) => obstacles.some(isEnd));
  const end = faultSnapshots[last]?.obstacles.find(isEnd);
  const endedUs = faultSnapshots[last + 1]?.at ?? Infinity;

  // A machine that's still off has closed nothing, so the listener has just hung up by itself.
  const isSilent = end?.kind === 'off' && endedUs === Infinity;
  if (links.length === 0 && !isSilent) return endedUs >= wait.sinceUs ? end : undefined;

  const beganUs = faultSnapshots.find(({ event }) => event === end?.event)?.at ?? Infinity;
  return hasLasted(beganUs, wait) ? end : undefined;
}

/** Returns the fault that slows the peer's own work. It matters only if nothing has blocked the way to that peer. */
export function findSlowdown(world: World, { faultSnapshots }: CauseEvidence, wait: Silence): Holder | undefined {
  const isSyncing = peek(world.parts, nodeOf(world, hostOfEndpoint(world, wait.peer)).disk).pending.length > 0;
  const isSlowdown = ({ kind, nodes }: Obstacle): boolean =>
    nodes[0] === wait.peer && (kind === 'stalled' || (kind === 'disk' && isSyncing));
  return findObstacle(faultSnapshots, wait, isSlowdown);
}

/** Returns null while the connection is being opened. */
function findPeerEnd(link: Readonly<LinkPart>, { peer }: Wait): LinkEnd['state'] | null {
  return link.state === 'open' ? link.ends[endpointAt(link, 0) === peer ? 0 : 1].state : null;
}

function isBetween({ listener, peer }: Silence, a: number, b: number): boolean {
  return (a === listener && b === peer) || (a === peer && b === listener);
}

/** Votes have their own connection, and reset no timeout. */
function listConnections(world: World, wait: Wait): Readonly<LinkPart>[] {
  return linkSlots(world, hostOfEndpoint(world, wait.listener))
    .map((slot) => peek(world.parts, slot))
    .filter((link) => link.port !== ELECTION_PORT && isBetween(wait, endpointAt(link, 0), endpointAt(link, 1)));
}

/** Closing a connection discards its unread packets, so the kernel notes the oldest one first. */
function findAwaitedPacket(world: World, links: readonly Readonly<LinkPart>[], wait: Wait): OverdueNote | undefined {
  const discarded = notesOf(world.record).filter((note) => note.type === 'packet-overdue');
  const due = [...discarded, ...links.flatMap((link) => findOverdue(world, link) ?? [])];
  const shortestUs = (wait.untilUs - wait.sinceUs) * OVERDUE_SHARES[wait.awaits];
  return due.find(({ sender, receiver, afterUs }) => isBetween(wait, sender, receiver) && afterUs >= shortestUs);
}

function findPacketHolder(world: World, evidence: CauseEvidence, overdue: OverdueNote, wait: Wait): Holder | undefined {
  const { sender, receiver, packet, sent, afterUs, state } = overdue;
  const isItsCatch = ({ event, note }: Catch): boolean =>
    event >= sent && note.sender === sender && note.receiver === receiver && note.packet === packet;
  const caught = findCatch(evidence, isItsCatch);
  if (state === 'caught') return caught;

  // What began in the second half of the packet's wait found it stuck already.
  const sinceUs = Math.max(wait.sinceUs, world.now - afterUs);
  const transit = { listener: receiver, peer: sender, sinceUs, untilUs: (sinceUs + world.now) / 2 };
  const find = (isSuspect: (obstacle: Obstacle) => boolean) =>
    findObstacle(evidence.faultSnapshots, transit, isSuspect);

  // A packet that has left doesn't depend on its sender's process. TCP's acks travel the other way, so any cut holds it.
  const blocker = find(
    ({ severity, kind, nodes }) => severity === 'total' && (kind === 'cut' || nodes[0] === receiver),
  );
  if (blocker !== undefined || caught !== undefined) return blocker ?? caught;
  if (state === 'arrived') return findSlowdown(world, evidence, { ...transit, listener: sender, peer: receiver });

  const isOnPath = ({ source, nodes }: Obstacle): boolean => source === 'fault' && nodes.length !== 1;
  return find((each) => isOnPath(each) && each.nodes[0] !== receiver) ?? find(isOnPath);
}

/** A dropped packet leaves nothing on the link. The one that's missed left a moment before the wait began, or later. */
function findDrop(evidence: CauseEvidence, wait: Wait): Holder | undefined {
  const earliest = wait.sinceUs - (wait.untilUs - wait.sinceUs) / 2;
  const isMissed = ({ at, note: { action, port, sender, receiver, packet } }: Catch): boolean =>
    action === 'drop' &&
    at >= earliest &&
    port !== ELECTION_PORT &&
    isBetween(wait, sender, receiver) &&
    (wait.awaits !== 'ack' || packet !== 'PING');
  return findCatch(evidence, isMissed);
}

/** Returns the fault behind the first catch that fits. */
function findCatch({ catches, faultSnapshots }: CauseEvidence, fits: (caught: Catch) => boolean): Holder | undefined {
  const caught = catches.find((each) => each.note.action !== 'duplicate' && fits(each));
  if (caught === undefined) return undefined;

  const { rule, sender, receiver } = caught.note;
  const event = rule === null ? caught.event : findRuleOnset(faultSnapshots, rule);
  return event === undefined ? undefined : { event, nodes: [sender, receiver] };
}
