import type { Mutation } from '../mutation.ts';

/**
 * A snapshot is named after the last transaction at the end of its traversal. Changes to znodes that the traversal had
 * already passed are then neither in the file nor replayed.
 */
export const snapshotNamedAfterFinalZxid = {
  id: 'snapshot-named-at-end',
  slug: 'snapshot-named-at-end',
  issues: [],
  edits: [{ layer: 'zab', set: 'namesSnapshotAtEnd', to: true }],
  properties: ['I-DIG'],
  harm: 'lost-data',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
