/** One run of a hunt from a starting point. `hunt --from-script`, hunts of applications, and the workbench's search all use it. */
import type { RawScriptLine } from '../../actions/verb.ts';
import type { Violation } from '../../properties/catalog.ts';
import { currentPropertyReports, finalPropertyReports } from '../../properties/checker.ts';
import { EVENTS_MAX, type RunSummary } from '../hunt/observations.ts';
import { fixedEnsembleOf } from '../strategies/base-scenario.ts';
import { makeHuntPlan, type StrategyName } from '../strategies/strategy.ts';
import { isOver, isSought, openContinuation, type ContinuationOptions } from './continuation.ts';
import { followStrategy } from './follow-strategy.ts';
import type { StartingPoint } from './starting-point.ts';

export interface ContinuedRun extends RunSummary {
  readonly clicks: readonly RawScriptLine[];
  readonly violation: Violation | null;
}

export interface RandomContinuationOptions extends ContinuationOptions {
  readonly strategy: StrategyName;
}

export function continueAtRandom(start: StartingPoint, seed: number, options: RandomContinuationOptions): ContinuedRun {
  const run = openContinuation(start, options);
  const plan = makeHuntPlan(options.strategy, String(seed), fixedEnsembleOf(start.scenario));
  const lines = [...start.scenario.lines, ...start.scenario.clicks.map(({ line }) => line)];
  followStrategy(
    run,
    plan,
    lines.some(({ verb }) => verb === 'workload'),
  );
  const { strategy } = plan;
  const { monitor, ensemble } = run.simulation;
  const properties = isOver(run) ? currentPropertyReports(monitor.checker) : finalPropertyReports(monitor.checker, ensemble);
  const violations = [...monitor.checker.violations, ...properties.flatMap(({ violation }) => violation ?? [])];
  const { faults, syncs, eventsToSync, coverage, rareStates } = run.observations;
  const events = run.world.events - run.firstEvent;
  return {
    strategy,
    clicks: run.clicks,
    violation: violations.find((each) => isSought(run, each)) ?? null,
    events,
    properties,
    faults,
    syncs,
    eventsToSync: eventsToSync - run.firstEvent,
    coverage,
    rareStates,
    situations: new Set(),
    isUndecided: events >= EVENTS_MAX,
  };
}
