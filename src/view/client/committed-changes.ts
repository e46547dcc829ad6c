/** Records what a run's committed transactions did to the tree, once each, and the life of every ephemeral znode. */
import type { EventNote } from '../../actions/note.ts';
import { establishedLeader } from '../../actions/server-ref.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { classifyTxn, forEachZnodeChange, type ZnodeChange } from '../../ensemble/txn-view.ts';
import type { Txn } from '../../zookeeper/zab/txn.ts';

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
  /** Transactions that each server has applied, but no leader has committed. They count if that server becomes the leader. */
  readonly undecided: Map<number, Txn[]>;
  lastZxid: number;
}

export function makeCommittedChanges(): CommittedChanges {
  return { changes: [], ends: [], ephemerals: new Map(), living: new Map(), undecided: new Map(), lastZxid: -1 };
}

/** Records a note of the latest event. */
export function recordCommittedChange(log: CommittedChanges, ensemble: Ensemble, note: EventNote): void {
  const { id: event, at, node } = ensemble.world.record;
  const isStandalone = ensemble.servers.length === 1;
  if (note.type === 'delivered') {
    if (note.via === 'commit' && (isStandalone || establishedLeader(ensemble)?.node === node)) recordTxn(log, note.txn, { event, at });
    else if (note.zxid > log.lastZxid) addUndecided(log, node, note.txn);
  } else if (note.type === 'node-down' || note.type === 'truncated') log.undecided.delete(node);
  else if (note.type === 'established' || (isStandalone && note.type === 'serving' && note.serving)) {
    for (const txn of log.undecided.get(node) ?? []) if (txn.zxid > log.lastZxid) recordTxn(log, txn, { event, at });
    log.undecided.delete(node);
  }
}

function addUndecided({ undecided, lastZxid }: CommittedChanges, node: number, txn: Txn): void {
  const earlier = undecided.get(node) ?? [];
  if ((earlier.at(-1)?.zxid ?? -1) > lastZxid) earlier.push(txn);
  else undecided.set(node, [txn]);
}

function recordTxn(log: CommittedChanges, txn: Txn, now: Moment): void {
  const { session } = txn;
  log.lastZxid = txn.zxid;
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
