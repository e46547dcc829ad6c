// Varies the constants that a student may choose freely, so that a test doesn't depend on the reference's.

import { WITHOUT_NO_OP } from './edits.ts';

export interface Constants {
  /** The most entries in one of Raft's messages. */
  readonly batch: number;
  /** The log is compacted once it has more entries than this. */
  readonly threshold: number;
  readonly hasNoOp: boolean;
}

export const CONSTANTS: readonly Constants[] = [
  { batch: 32, threshold: 50, hasNoOp: false },
  { batch: 1, threshold: 10, hasNoOp: true },
  { batch: 64, threshold: 100, hasNoOp: true },
];

export const describeConstants = ({ batch, threshold, hasNoOp }: Constants): string =>
  `batches of ${batch}, compaction after ${threshold}, and ${hasNoOp ? 'a' : 'no'} no-op`;

/**
 * Changes those of the constants that the program has. Zab and Paxos have only a threshold, and some mistakes have
 * removed the others.
 */
export function withConstants(source: string, { batch, threshold, hasNoOp }: Constants): string {
  const resized = source
    .replace(/(?<=before - this\.base \+ )\d+(?=\))/, String(batch))
    .replace(/(?<=(?:>|<=) )25(?=\))/, String(threshold));
  return hasNoOp ? resized : WITHOUT_NO_OP.reduce((text, [found, by]) => text.replace(found, () => by), resized);
}
