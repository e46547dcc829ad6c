/**
 * Explains a run that fails with a student's code: the wrong decision, its consequences, and a scenario file that
 * reproduces it.
 */

import { makeNameLookup, type NameLookup } from '../ensemble/names.ts';
import { BUG_FREE_DECISIONS } from '../ensemble/spec.ts';
import { differenceAtDecisiveEvent } from '../explain/divergence/decisive-difference.ts';
import { describeViolation, PROPERTIES_BY_ID } from '../properties/catalog.ts';
import type { PropertyReport } from '../properties/checker.ts';
import { parseScenario, type Scenario } from '../scenario/parse-scenario.ts';
import { withSimpleTiming } from '../scenario/timing.ts';
import { compareHarm } from '../search/hunt/harm-level.ts';
import { runToEnd, type RunResult } from '../simulation/result.ts';
import { openRun, type Run } from '../simulation/run-scenario.ts';
import type { FunctionCall } from '../text/lab-calls.ts';
import { describeUnmetExpectation } from '../text/unmet-expectation.ts';
import { embedStudentCode } from './embed-code.ts';
import type { StepSource } from './failure-steps.ts';
import { GRADED_RUN } from './graded-run.ts';
import type { Submission } from './submission.ts';
import { harmOf } from './worst-failure.ts';

export interface SubmissionFailure {
  /**
   * The decision in which the student's code differs from the reference solution and that explains the failure; null if
   * there is none.
   */
  readonly decision: string | null;
  /** The call that went wrong; null if no single one did. */
  readonly call: FunctionCall | null;
  /** The sentences of `seen` that describe the worst result. */
  readonly worst: readonly string[];
  /** Sentences about what went wrong: the violation, or the expectations that were not met. */
  readonly seen: readonly string[];
  /** Descriptions of the violated invariants. */
  readonly promises: readonly string[];
  /** Scenario file that contains the student's code. */
  readonly scenario: string;
  /** The event at which to open the run: the wrong decision, or else the violation or the end. */
  readonly event: number;
  /** What the code printed in the call that made the wrong decision, or else in its last call. */
  readonly output: readonly string[];
  /** Set if the code runs on the clients. */
  readonly explain?: StepSource;
}

/** Runs a scenario with the student's code. Returns null if it succeeds. */
export function findSubmissionFailure(submission: Submission, written: string, file: string): SubmissionFailure | null {
  const { lab, mutation, source, code } = submission;
  const text = withSimpleTiming(written);
  if (typeof lab.hidden === 'object') return lab.hidden.findFailure(submission, text, file);

  const scenario = parseScenario(text, file);
  const others: DecisionDifference[] = [];
  const wasteful: DecisionDifference[] = [];
  const run = openRun(scenario, {
    mutations: [mutation],
    ...GRADED_RUN,
    wrapDecisions: (table, eventNow) => {
      const onOther = (report: DecisionDifference['tell'], isWasteful = false): void =>
        void (isWasteful ? wasteful : others).push({
          event: eventNow(),
          tell: report,
          call: code.lastCall(),
          output: code.output(),
        });
      return { ...table, zab: { ...table.zab, ...lab.compared(table.zab, BUG_FREE_DECISIONS.zab, onOther) } };
    },
  });

  const result = runToEnd(run);
  if (result.ok && result.violation === null) return null;

  const lastOutput = code.output();
  const other =
    result.violation === null ? (others[0] ?? wasteful.at(-1)) : findDecisiveDifference(others, scenario, mutation);
  return {
    decision: other?.tell(makeNameLookup(run.ensemble)) ?? null,
    call: other?.call ?? null,
    worst: describeSymptoms(run, { ...result, unexpected: result.unexpected.toSorted(compareViolations) }).slice(0, 1),
    seen: describeSymptoms(run, result),
    promises: result.properties.flatMap(({ id, status }) =>
      status === 'violated' ? [`${id}: ${PROPERTIES_BY_ID[id].statement}`] : [],
    ),
    scenario: embedStudentCode(text, file, lab, source),
    // A wrong order of steps is a difference at event 0, so the run opens at its violation or its end instead.
    event: other !== undefined && other.event > 0 ? other.event : (result.violation?.violation?.event ?? result.events),
    output: other?.output ?? lastOutput,
  };
}

/** Sorts the worst first. As in the score, corrupted data is worse than an outage. */
function compareViolations(a: PropertyReport, b: PropertyReport): number {
  const isUnsafe = (report: PropertyReport): boolean => harmOf([report]) === 'unsafe';
  const kindOf = ({ id, violation }: PropertyReport) => ({ property: id, kind: violation?.kind ?? '' });
  return Number(isUnsafe(b)) - Number(isUnsafe(a)) || compareHarm(kindOf(a), kindOf(b));
}

interface DecisionDifference {
  readonly call: FunctionCall | null;
  readonly event: number;
  readonly output: readonly string[];
  readonly tell: (names: NameLookup) => string;
}

/**
 * Finds the decision that differs from the reference solution and causes the violation. Falls back to the first
 * difference.
 */
function findDecisiveDifference(
  others: readonly DecisionDifference[],
  scenario: Scenario,
  mutation: string,
): DecisionDifference | undefined {
  if (others.length < 2) return others[0];
  const decisive = differenceAtDecisiveEvent(scenario, { mutations: [mutation] });
  return others.findLast(({ event }) => decisive !== null && event <= decisive.event) ?? others[0];
}

export function describeSymptoms(run: Run, { expectations, violation, unexpected }: RunResult): string[] {
  const names = makeNameLookup(run.ensemble);
  const found = unexpected.length > 0 ? unexpected : violation === null ? [] : [violation];
  return [
    ...found.flatMap((each) => (each.violation === null ? [] : [describeViolation(each.violation, names)])),
    ...expectations.filter(({ ok }) => !ok).map((each) => describeUnmetExpectation(each.text, each.found)),
  ];
}
