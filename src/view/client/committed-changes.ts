/** Indexes the record of commits for a client's history: the changes to the tree, and the life of every ephemeral znode. */

import { classifyTxn, forEachZnodeChange, type ZnodeChange } from '../../ensemble/txn-view.ts';
import type { CommittedTxn } from '../record/commits.ts';

export interface Moment {
  readonly event: number;
  /** Virtual time in microseconds. */
  readonly at: number;
}

interface Change extends Moment {
  readonly path: string;
  readonly change: ZnodeChange;
  readonly session: string;
  readonly xid: number;
}

/** End of a session at the servers, which deletes its ephemeral znodes. */
interface SessionEnd extends Moment {
  readonly change: 'session-over';
  readonly session: string;
}

export interface Ephemeral {
  readonly path: string;
  /** Xid of the request that created it. */
  readonly xid: number;
  readonly created: Moment;
  deleted: (Moment & { readonly by: 'request' | 'session-end' }) | null;
}

export interface CommittedChanges {
  readonly changes: Change[];
  readonly ends: SessionEnd[];
  /** Every ephemeral znode of each session, oldest first. */
  readonly ephemerals: Map<string, Ephemeral[]>;
  readonly living: Map<string, Ephemeral>;
}

export function makeCommittedChanges(): CommittedChanges {
  return { changes: [], ends: [], ephemerals: new Map(), living: new Map() };
}

export function indexCommit(log: CommittedChanges, { event, at, txn }: CommittedTxn): void {
  const now = { event, at };
  const { session } = txn;
  if (classifyTxn(txn) === 'closes-session') {
    log.ends.push({ change: 'session-over', ...now, session });
    for (const znode of log.ephemerals.get(session) ?? []) markDeleted(log, znode, { ...now, by: 'session-end' });
  }
  forEachZnodeChange(txn, log, ({ changes, ephemerals, living }, change, path) => {
    changes.push({ ...now, path, change, session, xid: txn.cxid });
    if (change === 'delete') markDeleted(log, living.get(path), { ...now, by: 'request' });
    if (change !== 'create-ephemeral') return;

    const znode: Ephemeral = { path, xid: txn.cxid, created: now, deleted: null };
    living.set(path, znode);
    if (ephemerals.get(session)?.push(znode) === undefined) ephemerals.set(session, [znode]);
  });
}

function markDeleted({ living }: CommittedChanges, znode: Ephemeral | undefined, deleted: Ephemeral['deleted']): void {
  if (znode === undefined || znode.deleted !== null) return;
  znode.deleted = deleted;
  living.delete(znode.path);
}
