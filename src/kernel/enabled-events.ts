/**
 * The alternative scheduler, for exploring, shrinking and lessons: the caller picks the next event. Each possible event
 * has a name made of its actor and object, which stays the same when other events are added or removed. Choosing an
 * event sets now = max(now, its earliest time).
 */

import { at, lengthOf } from '../base/deque.ts';
import { peek, type Ref } from '../base/parts.ts';
import { incarnationOf, keyOf, kindOf, type Effect, type Item, type ThreadId } from '../base/step.ts';
import { zxidText } from '../base/zxid.ts';
import { worldTimeOf } from './clock.ts';
import { DATAGRAM, type DatagramPart } from './datagram.ts';
import { DISK, type DiskPart } from './disk-state.ts';
import { headOf } from './link-index.ts';
import { LINK, type LinkPart } from './network-state.ts';
import { nodeOf } from './node-index.ts';
import { eventAt, stalledUntil } from './schedule.ts';
import { MAIN, THREAD, type ThreadPart } from './thread-state.ts';
import type { World } from './world.ts';

/** Event that can happen next. */
export interface EnabledEvent {
  /** Slot of the actor. */
  readonly slot: number;
  /** Node of the thread or disk; -1 for a link. */
  readonly node: number;
  /** Thread that acts, or whose fsync completes; for a link, the link's id. */
  readonly id: number;
  readonly accepts: 'any' | 'timeout';
  /** Earliest virtual time at which the event can happen. */
  readonly at: number;
}

export interface Choice extends EnabledEvent {
  /** Example: `C.SyncThread#3.append TXN(1.2)` or `A.QuorumPeer.timeout`. */
  readonly name: string;
}

/**
 * Lists the events that can happen next, without their names. The explorer calls it for a hundred thousand worlds a
 * second.
 */
export function enabledEvents(world: World): EnabledEvent[] {
  const list: EnabledEvent[] = [];
  const { kinds } = world.parts;
  for (let slot = 0; slot < kinds.length; slot++) {
    const kind = kinds[slot];
    if (kind === THREAD) addThread(world, slot, list);
    else if (kind === DISK) addDisk(world, slot, list);
    else if (kind === LINK) addLink(world, slot, list);
    else if (kind === DATAGRAM) {
      list.push({
        slot,
        node: -1,
        id: -1,
        accepts: 'any',
        at: Math.max(world.now, peek<DatagramPart>(world.parts, slot).at),
      });
    }
  }
  return list.sort(inOrder);
}

function inOrder(a: EnabledEvent, b: EnabledEvent): number {
  return (
    a.at - b.at ||
    a.node - b.node ||
    a.id - b.id ||
    (a.accepts === b.accepts ? a.slot - b.slot : a.accepts === 'any' ? -1 : 1)
  );
}

function addThread(world: World, slot: Ref<ThreadPart>, list: EnabledEvent[]): void {
  const thread = peek(world.parts, slot);
  if (thread.syncing || thread.writing !== -1) return;

  const { node, id, todo } = thread;
  const { paused, stalls, clock } = peek(world.parts, nodeOf(world, node).part);
  if (paused) return;

  const from = Math.max(world.now, thread.readyAt, stalledUntil(stalls, thread));
  if (from === Infinity) return;

  const event = todo.length > 0 ? from : eventAt(world, thread);
  if (event !== Infinity) list.push({ slot, node, id, accepts: 'any', at: Math.max(from, event) });
  const deadline = todo.length > 0 ? Infinity : worldTimeOf(clock, thread.waitsUntil);
  if (deadline !== Infinity) list.push({ slot, node, id, accepts: 'timeout', at: Math.max(from, deadline) });
}

/** Adds the fsyncs that several threads wait for. The disk may complete them in any order. */
function addDisk(world: World, slot: Ref<DiskPart>, list: EnabledEvent[]): void {
  const { node, pending } = peek(world.parts, slot);
  for (const sync of pending) {
    list.push({ slot, node, id: sync.thread, accepts: 'any', at: Math.max(world.now, sync.at) });
  }
}

