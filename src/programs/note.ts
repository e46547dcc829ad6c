/**
 * What clients' programs record. `place` is the line of the program that did it, if that's known. Messages and replies
 * are JSON.
 */

import type { CallOutcome, FailureKind, ProgramWarning, Report, SourceLine } from './program.ts';

interface Placed {
  readonly place: SourceLine | null;
}

export type ProgramNote =
  | { readonly type: 'program-started'; readonly entry: string }
  /** Precedes the `client-invoked` or `client-sequence` of the same call. */
  | ({ readonly type: 'program-requested'; readonly call: number } & Placed)
  /** `values` has only those that changed. */
  | ({ readonly type: 'program-reported'; readonly values: Report } & Placed)
  | ({ readonly type: 'program-logged'; readonly text: string } & Placed)
  | ({ readonly type: 'program-failed'; readonly kind: FailureKind; readonly message: string } & Placed)
  | ({ readonly type: 'program-warned'; readonly isWithdrawn: boolean } & ProgramWarning)
  /** The first time that a process checks this assertion. */
  | { readonly type: 'program-asserted'; readonly place: SourceLine }
  | ({ readonly type: 'call-sent'; readonly call: number; readonly peer: string; readonly message: string } & Placed)
  | { readonly type: 'call-received'; readonly call: number; readonly peer: string; readonly message: string }
  | ({
      readonly type: 'call-answered';
      readonly call: number;
      readonly peer: string;
      readonly outcome: CallOutcome;
    } & Placed)
  | { readonly type: 'call-ended'; readonly call: number; readonly peer: string; readonly outcome: CallOutcome }
  | ({ readonly type: 'measure-began'; readonly call: number; readonly workload: string } & Placed)
  /** `error` is the code of what the work threw, or null if it succeeded. */
  | { readonly type: 'measure-ended'; readonly call: number; readonly error: string | null };
