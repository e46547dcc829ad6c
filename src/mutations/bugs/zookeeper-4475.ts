import type { Mutation } from '../mutation.ts';
import { lastReleaseOf } from '../releases.ts';

/**
 * A recursive watch receives NodeChildrenChanged events for znodes below its path if the same client has a standard
 * watch there. Fixed in 3.9.0.
 */
export const zookeeper4475 = {
  id: 'ZOOKEEPER-4475',
  slug: 'recursive-watch-gets-children-event',
  issues: [],
  edits: [{ layer: 'client', set: 'recursiveHearsOfChildren', to: true }],
  properties: [],
  harm: 'small',
  versions: `3.6.0-${lastReleaseOf('3.8')}`,
  difficulty: 1,
} as const satisfies Mutation;