function addLink(world: World, slot: Ref<LinkPart>, list: EnabledEvent[]): void {
  const { id, dueAt } = peek(world.parts, slot);
  if (dueAt !== Infinity) list.push({ slot, node: -1, id, accepts: 'any', at: Math.max(world.now, dueAt) });
}

/** Finds the event of that name; null if it cannot happen now. */
export function choiceNamed(world: World, name: string): Choice | null {
  for (const event of enabledEvents(world)) if (nameOfEvent(world, event) === name) return { ...event, name };
  return null;
}

/** Name of a listed event, made of its actor and object. The world must not have advanced since the event was listed. */
export function nameOfEvent(world: World, { slot, node, id, accepts }: EnabledEvent): string {
  const kind = world.parts.kinds[slot];
  if (kind === LINK) return linkName(world, slot);
  if (kind === DATAGRAM) return castName(world, slot);

  const name = threadName(world, node, id);
  if (kind === DISK) return `${name}.synced`;
  return `${name}.${accepts === 'timeout' ? 'timeout' : labelOf(world, peek<ThreadPart>(world.parts, slot))}`;
}

/** Name made of node, thread, key and incarnation, such as `A.LearnerHandler[2]#1`. */
export function threadName(world: World, node: number, id: ThreadId): string {
  const handle = world.nodes[node];
  const kind = kindOf(id);
  const name = kind === MAIN ? 'Main' : (handle?.program.threadName(kind) ?? `thread${kind}`);
  const key = keyOf(id);
  const incarnation = incarnationOf(id);
  return `${handle?.name ?? node}.${name}${key === 0 ? '' : `[${key}]`}${incarnation === 0 ? '' : `#${incarnation}`}`;
}

/**
 * Names a connection's next event by both ends, the port, the connection's ordinal for those ends and port, and the
 * event itself.
 */
function linkName(world: World, slot: Ref<LinkPart>): string {
  const { ends, port, incarnation, dueFor } = peek(world.parts, slot);
  return `${world.nodes[ends[0].node]?.name}-${world.nodes[ends[1].node]?.name}.${port}#${incarnation}.${dueFor}`;
}

function castName(world: World, slot: Ref<DatagramPart>): string {
  const { from, to, packet } = peek(world.parts, slot);
  return `${world.nodes[from]?.name}-${world.nodes[to]?.name}.${describe(packet)}`;
}

function labelOf(world: World, thread: Readonly<ThreadPart>): string {
  const effect = thread.todo[thread.todo.length - 1];
  if (effect !== undefined) return effectLabel(effect);
  if (thread.answer !== null) return thread.answer.input.type;

  const block = thread.blockedOn;
  if (block === null || block.on === 'queue') {
    return lengthOf(thread.mailbox) > 0 ? describe(at(thread.mailbox, 0).item) : 'wait';
  }

  if (block.on !== 'read') return block.on;
  const head = headOf(world, block.link, thread.node);
  return head === null ? 'closed' : `read ${describe(head.packet)}`;
}

/** Short form of an effect in event names: `append txn(1.2)`, `send ACK(2.0)`, `rename currentEpoch.tmp`. */
export function effectLabel(effect: Effect): string {
  switch (effect.type) {
    case 'send':
    case 'cast':
      return `${effect.type} ${describe(effect.packet)}`;
    case 'enqueue':
    case 'start':
      return `${effect.type} ${describe(effect.item)}`;
    case 'append':
      return `append ${describe(effect.record)}`;
    case 'continue':
      return describe(effect.item);
    case 'create':
    case 'truncate':
    case 'delete':
      return `${effect.type} ${effect.file}`;
    case 'rename':
      return `rename ${effect.from}`;
    default:
      return effect.type;
  }
}

/** Type and zxid of an item. */
export function describe(item: Item): string {
  return item.zxid === undefined || item.zxid < 0 ? item.type : `${item.type}(${zxidText(item.zxid)})`;
}
