import type { Mutation } from '../mutation.ts';

/**
 * A write that follows a reconfiguration can get all its acks while the previous write still waits for an old voter.
 * Leader.processAck retries later proposals only when it commits the reconfiguration itself, so that write never
 * commits, and neither does any later one.
 */
export const ackedWriteNeverCommits = {
  id: 'acked-write-never-commits',
  slug: 'acked-write-never-commits',
  issues: [],
  edits: [{ layer: 'zab', set: 'overlooksAckedWrite', to: true }],
  properties: ['I-LIVE'],
  harm: 'standstill',
  versions: '3.5.0-master',
  difficulty: 3,
} as const satisfies Mutation;
