// One server without a network: its disk, a database that only lists applied zxids, and threads that tests run step by
// step. Effects are performed one at a time. A test can therefore stop between any two, kill the process and boot it
// from its files.

import { own, peek, replace } from '../../src/base/parts.ts';
import { kindOf, threadId, type Effect, type Item } from '../../src/base/step.ts';
import type { Application, PeerConfig, ZabContext } from '../../src/zookeeper/zab/context.ts';
import { makeDatabase } from '../../src/zookeeper/zab/database.ts';
import type { ZabDecisions } from '../../src/zookeeper/zab/decisions.ts';
import { makeLearnerState, makeSyncThreadState } from '../../src/zookeeper/zab/learner-state.ts';
import { stepLearner } from '../../src/zookeeper/zab/learner.ts';
import type { ZabNote } from '../../src/zookeeper/zab/note.ts';
import { makeQuorumPeer } from '../../src/zookeeper/zab/peer-state.ts';
import { stepSnapshotThread } from '../../src/zookeeper/zab/snapshot-thread.ts';
import { stepSync } from '../../src/zookeeper/zab/sync-request-processor.ts';
import { QUORUM_PEER, SNAPSHOT, SYNC } from '../../src/zookeeper/zab/thread-kinds.ts';
import type { Txn } from '../../src/zookeeper/zab/txn.ts';
import { makePeerContext, type PeerContext } from './peer-context.ts';

export interface StoredFile {
  records: Item[];
  bytes: number;
  /** Number of records that survive a power loss. */
  synced: number;
  torn: boolean;
}

interface Thread {
  readonly id: number;
  mailbox: Item[];
  /** Effects still to perform, in reverse order: the next one is last. */
  todo: Effect[];
  blockedOn: ZabContext['thread']['blockedOn'];
  ending: boolean;
}

export interface SingleServer {
  readonly ctx: PeerContext;
  readonly files: Map<string, StoredFile>;
  readonly threads: Map<number, Thread>;
  /** Every effect performed so far except `continue`, with the kind of its thread. */
  readonly performed: { readonly kind: number; readonly effect: Effect }[];
  /** Packets sent to the leader. */
  readonly sent: Item[];
  /** Items enqueued for threads outside the replication layer. */
  readonly outside: Item[];
  /** Zxids applied to the tree. */
  tree: number[];
  /** Names of the application functions called, in order. */
  readonly calls: string[];
  /** Type of effect that fails the next time it is performed, or null. */
  failing: Effect['type'] | null;
  exited: string | null;
}

export const LINK = 7;
const COMMIT_ID = threadId(40, 0);

export function makeServer(config: PeerConfig, decisions: Partial<ZabDecisions> = {}): SingleServer {
  const ctx = makePeerContext(config, decisions);
  const server: SingleServer = {
    ctx,
    files: new Map(),
    threads: new Map(),
    performed: [],
    sent: [],
    outside: [],
    tree: [],
    calls: [],
    failing: null,
    exited: null,
  };

  Object.assign(ctx, { app: makeApplication(server), disk: makeDisk(server.files) });
  forgetMemory(server);
  startThread(server, threadId(QUORUM_PEER, 0));
  return server;
}

function makeDisk(files: SingleServer['files']): ZabContext['disk'] {
  return {
    names: (prefix = '') =>
      [...files.keys()].filter((name) => name.startsWith(prefix)).sort((a, b) => (a < b ? -1 : 1)),
    exists: (file) => files.has(file),
    records: (file) => files.get(file)?.records.length ?? 0,
    record: (file, index) => {
      const stored = files.get(file);
      return stored === undefined || (stored.torn && index === stored.records.length - 1)
        ? null
        : (stored.records[index] ?? null);
    },
    bytes: (file) => files.get(file)?.bytes ?? 0,
  };
}

/**
 * Makes an application whose tree is the list of applied zxids. A snapshot has a root record and one record for each
 * zxid.
 */
function makeApplication(server: SingleServer): Application {
  const call = (name: string) => (): void => void server.calls.push(name);
  return {
    applyTxn: (ctx, txn) => {
      server.tree.push(txn.zxid);
      const database = own(ctx.parts, ctx.refs.database);
      database.lastProcessedZxid = Math.max(database.lastProcessedZxid, txn.zxid);
      return true;
    },
    clear: () => void (server.tree = []),
    beginSnapshot: () => ({ type: 'cursor', zxid: 0 }),
    walkSnapshot: (_, { zxid: at = 0 }) => ({
      record: at === 0 ? { type: 'root' } : { type: 'node', zxid: server.tree[at - 1]! },
      bytes: 10,
      cursor: at < server.tree.length ? { type: 'cursor', zxid: at + 1 } : null,
    }),
    snapshotBytes: () => 0,
    walkedThrough: () => -1,
    longestFieldBytes: () => 0,
    restoreRecord: (_, record) => {
      if (record.zxid !== undefined) server.tree.push(record.zxid);
    },
    restored: call('restored'),
    showConfig: call('showConfig'),
    removeDeadEphemerals: call('removeDeadEphemerals'),
    startProcessors: call('startProcessors'),
    stopProcessors: call('stopProcessors'),
    commitThread: () => COMMIT_ID,
    processFinal: call('processFinal'),
    continueFinal: call('continueFinal'),
    publish: call('publish'),
    unpublish: call('unpublish'),
    closeClients: call('closeClients'),
    commitEffect: (_, txn) => ({ type: 'enqueue', to: COMMIT_ID, item: { type: 'commit', zxid: txn.zxid } }),
    learnerRequestEffect: (_, request) => ({ type: 'enqueue', to: COMMIT_ID, item: request }),
    syncedEffect: () => ({ type: 'enqueue', to: COMMIT_ID, item: { type: 'synced' } }),
    touchSessions: call('touchSessions'),
    takeTouches: () => [{ session: '00000000000000aa', timeoutMs: 4000 }],
    revalidate: () => true,
    revalidatedEffect: () => ({ type: 'enqueue', to: COMMIT_ID, item: { type: 'revalidated' } }),
  };
}

