/** Output of `zablab confirm --json`. */

import type { ConfirmationResult } from '../../real-server/confirm.ts';
import {
  VERDICT_BY_REASON,
  violatedInvariants,
  type RealServerVerdict,
  type VerdictReason,
} from '../../real-server/verdict.ts';
import type { RunResult } from '../../simulation/result.ts';

export interface ConfirmJson {
  readonly formatVersion: 1;
  readonly scenario: string;
  readonly real: string;
  /** The real server's ZooKeeper version. */
  readonly release: string;
  readonly verdict: RealServerVerdict;
  /** Why. For `same`, it says whether the scenario's own bug was tested (`like-model`) or not (`like-preset`). */
  readonly reason: VerdictReason;
  /** Bugs that the model's violation needs, but that the release doesn't have. */
  readonly lackingBugs: readonly string[];
  /** Bugs of the release, other than the scenario's, that cause the real server's violation in the model. */
  readonly otherBugs: readonly string[];
  /** Properties violated in the model. */
  readonly model: readonly string[];
  /** Properties violated with the real server. */
  readonly withReal: readonly string[];
  /**
   * Properties violated in the controls: the model without the bug, and the real server with more time. null if they
   * did not run.
   */
  readonly controls: { readonly repaired: readonly string[]; readonly unhurried: readonly string[] } | null;
  readonly parting: ConfirmationResult['parting'];
  readonly compared: ConfirmationResult['compared'];
  readonly difference: ConfirmationResult['difference'];
  /**
   * Each run with the real server, apart from the control. `withReal` and `parting` belong to the one that decided the
   * verdict.
   */
  readonly attempts: readonly {
    readonly lockstep: boolean;
    readonly verdict: RealServerVerdict;
    readonly reason: VerdictReason;
    readonly violated: readonly string[];
    /** Whether a busy machine held the run up while virtual time ran on. */
    readonly slow: boolean;
    readonly wallMs: number;
  }[];
  /** The time that the whole command took. */
  readonly wallMs: number;
}

export function buildConfirmJson(named: string, real: string, done: ConfirmationResult, wallMs: number): ConfirmJson {
  const ids = (result: RunResult): string[] => violatedInvariants(result).map(({ id }) => id);
  const { reason, model, repaired: fixed, unhurried, parting } = done;
  return {
    formatVersion: 1,
    scenario: named,
    real,
    release: done.release.version,
    verdict: VERDICT_BY_REASON[reason],
    reason,
    lackingBugs: done.forecast.lacking,
    otherBugs: done.otherBugs,
    model: ids(model.result),
    withReal: ids(done.real.result),
    controls: fixed === null || unhurried === null ? null : { repaired: ids(fixed), unhurried: ids(unhurried.result) },
    parting,
    compared: done.compared,
    difference: done.difference,
    attempts: done.attempts.map((attempt) => ({
      lockstep: attempt.real.isLockstep,
      verdict: VERDICT_BY_REASON[attempt.reason],
      reason: attempt.reason,
      violated: ids(attempt.real.result),
      slow: attempt.real.wasSlow,
      wallMs: Math.round(attempt.real.wallMs),
    })),
    wallMs: Math.round(wallMs),
  };
}
