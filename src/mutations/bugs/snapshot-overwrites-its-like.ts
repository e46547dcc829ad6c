import type { Mutation } from '../mutation.ts';

/**
 * A snapshot overwrites an existing one with the same zxid. The existing durable file is truncated first, so a power
 * loss leaves neither. This requires a leader that saves the database it has just loaded, which 3.4.6 to 3.4.14 do not
 * do.
 */
export const snapshotOverwritesSameZxid = {
  id: 'snapshot-overwrites-its-like',
  slug: 'snapshot-overwrites-its-like',
  issues: [],
  edits: [
    { layer: 'zab', set: 'overwritesSnapshots', to: true },
    { plan: 'leaderLoadPlan', insert: 'snapshot', before: 'end' },
  ],
  properties: ['I-BOOT'],
  harm: 'standstill',
  versions: '3.3.0-3.4.5, 3.5.0-master',
  difficulty: 2,
} as const satisfies Mutation;
