/**
 * What a user's function did in place of a recipe. It's rebuilt from the sequence's answers on demand, so runs record
 * none of it.
 */

import type { ClientOperation } from './items.ts';
import type { OperationResult, RunningSequence } from './sequence.ts';

/** `turn` is the number of answers that the sequence had by then. `line` is 0 if it's unknown. */
export type FunctionAct = { readonly turn: number; readonly line: number } & (
  | {
      readonly kind: 'request';
      readonly operation: ClientOperation;
      readonly end: { readonly turn: number; readonly answer: OperationResult } | null;
    }
  | { readonly kind: 'watch'; readonly path: string; readonly event: string }
  | { readonly kind: 'sleep'; readonly ms: number }
  | { readonly kind: 'print'; readonly text: string }
);

export interface FunctionTrace {
  readonly name: string;
  readonly file: string;
  readonly acts: readonly FunctionAct[];
}

/** Returns null for a command that the user's code doesn't implement. */
export type FunctionTracer = (
  sequence: Pick<RunningSequence, 'command' | 'tag' | 'held' | 'answers'>,
) => FunctionTrace | null;
