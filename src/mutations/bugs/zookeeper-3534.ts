import type { Mutation } from '../mutation.ts';

/**
 * A server replies to every notification from a non-voter, even to a reply. An observer one round ahead and a voter
 * without a leader then send each other notifications continuously. Two non-voters do so too.
 */
export const zookeeper3534 = {
  id: 'ZOOKEEPER-3534',
  slug: 'answers-to-answers',
  issues: [],
  edits: [{ layer: 'zab', set: 'answersNonVotersAlways', to: true }],
  properties: [],
  harm: 'small',
  versions: '3.4.0-master',
  difficulty: 1,
} as const satisfies Mutation;
