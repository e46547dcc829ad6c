import type { Bytes } from '../../base/bytes.ts';
import { guardedSet, releaseLock, acquireLock } from './lock-recipe.ts';
import type { Program } from './sequence.ts';

/**
 * Decision points of the client library and its recipes. The client's code reads them, and mutations replace them to
 * introduce bugs. FIXED_CLIENT holds the values of the preset `fixed`.
 */
export interface ClientDecisions {
  /** SendThread.primeConnection: whether a new connection sets the registered watches again (CLI-09). */
  readonly rearmsWatches: boolean;
  /**
   * SendThread.primeConnection: whether the ConnectRequest contains the last zxid that the client has seen (CLI-08).
   * false sends 0.
   */
  readonly sendsLastZxid: boolean;
  /**
   * SendThread.run: whether the client gives up its session after 4/3 of the timeout without a server (CLI-03). false
   * before 3.9.3 (ZOOKEEPER-4508).
   */
  readonly declaresExpiry: boolean;
  /**
   * SendThread.run: whether a client that never had a session gives up after that time too. true only in 3.9.3
   * (ZOOKEEPER-4921).
   */
  readonly expiresWithoutSession: boolean;
  /**
   * ZKWatchManager.materialize: whether a recursive watch receives NodeChildrenChanged. The server sends that event
   * only for a standard watch below it. true before 3.9.0 (ZOOKEEPER-4475).
   */
  readonly recursiveHearsOfChildren: boolean;
  /** Program that acquires a lock in the lock recipe. */
  readonly acquires: (path: string, tag: string, decide: ClientDecisions) => Program;
  /** The lock recipe's release, given the znode that the client holds. */
  readonly releases: (held: string | null) => Program;
  /** A write that only the lock's holder may make. */
  readonly writesGuarded: (target: string, data: Bytes, held: string | null, decide: ClientDecisions) => Program;
  /**
   * Recipes: whether a client searches for its own node after a create failed with CONNECTIONLOSS, before it creates
   * another one (retry-duplicates).
   */
  readonly looksForOwnNode: boolean;
  /**
   * Lock and election: the node that a waiting client watches. This is the node before its own, or the parent of all
   * nodes (herd-lock).
   */
  readonly watchesInLine: 'predecessor' | 'parent';
  /**
   * Lock and election: whether a client checks the order again after an event, instead of assuming that it is first
   * (lead-when-woken).
   */
  readonly looksAgainWhenWoken: boolean;
  /**
   * Lock: whether a guarded write also checks the holder's node, so that it fails if that node is gone
   * (lock-without-fencing).
   */
  readonly fencesWrites: boolean;
  /**
   * Queue: whether an item belongs to the client whose delete succeeded. false gives it to every client that read it
   * (take-when-read).
   */
  readonly takesByDelete: boolean;
  /** Double barrier: whether a leaving client waits for all others (leave-at-once). */
  readonly leavesWithOthers: boolean;
}

export const FIXED_CLIENT: ClientDecisions = {
  rearmsWatches: true,
  sendsLastZxid: true,
  declaresExpiry: true,
  expiresWithoutSession: false,
  recursiveHearsOfChildren: false,
  acquires: acquireLock,
  releases: releaseLock,
  writesGuarded: guardedSet,
  looksForOwnNode: true,
  watchesInLine: 'predecessor',
  looksAgainWhenWoken: true,
  fencesWrites: true,
  takesByDelete: true,
  leavesWithOthers: true,
};
