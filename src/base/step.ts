/**
 * Contract between the code of a thread and its host: the simulator, the explorer or the gateway. A step is a function
 * of its context and one input. It reads and writes the memory of its own process immediately. Everything else it
 * requests by pushing effects: packets, disk operations, items for other threads.
 *
 * One event performs one effect. If a step pushes several, the host performs the first in the step's own event and
 * stores the rest as the thread's `todo`, one later event each, in order. A crash or another thread can therefore come
 * between any two effects, without any handler being split by hand.
 *
 * An `atomic` effect holds what must not be divided, because the original Java code holds a monitor there. A `continue`
 * effect runs the thread's own code at that later moment, including its memory writes.
 */

import type { Parts } from './parts.ts';

/** Item of a mailbox or a connection: any plain immutable data with a type, and a `zxid` if it concerns one transaction. */
export interface Item {
  readonly type: string;
  readonly zxid?: number;
}

/**
 * Remains of a failed write: a part of a record, or only the name of a file that was being created. It counts as a
 * record, and later writes follow it. A power loss may also keep the end of a record without its middle.
 */
export interface PartialWrite extends Item {
  readonly type: 'partial-create' | 'partial-append' | 'torn-middle';
}

/** Address of a thread within its process: kind, role incarnation and key (see `threadId`). */
export type ThreadId = number;

/** Identifies a connection to its two ends and their threads. */
export type LinkId = number;

/**
 * Packs a thread's address into one safe integer: kinds 0..127, incarnations below 2^22, keys 0..2^20-1. Kinds from 0
 * belong to Zab, from 32 to the server, from 64 to clients.
 */
export function threadId(kind: number, incarnation: number, key = 0): ThreadId {
  return (kind * 0x400000 + incarnation) * 0x100000 + key;
}
export function kindOf(id: ThreadId): number {
  return Math.floor(id / 0x40000000000);
}
export function incarnationOf(id: ThreadId): number {
  return Math.floor(id / 0x100000) % 0x400000;
}
export function keyOf(id: ThreadId): number {
  return id % 0x100000;
}

/**
 * `skips` is the number of effects to skip if this one fails. Without `skips`, a failure drops all of the thread's
 * pending effects.
 */
interface Caught {
  readonly skips?: number;
}

/** Effects that a step may ask of its host. */
export type Effect =
  // connections
  /**
   * Followed by a block on 'connect'. `address` is this side's address as the other side sees it, where that matters.
   * `origin` is the endpoint of the guest that connects, if it isn't the node itself.
   */
  | {
      readonly type: 'connect';
      readonly to: number;
      readonly port: string;
      readonly address?: string;
      readonly origin?: number;
    }
  | { readonly type: 'listen'; readonly port: string } // fails if the process already listens on the port
  | { readonly type: 'unlisten'; readonly port: string } // resets the connections in the port's backlog
  | { readonly type: 'send'; readonly link: LinkId; readonly packet: Item } // blocks while the receiver's buffer is full
  | { readonly type: 'close'; readonly link: LinkId } // bytes already sent still arrive, then end of stream
  /**
   * Sends a datagram to a thread of another process. It may get lost, arrive twice, or overtake another. If the machine
   * is on but has no such thread, it sends `refusal` back to the sender's thread with the same ID.
   */
  | {
      readonly type: 'cast';
      readonly to: number;
      readonly thread: ThreadId;
      readonly packet: Item;
      readonly refusal?: Item;
    }
  // disk: every operation but fsync completes at once, in the page cache
  | ({ readonly type: 'create'; readonly file: string } & Caught) // empties an existing file
  | ({ readonly type: 'append'; readonly file: string; readonly record: Item; readonly bytes: number } & Caught)
  | ({ readonly type: 'fsync'; readonly files: readonly string[] } & Caught) // the thread is blocked until the disk is done
  | ({ readonly type: 'rename'; readonly from: string; readonly to: string } & Caught)
  | { readonly type: 'truncate'; readonly file: string; readonly records: number } // keeps the first `records`
  | ({ readonly type: 'delete'; readonly file: string } & Caught)
  // threads of the same process
  | { readonly type: 'enqueue'; readonly to: ThreadId; readonly item: Item } // dropped when there is no such thread
  | { readonly type: 'signal'; readonly condition: string } // wakes every thread that waits for it
  | { readonly type: 'start'; readonly thread: ThreadId; readonly item: Item } // `item` is the thread's first input
  | { readonly type: 'interrupt'; readonly thread: ThreadId } // a waiting thread gets 'interrupted' at once, a busy one when it waits again
  // The process ends as by `kill`. `reason` is part of the trace's hash, so a more exact one goes in `cause`.
  | { readonly type: 'exit'; readonly reason: ExitReason; readonly cause?: ExitReason }
  | { readonly type: 'continue'; readonly item: Item } // this thread's own next step
  | { readonly type: 'atomic'; readonly effects: readonly Effect[] }; // enqueue and signal only: a section under one lock

