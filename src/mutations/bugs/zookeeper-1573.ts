import type { Mutation } from '../mutation.ts';

/**
 * A snapshot taken during writes may lack a parent that was deleted later, while the log still creates a child below
 * it. The replay treated this as a damaged log, and the server did not start. Fixed in 3.4.6.
 */
export const zookeeper1573 = {
  id: 'ZOOKEEPER-1573',
  slug: 'parent-missing-on-replay',
  issues: [1333],
  edits: [{ layer: 'zab', set: 'replaysWithoutParent', to: false }],
  properties: ['I-BOOT'],
  harm: 'standstill',
  versions: '3.4.0-3.4.5',
  difficulty: 1,
} as const satisfies Mutation;
