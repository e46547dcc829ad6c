import type { Mutation } from '../mutation.ts';

/**
 * FollowerZooKeeperServer.shutdown applies the rest of the log before it stops the SyncThread. The SyncThread then logs
 * its remaining requests, which are missing in memory, in votes and in ACKEPOCH, as in ZOOKEEPER-2845. Since
 * ZOOKEEPER-3642 a learner's shutdown no longer calls this method, and the SyncThread keeps running (ZOOKEEPER-4712).
 * Source: the code of these releases.
 */
export const drainAfterFastForward = {
  id: 'drain-after-fast-forward',
  slug: 'drain-after-fast-forward',
  issues: [],
  edits: [{ plan: 'learnerShutdownPlan', move: 'drain-sync', after: 'fast-forward' }],
  properties: ['I-REC'],
  harm: 'wrong-answers',
  versions: '3.4.12-3.4.14, 3.5.4-3.5.9, 3.6.0-3.6.2',
  difficulty: 3,
} as const satisfies Mutation;
