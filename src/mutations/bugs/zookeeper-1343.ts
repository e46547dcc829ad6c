import type { Mutation } from '../mutation.ts';

/**
 * A leader increased its proposed epoch only for a learner that had accepted a greater one. A learner that had accepted
 * exactly that epoch from an earlier leader was not counted, and no quorum formed. Fixed in 3.4.3.
 */
export const zookeeper1343 = {
  id: 'ZOOKEEPER-1343',
  slug: 'epoch-not-strictly-greater',
  issues: [],
  edits: [{ layer: 'zab', set: 'raisesEpoch', to: (lastAcceptedEpoch, epoch) => lastAcceptedEpoch > epoch }],
  properties: ['I-LIVE'],
  harm: 'standstill',
  versions: '3.4.0-3.4.2',
  difficulty: 1,
} as const satisfies Mutation;
