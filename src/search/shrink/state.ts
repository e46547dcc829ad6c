/**
 * State of the shrinker: the smallest file so far and the rejected candidates. Passes propose candidates, and this
 * module runs and accepts them.
 */

import { formatDuration } from '../../base/duration.ts';
import { findSettingCause } from '../hunt/setting-cause.ts';
import type { Checkpoints } from './checkpoints.ts';
import { withKey, type PlainMapping } from './document.ts';
import { runShrinkCandidate, type Reproduction, type WantedViolation } from './oracle.ts';

/** Virtual time in microseconds and number of events up to the violation. */
export interface ViolationCost {
  readonly at: number;
  readonly events: number;
}

export interface ShrinkState {
  readonly wanted: WantedViolation;
  best: PlainMapping;
  /** Result of running `best`. */
  checked: Reproduction;
  /**
   * Lowest time and event count at which any accepted candidate failed. Run limits use this instead of the latest
   * result, or they'd keep growing for a violation that's only found at the end of a run.
   */
  least: ViolationCost;
  /**
   * Whether the original violation disappears without its injected bugs. If so, a candidate's violation must disappear
   * too.
   */
  readonly needsMutations: boolean;
  /** Whether a setting is known to cause the original violation. If so, it must cause a candidate's too. */
  readonly hasSettingCause: boolean;
  /** An application keeps its script, its clients, and its end, because correct code would fail without them. */
  readonly isApplication: boolean;
  /** Rejected candidates, as JSON. */
  readonly refused: Set<string>;
  readonly checkpoints: Checkpoints;
  runs: number;
  events: number;
  /** Message of the first internal error that a candidate caused. Null if there was none. */
  broke: string | null;
}

/** A pass tries candidates one by one and yields after each. */
export type ShrinkPass = (shrinking: ShrinkState) => Generator<void>;

/** Runs the candidate and makes it the new `best` if it still shows the violation, for the same reason. */
export function* tryAcceptCandidate(shrinking: ShrinkState, candidate: PlainMapping): Generator<void, boolean> {
  const { refused, best } = shrinking;
  const text = JSON.stringify(candidate);
  if (refused.has(text) || text === JSON.stringify(best)) return false;

  const checked = run(shrinking, candidate);
  const isOther = checked !== null && isOtherViolation(shrinking, candidate, checked);
  if (checked === null || isOther) refused.add(text);
  else {
    shrinking.best = candidate;
    shrinking.checked = checked;
    shrinking.least = minCost(shrinking.least, violationCost(checked));
  }

  yield;
  return checked !== null && !isOther;
}

/**
 * A smaller script may lose just a session where the larger one lost a write, or violate the same invariant for another
 * reason.
 */
function isOtherViolation(shrinking: ShrinkState, candidate: PlainMapping, checked: Reproduction): boolean {
  if (shrinking.checked.losesWrite && !checked.losesWrite) return true;
  if (shrinking.needsMutations) return run(shrinking, withoutMutations(candidate)) !== null;
  return shrinking.hasSettingCause && !isCausedBySetting(withExtendedEndTime(candidate, checked.violation.at), checked);
}

export function isCausedBySetting(document: PlainMapping, { violation }: Reproduction): boolean {
  const search = findSettingCause(document, {}, violation);
  let step = search.next();
  while (step.done !== true) step = search.next();
  return step.value !== null;
}

function run(shrinking: ShrinkState, candidate: PlainMapping): Reproduction | null {
  const { wanted, least } = shrinking;
  const { checked, events, broke } = runShrinkCandidate(
    shrinking.isApplication ? candidate : withExtendedEndTime(candidate, least.at),
    wanted,
    EVENT_LIMIT_FACTOR * least.events + EVENT_LIMIT_MARGIN,
    shrinking.checkpoints,
  );

  shrinking.runs += 1;
  shrinking.events += events;
  shrinking.broke ??= broke;
  return checked;
}

export function withoutMutations(document: PlainMapping): PlainMapping {
  return withKey(withKey(document, 'preset', null), 'mutations', null);
}

/** Accepts the first suitable candidate. Returns whether there was one. */
export function* acceptFirstCandidate(
  shrinking: ShrinkState,
  candidates: Iterable<PlainMapping>,
): Generator<void, boolean> {
  for (const candidate of candidates) if (yield* tryAcceptCandidate(shrinking, candidate)) return true;
  return false;
}

export function violationCost({ violation, events }: Reproduction): ViolationCost {
  return { at: violation.at, events };
}

function minCost(one: ViolationCost, other: ViolationCost): ViolationCost {
  return { at: Math.min(one.at, other.at), events: Math.min(one.events, other.events) };
}

/** Sets the end of a candidate's run later than the known violation, because its elections may take longer. */
export function withExtendedEndTime(candidate: PlainMapping, at: number): PlainMapping {
  return withKey(candidate, 'until', formatDuration(extendedEndUs(at)));
}

export function extendedEndUs(at: number): number {
  return at + Math.floor(at / 4) + SLACK_US;
}

const SLACK_US = 2_000_000;

/**
 * A candidate may take this many times the known number of events up to the violation. One that exceeds the limit is
 * assumed never to settle.
 */
const EVENT_LIMIT_FACTOR = 3;
const EVENT_LIMIT_MARGIN = 3_000;

/** Seeds to prefer, because they are easy to read and type. */
export const PREFERRED_SEEDS: readonly string[] = ['1', '2', '3', '4', '5'];
