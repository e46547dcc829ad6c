/**
 * Finds the locks in a run, and who held each one when. A lock is either a parent of ephemeral sequential znodes, of
 * which the lowest number holds it, or an ephemeral znode that another live session takes over.
 */

import { compareText } from '../../base/text.ts';
import { forEachZnodeChange, type ZnodeChange } from '../../ensemble/txn-view.ts';
import { isSequential } from '../../zookeeper/server/processors/prep-create.ts';
import type { Operation } from '../../zookeeper/server/protocol.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import type { Txn } from '../../zookeeper/zab/txn.ts';
import type { EventLog } from './event-log.ts';

/** Times are in virtual microseconds. */
export interface LockHoldSpan {
  readonly from: number;
  readonly to: number;
  readonly session: string;
  /** Whether it ended with the session. */
  readonly isLost: boolean;
}

export interface LockHistory {
  readonly path: string;
  readonly spans: readonly LockHoldSpan[];
}

export interface RunLocks {
  readonly locks: readonly LockHistory[];
  /** Lock that each session held when it was closed. */
  readonly lost: ReadonlyMap<string, string>;
}

interface Lock {
  readonly path: string;
  readonly spans: LockHoldSpan[];
  /** The queue for the lock: the session that owns each znode. */
  readonly line: Map<string, string>;
  open: { readonly from: number; readonly session: string } | null;
  /** Whether this really is a lock; false for a single znode that no other session has taken over. */
  isContested: boolean;
}

/** The paths that end in a sequence number only because a client chose that name, as when it names a claim after a job. */
export type ChosenNames = ReadonlyMap<string, unknown>;

interface LockTracker {
  readonly chosenNames: ChosenNames;
  readonly locks: Map<string, Lock>;
  readonly lost: Map<string, string>;
  /** Time at which each session was opened. */
  readonly opened: Map<string, number>;
  at: number;
}

/** `end` is the time at which open spans are cut off. */
export function detectLocks({ commits, live }: Pick<EventLog, 'commits' | 'live'>, end: number): RunLocks {
  const reading: LockTracker = {
    chosenNames: live.application.chosenNames,
    locks: new Map(),
    lost: new Map(),
    opened: new Map(),
    at: 0,
  };

  for (const { at, txn } of commits.txns) {
    reading.at = at;
    const body = bodyOf(txn);
    if (body.type === 'createSession') reading.opened.set(txn.session, at);
    else if (body.type === 'closeSession') closeSession(reading, txn.session);
    else forEachZnodeChange(txn, reading, applyZnodeChange);
  }

  reading.at = end;
  const locks = [...reading.locks.values()].filter(({ isContested }) => isContested);
  for (const lock of locks) release(reading, lock);
  return { locks: locks.map(({ path, spans }) => ({ path, spans })), lost: reading.lost };
}

const SEQUENTIAL = /\/[^/]*\d{10}$/;

/** The lock that an ephemeral znode stands for: the parent of a sequential one, or else the znode itself. */
export function lockPathOf(path: string, chosenNames: ChosenNames): string {
  if (chosenNames.has(path)) return path;
  return path.replace(SEQUENTIAL, '') || '/';
}

/** Returns the chosen names that a request creates. Its transaction doesn't say whether a znode is sequential. */
export function listChosenNames(operation: Operation): string[] {
  if (operation.op === 'multi') return operation.ops.flatMap(listChosenNames);

  const isNamed = 'acl' in operation && 'mode' in operation && !isSequential(operation.mode);
  return isNamed && SEQUENTIAL.test(operation.path) ? [operation.path] : [];
}

export function compareInLine(a: string, b: string): number {
  return compareText(a.slice(-10), b.slice(-10));
}

function applyZnodeChange(reading: LockTracker, how: ZnodeChange, path: string, { session }: Txn): void {
  if (how !== 'create-ephemeral' && how !== 'delete') return;
  const name = lockPathOf(path, reading.chosenNames);
  const isLine = name !== path;
  const known = reading.locks.get(name);
  if (how === 'delete') {
    if (known?.line.delete(path) === true) grantLock(reading, known);
    return;
  }

  const lock = known ?? { path: name, spans: [], line: new Map(), open: null, isContested: isLine };
  const before = lock.spans.at(-1);
  if (before !== undefined && before.session !== session && (reading.opened.get(session) ?? Infinity) < before.to) {
    lock.isContested = true;
  }

  lock.line.set(path, session);
  reading.locks.set(name, lock);
  grantLock(reading, lock);
}

function closeSession(reading: LockTracker, session: string): void {
  for (const lock of reading.locks.values()) {
    if (lock.open?.session === session) reading.lost.set(session, lock.path);
    const own = [...lock.line].filter(([, owner]) => owner === session);
    for (const [path] of own) lock.line.delete(path);
    if (own.length > 0) grantLock(reading, lock);
  }
}

/** Gives the lock to the znode with the lowest number. */
function grantLock(reading: LockTracker, lock: Lock): void {
  const [first] = [...lock.line].sort(([a], [b]) => compareInLine(a, b));
  if (first?.[1] === lock.open?.session) return;
  release(reading, lock);
  lock.open = first === undefined ? null : { from: reading.at, session: first[1] };
}

function release({ at, lost }: LockTracker, lock: Lock): void {
  if (lock.open !== null) lock.spans.push({ ...lock.open, to: at, isLost: lost.has(lock.open.session) });
  lock.open = null;
}
