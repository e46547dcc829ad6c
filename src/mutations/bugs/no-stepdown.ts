import type { Mutation } from '../mutation.ts';

/** A leader continues to lead after it has lost its quorum of followers. */
export const noStepdown = {
  id: 'no-stepdown',
  slug: 'no-stepdown',
  issues: [],
  edits: [{ layer: 'zab', set: 'stepsDownWithoutQuorum', to: false }],
  properties: ['I-LIVE'],
  harm: 'standstill',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
