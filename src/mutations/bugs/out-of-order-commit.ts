import type { Mutation } from '../mutation.ts';

/**
 * The leader commits a proposal with a quorum of acks even if an earlier one has no quorum yet. Servers acknowledge in
 * order, so this requires a connection that loses an ack.
 */
export const outOfOrderCommit = {
  id: 'out-of-order-commit',
  slug: 'out-of-order-commit',
  issues: [],
  edits: [{ layer: 'zab', set: 'commitsInOrder', to: false }],
  properties: ['I-CODE', 'I-PO'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 2,
  beside: ['lossy-channel'],
} as const satisfies Mutation;