function forgetMemory({ ctx }: SingleServer): void {
  const { parts, refs } = ctx;
  replace(parts, refs.peer, makeQuorumPeer());
  replace(parts, refs.database, makeDatabase());
  replace(parts, refs.learner, makeLearnerState());
  replace(parts, refs.sync, makeSyncThreadState());
}

function startThread(server: SingleServer, id: number): Thread {
  const thread: Thread = { id, mailbox: [], todo: [], blockedOn: null, ending: false };
  server.threads.set(id, thread);
  return thread;
}

/** Ends the process. Its files keep everything written, synced or not. */
export function killServer(server: SingleServer): void {
  forgetMemory(server);
  server.tree = [];
  server.threads.clear();
  startThread(server, threadId(QUORUM_PEER, 0));
}

/** Simulates a power loss: records that were not synced are lost. */
export function losePower(server: SingleServer): void {
  for (const [name, file] of server.files) {
    file.records.length = file.synced;
    if (file.synced === 0) server.files.delete(name);
  }
  killServer(server);
}

/** Runs `step` on the QuorumPeer thread as one event, then performs its effects until the thread waits. */
export function runOnQuorumPeer(server: SingleServer, step: (ctx: ZabContext) => unknown, limit = Infinity): void {
  const thread = server.threads.get(threadId(QUORUM_PEER, 0))!;
  runStep(server, thread, () => step(server.ctx));
  runTodo(server, thread, limit);
}

export function give(server: SingleServer, input: Item, limit = Infinity): void {
  runOnQuorumPeer(server, (ctx) => stepLearner(ctx, input), limit);
}

/** Delivers a packet from the leader. After `limit` effects the thread stops in the middle of its work. */
export function receive(server: SingleServer, packet: Item, limit = Infinity): void {
  give(server, packetInput(packet), limit);
}

export function packetInput(packet: Item): Item {
  return { type: 'packet', link: LINK, packet, zxid: packet.zxid ?? 0 } as Item;
}

/** Performs the remaining effects of the QuorumPeer thread, at most `limit`. */
export function goOn(server: SingleServer, limit = Infinity): void {
  runTodo(server, server.threads.get(threadId(QUORUM_PEER, 0))!, limit);
}

/**
 * Runs another thread until its mailbox is empty, performing at most `limit` effects. If the thread then polls its
 * queue, the poll times out.
 */
export function runThread(server: SingleServer, id: number, limit = Infinity): void {
  const thread = server.threads.get(id);
  if (thread === undefined) return;

  let left = runTodo(server, thread, limit);
  while (left > 0 && !thread.ending) {
    const item = thread.mailbox.shift() ?? (thread.blockedOn?.on === 'queue' ? { type: 'timeout' } : null);
    if (item === null) break;
    runStep(server, thread, () => stepThread(server.ctx, item));
    left = runTodo(server, thread, left);
  }

  if (thread.ending && thread.todo.length === 0) server.threads.delete(id);
}

function stepThread(ctx: ZabContext, item: Item): void {
  if (kindOf(ctx.thread.id) === SYNC) stepSync(ctx, item);
  else if (kindOf(ctx.thread.id) === SNAPSHOT) stepSnapshotThread(ctx, item);
  else stepLearner(ctx, item);
}

function runStep(server: SingleServer, thread: Thread, step: () => unknown): void {
  const { ctx } = server;
  const kind = kindOf(thread.id);
  const incarnation = Math.floor(thread.id / 0x100000) % 0x400000;
  ctx.thread = { id: thread.id, kind, incarnation, key: thread.id % 0x100000, blockedOn: null, ending: thread.ending };
  ctx.effects.length = 0;
  step();
  thread.todo.push(...ctx.effects.slice().reverse());
  thread.blockedOn = ctx.thread.blockedOn;
  thread.ending = ctx.thread.ending;
}

