import type { Mutation } from '../mutation.ts';

/**
 * Every twentieth packet on a connection between servers is lost, while the connection stays open. Zab assumes channels
 * that lose packets only when they close.
 */
export const lossyChannel = {
  id: 'lossy-channel',
  slug: 'lossy-channel',
  issues: [],
  edits: [{ layer: 'kernel', set: 'losesPacket', to: (port, n) => port === 'quorum' && n % 20 === 0 }],
  properties: ['I-CODE', 'I-LOG'],
  harm: 'lost-data',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
