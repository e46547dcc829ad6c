import type { Mutation } from '../mutation.ts';

/** The leader commits a proposal after a single ack, usually its own. */
export const commitWithMinority = {
  id: 'commit-with-minority',
  slug: 'commit-with-minority',
  issues: [],
  edits: [{ layer: 'zab', set: 'commits', to: (_isQuorum, acks) => acks.length >= 1 }],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
