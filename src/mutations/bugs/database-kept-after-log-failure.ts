import type { Mutation } from '../mutation.ts';

/**
 * A commit does not wait for the local disk. When the SyncThread fails, memory may therefore hold commits that the
 * local log lacks. The server keeps its database and continues the log after the gap.
 */
export const databaseKeptAfterLogFailure = {
  id: 'database-kept-after-log-failure',
  slug: 'database-kept-after-log-failure',
  issues: [4882],
  edits: [{ layer: 'zab', set: 'clearsDatabaseAfterFailure', to: false }],
  properties: ['I-LOG'],
  harm: 'lost-data',
  versions: '3.4.10-3.4.14, 3.5.3-master',
  difficulty: 2,
} as const satisfies Mutation;
