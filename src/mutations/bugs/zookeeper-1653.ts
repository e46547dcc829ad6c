import type { Mutation } from '../mutation.ts';

/**
 * A learner that joins an epoch writes its history before currentEpoch. After a kill in between, it finds a log of a
 * later epoch than the file and does not start. 3.4.6 to 3.4.14 mark this state with a file. Master still has the bug,
 * and the order of ZOOKEEPER-4785 extends it to DIFF. There, only a half-written currentEpoch.tmp allows the start.
 */
export const zookeeper1653 = {
  id: 'ZOOKEEPER-1653',
  slug: 'epoch-file-crash-window',
  issues: [2354, 4269],
  edits: [{ layer: 'zab', set: 'startsWithUnfinishedEpoch', to: false }],
  properties: ['I-BOOT'],
  harm: 'standstill',
  versions: '3.4.0-3.4.5, 3.5.0-master',
  difficulty: 1,
} as const satisfies Mutation;
