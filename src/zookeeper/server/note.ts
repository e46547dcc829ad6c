/**
 * Notes that the server layer emits. Facts are always emitted, for the invariant checks. Reasons only explain, and are
 * emitted in traced runs.
 */

import type { Zxid } from '../../base/zxid.ts';
import type { ErrorCode, Operation, Result, WatchEventType } from './protocol.ts';

export type ServerFact =
  /** A connection of this server was attached to the session, after its creation or a reconnect. */
  | {
      readonly type: 'session-attached';
      readonly session: string;
      readonly link: number;
      readonly how: 'created' | 'reattached';
    }
  /**
   * The leader's tracker expired the session and submitted its close. `isLate`: the leader has stopped since the bucket
   * was taken.
   */
  | {
      readonly type: 'session-expired';
      readonly session: string;
      readonly isLate?: true;
      readonly isForced?: true;
      readonly isByLearner?: true;
    }
  /** createSession or closeSession was applied on this server. */
  | { readonly type: 'session-opened'; readonly session: string; readonly timeoutMs: number; readonly zxid: Zxid }
  | {
      readonly type: 'session-closed';
      readonly session: string;
      readonly zxid: Zxid;
      readonly deleted: readonly string[];
    }
  /** State of a local session, which only this server knows. */
  | {
      readonly type: 'local-session';
      readonly session: string;
      readonly what: 'opened' | 'closed' | 'expired' | 'upgraded';
    }
  /**
   * A reply was queued for the client. `zxid` is that of its header; `txnZxid` is that of the request's own
   * transaction, or -1 for a read.
   */
  | {
      readonly type: 'replied';
      readonly session: string;
      readonly xid: number;
      readonly zxid: Zxid;
      readonly txnZxid: Zxid;
      readonly operation: Operation;
      readonly error: ErrorCode;
      readonly result: Result | null;
    }
  /**
   * A watch was registered by a read or addWatch, or restored by setWatches. For persistent and recursive watches,
   * `table` is the mode.
   */
  | {
      readonly type: 'watch-set';
      readonly session: string;
      readonly table: 'data' | 'child' | 'persistent' | 'recursive';
      readonly path: string;
      readonly zxid: Zxid;
    }
  /** A watch event was queued for the client. `zxid` is that of its header. */
  | {
      readonly type: 'watch-fired';
      readonly session: string;
      readonly event: WatchEventType;
      readonly path: string;
      readonly zxid: Zxid;
    }
  /** A watch fired, but no event was sent, because its connection may not read the node (WATCH-23). */
  | {
      readonly type: 'watch-withheld';
      readonly session: string;
      readonly event: WatchEventType;
      readonly path: string;
      readonly zxid: Zxid;
    }
  /** Digest of the tree after `zxid` was applied, and the expected one; both as 16 hex digits. */
  | { readonly type: 'digest'; readonly zxid: Zxid; readonly digest: string; readonly expected: string };

export type ServerReason =
  | {
      readonly type: 'connect-refused-newer-zxid';
      readonly session: string;
      readonly lastZxidSeen: Zxid;
      readonly lastProcessedZxid: Zxid;
    }
  | {
      readonly type: 'too-many-connections';
      readonly host: string;
      readonly setting: 'maxCnxns' | 'maxClientCnxns';
      readonly limit: number;
    }
  | {
      readonly type: 'request-too-long';
      readonly session: string;
      readonly bytes: number;
      readonly limit: number;
      readonly restoresWatches?: true;
    }
  | { readonly type: 'connection-closed'; readonly session: string; readonly link: number; readonly why: string }
  | { readonly type: 'session-invalid'; readonly session: string; readonly why: 'unknown' | 'closing' | 'bad-password' }
  | { readonly type: 'session-moved'; readonly session: string; readonly owner: number; readonly by: number }
  | {
      readonly type: 'request-prepared';
      readonly session: string;
      readonly zxid: Zxid;
      readonly operation: string;
      readonly error: ErrorCode;
    }
  | { readonly type: 'request-forwarded'; readonly session: string; readonly operation: string }
  | { readonly type: 'read-waits-for-write'; readonly session: string }
  /** The request belongs to a session that this server does not know, or its processors have stopped (PIPE-07). */
  | { readonly type: 'request-dropped'; readonly session: string; readonly operation: string }
  | { readonly type: 'session-touched'; readonly session: string }
  /** A write exceeded a soft limit, or was refused because of a hard one (QUOTA-05). */
  | {
      readonly type: 'quota-exceeded';
      readonly path: string;
      readonly of: 'count' | 'bytes';
      readonly value: number;
      readonly limit: number;
      readonly isHard: boolean;
    };

export type ServerNote = ServerFact | ServerReason;
