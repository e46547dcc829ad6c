import type { Mutation } from '../mutation.ts';

/**
 * The leader stores pending changes by path, but the root has two: '/' for writes to it and '' as a parent. A create
 * after a write to the root ignores that write, and its predicted digest matches no server's tree. Digests exist since
 * 3.6.0. A real 3.8.0 counts such mismatches in zk_digest_mismatches_count.
 */
export const rootTrackedUnderTwoPaths = {
  id: 'root-under-two-names',
  slug: 'root-under-two-names',
  issues: [],
  edits: [{ layer: 'server', set: 'rootHasOneRecord', to: false }],
  properties: ['I-DIG'],
  harm: 'small',
  versions: '3.6.0-master',
  difficulty: 1,
} as const satisfies Mutation;
