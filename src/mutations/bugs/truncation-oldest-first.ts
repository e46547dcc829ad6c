import type { Mutation } from '../mutation.ts';

/**
 * Truncation deletes the oldest log files first. A crash in between leaves a gap in the log, and the next load applies
 * the records after it.
 */
export const truncationOldestFirst = {
  id: 'truncation-oldest-first',
  slug: 'truncation-oldest-first',
  issues: [],
  edits: [{ layer: 'zab', set: 'truncatesOldestFirst', to: true }],
  properties: ['I-REC'],
  harm: 'lost-data',
  versions: '3.3.6-master',
  difficulty: 3,
} as const satisfies Mutation;
