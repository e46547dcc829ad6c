/** Items in the mailboxes of a client's threads. */

import type { Bytes } from '../../base/bytes.ts';
import type { HostInput } from '../../base/step.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { Acl, ErrorCode, Operation, Result, WatchEventType } from '../server/protocol.ts';
import type { ClientWhy, WatchRemovedType, WatchTable } from './note.ts';
import type { SequenceOutcome } from './sequence.ts';

/** Operations that a program cannot submit: internal requests of the library, and requests that no library sends. */
type NotForPrograms = 'ping' | 'setWatches' | 'setWatches2' | 'sasl' | 'createSession' | 'undecodable' | 'unknown';

/** A single request that a program submits to the library. */
export type ClientOperation =
  | Exclude<Operation, { readonly op: NotForPrograms | 'sync' }>
  | { readonly op: 'sync'; readonly path: string };

/** Kinds of quota limits, as StatsTrack names them. */
export type QuotaLimit = 'count' | 'bytes' | 'countHardLimit' | 'byteHardLimit';

/** An operation of a recipe, on the nodes below `path`. */
export type RecipeOperation =
  | { readonly op: 'lock' | 'unlock' | 'elect' | 'resign' | 'take' | 'leave'; readonly path: string }
  /** Write to `target` that succeeds only while the client holds the lock. */
  | { readonly op: 'guarded-set'; readonly path: string; readonly target: string; readonly data: Bytes }
  | { readonly op: 'offer'; readonly path: string; readonly data: Bytes | null }
  | { readonly op: 'enter'; readonly path: string; readonly size: number };

/** A zkCli command or recipe that sends several requests, each after the answer to the previous one. */
export type SequenceOperation =
  | RecipeOperation
  | { readonly op: 'deleteall'; readonly path: string; readonly batchSize: number }
  | { readonly op: 'ls-recursive'; readonly path: string; readonly watch: boolean }
  | { readonly op: 'setAcl-recursive'; readonly path: string; readonly acl: Acl; readonly version: number }
  | { readonly op: 'setquota'; readonly path: string; readonly limit: QuotaLimit; readonly value: number }
  | { readonly op: 'listquota'; readonly path: string }
  /** Deletes one limit of the quota, or all of them if `limit` is null. */
  | { readonly op: 'delquota'; readonly path: string; readonly limit: QuotaLimit | null };

/** Everything that can be submitted as one call. */
export type Submission = ClientOperation | SequenceOperation;

/** In place of a server's node: the client chooses from its connect string. */
export const ANY_SERVER = -1;

/**
 * Items for the SendThread from outside the library. `call` identifies the call in all notes. It is unique in the run
 * and not negative.
 */
export type ClientItem =
  /** With `connectsTo`, the operation is closeSession, and a new session on that server follows. */
  | { readonly type: 'submit'; readonly operation: Submission; readonly call: number; readonly connectsTo?: number }
  /** Drops the connection and connects to this server immediately, without the usual pause. */
  | { readonly type: 'move'; readonly server: number }
  /** Drops the connection. The client reconnects as after any loss. */
  | { readonly type: 'disconnect' }
  /** Opens a new handle with a new session. An existing handle is abandoned without closing its session. */
  | { readonly type: 'open' };

/**
 * Items between the library's own threads. `wake` runs the SendThread's loop, `dial` starts a connection attempt, and
 * `go-on` continues a sequence after an answer.
 */
export type OwnItem =
  | { readonly type: 'wake' }
  | { readonly type: 'dial'; readonly server: number }
  | { readonly type: 'go-on'; readonly call: number }
  /** Replaces an expired handle, unless the application has already done so. */
  | { readonly type: 'reopen' }
  /** Reports a read-write server to a client that is connected to a read-only one. */
  | { readonly type: 'found-read-write'; readonly server: number };

/** Items for the EventThread, in the order in which the library learned them. */
export type EventThreadItem =
  | { readonly type: 'run' }
  | {
      readonly type: 'watched';
      readonly event: WatchEventType | WatchRemovedType;
      readonly path: string;
      readonly zxid: Zxid;
      readonly consumed: readonly WatchTable[];
    }
  | ({ readonly type: 'sequence-finished'; readonly call: number } & SequenceOutcome)
  | {
      readonly type: 'finished';
      readonly call: number;
      readonly operation: Operation;
      readonly error: ErrorCode;
      readonly result: Result | null;
    }
  | {
      readonly type: 'state';
      readonly state: 'SyncConnected' | 'ConnectedReadOnly' | 'Disconnected' | 'AuthFailed' | 'Expired' | 'Closed';
      readonly why: ClientWhy;
    };

/** All inputs of a client's threads. */
export type ClientInput = ClientItem | OwnItem | EventThreadItem | HostInput;
