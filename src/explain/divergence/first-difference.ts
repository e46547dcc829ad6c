/**
 * Compares a run with mutations to the same run without them. Both use the same seed and are equal up to the first
 * event that differs or leaves a different state. That event shows why a fix works.
 */

import { traceEventOf, type TraceEvent } from '../../actions/trace-event.ts';
import { assert } from '../../base/assert.ts';
import type { Hash64 } from '../../base/hash.ts';
import { hashParts } from '../../base/parts.ts';
import { forkEnsemble, type Ensemble } from '../../ensemble/ensemble.ts';
import {
  decisionDifferences,
  observeDecisionReads,
  type DecisionDifference,
  type DecisionPoint,
  type DecisionTableWrapper,
} from '../../mutations/observe-decisions.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { buildRunResult, type RunResult } from '../../simulation/result.ts';
import { openRun, type Run, type RunOptions } from '../../simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../simulation/simulation.ts';

/** One of the two runs at the first difference. */
export interface RunAtDifference {
  readonly run: Run;
  /** The differing event. Null if this run had already ended. */
  readonly event: TraceEvent | null;
  /** State before the event. */
  readonly before: Ensemble;
  /** State after the event. */
  readonly after: Ensemble;
  /** Result of the complete run. */
  readonly result: RunResult;
}

export interface RequestedDecision extends DecisionDifference {
  /** Number of the last event that evaluated this decision, up to the first difference. Null if none did. */
  readonly askedAt: number | null;
}

export interface FirstDifference {
  /** Number of the first event that differs. */
  readonly event: number;
  /**
   * `event`: the runs have different events.
   * `state`: the events are equal but leave different states.
   */
  readonly what: 'event' | 'state';
  readonly mutated: RunAtDifference;
  readonly fixed: RunAtDifference;
  /** Decision points whose rules differ, the most recently evaluated first. */
  readonly decisions: readonly RequestedDecision[];
}

/** Returns options for the run without its mutations. A run that has only a preset is compared with the preset `fixed`. */
export function optionsWithoutBugs({ document }: Scenario, { mutations }: RunOptions): RunOptions {
  return (mutations ?? document.mutations ?? []).length > 0 ? { mutations: [] } : { preset: 'fixed' };
}

/** Returns null if both runs are identical to the end. */
export function findFirstDifference(
  scenario: Scenario,
  options: RunOptions = {},
  fixed = optionsWithoutBugs(scenario, options),
): FirstDifference | null {
  return compareRuns(scenario, options, { ...options, ...fixed });
}

/** Compares two runs of a scenario. `shared` is the number of initial events known to be equal. */
export function compareRuns(
  scenario: Scenario,
  left: RunOptions,
  right: RunOptions,
  shared = 0,
): FirstDifference | null {
  const found = runUntilDifference(scenario, left, right, shared);
  if (found === null) return null;

  const { event, what, lastUsed: requested } = found;
  const mutated = captureRunAt(scenario, left, event);
  const fixed = captureRunAt(scenario, right, event);
  const differing = decisionDifferences(mutated.run.ensemble.spec.decisions, fixed.run.ensemble.spec.decisions);
  const decisions = differing.map((each) => ({ ...each, askedAt: requested.get(keyOf(each)) ?? null }));
  decisions.sort((a, b) => (b.askedAt ?? 0) - (a.askedAt ?? 0));
  return { event, what, mutated, fixed, decisions };
}

function keyOf({ layer, name }: DecisionPoint): string {
  return `${layer}.${name}`;
}

interface DifferencePosition {
  readonly event: number;
  readonly what: FirstDifference['what'];
  /** Number of the last event that evaluated each decision point. */
  readonly lastUsed: ReadonlyMap<string, number>;
}

/** Runs both sides in lockstep up to the first difference. */
export function runUntilDifference(
  scenario: Scenario,
  leftOptions: RunOptions,
  rightOptions: RunOptions,
  shared: number,
  eventsMax = Infinity,
): DifferencePosition | null {
  const requested = new Map<string, number>();
  const wrapDecisions: DecisionTableWrapper = (table, eventNow) =>
    observeDecisionReads(table, (point) => void requested.set(keyOf(point), eventNow()));
  const mutated = openRun(scenario, { ...leftOptions, wrapDecisions });
  const fixed = openRun(scenario, rightOptions);
  const left = openSimulation(mutated);
  const right = openSimulation(fixed);
  for (let event = 1; event <= eventsMax; event++) {
    const isLeftOver = advanceSimulation(left, { events: 1 }) !== 'events';
    const isRightOver = advanceSimulation(right, { events: 1 }) !== 'events';
    if (event <= shared) continue;

    const one = mutated.ensemble.world;
    const other = fixed.ensemble.world;
    if (isLeftOver && isRightOver) return null;

    if (isLeftOver !== isRightOver || one.hash.lo !== other.hash.lo || one.hash.hi !== other.hash.hi) {
      return { event, what: 'event', lastUsed: requested };
    }

    assert(one.events === event && other.events === event, 'both go on by one event');
    const state = hashRunState(mutated);
    const otherState = hashRunState(fixed);

    // What a recipe returns to its application is in neither hash, but the invariants see it.
    const isJudgedAlike = left.monitor.checker.violations.length === right.monitor.checker.violations.length;
    if (!isJudgedAlike || state.lo !== otherState.lo || state.hi !== otherState.hi) {
      return { event, what: 'state', lastUsed: requested };
    }
  }

  return null;
}

/** Hashes the whole state. This is cheap after each event, because unchanged parts keep their hashes. */
function hashRunState({ ensemble }: Run): Hash64 {
  const hash: Hash64 = { lo: 0, hi: 0 };
  hashParts(ensemble.world.parts, hash);
  return hash;
}

/** Repeats a run, captures the state before and after the event, and then runs to the end. */
function captureRunAt(scenario: Scenario, options: RunOptions, event: number): RunAtDifference {
  const run = openRun(scenario, { ...options, traced: true });
  const { ensemble } = run;
  const simulation = openSimulation(run);
  advanceSimulation(simulation, { events: event - 1 });
  const before = forkEnsemble(ensemble);
  const isThere = advanceSimulation(simulation, { events: 1 }) === 'events';
  const found = isThere
    ? { event: traceEventOf(ensemble.world.record), after: forkEnsemble(ensemble) }
    : { event: null, after: before };
  advanceSimulation(simulation);
  return { run, before, ...found, result: buildRunResult(run, simulation) };
}
