/**
 * Compares a run with a real server to the model's runs of the same scenario. A match counts however it came about, but
 * a difference counts only if neither chance nor a slow machine can explain it.
 */

import type { Violation } from '../properties/catalog.ts';
import type { PropertyReport } from '../properties/checker.ts';
import type { RunResult } from '../simulation/result.ts';
import { isRecognizedStartupFailure } from './startup-failure.ts';

/** Each reason for a verdict, with that verdict. */
export const VERDICT_BY_REASON = {
  /** The real server causes the model's first violation, or neither run has any. */
  'like-model': 'same',
  /**
   * The run ends as it does in the model with all of the release's bugs, which keep the scenario's own bug from being
   * tested.
   */
  'like-preset': 'same',
  /** The release has fixed the scenario's bug, and the model's violation didn't occur. */
  fixed: 'fixed',
  /** The real server took the model's steps, but a violation occurred that the model doesn't predict. */
  'extra-violation': 'parted',
  /** The real server took the model's steps, but the model's violation didn't occur. */
  'missing-violation': 'parted',
  /** The real server took the model's steps, but a reply, a watch event, or a final tree differs. */
  'different-behavior': 'parted',
  /** The behavior differs in a way that the model didn't reproduce, but timing could be the cause. */
  'unexplained-behavior': 'not-forced',
  /** Another violation came first, in a run that wasn't exactly the model's. */
  'other-violation': 'not-forced',
  /** The real server missed a step, or one of the script's waits failed. */
  'off-schedule': 'not-forced',
  /** The violation wasn't seen, but the run wasn't exactly the model's, or the violation can go unnoticed. */
  chance: 'not-forced',
  /** The machine was too busy for the outcome to mean anything. */
  'slow-machine': 'not-forced',
  /** The run reached its time limit or was aborted. */
  unfinished: 'unfinished',
} as const;

export type VerdictReason = keyof typeof VERDICT_BY_REASON;
export type RealServerVerdict = (typeof VERDICT_BY_REASON)[VerdictReason];

type CheckResults = Pick<RunResult, 'properties' | 'expectations'>;

export interface RealOutcome {
  readonly result: CheckResults;
  /** False if the run ended before its script did. */
  readonly isComplete: boolean;
  readonly isLockstep: boolean;
  /** Whether the real server missed a step of its schedule. */
  readonly isOffSchedule: boolean;
  /** The last event up to which the run is known to be the model's: Infinity for all of it, and 0 without lockstep. */
  readonly exactThrough: number;
  /** Whether the real server or Zablab had to wait for the machine while virtual time ran on. */
  readonly wasSlow: boolean;
}

export interface RunComparison {
  /** The model with the scenario's bugs. */
  readonly model: CheckResults;
  /** The model with the bugs of the real server's release. */
  readonly ofRelease: CheckResults;
  /** Whether the release has the bugs that the model's violation needs, has fixed one, or never had one. */
  readonly bug: 'present' | 'fixed' | 'absent';
  /** Whether the model's violation would certainly be noticed in a real server. */
  readonly isNoticeable: boolean;
  readonly real: RealOutcome;
}

export function decideVerdict(comparison: RunComparison): VerdictReason {
  const { model, ofRelease, bug, real } = comparison;
  const expected = firstViolationOf(model);
  const found = violationsInOrder(real.result);
  const index = found.findIndex((violation) => isSameViolation(violation, expected));

  // An unexpected earlier violation could have caused the expected one, so the release's other bugs must account for
  // it.
  const unexplained = found
    .slice(0, index === -1 ? 1 : index)
    .find((violation) => !hasViolationLike(ofRelease, violation));
  if (unexplained !== undefined) {
    if (real.wasSlow && dependsOnSpeed(unexplained)) return 'slow-machine';
    return unexplained.event <= real.exactThrough && !real.wasSlow ? 'extra-violation' : 'other-violation';
  }

  if (expected === null || index === -1) return decideWithoutViolation(comparison);
  if (bug === 'present') return 'like-model';

  // If the release's other bugs cause the same violation, it says nothing about the bug that the release lacks.
  if (hasViolationLike(ofRelease, expected)) return 'like-preset';
  return real.wasSlow && dependsOnSpeed(expected) ? 'slow-machine' : 'like-model';
}

/** Decides about a run that has neither the model's violation nor an unexplained first one. */
function decideWithoutViolation({ model, ofRelease, bug, isNoticeable, real }: RunComparison): VerdictReason {
  const { result, isComplete, isLockstep, isOffSchedule, exactThrough, wasSlow } = real;
  const first = firstViolationOf(result);
  const tolerated = failedWaits(bug === 'fixed' ? ofRelease : model).map(({ text }) => text);
  const isForced = !isOffSchedule && failedWaits(result).every(({ text }) => tolerated.includes(text));
  if (bug === 'fixed' && isComplete && isForced && (isLockstep || !wasSlow)) return 'fixed';
  if (first !== null) return isSameViolation(first, firstViolationOf(ofRelease)) ? 'like-preset' : 'other-violation';
  if (!isComplete) return 'unfinished';
  if (isForced && firstViolationOf(model) === null) return 'like-model';
  if (wasSlow) return 'slow-machine';
  if (!isForced) return 'off-schedule';
  if (!isNoticeable) return 'chance';
  if (isLockstep && bug === 'present' && firstViolationOf(ofRelease) === null) return 'like-preset';
  return exactThrough === Infinity ? 'missing-violation' : 'chance';
}

