import type { Mutation } from '../mutation.ts';

/** Reports the version string of Debian's ZooKeeper 3.8.0. Clients and tools use it to decide which requests to send. */
export const release380VersionString = {
  id: 'release-3.8.0',
  slug: 'release-3.8.0',
  issues: [],
  edits: [{ layer: 'server', set: 'versionText', to: '3.8.0-zablab, built on 2024-12-29 17:54 UTC' }],
  properties: [],
  harm: 'none',
  versions: '3.8.0',
  difficulty: 1,
} as const satisfies Mutation;
