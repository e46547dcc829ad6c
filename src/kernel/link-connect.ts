/** Connection establishment: a SYN, repeated while there is no answer, and the answer's way back. */

import { assert } from '../base/assert.ts';
import { hashString } from '../base/hash.ts';
import { setTie } from '../base/heap.ts';
import { allocate, own, peek, type Ref } from '../base/parts.ts';
import { streamOf, subStream } from '../base/random.ts';
import type { Effect, LinkId } from '../base/step.ts';
import { closeLink, discard, onGiveUp } from './link-close.ts';
import { linkSlot } from './link-index.ts';
import { canRoundTripOn, handshakeDelayOf } from './link-path.ts';
import { LINK, makeLink, type LinkPart } from './network-state.ts';
import { nodeOf } from './node-index.ts';
import { scheduleLink } from './schedule.ts';
import { SYN_TIMEOUT_US, timeoutUs } from './tcp/linux-timers.ts';
import type { ThreadPart } from './thread-state.ts';
import { wakeAcceptors, wakeConnectingThread } from './wake.ts';
import type { World } from './world.ts';

const CONNECTION = streamOf('connection');
/** Number of SYNs (tcp_syn_retries). The attempt fails after about two minutes of silence. */
const SYNS_MAX = 7;
const PORTS_MAX = 64;
/**
 * Connection IDs start here if either node was added during the run. They're above all other IDs, and distinct for each
 * pair of nodes.
 */
const LATER = 0x10_0000_0000_0000;
export const NODES_MAX = 1024;

/** Sends a SYN. The thread learns the answer when it blocks on 'connect'. */
export function connect(
  world: World,
  dialler: Ref<ThreadPart>,
  { to, port, address, origin }: Extract<Effect, { type: 'connect' }>,
): LinkId {
  const { parts } = world;
  const from = peek(parts, dialler).node;
  assert(from !== to && world.nodes[to] !== undefined, 'a connection joins two nodes that exist');
  assert(world.nodes.length <= NODES_MAX, 'too many nodes');
  const table = own(parts, world.links);
  if (!table.ports.includes(port)) table.ports.push(port);
  const portIndex = table.ports.indexOf(port);
  assert(portIndex < PORTS_MAX, 'too many names of ports');
  const isLater = Math.max(from, to) >= world.founders;
  const nodes = isLater ? NODES_MAX : world.founders;
  const pair = (portIndex * nodes + from) * nodes + to + (isLater ? LATER : 0);
  const incarnation = (table.dialled.get(pair) ?? 0) + 1;
  table.dialled.set(pair, incarnation);
  const id = incarnation * PORTS_MAX * nodes * nodes + pair;

  // The random stream depends only on the nodes, the port, and the connection's ordinal there, so other connections
  // don't affect it.
  const stream =
    subStream(subStream(nodeOf(world, from).stream, CONNECTION + to), hashString(port) * 0x100000 + incarnation) & ~1;
  const slot = allocate(
    parts,
    LINK,
    makeLink({ id, port, address: address ?? null, origin: origin ?? from, incarnation, stream }, from, to),
  );

  table.slots.set(id, slot);
  const link = own(parts, slot);
  link.dialler = dialler;
  link.cause = world.record.id;
  link.dueAt = world.now + handshakeDelayOf(world, link, 0);
  link.dueFor = 'syn';
  setTie(world.heap, slot, stream);
  scheduleLink(world, slot);
  return id;
}

/** Runs the link's own event: its SYN arrives, or one of its sides gives up. */
export function runLink(world: World, slot: Ref<LinkPart>): void {
  const { cause, dueFor } = peek(world.parts, slot);
  world.record.cause = cause;
  if (dueFor === 'syn') onSyn(world, slot);
  else onGiveUp(world, slot);
}

function onSyn(world: World, slot: Ref<LinkPart>): void {
  const link = own(world.parts, slot);
  link.cause = world.record.id;
  if (canRoundTripOn(world, link, 0)) return answerSyn(world, slot, link);

  link.attempts += 1;
  if (link.attempts >= SYNS_MAX) return answer(world, slot, 'refused', world.now);

  link.dueAt = world.now + timeoutUs(SYN_TIMEOUT_US, link.attempts - 1);
  scheduleLink(world, slot);
}

function answerSyn(world: World, slot: Ref<LinkPart>, link: LinkPart): void {
  const to = link.ends[1].node;
  const handle = nodeOf(world, to);
  const back = world.now + handshakeDelayOf(world, link, 1);
  const { power, ports } = peek(world.parts, handle.part);
  const port = power === 'up' ? ports.get(link.port) : undefined;
  if (port === undefined) return answer(world, slot, 'refused', back);

  link.state = 'open';
  link.ends[1].state = 'open';
  link.flows[1].lastAt = back;
  link.flows[0].lastAt = world.now;
  const node = own(world.parts, handle.part);
  const entry = { link: link.id, from: link.ends[0].node, at: world.now, cause: world.record.id };
  node.ports.set(link.port, { backlog: [...port.backlog, entry] });
  wakeAcceptors(world, node, link.port);
  answer(world, slot, 'connected', back);
}

function answer(world: World, slot: Ref<LinkPart>, how: 'connected' | 'refused', when: number): void {
  const link = own(world.parts, slot);
  link.dueAt = Infinity;
  link.dueFor = 'none';
  link.answer = { how, at: when, cause: world.record.id, held: false };
  scheduleLink(world, slot);
  wakeConnectingThread(world, link);
}

/** Returns the answer that has arrived: the link's id if connected, -1 if refused. */
export function takeConnectResult(world: World, id: LinkId): LinkId {
  const slot = linkSlot(world, id);
  if (slot === -1) return -1;

  const link = own(world.parts, slot);
  assert(link.answer !== null && link.answer.at <= world.now, 'takes an answer that has arrived');
  world.record.cause = link.answer.cause;
  if (link.answer.how === 'refused') {
    discard(world, slot);
    return -1;
  }

  link.answer = null;
  return id;
}

/** Ends a connection attempt that the connecting thread is no longer waiting for. */
export function abandon(world: World, id: LinkId): void {
  const slot = linkSlot(world, id);
  if (slot === -1) return;
  const link = peek(world.parts, slot);
  if (link.state === 'connecting') discard(world, slot);
  else closeLink(world, link.ends[0].node, id);
}
