import type { Mutation } from '../mutation.ts';

/** The leader accepts requests of a session from any server, even after the session has moved to another. */
export const sessionMovedUnchecked = {
  id: 'session-moved-unchecked',
  slug: 'session-moved-unchecked',
  issues: [],
  edits: [{ layer: 'server', set: 'checksSessionOwner', to: false }],
  properties: ['I-FIFO'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
