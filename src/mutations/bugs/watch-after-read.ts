import type { Mutation } from '../mutation.ts';

/** A watch is registered in a separate step after the read that sets it. A write in between does not fire it. */
export const watchAfterRead = {
  id: 'watch-after-read',
  slug: 'watch-after-read',
  issues: [],
  edits: [{ layer: 'server', set: 'watchRegisteredWithRead', to: false }],
  properties: ['I-WLOST'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
