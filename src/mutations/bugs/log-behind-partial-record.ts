import type { Mutation } from '../mutation.ts';

/**
 * A disk that is briefly full leaves a partial record in the log, and later records follow it. Recovery treats the
 * partial record as the end of the file, so the later ones are lost at the next start. A real 3.8.0 lost 20 of 205
 * committed writes this way. All releases have the same code.
 */
export const logAppendedAfterPartialRecord = {
  id: 'log-behind-partial-record',
  slug: 'log-behind-partial-record',
  issues: [],
  edits: [{ layer: 'zab', set: 'rollsAfterFailedWrite', to: false }],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '3.4.0-master',
  difficulty: 2,
} as const satisfies Mutation;
