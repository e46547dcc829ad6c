import type { Mutation } from '../mutation.ts';

/**
 * Pull request 1930 of 2022, a fix of ZOOKEEPER-4394 alone. A second list holds the uncommitted proposals, so a COMMIT
 * before UPTODATE always finds its proposal. The rest is as in 3.8.0: currentEpoch is written first, and the SyncThread
 * logs and acknowledges asynchronously. The model omits the other new list and accepts each COMMIT without a lookup.
 * Source: its commit; no release contains it.
 */
export const pr1930 = {
  id: 'pr-1930',
  slug: 'commits-matched-log-async',
  issues: [],
  edits: [
    { plan: 'newLeaderPlan', replace: 'append-synced', by: 'enqueue-to-sync' },
    { plan: 'newLeaderPlan', insert: 'start-processors', before: 'enqueue-to-sync' },
    { plan: 'newLeaderPlan', remove: 'fsync' },
    { plan: 'newLeaderPlan', move: 'write-current-epoch', after: 'snapshot' },
    { layer: 'zab', set: 'keepsPendingAfterNewLeader', to: false },
    { layer: 'zab', set: 'appliesSyncedBeforeAck', to: false },
  ],
  properties: ['I-CODE'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 2,
} as const satisfies Mutation;
