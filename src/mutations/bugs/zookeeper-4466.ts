import type { Mutation } from '../mutation.ts';
import { lastReleaseOf } from '../releases.ts';

/**
 * A connection has only one watch mode per path, the last one set. A getData watch on the path of a persistent watch
 * turns it into a one-shot watch. A recursive watch is also stored in the table of child watches. checkWatches finds
 * watches of all connections. Fixed in 3.9.0.
 */
export const zookeeper4466 = {
  id: 'ZOOKEEPER-4466',
  slug: 'one-watch-mode-per-path',
  issues: [],
  edits: [{ layer: 'server', set: 'watchModes', to: 'last-set' }],
  properties: ['I-WLOST'],
  harm: 'wrong-answers',
  versions: `3.6.0-${lastReleaseOf('3.8')}`,
  difficulty: 1,
} as const satisfies Mutation;
