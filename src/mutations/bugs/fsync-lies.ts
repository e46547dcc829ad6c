import type { Mutation } from '../mutation.ts';

/**
 * Disks report an fsync as complete before the data is durable. The servers behave correctly; this breaks the
 * assumption they rely on.
 */
export const fsyncLies = {
  id: 'fsync-lies',
  slug: 'fsync-lies',
  issues: [],
  edits: [{ layer: 'kernel', set: 'fsyncIsDurable', to: false }],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
