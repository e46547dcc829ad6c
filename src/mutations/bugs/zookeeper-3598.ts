import type { Mutation } from '../mutation.ts';

/**
 * CommitProcessor.shutdown does not wait for its main thread. That thread may still apply a commit while the QuorumPeer
 * thread replays the log on the same tree. The fix was reverted before 3.6.0, so master has the bug.
 */
export const zookeeper3598 = {
  id: 'ZOOKEEPER-3598',
  slug: 'commit-thread-outlives-shutdown',
  issues: [],
  edits: [
    { plan: 'learnerShutdownPlan', remove: 'join-commit' },
    { plan: 'leaderShutdownPlan', remove: 'join-commit' },
  ],
  properties: ['I-PO'],
  harm: 'wrong-answers',
  versions: '3.4.10-3.4.14, 3.5.3-master',
  difficulty: 2,
} as const satisfies Mutation;
