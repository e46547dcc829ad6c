/** Plays a run to its own end, as `zablab run` does, and keeps what the page says about it. */
import { listFailedLines } from '../../../src/explain/line/failure.ts';
import type { Violation } from '../../../src/properties/catalog.ts';
import { leadingViolation } from '../../../src/properties/violation-order.ts';
import { expectedViolations, failsRun, reportedInvariant } from '../../../src/simulation/outcome.ts';
import { playToResult, type RunResult } from '../../../src/simulation/result.ts';
import type { Run } from '../../../src/simulation/run-scenario.ts';
import { hasEnded, openSimulation } from '../../../src/simulation/simulation.ts';
import { EVENTS_MAX } from '../../protocol/protocol.ts';
import { hasEndlessClient, isUntouched } from '../live/played-out.ts';
import { activeBranch, reopenRun, type Session } from '../session.ts';
import { FORECAST_SLICE_EVENTS, continueTask, forecastTask, judgesExpectations, type Forecast } from './findings.ts';

/** Does one slice of the work, and returns whether more is left. */
export function continueForecast(session: Session): boolean {
  const branch = activeBranch(session);
  return continueTask(forecastTask(branch), () => forecastRun(reopenRun(session, branch), judgesExpectations(session)));
}

/** Returns null if the run is too long for the page, or if it's an endless one whose expectations don't count. */
function* forecastRun(run: Run, isJudged: boolean): Generator<void, Forecast | null> {
  const { scenario, monitor } = run;
  const simulation = openSimulation(run);
  const isScripted = isUntouched(simulation) || expectedViolations(scenario).length > 0;
  const hasOwnEnd = isScripted || isJudged;

  const { result, failedAt } = yield* playToResult(run, simulation, {
    events: EVENTS_MAX,
    slice: FORECAST_SLICE_EVENTS,
  });

  const isEndless = hasEndlessClient(simulation);
  if (!hasEnded(simulation) || (isEndless && !hasOwnEnd)) return null;

  const { ok, events, expectations, properties } = result;
  const judged = isJudged ? expectations : monitor.outcome.decided;
  const unfired = judged.filter((each) => each.isUnfired === true && failsRun(each));
  const violations = [...monitor.checker.violations, ...(hasOwnEnd ? listFinalViolations(run, result) : [])];
  return {
    // In an endless run, the user watches what their actions lead to.
    violation: isEndless && !isScripted ? null : leadingViolation(violations, reportedInvariant(scenario)),
    failedLines: [...listFailedLines(scenario, judged), ...unfired],
    failedAt: failedAt ?? events,
    isEndless,
    result: {
      isOk: ok,
      lastEvent: events,
      total: expectations.length,
      missed: expectations.filter((each) => !each.ok),
      violated: properties.filter(({ status }) => status === 'violated').length,
    },
  };
}

/** These include what only the end reveals, such as a watch event that never came. */
function listFinalViolations({ scenario }: Run, { properties }: RunResult): Violation[] {
  // An application runs until it's stopped, so it has an end to check only in a counterexample.
  const due = properties.filter(({ id }) => id !== 'I-APP' || expectedViolations(scenario).includes(id));
  return due.flatMap(({ violation }) => violation ?? []);
}
