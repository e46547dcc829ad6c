import type { Mutation } from '../mutation.ts';

/**
 * The zxid of a TRUNC may be missing in the log because a snapshot contained it. The log is then cut after the next
 * larger record, which should have been removed too.
 */
export const truncationKeepsExtraRecord = {
  id: 'truncation-keeps-next-larger',
  slug: 'truncation-keeps-next-larger',
  issues: [],
  edits: [{ layer: 'zab', set: 'truncationKeepsNextLarger', to: true }],
  properties: ['I-LOG'],
  harm: 'wrong-answers',
  versions: '3.3.4-master',
  difficulty: 3,
} as const satisfies Mutation;
