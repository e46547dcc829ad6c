/**
 * Follows the event that ended a wait back through its causes. Each moment of the wait lies between two of them, so the
 * pieces add up.
 */

import { notesOf } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import { kindOf } from '../../base/step.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { siteNames } from '../../ensemble/sites.ts';
import { threadNameOf } from '../../ensemble/thread-names.ts';
import { isServer } from '../../ensemble/views.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { findSentPacket } from '../../view/live/syncs.ts';
import { blockedDirections } from '../../view/stage/cuts.ts';
import { SESSION_TRACKER } from '../../zookeeper/server/thread-kinds.ts';
import { SYNC } from '../../zookeeper/zab/thread-kinds.ts';
import { clip, cover, track, type Interval, type Piece, type TimeUse } from './pieces.ts';

/** A wait whose time is to be split. */
export interface Span extends Interval {
  /** The event that ended it; null if it never ended. */
  readonly endEvent: number | null;
  /** The node of the client that waited; null for the script. */
  readonly client: number | null;
  /** Set if it's one request, and not a recipe or a program's work. `event` submitted it, and only a write has a `zxid`. */
  readonly request: { readonly event: number; readonly zxid: Zxid } | null;
}

export interface CriticalPath {
  /** They cover the whole span. */
  readonly pieces: readonly Piece[];
  /** The time between each event and its cause, with the event's node. The latest comes first. */
  readonly hops: readonly (Interval & { readonly node: number })[];
}

interface PathEvent {
  readonly at: number;
  readonly node: number;
  readonly thread: number;
  readonly cause: number;
  /** What it waited for since its cause. A resent packet's first time of arrival no longer holds. */
  readonly awaited: 'disk' | 'packet' | 'resent' | 'silence' | 'timer' | 'rate' | 'queue';
  /** For how long the request that it submits has been due. */
  readonly lateUs: number;
  /** For a packet that it sends: when the CPU is done with it, and when it arrives. */
  readonly sent: Interval | null;
}

export interface PathLog {
  readonly span: Span;
  readonly events: Map<number, PathEvent>;
  /** The fsyncs under way, by the event that began them. */
  readonly syncing: Map<number, { readonly thread: number; readonly at: number }>;
  /** When each thread waited for its disk, by `threadKey`. */
  readonly diskTimes: Map<string, Piece[]>;
  /** By node. */
  readonly pauses: Map<number, Piece[]>;
  /** When each direction of the network was cut, by `directionKey`. */
  readonly cuts: Map<string, Piece[]>;
  /** The event in which each server's SyncThread took the request's transaction. */
  readonly takenAt: Map<number, number>;
  /** When links on which TCP had backed off were restored. */
  readonly healedAt: number[];
}

/** Of a wait with more events, the earlier ones aren't kept, and their time isn't attributed. */
const EVENTS_MAX = 1_000_000;
const FROM_NETWORK: readonly string[] = ['packet', 'closed', 'accepted', 'connected', 'refused'];

export function makePathLog(span: Span): PathLog {
  return {
    span,
    events: new Map(),
    syncing: new Map(),
    diskTimes: new Map(),
    pauses: new Map(),
    cuts: new Map(),
    takenAt: new Map(),
    healedAt: [],
  };
}

export function recordPathEvent(log: PathLog, ensemble: Ensemble): void {
  const { span, events, pauses, takenAt } = log;
  const { record } = ensemble.world;
  const { id, at, node, thread, input } = record;
  for (const { type } of notesOf(record)) {
    if (type === 'node-paused') {
      track(listAt(pauses, node), at, { use: 'paused', place: `on ${nameOf(ensemble, node)}` });
    } else if (type === 'node-resumed' || type === 'node-down') track(listAt(pauses, node), at, null);
  }

  if (notesOf(record).some((note) => note.type === 'acted' && note.backoffUs !== undefined)) log.healedAt.push(at);
  if (notesOf(record).some(({ type }) => type === 'acted')) recordCuts(log, ensemble);
  recordDiskTime(log, ensemble);
  if (at < span.from || span.endEvent === null || id <= span.endEvent - EVENTS_MAX) return;

  const isSyncInput = input !== null && thread !== -1 && kindOf(thread) === SYNC;
  if (isSyncInput && span.request !== null && span.request.zxid > 0 && input.zxid === span.request.zxid) {
    takenAt.set(node, id);
  }

  // One fsync serves a batch. Its cause is the batch's last transaction, which came by another path.
  const taken = isSyncInput ? (takenAt.get(node) ?? id) : id;
  const cause = taken < id ? taken : record.cause;
  const lateUs = notesOf(record).find((note) => note.type === 'workload-request')?.lateUs ?? 0;
  events.set(id, {
    at,
    node,
    thread,
    cause,
    lateUs,
    awaited: isSyncInput ? 'queue' : findAwaited(ensemble),
    sent: findTransit(ensemble),
  });
}

