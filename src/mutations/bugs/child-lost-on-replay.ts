import type { Mutation } from '../mutation.ts';
import { lastReleaseOf } from '../releases.ts';

/**
 * A fuzzy snapshot may contain a child that its parent does not list. Since the fix of ZOOKEEPER-4846, the replay of
 * the create finds the child and does nothing. The znode then exists but no listing shows it.
 */
export const childLostOnReplay = {
  id: 'child-lost-on-replay',
  slug: 'child-lost-on-replay',
  issues: [4846],
  edits: [{ layer: 'server', set: 'existingChildRejoinsParent', to: false }],
  properties: ['I-TREE', 'I-LIN'],
  harm: 'wrong-answers',
  versions: `3.8.5-${lastReleaseOf('3.8')}, 3.9.4-master`,
  difficulty: 2,
} as const satisfies Mutation;
