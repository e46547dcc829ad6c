import type { Mutation } from '../mutation.ts';

/**
 * Pull request 1993 of 2023, for ZOOKEEPER-4646 and 4685. The main thread appends and fsyncs the received transactions
 * and acknowledges them after UPTODATE. currentEpoch is still written first (ZOOKEEPER-4643, addressed by the same
 * author's pull request 2028). The emptied list of ZOOKEEPER-4394 and the late apply of 3023 remain. Source: its
 * commit; no release contains it.
 */
export const pr1993 = {
  id: 'pr-1993',
  slug: 'logged-before-ack-epoch-first',
  issues: [],
  edits: [
    { plan: 'newLeaderPlan', insert: 'start-processors', before: 'append-synced' },
    { plan: 'newLeaderPlan', move: 'write-current-epoch', after: 'snapshot' },
    { layer: 'zab', set: 'keepsPendingAfterNewLeader', to: false },
    { layer: 'zab', set: 'commitNeedsPending', to: true },
    { layer: 'zab', set: 'appliesSyncedBeforeAck', to: false },
  ],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '',
  difficulty: 3,
} as const satisfies Mutation;
