/**
 * Input from a real ZooKeeper server that backs a simulated node: its connections, its packets, and observations of its
 * process (real-server.ts).
 */

import type { ActionResult } from '../base/action-result.ts';
import { peek } from '../base/parts.ts';
import { threadId, type Item, type ThreadId } from '../base/step.ts';
import type { Zxid } from '../base/zxid.ts';
import { nodeOf, threadRef } from '../kernel/node-index.ts';
import { interruptThread, postItem, startThread } from '../kernel/thread.ts';
import type { World } from '../kernel/world.ts';
import type { EpochFile } from '../zookeeper/zab/epoch-file.ts';
import type { ZabState } from '../zookeeper/zab/note.ts';
import type { ServerState } from '../zookeeper/zab/packet.ts';
import type { Txn } from '../zookeeper/zab/txn.ts';

/** Thread that receives observations of the real server's process. */
export const REAL_SERVER_THREAD = 112;
/** Thread that accepts connections on one port. Its key is the port's index in `REAL_PORTS`. */
export const REAL_LISTENER_THREAD = 113;
/** The two threads of a connection. Their incarnation and key encode the connection's number. */
export const REAL_READER_THREAD = 114;
export const REAL_WRITER_THREAD = 115;
export const REAL_THREAD_NAMES: readonly string[] = ['RealServer', 'RealListener', 'RealReader', 'RealWriter'];

/** An observation of the real server's process, made while the observed thread was suspended. */
export type RealServerObservation =
  | { readonly type: 'state'; readonly state: ServerState }
  | { readonly type: 'zab-state'; readonly zabState: ZabState }
  | { readonly type: 'serving'; readonly serving: boolean }
  | { readonly type: 'epoch'; readonly file: EpochFile; readonly epoch: number }
  /** SyncRequestProcessor.processRequest: a transaction entered the queue of the SyncThread. */
  | { readonly type: 'queued'; readonly zxid: Zxid }
  /** CommitProcessor.processWrite: a committed transaction is about to be applied. */
  | { readonly type: 'committing'; readonly zxid: Zxid }
  /**
   * A record was appended to a log file. It may still be in the page cache only. `log-synced` reports the end of
   * FileTxnLog.commit.
   */
  | { readonly type: 'logged'; readonly file: string; readonly txn: Txn }
  /** A failed write left a part of a record in a log file, and other records follow it. */
  | { readonly type: 'log-partial'; readonly file: string }
  | { readonly type: 'log-synced'; readonly files: readonly string[]; readonly zxid: Zxid }
  /** The log file was truncated to its first `records` records, or deleted if that is 0. */
  | { readonly type: 'log-cut'; readonly file: string; readonly records: number }
  | { readonly type: 'snapshot-saved'; readonly zxid: Zxid; readonly isSynced: boolean }
  /** ZKDatabase was loaded from its files, fast-forwarded from its log, or received from the leader. */
  | { readonly type: 'database'; readonly how: 'loaded' | 'fast-forwarded' | 'received' }
  /** `isCommit`: a CommitProcessor applied it, which can happen while the server isn't serving (ZOOKEEPER-3598). */
  | { readonly type: 'applied'; readonly zxid: Zxid; readonly isCommit?: true | undefined }
  | { readonly type: 'committed'; readonly zxid: Zxid }
  /** Leader.startZkServer: a quorum has acknowledged NEWLEADER. */
  | { readonly type: 'established' }
  /** A NullPointerException ended synchronization with the leader, because the latest COMMIT had no matching proposal. */
  | { readonly type: 'null-pointer' }
  /** The process can't start from its own data. It either exits or retries forever. */
  | { readonly type: 'refused-to-start'; readonly why: string; readonly operands: readonly number[] };

/** Input from the process. `socket` is the number of a connection and is never reused. */
export type RealServerInput =
  | { readonly type: 'dial'; readonly socket: number; readonly server: number; readonly port: string }
  | { readonly type: 'say'; readonly socket: number; readonly packet: Item }
  | { readonly type: 'hang-up'; readonly socket: number }
  | { readonly type: 'fact'; readonly fact: RealServerObservation };

/** One input from a real server. `node` is the server's node. */
export interface RealServerAction {
  readonly type: 'real';
  readonly node: number;
  readonly input: RealServerInput;
}

const KEYS_PER_INCARNATION = 0x100000;

export function socketThread(kind: number, socket: number): ThreadId {
  return threadId(kind, Math.floor(socket / KEYS_PER_INCARNATION), socket % KEYS_PER_INCARNATION);
}

/** Number of the connection that a reader or writer thread belongs to. */
export function socketOf({ incarnation, key }: { readonly incarnation: number; readonly key: number }): number {
  return incarnation * KEYS_PER_INCARNATION + key;
}

export function applyRealServerAction(world: World, { node, input }: RealServerAction): ActionResult {
  if (peek(world.parts, nodeOf(world, node).part).power !== 'up') return 'not-running';
  if (input.type === 'dial') {
    startThread(world, node, socketThread(REAL_READER_THREAD, input.socket), input);
    return 'done';
  }

  const thread =
    input.type === 'fact' ? threadId(REAL_SERVER_THREAD, 0) : socketThread(REAL_WRITER_THREAD, input.socket);
  if (threadRef(world, node, thread) === null) {
    return input.type === 'hang-up' ? stopConnecting(world, node, input.socket) : 'no-connection';
  }

  postItem(world, node, thread, input.type === 'fact' ? input.fact : input);
  return 'done';
}

/** Ends a connection attempt that is still pending. */
function stopConnecting(world: World, node: number, socket: number): ActionResult {
  const reader = socketThread(REAL_READER_THREAD, socket);
  const ref = threadRef(world, node, reader);
  if (ref === null || peek(world.parts, ref).waitsFor !== 'connect') return 'no-connection';

  interruptThread(world, node, reader);
  return 'done';
}
