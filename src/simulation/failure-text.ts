/** Puts each of a run's violations and failed lines into one line of text. */

import { makeNameLookup } from '../ensemble/names.ts';
import { describeViolation, type Violation } from '../properties/catalog.ts';
import { invariantLabel } from '../properties/names.ts';
import { groupFailures, summarizeFailure } from '../text/failures.ts';
import { shortTimeText } from '../text/time.ts';
import { failsRun } from './outcome.ts';
import type { RunResult } from './result.ts';
import type { Run } from './run-scenario.ts';

/** Describes a violation in one sentence. */
export function violationSentence(run: Run, violation: Violation): string {
  return describeViolation(violation, makeNameLookup(run.ensemble));
}

export function violatedText(run: Run, violation: Violation): string {
  return `${invariantLabel(violation.property)} violated at event ${violation.event} (${shortTimeText(violation.at)}): ${violationSentence(run, violation)}`;
}

/** Returns one line for each unexpected violation and each failed line; empty if the run is ok. */
export function describeFailures(run: Run, result: RunResult): string[] {
  return [
    ...describeUnexpected(run, result),
    ...groupFailures(result.expectations.filter(failsRun)).map(summarizeFailure),
  ];
}

export function describeUnexpected(run: Run, { unexpected }: RunResult): string[] {
  return violationsInEventOrder({ properties: unexpected }).map((violation) => violatedText(run, violation));
}

/** Returns the violations in the order of their events. */
export function violationsInEventOrder({ properties }: Pick<RunResult, 'properties'>): Violation[] {
  return properties.flatMap(({ violation }) => violation ?? []).sort((a, b) => a.event - b.event);
}
