/** What the worker says about the shown branch as a whole. It comes with every frame, so the page remembers none of it. */
import type { Explanation } from '../../src/explain/steps/explanation.ts';
import type { ExpectationResult } from '../../src/simulation/outcome.ts';
import type { Outline } from '../../src/simulation/outline.ts';

export interface BranchFacts {
  readonly verdict: BranchVerdict;
  /** The steps to the verdict's violation; null without one, and until they're known. */
  readonly explanation: Explanation | null;
  /** Where a guided script begins and ends if the user does nothing more; null without a guide, and until it's known. */
  readonly outline: Outline | null;
  /** What the `study` query still has to work out. `steps` decide where Next goes, so Next waits for them. */
  readonly missingFacts: 'steps' | 'others' | null;
}

export interface BranchVerdict {
  /**
   * How much of the run the verdict covers.
   *
   * - pending: the script's end isn't known yet.
   * - whole: all of it, wherever the cursor is.
   * - past: what has run so far, because the run has no end.
   * - partial: what has run so far, although more could fail. A lecture keeps its answer that way.
   */
  readonly scope: 'pending' | 'whole' | 'past' | 'partial';
  readonly violation: { readonly id: string; readonly event: number } | null;
  /** How many of the scenario's lines fail, and where the first one does. */
  readonly failedLines: { readonly count: number; readonly event: number } | null;
  /** Null until it's known, and if the user has changed the run of a scenario that isn't theirs. */
  readonly scripted: ScriptedResult | null;
}

/** The result of the scenario, which `zablab run` gives too. */
export interface ScriptedResult {
  readonly isOk: boolean;
  readonly lastEvent: number;
  /** How many expectations it checks. */
  readonly total: number;
  readonly missed: readonly ExpectationResult[];
  /** How many invariants it violates. Some are only decided at the end. */
  readonly violated: number;
}
