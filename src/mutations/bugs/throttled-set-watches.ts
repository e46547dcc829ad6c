import type { Mutation } from '../mutation.ts';

/**
 * With throttled_op_wait_time, a server refuses a setWatches that has waited too long, like any other request. The
 * client library sent it by itself and ignores the reply, so the application keeps waiting on watches that no server
 * has.
 */
export const throttledSetWatches = {
  id: 'throttled-set-watches',
  slug: 'throttled-set-watches',
  issues: [],
  edits: [{ layer: 'server', set: 'throttlesSetWatches', to: true }],
  properties: ['I-WLOST'],
  harm: 'small',
  versions: '3.7.0-master',
  difficulty: 3,
} as const satisfies Mutation;
