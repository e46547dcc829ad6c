import type { Mutation } from '../mutation.ts';

/** A server accepts a client that has already seen newer data than the server has. */
export const noLastzxidCheck = {
  id: 'no-lastzxid-check',
  slug: 'no-lastzxid-check',
  issues: [],
  edits: [{ layer: 'server', set: 'refusesClientAhead', to: false }],
  properties: ['I-MONO'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