export function followCriticalPath(log: PathLog, ensemble: Ensemble): CriticalPath {
  const { span, events } = log;
  const pieces: Piece[] = [];
  const hops: CriticalPath['hops'][number][] = [];
  let [id, to] = [span.endEvent ?? 0, span.to];
  let isSilent = false;
  for (
    let event = events.get(id);
    event !== undefined && event.cause > 0 && id !== span.request?.event;
    event = events.get(id)
  ) {
    const cause = events.get(event.cause);
    // A cause from before the span isn't kept.
    if (cause === undefined && event.cause <= (span.endEvent ?? 0) - EVENTS_MAX) break;

    const from = cause?.at ?? span.from;
    // Before a client gives up on its server, it only wakes to send pings and more requests.
    isSilent =
      event.node === span.client &&
      (event.awaited === 'silence' || (isSilent && ['timer', 'rate', 'queue'].includes(event.awaited)));

    const step = { from, to };
    pieces.push(
      ...(isSilent
        ? cover({ ...step, use: 'unanswered', place: '' }, log.pauses.get(event.node) ?? [])
        : splitStep(log, ensemble, step, event, cause)),
    );

    hops.push({ ...step, node: event.node });
    [id, to] = [event.cause, from];
  }

  const rest = { from: span.from, to };
  const submission = id === span.request?.event ? events.get(id) : undefined;
  pieces.push(
    ...(submission === undefined
      ? cover({ ...rest, use: 'other', place: '' }, [])
      : atThread(log, ensemble, rest, submission)),
  );

  return { pieces, hops };
}

/** Splits the time between an event and its cause. */
function splitStep(
  log: PathLog,
  ensemble: Ensemble,
  step: Interval,
  event: PathEvent,
  cause: PathEvent | undefined,
): Piece[] {
  const { awaited, node } = event;
  if (step.to <= step.from) return [];
  if (awaited === 'disk') return [{ ...step, use: 'disk', place: `on ${nameOf(ensemble, node)}` }];

  // A single request can wait behind another one, but not for the time at which that one is due.
  const isDueLater = awaited === 'rate' && log.span.request === null && event.at - event.lateUs > step.from;
  if (awaited === 'timer' || awaited === 'silence' || isDueLater) {
    return atThread(log, ensemble, step, event, classifyTimer(log, ensemble, event));
  }

  if (awaited === 'queue' || awaited === 'rate') return atThread(log, ensemble, step, event);
  const place = describeLink(ensemble, cause?.node ?? -1, node);
  const cuts = log.cuts.get(directionKey(cause?.node ?? -1, node)) ?? [];
  const sent = awaited === 'packet' ? cause?.sent : null;
  if (cause === undefined || sent === null || sent === undefined) {
    const healedAt = awaited === 'resent' ? log.healedAt.findLast((at) => at >= step.from && at < step.to) : undefined;
    const backoff: Piece[] = healedAt === undefined ? [] : [{ from: healedAt, to: step.to, use: 'backoff', place: '' }];
    return cover({ ...step, use: 'network', place }, backoff)
      .flatMap((piece) => cover(piece, cuts))
      .flatMap((piece) => cover(piece, log.pauses.get(node) ?? []));
  }

  const wire = clip(sent, step);
  return [
    ...atThread(log, ensemble, { from: wire.to, to: step.to }, event),
    ...cover({ ...wire, use: 'network', place }, cuts),
    ...cover({ from: step.from, to: wire.from, use: 'queue', place: describeThread(ensemble, cause) }, []),
  ];
}

/** A thread that's paused, or blocked on its disk, can't take its next input. */
function atThread(log: PathLog, ensemble: Ensemble, step: Interval, event: PathEvent, use: TimeUse = 'queue'): Piece[] {
  const pieces = cover(
    { ...step, use, place: describeThread(ensemble, event) },
    log.diskTimes.get(threadKey(event)) ?? [],
  );
  return pieces.flatMap((piece) => cover(piece, log.pauses.get(event.node) ?? []));
}

