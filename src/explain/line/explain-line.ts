/**
 * Puts the Why? of a failed line into words: the cause and the history from the run's record, and the verdicts of its
 * replays.
 */

import { nameLine } from '../../base/place.ts';
import { escapeControlChars } from '../../base/text.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import type { ExpectationResult } from '../../simulation/outcome.ts';
import type { RunOptions } from '../../simulation/run-scenario.ts';
import { sufficientSpanText } from '../../text/time.ts';
import type { CausalStep } from '../../view/causes/evidence.ts';
import type { ExplanationStep } from '../steps/explanation.ts';
import { decisive } from './account.ts';
import { chainOf, describeCause } from './cause.ts';
import { examineLine, type LineFindings } from './history.ts';
import { replayFailedLine, type LineReplays } from './replays.ts';
import { shortenHistory } from './shorten.ts';
import { stateCause } from './state-cause.ts';
import { describeRunLimit } from './wordings/lines.ts';

/** Plain data, so it can cross a thread. Control characters are escaped. */
export interface LineHistory extends Pick<
  LineFindings,
  'event' | 'at' | 'line' | 'place' | 'mismatch' | 'times' | 'others'
> {
  /** Null unless the history proves it. */
  readonly cause: string | null;
  readonly steps: readonly Omit<CausalStep, 'isDecisive' | 'link'>[];
  /** How many steps were left out. */
  readonly omitted: number;
  /**
   * Sentences that follow the steps: what more time would have changed, or else what was wrong with the ensemble, and
   * what the replays found.
   */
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

export function concludeLine(findings: LineFindings, replays: LineReplays): LineHistory {
  const { event, at, line, place, mismatch, times, others, account, lateUs, runLimit, state, faultSteps, capitalize } =
    findings;

  const cause = stateCause(findings, replays);
  const needed = replays.needed.flatMap(({ actions }) => actions.map((action) => action.event));

  // A fault that the answer mentions is in its history, unless that's a program's steps, which a grade shares.
  const mentioned = [...needed, ...chainOf(account.cause).flatMap(({ blames }) => blames)];
  const faults = faultSteps.filter((step) => mentioned.includes(step.event)).map(decisive);
  const history = findings.calls.length > 0 ? listCalls(findings.calls) : shortenHistory([...account.steps, ...faults]);

  // A fault alone doesn't say what it did to the ensemble.
  const isUnexplained = lateUs === null && describeCause(account.cause, findings.outlook) === null;
  const remarks = [
    ...findings.calls.slice(-1).flatMap(({ text }) => (text === '' ? [] : text)),
    ...(lateUs === null
      ? []
      : [`With ${sufficientSpanText(lateUs)} more, and no further lines, ${nameLine(place)} would have passed.`]),
    ...(runLimit === null || lateUs === null ? [] : [`The run ended first, because ${describeRunLimit(runLimit)}.`]),
    ...(cause === null || isUnexplained ? state : []),
    ...findings.packetAdvice,
    ...replays.sentences,
  ];

  return {
    event,
    at,
    line,
    place,
    mismatch,
    times,
    cause: cause === null ? null : escapeControlChars(`${capitalize(cause)}.`),
    ...history,
    remarks: remarks.map((remark) => escapeControlChars(remark)),
    others,
  };
}

/** Returns a program's steps as a history. The last one is left out, since it's the failed line itself. */
function listCalls(calls: readonly ExplanationStep[]): Pick<LineHistory, 'steps' | 'omitted'> {
  const told = calls
    .slice(0, -1)
    .map(({ event, at, title, text }) => ({ event, at, subject: '', text: text === '' ? title : `${title}. ${text}` }));
  return { steps: told, omitted: 0 };
}
