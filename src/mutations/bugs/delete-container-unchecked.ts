import type { Mutation } from '../mutation.ts';

/**
 * The server accepts deleteContainer from clients, although that operation checks no ACL (CVE-2026-79993). Since 3.8.7
 * and 3.9.6, it closes the connection instead.
 */
export const deleteContainerUnchecked = {
  id: 'delete-container-unchecked',
  slug: 'delete-container-unchecked',
  issues: [],
  edits: [{ layer: 'server', set: 'refusesDeleteContainer', to: false }],
  properties: [],
  harm: 'small',
  versions: '3.5.1-3.8.6, 3.9.0-3.9.5',
  difficulty: 1,
} as const satisfies Mutation;
