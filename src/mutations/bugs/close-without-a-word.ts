import type { Mutation } from '../mutation.ts';

/**
 * A closeSession transaction lists only ephemeral znodes already in the tree, not those whose creates are pending.
 * Servers delete the latter too, but without firing watches.
 */
export const sessionCloseSkipsWatches = {
  id: 'close-without-a-word',
  slug: 'close-without-a-word',
  issues: [],
  edits: [{ layer: 'server', set: 'closeSessionNames', to: 'applied' }],
  properties: ['I-WLOST'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
