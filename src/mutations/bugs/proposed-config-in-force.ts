import type { Mutation } from '../mutation.ts';

/** A joining server activates a configuration that the leader has proposed but that is not committed. */
export const uncommittedConfigActivated = {
  id: 'proposed-config-in-force',
  slug: 'proposed-config-in-force',
  issues: [],
  edits: [{ layer: 'zab', set: 'activatesProposedConfig', to: true }],
  properties: ['I-CFG', 'I-LEAD'],
  harm: 'lost-data',
  versions: '3.5.0-master',
  difficulty: 3,
} as const satisfies Mutation;
