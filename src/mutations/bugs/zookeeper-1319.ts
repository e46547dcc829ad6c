import type { Mutation } from '../mutation.ts';

/**
 * A leader that had not proposed anything yet used 0 as its last proposal. An empty server, whose last zxid is also 0,
 * then counted as up to date when it joined. Fixed in 3.4.1.
 */
export const zookeeper1319 = {
  id: 'ZOOKEEPER-1319',
  slug: 'lastproposed-not-initialised',
  issues: [],
  edits: [
    { layer: 'zab', set: 'initialisesLastProposed', to: false },
    { layer: 'zab', set: 'comparesLearnerWith', to: 'last-proposed' },
  ],
  properties: ['I-CODE', 'I-AGR'],
  harm: 'lost-data',
  versions: '3.4.0',
  difficulty: 1,
} as const satisfies Mutation;
