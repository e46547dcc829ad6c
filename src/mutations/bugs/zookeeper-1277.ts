import type { Mutation } from '../mutation.ts';

/**
 * The counter of the zxid overflowed into the epoch. The leader continued in an epoch that was never agreed on, and the
 * next leader used the same one. Since 3.3.5 and 3.4.4 the leader steps down instead.
 */
export const zookeeper1277 = {
  id: 'ZOOKEEPER-1277',
  slug: 'zxid-rollover',
  issues: [4883],
  edits: [{ layer: 'zab', set: 'stepsDownAtLastCounter', to: false }],
  properties: ['I-PO'],
  harm: 'lost-data',
  versions: '3.3.0-3.3.4, 3.4.0-3.4.3',
  difficulty: 1,
} as const satisfies Mutation;
