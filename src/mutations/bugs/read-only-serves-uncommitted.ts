import type { Mutation } from '../mutation.ts';

/** A server applies the rest of its log when it leaves a role or starts, and ReadOnlyZooKeeperServer serves that tree. */
export const readOnlyServesUncommitted = {
  id: 'read-only-serves-uncommitted',
  slug: 'read-only-serves-uncommitted',
  issues: [],
  edits: [{ layer: 'server', set: 'readOnlyHidesUncommitted', to: false }],
  properties: ['I-UNC'],
  harm: 'wrong-answers',
  versions: '3.4.0-master',
  difficulty: 1,
} as const satisfies Mutation;
