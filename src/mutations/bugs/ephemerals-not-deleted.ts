import type { Mutation } from '../mutation.ts';

/** Closing a session removes it from the session table but does not delete its ephemeral znodes. */
export const ephemeralsNotDeleted = {
  id: 'ephemerals-not-deleted',
  slug: 'ephemerals-not-deleted',
  issues: [],
  edits: [{ layer: 'server', set: 'ephemeralsDeletedOnClose', to: false }],
  properties: ['I-EPH'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
