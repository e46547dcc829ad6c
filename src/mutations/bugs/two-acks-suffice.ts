import type { Mutation } from '../mutation.ts';

/** The leader commits after two acks, however many servers vote. In an ensemble of five that is a minority. */
export const twoAcksSuffice = {
  id: 'two-acks-suffice',
  slug: 'two-acks-suffice',
  issues: [],
  edits: [{ layer: 'zab', set: 'commits', to: (isQuorum, acks) => isQuorum || acks.length >= 2 }],
  properties: ['I-DUR'],
  harm: 'lost-data',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
