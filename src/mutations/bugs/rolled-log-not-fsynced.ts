import type { Mutation } from '../mutation.ts';

/**
 * When the log rolls, the old file is fsynced only together with the new one. A power loss may keep the new file but
 * lose the end of the old one, which leaves a gap in the log.
 */
export const rolledLogNotFsynced = {
  id: 'rolled-log-not-fsynced',
  slug: 'rolled-log-not-fsynced',
  issues: [],
  edits: [{ layer: 'zab', set: 'syncsRolledLog', to: false }],
  properties: ['I-CODE', 'I-BOOT'],
  harm: 'lost-data',
  versions: '3.3.0-master',
  difficulty: 2,
} as const satisfies Mutation;
