/**
 * Whether a server's copy of a znode is current, stale, or uncommitted. The cards, the lessons' robots, and Znodes all
 * ask here.
 */

import { peek } from '../../base/parts.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { listTreeChanges } from '../../ensemble/txn-view.ts';
import { serverView } from '../../ensemble/views.ts';
import { NO_SESSION } from '../../zookeeper/server/protocol.ts';
import { nodeAt } from '../../zookeeper/server/tree/data-tree.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import { countUpToEvent, firstIndexBeyond } from '../record/binary-search.ts';
import { isUncommitted, type CommitRecord, type CommittedCounters } from '../record/commits.ts';
import { findCurrentLeader } from '../stage/leader.ts';

/**
 * stale: a running server has applied a newer committed write of the znode, or its deletion.
 * uncommitted: its write isn't committed. A server applies such writes when it replays its log.
 */
export type CopyStatus = 'current' | 'stale' | 'uncommitted';

interface Copy {
  readonly mzxid: Zxid;
  /** The session that owns an ephemeral znode; otherwise `NO_SESSION`. */
  readonly session: string;
}

export interface CopySource {
  readonly ensemble: Ensemble;
  readonly commits: CommitRecord;
  readonly committed: CommittedCounters;
  /** The servers that have loaded their trees. One may stand for all those with the same tree. */
  readonly running: readonly ServerHandle[];
}

/** While a server loads its disk or a SNAP, its tree is only half there, and says nothing about its copies. */
export function hasLoadedTree(ensemble: Ensemble, { node, refs }: ServerHandle): boolean {
  return serverView(ensemble, node).power === 'up' && peek(ensemble.world.parts, refs.database).initialized;
}

export function copyStatus(source: CopySource, path: string, copy: Copy): CopyStatus {
  const { mzxid } = copy;
  const { ensemble, committed, running } = source;
  if (isUncommitted(committed, mzxid)) return 'uncommitted';

  const { parts } = ensemble.world;
  const isAhead = (server: ServerHandle): boolean => {
    const theirs = nodeAt(parts, server.refs, path);
    if (theirs !== null) return theirs.mzxid > mzxid && !isUncommitted(committed, theirs.mzxid);

    const applied = peek(parts, server.refs.database).lastProcessedZxid;
    return isDeletedBy(source, path, copy, applied) || (applied >= mzxid && isDroppedByLeader(source, server, copy));
  };

  return running.some(isAhead) ? 'stale' : 'current';
}

function isDeletedBy(
  { ensemble, commits: { txns } }: CopySource,
  path: string,
  { mzxid, session }: Copy,
  applied: Zxid,
): boolean {
  const known = countUpToEvent(txns, ensemble.world.events);
  const countUpTo = (zxid: Zxid): number => firstIndexBeyond(known, (i) => (txns[i]?.txn.zxid ?? Infinity) > zxid);
  return txns.slice(countUpTo(mzxid), countUpTo(applied)).some(({ txn }) => {
    // A closeSession doesn't always list the znodes that it deletes.
    const endsOwner = txn.session === session && bodyOf(txn).type === 'closeSession';
    return endsOwner || listTreeChanges(txn).some((change) => change.kind === 'delete' && change.path === path);
  });
}

/**
 * A new leader deletes the ephemeral znodes of sessions that it doesn't know, without a transaction. A write that it
 * lost isn't that.
 */
function isDroppedByLeader({ ensemble, commits }: CopySource, server: ServerHandle, copy: Copy): boolean {
  const isLost = commits.rollbacks.some(({ event, history }) => event <= ensemble.world.events && history < copy.mzxid);
  return copy.session !== NO_SESSION && !isLost && findCurrentLeader(ensemble) === server;
}
