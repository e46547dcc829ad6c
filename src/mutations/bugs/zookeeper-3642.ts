import type { Mutation } from '../mutation.ts';

/**
 * A learner received a SNAP into memory, and the connection broke before the snapshot was written. The database was
 * kept, so the next attempt seemed up to date and received an empty DIFF. The log then continued after a gap that only
 * memory had filled. Since 3.5.10 and 3.6.3 an interrupted SNAP clears the database.
 */
export const zookeeper3642 = {
  id: 'ZOOKEEPER-3642',
  slug: 'diff-after-partial-snap',
  issues: [],
  edits: [{ layer: 'zab', set: 'clearsDatabaseAfterSnap', to: false }],
  properties: ['I-LOG'],
  harm: 'lost-data',
  versions: '3.4.10-3.4.14, 3.5.3-3.5.9, 3.6.0-3.6.2',
  difficulty: 2,
} as const satisfies Mutation;
