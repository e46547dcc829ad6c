import type { Mutation } from '../mutation.ts';

/**
 * A server that believes it leads takes a snapshot of its whole log before a quorum agrees. If it must truncate later,
 * the log is cut, but the newest snapshot restores the discarded transactions. The tree is then labeled with the zxid
 * of the cut. The 3.4 line takes no such snapshot since 3.4.6 (ZOOKEEPER-1558). Other lines and master still do.
 */
export const zookeeper1549 = {
  id: 'ZOOKEEPER-1549',
  slug: 'dirty-snapshot-survives-trunc',
  issues: [1558, 2832, 4837],
  edits: [
    { plan: 'leaderLoadPlan', insert: 'snapshot', before: 'end' },
    { layer: 'zab', set: 'truncationSkipsNewerSnapshots', to: false },
  ],
  properties: ['I-AGR'],
  harm: 'wrong-answers',
  versions: '3.3.0-3.4.5, 3.5.0-master',
  difficulty: 3,
} as const satisfies Mutation;
