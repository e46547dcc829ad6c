import type { Mutation } from '../mutation.ts';

/**
 * The leader logs a request before it proposes it. After a crash in between, its log holds a transaction that was never
 * broadcast, and the next start applies it.
 */
export const logBeforePropose = {
  id: 'log-before-propose',
  slug: 'log-before-propose',
  issues: [],
  edits: [{ layer: 'server', set: 'proposesBeforeLogging', to: false }],
  properties: ['I-INT'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
