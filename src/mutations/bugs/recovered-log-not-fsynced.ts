import type { Mutation } from '../mutation.ts';

/**
 * After a kill, the last log records may exist only in the page cache. The restarted server replays them, votes with
 * them and acknowledges them, but never fsyncs them. A power loss then removes records that were counted for a quorum.
 */
export const recoveredLogNotFsynced = {
  id: 'recovered-log-not-fsynced',
  slug: 'recovered-log-not-fsynced',
  issues: [],
  edits: [{ layer: 'zab', set: 'syncsRecoveredLog', to: false }],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '3.3.0-master',
  difficulty: 3,
} as const satisfies Mutation;
