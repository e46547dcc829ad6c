import type { Mutation } from '../mutation.ts';
import { lastReleaseOf } from '../releases.ts';

/**
 * removeWatches and checkWatches of type Data or Children affect every watch in that table, including half of a
 * persistent watch. Types 4 and 5, which stand for the persistent modes, are unknown (ZOOKEEPER-4472). Fixed in 3.9.0.
 */
export const zookeeper4471 = {
  id: 'ZOOKEEPER-4471',
  slug: 'watches-removed-by-table',
  issues: [4472],
  edits: [{ layer: 'server', set: 'watcherTypes', to: 'by-table' }],
  properties: [],
  harm: 'wrong-answers',
  versions: `3.6.0-${lastReleaseOf('3.8')}`,
  difficulty: 1,
} as const satisfies Mutation;
