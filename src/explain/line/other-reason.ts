/** Tells whether a line that also fails without some faults does so for the same reason. Its result alone may look alike. */
import type { Replay } from '../replay/needed-faults.ts';
import { chainOf, describeCause, isRefuted, type Cause } from './cause.ts';
import { examineLine, type LineFindings } from './history.ts';
import type { LineOutcome } from './line-inquiry.ts';

export interface OtherReason {
  /** Null if only one of the two runs shows a cause, so that they can't be compared. */
  readonly clause: string | null;
}

/** Returns null if the reason is the same. `cleared` are the events of the faults that the replay leaves out. */
export function* findOtherReason(
  actual: LineFindings,
  { source, outcome }: Replay<LineOutcome>,
  cleared: readonly number[],
): Generator<void, OtherReason | null> {
  if (cleared.length === 0 || outcome.failure === null) return null;

  const replayed = yield* examineLine(source.scenario, source.options, [outcome.failure.result]);
  const cause = replayed?.account.cause ?? null;
  if (isSameReason(chainOf(actual.account.cause), chainOf(cause), cleared)) return null;

  return { clause: actual.account.cause && describeCause(cause, [], new Map()) };
}

/** Only the part of the actual cause that's stated has to recur, but at least its first link. */
function isSameReason(actual: readonly Cause[], replayed: readonly Cause[], cleared: readonly number[]): boolean {
  if (actual.length === 0) return replayed.length === 0;

  const refuted = actual.findIndex((each) => isRefuted(each, cleared));
  const stated = refuted === -1 ? actual : actual.slice(0, Math.max(1, refuted));
  const gists = replayed.map(gistOf);
  return stated.every((each, i) => gistOf(each) === gists[i]);
}

/** A cause without its names and figures. For a wait, that includes what most of it went to. */
function gistOf({ kind, facts }: Cause): string {
  if (!('waiter' in facts)) return kind;

  const [longest] = facts.parts.toSorted((a, b) => b.us - a.us);
  return `${kind} ${longest?.use}`;
}