/**
 * Why a run's behavior differs from the model's. The model does the same with the `release`'s bugs, or with another
 * seed (`timing`). Otherwise the cause is the real `server` if timing is ruled out, and `unknown` if it isn't.
 */
export type DifferenceCause = 'release' | 'timing' | 'server' | 'unknown';

/**
 * Revises a verdict on the invariants by a difference in behavior. A run that has or expects a violation keeps its
 * verdict unless the difference is certain.
 */
export function reviseVerdict(
  reason: VerdictReason,
  cause: DifferenceCause | undefined,
  testsBug: boolean,
): VerdictReason {
  if (reason === 'unfinished' || VERDICT_BY_REASON[reason] === 'parted') return reason;
  if (cause === 'server') return 'different-behavior';
  if (testsBug) return reason;

  // If everything agrees with the model or the preset, including the script's waits, it doesn't matter how the server
  // got there.
  if (reason !== 'like-model' && reason !== 'off-schedule' && reason !== 'slow-machine') return reason;
  if (cause === undefined) return 'like-model';
  if (cause === 'release') return 'like-preset';
  return reason === 'like-model' && cause === 'unknown' ? 'unexplained-behavior' : reason;
}

/**
 * Whether a run in real time couldn't improve on a run in lockstep. Avoiding the release's other bugs helps only if
 * there's a bug to show.
 */
export function isSettled(reason: VerdictReason, expectsViolation: boolean): boolean {
  if (reason === 'like-preset') return !expectsViolation;
  return (
    reason === 'like-model' || reason === 'fixed' || reason === 'extra-violation' || reason === 'different-behavior'
  );
}

/**
 * Returns the attempt that says the most. A run that passes never outranks one with a violation that no known bug
 * accounts for.
 */
export function chooseAttempt<A extends { readonly reason: VerdictReason; readonly real: Pick<RealOutcome, 'result'> }>(
  attempts: readonly A[],
  ofRelease: CheckResults,
): A | undefined {
  const rankOf = ({ reason, real }: A): number => {
    const first = firstViolationOf(real.result);
    if (reason === 'extra-violation' || (reason === 'like-model' && first !== null)) return 0;
    if (reason === 'other-violation' && !hasViolationLike(ofRelease, first)) return 1;
    return 2 + RANKED_REASONS.indexOf(reason);
  };
  return attempts.toSorted((a, b) => rankOf(a) - rankOf(b))[0];
}

const RANKED_REASONS: readonly VerdictReason[] = [
  'different-behavior',
  'like-model',
  'fixed',
  'like-preset',
  'other-violation',
  'missing-violation',
  'unexplained-behavior',
  'unfinished',
  'off-schedule',
  'chance',
  'slow-machine',
];

const OVERDUE_KINDS = /^(untold|never-.*|step-down|leave-leader|read-only|catch-up|deaf-client|delayed|not-connected)$/;

/** Whether the violation is that something didn't happen in time. */
export function isMissedDeadline({ property, kind }: Violation): boolean {
  return property === 'I-LIVE' || property === 'I-WLOST' || OVERDUE_KINDS.test(kind);
}

/**
 * Whether a correct server could cause the violation just by being slow. I-CAUSE reports timeouts that no fault
 * explains.
 */
function dependsOnSpeed(violation: Violation): boolean {
  return violation.property === 'I-CAUSE' || isMissedDeadline(violation);
}

export function violatedInvariants({ properties }: Pick<RunResult, 'properties'>): PropertyReport[] {
  return properties.filter(({ status }) => status === 'violated');
}

/**
 * Returns each invariant's first violation, earliest first. I-SPEC is left out, because it isn't checked in a run with
 * a real server.
 */
export function violationsInOrder({ properties }: Pick<RunResult, 'properties'>): Violation[] {
  return properties
    .flatMap(({ id, violation }) => (id === 'I-SPEC' ? [] : (violation ?? [])))
    .sort((a, b) => a.event - b.event);
}

export function firstViolationOf(result: Pick<RunResult, 'properties'>): Violation | null {
  return violationsInOrder(result)[0] ?? null;
}

/** Whether the run has a violation like this one. */
export function hasViolationLike(result: Pick<RunResult, 'properties'>, violation: Violation | null): boolean {
  return violationsInOrder(result).some((each) => isSameViolation(each, violation));
}

/**
 * Whether both violate the same invariant in the same way, on the same server. Zxids and times may differ between two
 * runs.
 */
export function isSameViolation(one: Violation | null, other: Violation | null): boolean {
  return one !== null && other !== null && signatureOf(one) === signatureOf(other);
}

function signatureOf({ property, kind, operands }: Violation): string {
  const why =
    'why' in operands && (property !== 'I-BOOT' || isRecognizedStartupFailure(operands.why)) ? operands.why : null;
  return JSON.stringify([property, kind, 'sid' in operands ? operands.sid : null, why]);
}

/** Returns the script's waits that failed. */
export function failedWaits({ expectations }: Pick<RunResult, 'expectations'>): RunResult['expectations'] {
  return expectations.filter(({ ok, text }) => !ok && /^(until|the script)\b/.test(text));
}
