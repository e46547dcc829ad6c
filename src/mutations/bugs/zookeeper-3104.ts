import type { Mutation } from '../mutation.ts';

/**
 * The leader queued NEWLEADER before it serialized the snapshot. A write in between was in the snapshot and also queued
 * after NEWLEADER. The learner applied older transactions over it and stored a snapshot whose name was newer than its
 * content. Fixed in 3.5.5 and 3.6.0.
 */
export const zookeeper3104 = {
  id: 'ZOOKEEPER-3104',
  slug: 'newleader-before-snap',
  issues: [],
  edits: [{ plan: 'learnerSyncPlan', move: 'queue-newleader', before: 'send-snapshot' }],
  properties: ['I-REC'],
  harm: 'lost-data',
  versions: '3.4.0-3.5.4',
  difficulty: 3,
} as const satisfies Mutation;
