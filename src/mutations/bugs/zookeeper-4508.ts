import type { Mutation } from '../mutation.ts';

/**
 * A client without a reachable server retried forever and never reported its session as expired. Since 3.9.3 it does so
 * after 4/3 of the session timeout.
 */
export const zookeeper4508 = {
  id: 'ZOOKEEPER-4508',
  slug: 'client-never-gives-up',
  issues: [4923],
  edits: [{ layer: 'client', set: 'declaresExpiry', to: false }],
  properties: [],
  harm: 'standstill',
  versions: '3.3.0-3.9.2',
  difficulty: 1,
} as const satisfies Mutation;
