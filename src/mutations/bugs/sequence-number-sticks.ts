import type { Mutation } from '../mutation.ts';

/**
 * DataTree.createNode only ever raises the parent's cversion, so the counter can't wrap around as ZooKeeper's manual
 * says. Every later sequential znode gets the same number, and the tree differs from the one whose digest the leader
 * computed.
 */
export const sequenceNumberSticks = {
  id: 'sequence-number-sticks',
  slug: 'sequence-number-sticks',
  issues: [],
  edits: [{ layer: 'server', set: 'sequenceWraps', to: false }],
  properties: ['I-DIG'],
  harm: 'small',
  versions: '3.6.0-master',
  difficulty: 1,
} as const satisfies Mutation;