function classifyTimer({ span }: PathLog, ensemble: Ensemble, { node, thread }: PathEvent): TimeUse {
  if (isServer(ensemble, node)) return kindOf(thread) === SESSION_TRACKER ? 'session' : 'timer';
  return span.client === null || span.client === node ? 'timer' : 'other-client';
}

function findAwaited({ world: { record } }: Ensemble): PathEvent['awaited'] {
  const { actor, input } = record;
  const has = (type: string): boolean => record.notes.some((note) => note.type === type);
  if (actor === 'disk') return 'disk';

  if (actor === 'link' || FROM_NETWORK.includes(input?.type ?? '')) {
    return has('packet-retransmitted') ? 'resent' : 'packet';
  }

  if (input?.type !== 'timeout') return 'queue';
  if (notesOf(record).some((note) => 'why' in note && note.why === 'read-timeout')) return 'silence';
  return has('workload-request') ? 'rate' : 'timer';
}

function findTransit(ensemble: Ensemble): Interval | null {
  const { world } = ensemble;
  const { effect, node, at } = world.record;
  const sent = effect?.type === 'send' ? findSentPacket(ensemble, [effect.packet.type]) : null;
  if (sent === null) return null;

  const { cpuFreeAt } = peek(world.parts, nodeOf(world, node).part);
  return { from: Math.min(sent.arrivesAt, Math.max(at, Math.floor(cpuFreeAt))), to: sent.arrivesAt };
}

function recordCuts({ cuts }: PathLog, ensemble: Ensemble): void {
  const { at } = ensemble.world.record;
  const blocked = new Map(
    blockedDirections(ensemble).map(([from, to]) => [directionKey(from, to), describeLink(ensemble, from, to)]),
  );

  for (const key of new Set([...cuts.keys(), ...blocked.keys()])) {
    const place = blocked.get(key);
    track(listAt(cuts, key), at, place === undefined ? null : { use: 'cut', place });
  }
}

function recordDiskTime({ span, syncing, diskTimes }: PathLog, ensemble: Ensemble): void {
  const { world } = ensemble;
  const { id, at, node, thread, actor, effect, cause } = world.record;
  const add = (own: number, from: number, to: number): void => {
    if (to <= Math.max(from, span.from)) return;
    listAt(diskTimes, threadKey({ node, thread: own })).push({
      from,
      to,
      use: 'disk',
      place: `on ${nameOf(ensemble, node)}`,
    });
  };
  if (actor === 'disk') {
    const began = syncing.get(cause);
    if (began !== undefined) add(began.thread, began.at, at);
    syncing.delete(cause);
  } else if (actor === 'thread') {
    if (effect?.type === 'fsync') syncing.set(id, { thread, at });
    else add(thread, at, at + Math.floor(world.costs?.threadTime(world) ?? 0));
  }
}

function describeThread(ensemble: Ensemble, { node, thread }: PathEvent): string {
  if (node === -1) return '';
  return isServer(ensemble, node) && thread !== -1
    ? `in ${nameOf(ensemble, node)}'s ${threadNameOf(kindOf(thread))}`
    : `on ${nameOf(ensemble, node)}`;
}

/** Both directions get the same name. */
function describeLink(ensemble: Ensemble, a: number, b: number): string {
  if (a === -1 || b === -1 || a === b) return '';
  const nodes = [Math.min(a, b), Math.max(a, b)];
  const sites = nodes.map((node) => nodeOf(ensemble.world, node).site);
  const named = siteNames(ensemble.spec.network).filter((_, site) => sites.includes(site));
  return `between ${(named.length === 2 ? named : nodes.map((node) => nameOf(ensemble, node))).join(' and ')}`;
}

function nameOf(ensemble: Ensemble, node: number): string {
  return nodeOf(ensemble.world, node).name;
}

function directionKey(from: number, to: number): string {
  return `${from} ${to}`;
}

function threadKey({ node, thread }: Pick<PathEvent, 'node' | 'thread'>): string {
  return `${node} ${thread}`;
}

function listAt<Key>(lists: Map<Key, Piece[]>, key: Key): Piece[] {
  const list = lists.get(key) ?? [];
  lists.set(key, list);
  return list;
}
