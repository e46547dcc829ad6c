import type { Mutation } from '../mutation.ts';

/**
 * The server takes the whole body of deleteContainer as the path. This works for requests of the container manager. A
 * client's request begins with the length of the path and is rejected.
 */
export const deleteContainerUndecoded = {
  id: 'delete-container-undecoded',
  slug: 'delete-container-undecoded',
  issues: [],
  edits: [{ layer: 'server', set: 'decodesDeleteContainer', to: false }],
  properties: [],
  harm: 'small',
  versions: '3.5.1-3.8.6',
  difficulty: 1,
  beside: ['delete-container-unchecked'],
} as const satisfies Mutation;