function runTodo(server: SingleServer, thread: Thread, limit: number): number {
  let left = limit;
  while (left > 0 && server.exited === null) {
    const effect = thread.todo.pop();
    if (effect === undefined) break;

    if (effect.type === 'continue') {
      if (effect.item.type === 'role-ended') server.outside.push(effect.item);
      else runStep(server, thread, () => stepThread(server.ctx, effect.item));
      continue;
    }

    left -= 1;
    server.performed.push({ kind: kindOf(thread.id), effect });
    if (server.failing === effect.type) {
      server.failing = null;
      thread.todo = [];
      runStep(server, thread, () => stepThread(server.ctx, { type: 'failed', effect, error: 'io' } as Item));
    } else perform(server, effect);
  }
  return left;
}

function perform(server: SingleServer, effect: Effect): void {
  const { files } = server;
  switch (effect.type) {
    case 'create':
      files.set(effect.file, { records: [], bytes: 0, synced: 0, torn: false });
      return;
    case 'append': {
      const file = files.get(effect.file)!;
      file.records.push(effect.record);
      file.bytes += effect.bytes;
      return;
    }
    case 'fsync':
      for (const name of effect.files) files.get(name)!.synced = files.get(name)!.records.length;
      return;
    case 'rename':
      files.set(effect.to, files.get(effect.from)!);
      files.delete(effect.from);
      return;
    case 'truncate':
      files.get(effect.file)!.records.length = effect.records;
      return;
    case 'delete':
      files.delete(effect.file);
      return;
    case 'send':
      server.sent.push(effect.packet);
      return;
    case 'start':
      startThread(server, effect.thread).mailbox.push(effect.item);
      return;
    case 'enqueue': {
      const thread = server.threads.get(effect.to);
      if (thread === undefined) server.outside.push(effect.item);
      else thread.mailbox.push(effect.item);
      return;
    }
    case 'exit':
      server.exited = effect.reason;
      break;
    default: // The test itself handles the effects on connections.
  }
}

// Builders of transactions and files for the disk.

export function makeTxn(zxid: number): Txn {
  return {
    type: 'txn',
    zxid,
    session: '0000000000000001',
    cxid: 1,
    timeMs: 0,
    body: { type: 'set' },
    digest: '',
    bytes: 100,
  };
}

export function storeLog(server: SingleServer, name: string, zxids: readonly number[], torn = false): void {
  server.files.set(name, { records: zxids.map(makeTxn), bytes: zxids.length * 113, synced: zxids.length, torn });
}

export function storeSnapshot(server: SingleServer, name: string, zxids: readonly number[], sealed = true): void {
  const nodes: Item[] = [{ type: 'root' }, ...zxids.map((zxid) => ({ type: 'node', zxid }))];
  const seal = { type: 'snapshot-seal', records: nodes.length };
  const records = sealed ? [...nodes, seal] : nodes;
  server.files.set(name, { records, bytes: 10 * records.length, synced: records.length, torn: false });
}

export function storeEpoch(server: SingleServer, file: string, epoch: number): void {
  server.files.set(file, { records: [{ type: 'epoch', epoch } as Item], bytes: 8, synced: 1, torn: false });
}

/** Returns the zxids in a log file. */
export function logged(server: SingleServer, name: string): number[] {
  return (server.files.get(name)?.records ?? []).map((record) => record.zxid ?? -1);
}

/** Returns the zxids in all log files, ordered by file name. */
export function allLogged(server: SingleServer): number[] {
  return [...server.files.keys()]
    .filter((name) => name.startsWith('log.'))
    .sort((a, b) => Number.parseInt(a.slice(4), 16) - Number.parseInt(b.slice(4), 16))
    .flatMap((name) => logged(server, name));
}

export function notesOf<T extends ZabNote['type']>(server: SingleServer, type: T): Extract<ZabNote, { type: T }>[] {
  return server.ctx.notes.filter((note): note is Extract<ZabNote, { type: T }> => note.type === type);
}

export function databaseOf(
  server: SingleServer,
): Readonly<{ initialized: boolean; lastProcessedZxid: number; committedLog: readonly Txn[] }> {
  return peek(server.ctx.parts, server.ctx.refs.database);
}

/** Returns the effects of one kind of thread so far, abbreviated: 'append log.1', 'fsync', 'send ACK 200000000'. */
export function effectsOf(server: SingleServer, kind: number): string[] {
  return server.performed.filter((entry) => entry.kind === kind).map(({ effect }) => shortOf(effect));
}

function shortOf(effect: Effect): string {
  switch (effect.type) {
    case 'create':
    case 'append':
    case 'truncate':
    case 'delete':
      return `${effect.type} ${effect.file}`;
    case 'rename':
      return `rename ${effect.to}`;
    case 'fsync':
      return `fsync ${effect.files.join(' ')}`;
    case 'send':
      return `send ${effect.packet.type} ${(effect.packet.zxid ?? 0).toString(16)}`;
    case 'enqueue':
    case 'start':
      return `${effect.type} ${effect.item.type} ${(effect.item.zxid ?? 0).toString(16)}`;
    default:
      return effect.type;
  }
}
