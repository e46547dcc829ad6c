/** Checks what a synchronization has achieved on the learner. An ACK of NEWLEADER only claims it. */

import { peek } from '../../base/parts.ts';
import { noZxid, type Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { serverContextOf, serverView } from '../../ensemble/views.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { sealedSnapshots } from '../../zookeeper/zab/snapshot-file.ts';
import { countZxids } from '../logs/collapse.ts';
import { doTreesDiffer, findLogGap, hasGap } from '../logs/gap.ts';
import type { CommittedCounters } from '../record/commits.ts';
import { hasFsynced } from './commit-step.ts';
import type { Sync } from './syncs.ts';

/**
 * repaired: the learner's history and tree are the leader's.
 * pending: it has yet to log or apply some of what it received, as observers and older releases do later.
 * differs: what it received didn't make them equal.
 */
export type SyncOutcome = 'repaired' | 'pending' | 'differs';

export function findSyncOutcome(ensemble: Ensemble, committed: CommittedCounters, sync: Sync): SyncOutcome {
  const { last } = sync.gap;
  const { lastProcessedZxid, lastLoggedZxid } = serverView(ensemble, sync.node);
  const gap = findLogGap(ensemble, committed, sync, last);

  if (hasGap(gap)) {
    const mayFollow = gap.extra.length === 0 && lastLoggedZxid < last && countZxids(gap.missing) <= sync.proposals;
    return mayFollow || sync.mode === 'SNAP' ? 'pending' : 'differs';
  }

  if (lastProcessedZxid < last) return 'pending';
  return doTreesDiffer(ensemble, sync) ? 'differs' : 'repaired';
}

/** Whether the end of this history would survive a power loss, in the server's log or in a snapshot. */
export function isHistoryOnDisk(ensemble: Ensemble, node: number, last: Zxid): boolean {
  const { parts } = ensemble.world;
  const { files } = peek(parts, nodeOf(ensemble.world, node).disk);
  const snapshot = sealedSnapshots(serverContextOf(ensemble, node)).sealed.find(({ file }) => {
    const ref = files.get(file);
    return ref !== undefined && peek(parts, ref).synced === peek(parts, ref).length;
  });
  return last <= (snapshot?.zxid ?? noZxid) || hasFsynced(ensemble, node, last);
}
