/** Reconciles what a run shows about a failed line with what its replays show, and only then puts it into words. */
import { escapeControlChars } from '../../base/text.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import type { ExpectationResult } from '../../simulation/outcome.ts';
import type { RunOptions } from '../../simulation/run-scenario.ts';
import { timeSpanText } from '../../text/time.ts';
import type { CausalStep } from '../../view/causes/evidence.ts';
import { decisive } from './account.ts';
import { causeOf, chainOf, describeCause, isRefuted } from './cause.ts';
import { examineLine, type LineFindings } from './history.ts';
import { replayFailedLine, type LineReplays } from './replays.ts';
import { shortenHistory } from './shorten.ts';
import { describeRunLimit } from './wordings/lines.ts';

/** Plain data, so it can cross a thread. Control characters are escaped. */
export interface LineHistory extends Pick<LineFindings, 'event' | 'at' | 'line' | 'place' | 'mismatch' | 'others'> {
  /** Null unless the history proves it, and the replays don't refute it. */
  readonly cause: string | null;
  readonly steps: readonly Omit<CausalStep, 'isDecisive'>[];
  /** How many steps were left out. */
  readonly omitted: number;
  /** Sentences that follow the steps: what more time would have changed, or else what was wrong with the ensemble, and what the replays found. */
  readonly remarks: readonly string[];
}

/** Returns null if no line failed. */
export function* explainLine(
  scenario: Scenario,
  options: RunOptions,
  results: readonly ExpectationResult[],
  eventsMax?: number,
): Generator<void, LineHistory | null> {
  const findings = yield* examineLine(scenario, options, results);
  return findings && concludeLine(findings, yield* replayFailedLine(scenario, options, findings, eventsMax));
}

export function concludeLine(findings: LineFindings, { cleared, needed, sentences }: LineReplays): LineHistory {
  const { event, at, line, place, mismatch, others, account, outlook, lateUs, runLimit, state, faultSteps, capitalize } = findings;
  const fallback = lateUs === null ? null : causeOf('too-early', {});
  const cause = describeCause(account.cause, cleared, outlook) ?? describeCause(fallback, cleared, outlook);
  const steps = [
    ...account.steps.map((step) => (cleared.includes(step.event) ? { ...step, isDecisive: false } : step)),
    ...faultSteps.filter((step) => needed.includes(step.event)).map(decisive),
  ];
  // What the replays have cleared must not come back as a remark.
  const isStateCleared = (cleared.length > 0 && needed.length === 0) || chainOf(account.cause).some((each) => isRefuted(each, cleared));
  const remarks = [
    ...(lateUs === null
      ? []
      : [`With ${timeSpanText(Math.max(1, lateUs))} more, and no further lines, line ${place.line} would have passed.`]),
    ...(runLimit === null || lateUs === null ? [] : [`The run ended first, because ${describeRunLimit(runLimit)}.`]),
    ...(cause === null && !isStateCleared ? state : []),
    ...sentences,
  ];
  return {
    event,
    at,
    line,
    place,
    mismatch,
    cause: cause === null ? null : escapeControlChars(`${capitalize(cause)}.`),
    ...shortenHistory(steps),
    remarks: remarks.map((remark) => escapeControlChars(remark)),
    others,
  };
}
