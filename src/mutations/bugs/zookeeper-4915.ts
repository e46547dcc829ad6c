import type { Mutation } from '../mutation.ts';
import { lastReleaseOf } from '../releases.ts';

/**
 * A container that never had a child is never deleted unless the configuration sets a limit. On master the default
 * limit is 5 minutes.
 */
export const zookeeper4915 = {
  id: 'ZOOKEEPER-4915',
  slug: 'unused-containers-kept',
  issues: [],
  edits: [{ layer: 'server', set: 'containerMaxNeverUsedIntervalMs', to: 0 }],
  properties: [],
  harm: 'small',
  versions: `3.5.1-${lastReleaseOf('3.9')}`,
  difficulty: 1,
} as const satisfies Mutation;