/**
 * Input that a thread waits for once its pending effects are done. `null` is the next item of its mailbox. Deadlines
 * are in virtual microseconds.
 */
export type Block =
  | { readonly on: 'queue'; readonly deadline: number } // the mailbox, or a timeout
  | { readonly on: 'read'; readonly link: LinkId; readonly deadline: number | null }
  | { readonly on: 'accept'; readonly port: string }
  | { readonly on: 'connect'; readonly deadline: number | null } // the latest 'connect' effect of this thread
  | { readonly on: 'condition'; readonly condition: string; readonly deadline: number | null }
  | { readonly on: 'end'; readonly thread: ThreadId; readonly deadline: number | null } // like Thread.join
  | { readonly on: 'sleep'; readonly until: number };

/** Inputs created by the host. Every other input is an item from the thread's mailbox or from a `continue`. */
export type HostInput =
  | { readonly type: 'packet'; readonly link: LinkId; readonly packet: Item; readonly zxid: number }
  | { readonly type: 'closed'; readonly link: LinkId; readonly how: 'eof' | 'reset' | 'local' }
  | {
      readonly type: 'accepted';
      readonly port: string;
      readonly link: LinkId;
      readonly from: number;
      readonly address: string | null;
      /** Name of the guest that connects. */ readonly guest?: string;
    }
  | { readonly type: 'connected'; readonly link: LinkId }
  | { readonly type: 'refused' }
  | { readonly type: 'signalled'; readonly condition: string }
  | { readonly type: 'ended'; readonly thread: ThreadId }
  | { readonly type: 'interrupted' }
  | { readonly type: 'timeout' }
  /**
   * An effect failed: an I/O error, a full disk, or a write to a broken connection. The thread's pending effects are
   * dropped, as by an exception.
   */
  | { readonly type: 'failed'; readonly effect: Effect; readonly error: 'io' | 'full' | 'broken' };

/** Fields of a thread that its own step may change. */
export interface ThreadControl {
  readonly id: ThreadId;
  readonly kind: number;
  readonly incarnation: number;
  readonly key: number;
  blockedOn: Block | null;
  /** Set by the step to end the thread once its pending effects are done. */
  ending: boolean;
}

/** Files as a process reads them, through the page cache. */
export interface FileReader {
  /** File names that begin with `prefix`, ordered by UTF-16 unit. */
  names(prefix?: string): readonly string[];
  exists(file: string): boolean;
  /** Number of records; 0 if the file does not exist. */
  records(file: string): number;
  /** Record `index`, or null if its stored bytes are torn or corrupt. */
  record(file: string, index: number): Item | null;
  /** Total size of the records in bytes. */
  bytes(file: string): number;
}

/** Context of every step. Each layer extends it with its own refs and decisions. One object serves all steps of a world. */
export interface Context {
  readonly parts: Parts;
  /** Virtual time in microseconds, an integer. */
  readonly now: number;
  /** Index of the node on which this process runs. */
  readonly node: number;
  readonly thread: ThreadControl;
  readonly effects: Effect[];
  readonly disk: FileReader;
  /** Whether the run is traced. If not, steps skip the notes that serve only to explain an event. */
  readonly traced: boolean;
  /** Returns a uniform random integer in 0..n-1 from this node's random stream named `stream`. */
  draw(stream: string, n: number): number;
  /** Index of the most recently added node with this server ID; -1 if there is none. */
  nodeWithId(id: number): number;
  /**
   * Whether a lookup of the node's name succeeds. With `mayUseCache`, an address that this process found earlier counts
   * too.
   */
  canResolve(node: number, mayUseCache: boolean): boolean;
  /**
   * Records what happened and why, for the trace and the invariant checks. Never changes behavior. Notes are read
   * later, so copy what can change.
   */
  note(note: Item): void;
}

/** Whether a thread's input is a packet that it read from a connection. */
export function isReceivedPacket(input: Item | null): input is Extract<HostInput, { type: 'packet' }> {
  return input?.type === 'packet' && 'link' in input;
}

export function isFailure(input: Item): input is Extract<HostInput, { type: 'failed' }> {
  return input.type === 'failed';
}

/** Why a process ends by itself. Each has its sentence in text/narration/exits.ts. */
export type ExitReason =
  | 'stopped'
  | 'refused-to-start'
  | 'io-error-at-start'
  | 'election-port'
  | 'config-not-saved'
  | 'snapshot-failed'
  | 'processor-failed'
  | 'database-not-loaded'
  | 'hole-in-log'
  | 'not-truncated'
  | 'write-in-snapshot'
  | 'quorum-packet-error'
  | 'unmatched-txn-commit';
