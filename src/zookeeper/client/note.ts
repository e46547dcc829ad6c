/** Observations that a simulated client reports. The client properties check this history. */

import type { Zxid } from '../../base/zxid.ts';
import type { ErrorCode, Operation, Result, WatchEventType } from '../server/protocol.ts';
import type { SequenceOperation } from './items.ts';
import type { RegistrationOutcome } from './registration.ts';
import type { OutputLine } from './sequence.ts';

/**
 * ZooKeeper.States without those for SASL. CONNECTEDREADONLY is represented as CONNECTED with the reason
 * `established-read-only`.
 */
export type ClientStateName = 'CONNECTING' | 'CONNECTED' | 'CLOSED' | 'AUTH_FAILED';

/**
 * Tables of ZKWatchManager. `exist` holds watches on nodes that did not exist (CLI-14). `persistent` and `recursive`
 * hold watches set by addWatch, which remain after an event.
 */
export type WatchTable = 'data' | 'exist' | 'child' | 'persistent' | 'recursive';

/** Events that the library itself creates when a watch has been removed (WATCH-24, WATCH-27). */
export type WatchRemovedType = 'DataWatchRemoved' | 'ChildWatchRemoved' | 'PersistentWatchRemoved';

/** Reason for the loss of a connection, or of an attempt to connect. */
export type LossReason =
  | 'refused'
  | 'unknown-host'
  | 'eof'
  | 'reset'
  | 'connect-timeout' // CLI-01
  | 'read-timeout' // CLI-03
  | 'unexpected-reply' // there was no request (CLI-10)
  | 'reply-too-long'
  | 'xid-out-of-order' // CLI-10
  | 'read-write-found' // CLI-15
  | 'moved' // a `move` item
  | 'disconnected'; // a `disconnect` item

/** A reply's length and the client's own jute.maxbuffer, in bytes. */
export interface LongReply {
  readonly bytes: number;
  readonly limit: number;
}

/** Reason for a change of the client's state. */
export type ClientWhy =
  | LossReason
  | 'opened'
  | 'established'
  | 'established-read-only'
  | 'session-expired'
  | 'session-timeout'
  | 'auth-failed'
  | 'closed'
  | 'abandoned'; // the program opened another handle

export type ClientFact =
  /**
   * Change of the client's state. `server` is the node index of the server connected to or just lost; null if there was
   * none.
   */
  | {
      readonly type: 'client-state';
      readonly state: ClientStateName;
      readonly session: string;
      readonly server: number | null;
      readonly why: ClientWhy;
      /** Set if a reply was too long. */
      readonly reply?: LongReply;
    }
  | {
      readonly type: 'client-session';
      readonly session: string;
      readonly timeoutMs: number;
      readonly how: 'created' | 'reattached';
    }
  /**
   * End of the session.
   * `server`: a ConnectResponse reported it (CLI-04).
   * `client`: the client's own timeout passed, and the session may still be alive (CLI-03).
   */
  | { readonly type: 'client-expired'; readonly session: string; readonly by: 'server' | 'client' }
  /** Start of a command that consists of several requests. All of them have the command's call number. */
  | { readonly type: 'client-sequence'; readonly call: number; readonly command: SequenceOperation }
  | {
      readonly type: 'client-sequence-done';
      readonly call: number;
      readonly command: SequenceOperation;
      readonly error: ErrorCode;
      readonly output: readonly OutputLine[];
    }
  /** A recipe waits for an event on `path`. `before` is the node that precedes its own in the order. */
  | { readonly type: 'client-waits'; readonly call: number; readonly path: string; readonly before: string }
  /** What came of the client's attempt to create the znode that it `registers`. */
  | ({ readonly type: 'client-registration'; readonly path: string } & RegistrationOutcome)
  /** A workload submits a call, `lateUs` after it was due. */
  | {
      readonly type: 'workload-request';
      readonly workload: string;
      readonly call: number;
      readonly isWrite: boolean;
      readonly lateUs: number;
    }
  /** A request of a workload's call leaves the client. */
  | { readonly type: 'workload-sent'; readonly call: number; readonly session: string; readonly xid: number }
  | { readonly type: 'client-invoked'; readonly call: number; readonly operation: Operation }
  /**
   * Return of a call. After CONNECTIONLOSS, or SESSIONEXPIRED of a sent call, the outcome is unknown.
   *
   * `xid` is 0 if the call was never sent and therefore has no effect. It is -4 for an auth packet, which returns as
   * soon as it is queued (CLI-13). `session` and `xid` together identify the request at the servers. `zxid` comes from
   * the reply header and is -1 without a reply.
   */
  | {
      readonly type: 'client-returned';
      readonly call: number;
      readonly xid: number;
      readonly operation: Operation;
      readonly error: ErrorCode;
      readonly result: Result | null;
      readonly zxid: Zxid;
      readonly session: string;
      readonly server: number | null;
      /** Set on the close with which zkCli's `connect` begins. See `callerReply`. */
      readonly isConnect?: true;
    }
  /**
   * Watch event. `consumed` lists the tables whose watch on the path was used up. It is empty if the client knew of no
   * watch, because the read that set it was never answered.
   */
  | {
      readonly type: 'client-event';
      readonly event: WatchEventType | WatchRemovedType;
      readonly path: string;
      readonly zxid: Zxid;
      readonly session: string;
      readonly consumed: readonly WatchTable[];
    }
  /**
   * setWatches is sent on a new connection before any call (CLI-06). The server's note `replied` has the zxid at which
   * the watches were set.
   */
  | {
      readonly type: 'client-resets-watches';
      readonly session: string;
      readonly relativeZxid: Zxid;
      readonly count: number;
    }
  /** Reply to setWatches2: the paths are watched again from this zxid on. */
  | {
      readonly type: 'client-watches-on';
      readonly session: string;
      readonly zxid: Zxid;
      readonly persistent: readonly string[];
      readonly recursive: readonly string[];
    };

export type ClientReason =
  | { readonly type: 'client-dials'; readonly server: number; readonly attempt: number }
  /**
   * Failure of an attempt before a session was attached. The loss of an established connection is a client-state
   * instead.
   */
  | { readonly type: 'client-attempt-failed'; readonly server: number; readonly why: LossReason }
  | { readonly type: 'client-pings' }
  /**
   * A request leaves the client, unless it's a workload's or the library's own. From here on, `session` and `xid`
   * identify it.
   */
  | { readonly type: 'client-sent'; readonly call: number; readonly session: string; readonly xid: number };

export type ClientNote = ClientFact | ClientReason;
