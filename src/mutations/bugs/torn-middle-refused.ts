import type { Mutation } from '../mutation.ts';

/**
 * A power loss may keep the end of the last log record but not its middle. The checksum then fails and the server
 * rejects the whole log, although that record was never acknowledged.
 */
export const tornLastRecordBlocksStartup = {
  id: 'torn-middle-refused',
  slug: 'torn-middle-refused',
  issues: [],
  edits: [{ layer: 'zab', set: 'readsUpToTornMiddle', to: false }],
  properties: ['I-BOOT'],
  harm: 'standstill',
  versions: '3.4.0-master',
  difficulty: 1,
} as const satisfies Mutation;
