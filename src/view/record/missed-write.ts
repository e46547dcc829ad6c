/** Decides whether a read was stale: whether its answer lacks a write that was already committed when the client asked. */

import type { EventNote } from '../../actions/note.ts';
import type { Zxid } from '../../base/zxid.ts';
import { isTreeRead } from '../../properties/history/history.ts';
import { nameOf, parentOf } from '../../zookeeper/server/tree/path.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import type { Txn } from '../../zookeeper/zab/txn.ts';
import type { CommitRecord } from './commits.ts';
import type { EventLog } from './event-log.ts';
import { znodeChangesOf, type ZnodeChange } from './znode-changes.ts';

type Reply = Extract<EventNote, { readonly type: 'client-returned' }>;

export interface MissedWrite {
  readonly zxid: Zxid;
  /** Node of the client that wrote it; null if there is none, as when an ephemeral znode goes with its session. */
  readonly writer: number | null;
}

/**
 * Returns the latest write that the answer lacks, or null unless it's a stale read. `asked` is the event in which the
 * client made the request.
 */
export function findMissedWrite(eventLog: EventLog, read: Reply, asked: number): MissedWrite | null {
  if (!isTreeRead(read.operation) || read.zxid < 0 || (read.error !== 'OK' && read.error !== 'NONODE')) return null;
  const seen = new Set<string>();
  for (const txn of listMissedTxns(eventLog.commits, read.zxid, asked)) {
    for (const change of znodeChangesOf(txn).toReversed()) {
      // Only a znode's last change counts, because the earlier ones may have been undone.
      if (!seen.has(change.path) && isContradicted(read, change, txn.zxid)) {
        const isByClient = bodyOf(txn).type !== 'closeSession';
        return { zxid: txn.zxid, writer: isByClient ? (eventLog.sessionOwners.get(txn.session) ?? null) : null };
      }
      // A list of children doesn't depend on their data.
      if (change.isSet !== true || pathOf(read) === change.path) seen.add(change.path);
    }
  }
  return null;
}

/**
 * The one definition of stale: a server that's at `zxid` lacks a write that had been committed before the request, in
 * event `asked`.
 */
export function isMissed(write: { readonly event: number; readonly zxid: Zxid }, zxid: Zxid, asked: number): boolean {
  return write.zxid > zxid && write.event <= asked;
}

/** Newest first. */
function listMissedTxns(commits: CommitRecord, zxid: Zxid, asked: number): Txn[] {
  const later = commits.txns.slice(commits.txns.findLastIndex(({ txn }) => txn.zxid <= zxid) + 1);
  return later
    .filter((each) => isMissed({ event: each.event, zxid: each.txn.zxid }, zxid, asked))
    .map(({ txn }) => txn)
    .toReversed();
}

const pathOf = ({ operation }: Reply): string | null => ('path' in operation ? operation.path : null);

function isContradicted(read: Reply, { path, text, isSet }: ZnodeChange, zxid: Zxid): boolean {
  const { result, error } = read;
  const isDeleted = text === null;
  if (path === pathOf(read)) {
    if (error === 'NONODE' || isDeleted) return (error === 'NONODE') !== isDeleted;
    // After a fuzzy snapshot, a znode can be newer than the zxid in the reply.
    return (result?.op === 'getData' || result?.op === 'exists') && result.stat.mzxid < zxid;
  }

  if (
    result === null ||
    !('children' in result) ||
    isSet === true ||
    parentOf(path) !== pathOf(read)?.replace(/^\/$/, '')
  ) {
    return false;
  }

  return result.children.includes(nameOf(path)) === isDeleted;
}
