/**
 * What an experiment keeps of each run. It's small plain data, so it can cross threads and queues, and memory doesn't
 * depend on a run's length.
 */

import type { Measurement } from '../measurements/measure.ts';
import type { Violation } from '../properties/catalog.ts';
import { isDataLoss, leadingViolation } from '../properties/violation-order.ts';
import { countRequests, isJudged, type RequestCounts } from '../simulation/evidence.ts';
import { makeLineObserver } from '../simulation/line-observer.ts';
import { failsRun } from '../simulation/outcome.ts';
import { runToEnd } from '../simulation/result.ts';
import type { Run } from '../simulation/run-scenario.ts';
import type { RunWarning } from '../simulation/warnings/warning.ts';
import { isNotFinal } from '../text/measurements.ts';
import { findEndState, type EndState } from '../view/end-state.ts';
import { makeClientRuleObserver, type ClientRule } from './client-rules.ts';
import type { RunKey } from './experiment.ts';
import { listLineEndings, type LineEnding } from './line-endings.ts';
import { makeWatchEventObserver } from './watch-events.ts';

export interface RunOutcome extends RunKey {
  readonly measurements: readonly Measurement[];
  /** Expectations that weren't met, and script lines that failed. */
  readonly unmet: readonly string[];
  /** The entries of `unmet` that don't fail the run, because the scenario lists them only under `may-miss`. */
  readonly excused: readonly string[];
  /** The entries of `unmet` that are script lines. */
  readonly failedLines: readonly string[];
  readonly requestCounts: RequestCounts;
  readonly lines: readonly LineEnding[];
  readonly clientRules: readonly ClientRule[];
  readonly warnings: readonly RunWarning[];
  /** IDs of violated invariants, apart from those that the scenario expects. */
  readonly violated: readonly string[];
  /** The first of those violations; null if there's none. */
  readonly violation: Violation | null;
  /** Whether one of those violations shows that committed data is gone. */
  readonly hasLostData: boolean;
  /** IDs of invariants that were violated as the scenario expects. */
  readonly reproduced: readonly string[];
  /** IDs of invariants whose check gave up. */
  readonly inconclusive: readonly string[];
  /** Set if no expectation or invariant had anything to check. */
  readonly isUnjudged?: true;
  /** The state that the run was left in; null if it didn't finish. */
  readonly end: EndState | null;
  /** The message of an error that ended the run; null if it finished. */
  readonly crash: string | null;
  readonly events: number;
  readonly traceHash: string;
}

interface MeasureOptions {
  readonly onEvent?: () => void;
}

/** Runs a scenario to its end. */
export function measureRun(setting: number, run: Run, { onEvent }: MeasureOptions = {}): RunOutcome {
  const lines = makeLineObserver(run.scenario.lines);
  const clientRules = makeClientRuleObserver(run);
  const watches = makeWatchEventObserver(run);
  const result = runToEnd(run, (ensemble) => {
    onEvent?.();
    if (ensemble.world.record.notes.length === 0) return;

    lines.onEvent(ensemble);
    clientRules.onEvent();
    watches.onEvent();
  });

  const { seed, measurements, expectations, properties, unexpected, events, traceHash } = result;
  const places = new Set(run.scenario.lines.map(({ place }) => place));
  const violated = unexpected.map(({ id }) => id);
  const unmet = [...new Set(expectations.flatMap(({ ok, text }) => (ok ? [] : [text])))];
  const failing = new Set(expectations.filter(failsRun).map(({ text }) => text));
  return {
    setting,
    seed,
    measurements,
    unmet,
    excused: unmet.filter((text) => !failing.has(text)),
    failedLines: [...new Set(expectations.flatMap(({ ok, place, text }) => (!ok && places.has(place) ? text : [])))],
    requestCounts: countRequests(run, result),
    lines: [...listLineEndings(run, lines.progress, result), ...watches.finish()],
    clientRules: clientRules.finish(),
    // Another setting has what this one can't show, or the experiment would have been refused.
    warnings: result.warnings.filter((each) => ![...run.monitor.outcome.unmeasured.values()].includes(each)),
    end: findEndState(run.ensemble, run.monitor.checker),
    violated,
    violation: leadingViolation(unexpected.flatMap(({ violation }) => violation ?? [])),
    hasLostData: unexpected.some(({ violation }) => isDataLoss(violation)),
    reproduced: properties.flatMap(({ id, status }) => (status === 'violated' && !violated.includes(id) ? [id] : [])),
    inconclusive: properties.flatMap(({ id, status }) => (status === 'unknown' ? [id] : [])),
    ...(!isJudged(result) && { isUnjudged: true }),
    crash: null,
    events,
    traceHash,
  };
}

export function crashedOutcome(key: RunKey, error: unknown): RunOutcome {
  return { ...emptyOutcome(key), crash: error instanceof Error ? error.message : String(error) };
}

export function emptyOutcome({ setting, seed }: RunKey): RunOutcome {
  return {
    setting,
    seed,
    measurements: [],
    unmet: [],
    excused: [],
    failedLines: [],
    requestCounts: { ended: 0, failed: 0 },
    lines: [],
    clientRules: [],
    warnings: [],
    end: null,
    violated: [],
    violation: null,
    hasLostData: false,
    reproduced: [],
    inconclusive: [],
    crash: null,
    events: 0,
    traceHash: '',
  };
}

export function hasPassed({ unmet, excused, violated, crash }: RunOutcome): boolean {
  return unmet.length === excused.length && violated.length === 0 && crash === null;
}

export function findMeasurement({ measurements }: RunOutcome, name: string): Measurement | undefined {
  return measurements.find((each) => each.name === name);
}

export function listNotFinal(measurements: readonly Measurement[]): string[] {
  return measurements.filter(isNotFinal).map(({ name }) => name);
}

export function countLostWrites({ measurements }: RunOutcome): number {
  return measurements.reduce((sum, { kind, value }) => sum + (kind === 'lost' ? (value ?? 0) : 0), 0);
}

/** Each says which setting made requests fail. */
export function listKnownCauses({ warnings }: RunOutcome): string[] {
  return warnings.flatMap(({ explains, text }) => (explains === undefined ? [] : text));
}
