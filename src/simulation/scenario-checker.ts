/**
 * RunMonitor of a scenario's run. It checks the invariants and the expectations, takes the measurements, and decides
 * when the run is over.
 */

import { hashText } from '../base/hash.ts';
import { REQUESTS_MAX } from '../measurements/measure.ts';
import { copyMeasurementState, recordMeasurements, type MeasurementState } from '../measurements/state.ts';
import { copyChecker, isLoopingForever, observeEvent, type Checker } from '../properties/checker.ts';
import { isRecovering } from '../properties/checks/application.ts';
import { DURATION_DEFAULTS } from '../scenario/defaults.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';
import { listApplicationRules } from './application-rules.ts';
import { copyExpectationState, unperformedLineResult, updateExpectations, type ExpectationState } from './outcome.ts';
import type { RecordingEnd } from './recording-file.ts';
import { checkRunGuard } from './run-guard.ts';
import type { RunMonitor, Simulation } from './simulation.ts';
import type { Copyable } from './timeline.ts';

interface CheckerState {
  readonly checker: Checker;
  readonly outcome: ExpectationState;
  readonly measurements: MeasurementState;
}

export interface ScenarioChecker extends CheckerState, RunMonitor, Copyable<ScenarioChecker> {}

export type ScenarioSimulation = Simulation<ScenarioChecker>;

/**
 * Requested end of a run: a virtual time in microseconds, or the end of the recording that it replays. If both
 * are null, the run ends some time after its script and all inputs.
 */
export interface RequestedEnd {
  readonly at: number | null;
  readonly recorded: RecordingEnd | null;
  /** The run doesn't end before this event. */
  readonly throughEvent: number;
  /** Without a requested end, it doesn't end before this time either. */
  readonly throughUs: number;
}

export function makeScenarioChecker(
  scenario: Scenario,
  { checker, outcome, measurements }: CheckerState,
  end: RequestedEnd,
): ScenarioChecker {
  return {
    checker,
    outcome,
    measurements,
    onEvent: (ensemble) => {
      observeEvent(checker, ensemble);
      if (ensemble.world.record.notes.length > 0) recordMeasurements(measurements, ensemble.world, checker);
      updateExpectations(outcome, scenario, ensemble, measurements);
      if (end.recorded?.events === outcome.events) {
        outcome.matchesRecording = hashText(ensemble.world.hash) === end.recorded.traceHash;
      }
      checkRunGuard(scenario, ensemble.world.events);
    },
    onMissed: (line, why) => void outcome.decided.push(unperformedLineResult(line, why)),
    endsAt: (hasPendingWork) => {
      if (isLoopingForever(checker) || measurements.submitted > REQUESTS_MAX) return -Infinity;
      if (outcome.events < end.throughEvent) return Infinity;
      return end.at ?? endOf(outcome, hasPendingWork || isRecovering(checker), end);
    },
    copy: () => {
      const copied = copyMeasurementState(measurements);
      const rules = listApplicationRules(scenario, copied);
      return makeScenarioChecker(
        scenario,
        { checker: copyChecker(checker, rules), outcome: copyExpectationState(outcome), measurements: copied },
        end,
      );
    },
  };
}

function endOf(outcome: ExpectationState, hasPendingWork: boolean, { recorded, throughUs }: RequestedEnd): number {
  if (recorded !== null) {
    if (hasPendingWork || outcome.events < recorded.events) return Infinity;

    // Once a replay has diverged, the recorded number of events says nothing about where its script ends.
    const hasDiverged = outcome.matchesRecording === false || outcome.lastEntry > recorded.events;
    if (!hasDiverged) return -Infinity;
  }

  return hasPendingWork ? DURATION_DEFAULTS.runUs : Math.max(defaultEndOf(outcome), throughUs);
}

/** The time at which a run ends if nothing asks for another. */
export function defaultEndOf({ quietSince, faultsEndAt }: ExpectationState): number {
  if (quietSince === null) return DURATION_DEFAULTS.runUs;
  return Math.max(quietSince, Math.min(faultsEndAt, DURATION_DEFAULTS.runUs)) + DURATION_DEFAULTS.tailUs;
}
