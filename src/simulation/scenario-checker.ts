/**
 * RunMonitor of a scenario's run. It checks the invariants and the expectations, takes the measurements, and decides
 * when the run is over.
 */

import { hashText } from '../base/hash.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { nextTime } from '../kernel/run.ts';
import { currentMeasurements, REQUESTS_MAX } from '../measurements/measure.ts';
import { copyMeasurementState, recordMeasurements, type MeasurementState } from '../measurements/state.ts';
import { copyChecker, isLoopingForever, observeEvent, type Checker } from '../properties/checker.ts';
import { isRecovering } from '../properties/checks/application.ts';
import { DURATION_DEFAULTS } from '../scenario/defaults.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';
import { listApplicationRules } from './application-rules.ts';
import { checkSetupWrites } from './lapses.ts';
import { copyExpectationState, unperformedLineResult, updateExpectations, type ExpectationState } from './outcome.ts';
import { measureReadings } from './readings.ts';
import type { RecordingEnd } from './recording-file.ts';
import { checkRunGuard } from './run-guard.ts';
import { findSettledEnd, isChaotic } from './settling/settled-end.ts';
import type { RunMonitor, Simulation } from './simulation.ts';
import type { Copyable } from './timeline.ts';

interface CheckerState {
  readonly checker: Checker;
  readonly outcome: ExpectationState;
  readonly measurements: MeasurementState;
}

export interface ScenarioChecker extends CheckerState, RunMonitor, Copyable<ScenarioChecker> {
  /** Returns a monitor of this scenario that has seen what `played` has seen. See `resumeRun`. */
  readonly resume: (played: CheckerState) => ScenarioChecker;
}

export type ScenarioSimulation = Simulation<ScenarioChecker>;

/**
 * Requested end of a run: a virtual time in microseconds, or the end of the recording that it replays. If both
 * are null, the run ends some time after its script and all inputs.
 */
export interface RequestedEnd {
  readonly at: number | null;
  readonly recorded: RecordingEnd | null;
  /** The trace hash that the run had at that time when another version saved it; null if this version chose the time. */
  readonly savedHash: string | null;
  /** The run doesn't end before this event. */
  readonly throughEvent: number;
  /** Without a requested end, it doesn't end before this time either. */
  readonly throughUs: number;
  /** Whether it plays on while a timeout could change a final condition. */
  readonly settles: boolean;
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
      if (ensemble.world.record.notes.length > 0) {
        checkSetupWrites({ outcome, measurements }, scenario, ensemble, checker.state.ghost.committed);
        recordMeasurements(measurements, ensemble.world, checker);
      }
      updateExpectations(outcome, scenario, ensemble, measurements);
      compareWithSavedRun(outcome, end, ensemble);
      checkRunGuard(scenario, ensemble.world.events);
      if (end.settles) settleAtEnd(scenario, { checker, outcome, measurements }, ensemble);
    },
    onMissed: (line, why) => void outcome.decided.push(unperformedLineResult(line, why)),
    endsAt: (hasPendingWork) => {
      if (isLoopingForever(checker) || measurements.submitted > REQUESTS_MAX) return -Infinity;
      if (outcome.events < end.throughEvent) return Infinity;

      // A saved end says nothing about the script of a run that has diverged.
      const isCutShort = end.savedHash !== null && outcome.matchesSavedRun !== true && !outcome.scriptDone;
      if (isCutShort) return Math.max(end.at ?? 0, DURATION_DEFAULTS.runUs);

      return end.at ?? endOf(outcome, hasPendingWork || isRecovering(checker), end);
    },
    copy: () => {
      const copied = { outcome: copyExpectationState(outcome), measurements: copyMeasurementState(measurements) };
      const rules = listApplicationRules(scenario, copied, end.at);
      return makeScenarioChecker(scenario, { ...copied, checker: copyChecker(checker, rules) }, end);
    },
    resume: (played) => {
      const state = {
        checker: played.checker,
        outcome: { ...played.outcome, wanted: outcome.wanted },
        measurements: { ...played.measurements, measuredLines: measurements.measuredLines },
      };
      return makeScenarioChecker(scenario, state, end).copy();
    },
  };
}

function compareWithSavedRun(
  outcome: ExpectationState,
  { recorded, savedHash }: RequestedEnd,
  { world }: Ensemble,
): void {
  if (recorded?.events === world.events) outcome.matchesSavedRun = hashText(world.hash) === recorded.traceHash;
  else if (savedHash !== null && hashText(world.hash) === savedHash) outcome.matchesSavedRun = true;
}

/** Decides the run's end after the last event before its default end. A run with outside input keeps that end. */
function settleAtEnd(scenario: Scenario, { checker, outcome, measurements }: CheckerState, ensemble: Ensemble): void {
  const { quietSince, settling, lastEntry, traced } = outcome;
  if (quietSince === null || settling !== null || lastEntry > 0) return;

  const now = Math.max(defaultEndOf(outcome), ensemble.world.now);
  if (nextTime(ensemble.world) <= now || isRecovering(checker)) return;

  // A violation is the run's verdict, but a failed line is reported along with the final conditions.
  if (checker.violations.length > 0) return;

  const { endsAt, isUncertain } = findSettledEnd({ scenario, ensemble, traced, endsAt: now });
  const refusesBeliefs = !isChaotic(ensemble);
  if (endsAt === now) {
    outcome.settling = { endsAt: defaultEndOf(outcome), isUncertain, refusesBeliefs, figures: null };
    return;
  }

  const figures = {
    measurements: currentMeasurements(measurements, ensemble, now),
    readings: measureReadings(outcome.readings, ensemble, now),
  };
  outcome.settling = { endsAt, isUncertain, refusesBeliefs, figures };
}

function endOf(outcome: ExpectationState, hasPendingWork: boolean, { recorded, throughUs }: RequestedEnd): number {
  if (recorded !== null) {
    if (hasPendingWork || outcome.events < recorded.events) return Infinity;

    // Once a replay has diverged, the recorded number of events says nothing about where its script ends.
    const hasDiverged = outcome.matchesSavedRun === false || outcome.lastEntry > recorded.events;
    if (!hasDiverged) return -Infinity;
  }

  if (hasPendingWork) return DURATION_DEFAULTS.runUs;
  return Math.max(outcome.settling?.endsAt ?? defaultEndOf(outcome), throughUs);
}

/** The time at which a run ends if nothing asks for another, and it has settled. */
export function defaultEndOf({ quietSince, faultsEndAt, workloadsEndAt }: ExpectationState): number {
  if (quietSince === null) return DURATION_DEFAULTS.runUs;

  const lastEnd = Math.min(Math.max(faultsEndAt, workloadsEndAt), DURATION_DEFAULTS.runUs);
  return Math.max(quietSince, lastEnd) + DURATION_DEFAULTS.tailUs;
}
