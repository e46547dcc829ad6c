/**
 * The explanations' record of each request's life, from its call to its transaction and its reply, or to where it was
 * lost. The run must be traced. Real clients make no calls, so their requests aren't here. Story has its own record in
 * `src/view/live/followed.ts`, and the invariants keep theirs, so that they stay an independent check.
 */

import { notesOf, type EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import { isReceivedPacket, type Item } from '../../base/step.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { serverAt } from '../../ensemble/views.ts';
import { isBlocking, listBlockedPackets, type CaughtNote } from '../../kernel/network-note.ts';
import type { EventRecord, World } from '../../kernel/world.ts';
import type { SourceLine } from '../../programs/program.ts';
import type { NoteOf, NoteType } from '../../properties/fact.ts';
import { isServerPacket } from '../../zookeeper/client/read-thread.ts';
import { isClientPacket } from '../../zookeeper/server/protocol.ts';
import type { OpaqueRequest, Txn } from '../../zookeeper/zab/txn.ts';

interface Stage {
  readonly event: number;
  readonly at: number;
  readonly node: number;
}

interface Noted<T extends NoteType> extends Stage {
  readonly note: NoteOf<T>;
}

/** Who made a call. A user's command counts as the script's. */
export type CallOrigin =
  | { readonly by: 'program'; readonly place: SourceLine | null }
  | { readonly by: 'script'; readonly event: number };

export interface Hold extends Stage {
  readonly note: CaughtNote;
  readonly isReply: boolean;
  /** When the packet was released, lost, or delivered after its delay. Infinity while it's held. */
  endsAt: number;
}

/** Each stage is undefined until it happens. The requests of a command, such as lock, share its call and its origin. */
export interface RequestLife {
  readonly invoked: Noted<'client-invoked'>;
  /** Undefined for a workload's request. */
  readonly origin: CallOrigin | undefined;
  sent?: Noted<'client-sent' | 'workload-sent'>;
  /** The first time that a fault held or delayed the request or its reply. */
  hold?: Hold;
  /** The last thread of a server that took it, or that sent its reply. */
  lastSeen?: Stage & { readonly thread: number; readonly isAnswered: boolean };
  /** Set if the leader put a sync aside until it had committed `zxid`. */
  pendingSync?: Stage & { readonly zxid: Zxid };
  /** The first, if a duplicated packet led to several. A refused write has one too. */
  proposal?: Noted<'broadcast'>;
  /** Set if a message rule dropped the request as it left the client, or its reply as it left the server. */
  drop?: Stage & { readonly rule: number };
  /** The library's answer, which may be an error of its own, such as CONNECTIONLOSS. */
  reply?: Noted<'client-returned'>;
  /** The event that handed the reply to its caller. Whatever a program does in that event follows from the reply. */
  handledIn?: number;
}

type RequestTrace = NoteOf<'client-invoked' | 'client-returned'> | Txn;

export interface RequestRecord {
  /** In the order of their calls. */
  readonly all: RequestLife[];
  /** Those that have a `drop`. */
  readonly dropped: RequestLife[];
  /** The holds that haven't ended. */
  readonly holds: Set<Hold>;
  readonly byTrace: Map<RequestTrace, RequestLife>;
  /** By client and call. A command makes one request at a time, so only its latest is here. */
  readonly byCall: Map<string, RequestLife>;
  readonly origins: Map<string, CallOrigin>;
  /** By session and xid, which is how servers know a request. */
  readonly bySession: Map<string, RequestLife>;
  /** By link and xid, because a packet doesn't name its session. */
  readonly byLink: Map<string, RequestLife>;
  /** By client: the request that has its xid, but isn't on a link yet. */
  readonly leaving: Map<number, RequestLife>;
}

export function makeRequestRecord(): RequestRecord {
  return {
    all: [],
    dropped: [],
    holds: new Set(),
    byTrace: new Map(),
    byCall: new Map(),
    origins: new Map(),
    bySession: new Map(),
    byLink: new Map(),
    leaving: new Map(),
  };
}

/**
 * Returns the request behind a note or a transaction. Undefined if no caller made it, or if it was made before the
 * record began.
 */
export function requestOf({ byTrace }: RequestRecord, trace: RequestTrace): RequestLife | undefined {
  return byTrace.get(trace);
}

export function originOf({ origins }: RequestRecord, node: number, call: number): CallOrigin | undefined {
  return origins.get(`${node} ${call}`);
}

/** Records the latest event. */
export function recordRequests(requests: RequestRecord, ensemble: Ensemble): void {
  const { record } = ensemble.world;
  recordInput(requests, ensemble);
  recordHandover(requests, record);
  for (const note of notesOf(record)) recordNote(requests, stageOf(record), note);
  recordSend(requests, record);
  recordHolds(requests, ensemble.world);
}

function recordNote(requests: RequestRecord, stage: Stage, note: EventNote): void {
  const { all, byTrace, byCall, origins, bySession, leaving } = requests;
  const { event, node } = stage;

  if (note.type === 'acted' && note.action.type === 'invoke') {
    origins.set(`${note.action.node} ${note.action.call}`, { by: 'script', event });
  } else if (note.type === 'program-requested') {
    origins.set(`${node} ${note.call}`, { by: 'program', place: note.place });
  } else if (note.type === 'client-invoked') {
    const request = { invoked: { ...stage, note }, origin: originOf(requests, node, note.call) };
    all.push(request);
    byTrace.set(note, request);
    byCall.set(`${node} ${note.call}`, request);
  } else if (note.type === 'client-sent' || note.type === 'workload-sent') {
    const request = byCall.get(`${node} ${note.call}`);
    if (request === undefined) return;

    request.sent = { ...stage, note };
    bySession.set(`${note.session} ${note.xid}`, request);
    leaving.set(node, request);
  } else if (note.type === 'broadcast') {
    const request = bySession.get(`${note.txn.session} ${note.txn.cxid}`);
    if (request === undefined) return;

    request.proposal ??= { ...stage, note };
    byTrace.set(note.txn, request);
  } else if (note.type === 'client-returned') {
    const request = byCall.get(`${node} ${note.call}`);
    if (request === undefined) return;

    request.reply = { ...stage, note };
    byTrace.set(note, request);
  }
}

/** Follows a request from its server's socket through the processors. */
function recordInput(requests: RequestRecord, ensemble: Ensemble): void {
  const { record } = ensemble.world;
  const request = record.input === null ? undefined : findRequestIn(requests, record.input);
  if (request === undefined) return;

  request.lastSeen = { ...stageOf(record), thread: record.thread, isAnswered: false };
  if (request.invoked.note.operation.op !== 'sync') return;

  const { pendingSyncs } = peek(ensemble.world.parts, serverAt(ensemble, record.node).refs.leader);
  const pending = pendingSyncs.find((each) => findRequestIn(requests, each.request) === request);
  if (pending !== undefined) request.pendingSync = { ...stageOf(record), zxid: pending.zxid };
}

function recordHandover({ byCall }: RequestRecord, { id, node, input }: EventRecord): void {
  const isHandover = input?.type === 'finished' || input?.type === 'sequence-finished';
  const request = isHandover && 'call' in input ? byCall.get(`${node} ${String(input.call)}`) : undefined;
  if (request?.reply !== undefined) request.handledIn = id;
}

/** Servers pass a request on by itself, or as the `request` of another item. */
function findRequestIn({ bySession, byLink }: RequestRecord, input: Item): RequestLife | undefined {
  const item = isReceivedPacket(input) ? input.packet : input;
  if (isReceivedPacket(input) && isClientPacket(item)) {
    return item.type === 'OP' ? byLink.get(`${input.link} ${item.xid}`) : undefined;
  }

  const carried = 'request' in item ? item.request : item;
  return isServerRequest(carried) ? bySession.get(`${carried.session} ${carried.cxid}`) : undefined;
}

function recordSend(requests: RequestRecord, record: EventRecord): void {
  const { byLink, leaving } = requests;
  if (record.effect?.type !== 'send') return;

  const { link, packet } = record.effect;

  const left = leaving.get(record.node);
  if (left !== undefined && isClientPacket(packet) && packet.type === 'OP' && packet.xid === left.sent?.note.xid) {
    leaving.delete(record.node);
    byLink.set(`${link} ${packet.xid}`, left);
    recordDrop(requests, left, record);
  }

  const answered = isServerPacket(packet) && packet.type === 'REPLY' ? byLink.get(`${link} ${packet.xid}`) : undefined;
  if (answered !== undefined) {
    answered.lastSeen = { ...stageOf(record), thread: record.thread, isAnswered: true };
    recordDrop(requests, answered, record);
  }
}

function recordDrop({ dropped }: RequestRecord, request: RequestLife, record: EventRecord): void {
  const rule = notesOf(record).find((note) => note.type === 'packet-dropped')?.rule;
  if (rule === undefined) return;

  request.drop = { ...stageOf(record), rule };
  dropped.push(request);
}

function recordHolds({ byLink, holds }: RequestRecord, world: World): void {
  for (const hold of holds) {
    if (isBlocking(world, hold.note)) continue;
    hold.endsAt = Math.min(hold.endsAt, world.now);
    holds.delete(hold);
  }

  for (const note of notesOf(world.record)) {
    if (note.type !== 'packet-caught') continue;

    const blocked = listBlockedPackets(world, note);
    for (const { packet } of blocked) {
      const isRequest = isClientPacket(packet) && packet.type === 'OP';
      const isReply = isServerPacket(packet) && packet.type === 'REPLY';
      const request = isRequest || isReply ? byLink.get(`${note.link} ${packet.xid}`) : undefined;
      if (request === undefined || request.hold !== undefined) continue;

      request.hold = { ...stageOf(world.record), note, isReply, endsAt: blocked[0]?.at ?? Infinity };
      holds.add(request.hold);
    }
  }
}

function isServerRequest(value: unknown): value is OpaqueRequest {
  return typeof value === 'object' && value !== null && 'type' in value && value.type === 'request' && 'cxid' in value;
}

function stageOf({ id, at, node }: EventRecord): Stage {
  return { event: id, at, node };
}
