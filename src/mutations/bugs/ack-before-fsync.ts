import type { Mutation } from '../mutation.ts';

/** A server acknowledges a batch before its fsync. A power loss of the quorum can then lose committed transactions. */
export const ackBeforeFsync = {
  id: 'ack-before-fsync',
  slug: 'ack-before-fsync',
  issues: [],
  edits: [{ plan: 'flushPlan', move: 'pass-on', before: 'fsync' }],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
