import type { Mutation } from '../mutation.ts';

/**
 * The events that setWatches sends for missed changes skip the check of ZOOKEEPER-4799 (CVE-2026-59739). Since 3.8.7
 * and 3.9.6, they require READ too.
 */
export const setWatchesUnchecked = {
  id: 'set-watches-unchecked',
  slug: 'set-watches-unchecked',
  issues: [],
  edits: [{ layer: 'server', set: 'setWatchesChecksAcl', to: false }],
  properties: [],
  harm: 'small',
  versions: '3.3.0-3.8.6, 3.9.0-3.9.5',
  difficulty: 1,
} as const satisfies Mutation;
