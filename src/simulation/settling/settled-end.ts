/**
 * Decides how long a run plays on after its script. A copy of the run waits for the timeouts that are still running. If
 * they change no final condition, the run ends at once, which keeps its story short.
 */

import { chaosStateOf } from '../../actions/verbs/chaos.ts';
import { own, peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { DURATION_DEFAULTS } from '../../scenario/defaults.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { runsPrograms } from '../../scenario/programs/client-programs.ts';
import { CONTINUATION_EVENTS_MAX, openContinuation } from '../continuation.ts';
import { expectedViolations } from '../outcome.ts';
import { advanceSimulation, type RunMonitor, type Simulation } from '../simulation.ts';
import { listFinalConditions, type FinalCondition } from './final-conditions.ts';
import { allTimeoutsUs, horizonUs, isSettled, longestTimeoutUs } from './running-timeouts.ts';
import { followsTimeout, isTimeoutEvent, REACTION_US } from './timeout-events.ts';

/** A run after the last event before its default end. */
export interface EndingRun {
  readonly scenario: Scenario;
  readonly ensemble: Ensemble;
  /** How far each `trace` and `order` has come, indexed as in `expect`. */
  readonly traced: readonly number[];
  readonly endsAt: number;
}

export interface SettledEnd {
  readonly endsAt: number;
  /** Whether the copy had to stop before the timeouts had run out. */
  readonly isUncertain: boolean;
}

interface Outlook extends SettledEnd {
  /** The conditions that a timeout has made true or false by then. */
  readonly changed: readonly string[];
}

/** How often the copy is asked whether anything is left to wait for. */
const SLICE_US = 1_000_000;

/** Whether the scenario has something to judge at its end, and hasn't staged that moment. */
export function canSettle(scenario: Scenario, { outside, spec }: Ensemble): boolean {
  const { traceHash, beats, expect = [], eventually = [], always = [] } = scenario.document;
  const isStaged =
    traceHash !== undefined ||
    beats !== undefined ||
    scenario.schedule.length + expectedViolations(scenario).length > 0;

  // Real processes would fall silent in a copy.
  const hasRealProcess = outside !== null || spec.servers.some(({ isReal }) => isReal === true);
  return !isStaged && !hasRealProcess && expect.length + eventually.length + always.length > 0;
}

export function isChaotic({ world }: Ensemble): boolean {
  return chaosStateOf(peek(world.parts, world.driver).timer) !== null;
}

/** The run doesn't change. */
export function findSettledEnd(run: EndingRun): SettledEnd {
  const { scenario, ensemble, traced } = run;
  const atOnce = { endsAt: run.endsAt, isUncertain: false };
  if (isChaotic(ensemble) || listFinalConditions(scenario, traced).length === 0) return atOnce;
  if (isSettled(ensemble, scenario.lines)) return atOnce;

  // Without its workloads, the copy is cheap, and nothing changes only because they continue.
  const idle = lookAhead(run, { stopsWorkloads: true });
  if (idle.changed.length === 0) return { ...atOnce, isUncertain: idle.isUncertain };
  if (!hasWorkloads(ensemble)) return idle;

  // A workload can also repair what a timeout breaks. If it's too busy to tell, the timeout still counts.
  const underLoad = lookAhead(run, { stopsWorkloads: false });
  if (underLoad.isUncertain) return idle;
  return underLoad.changed.some((text) => idle.changed.includes(text)) ? underLoad : atOnce;
}

/** Plays a copy until it has settled, or else to the horizon. The outlook ends soon after a condition last changed. */
function lookAhead(run: EndingRun, { stopsWorkloads }: { readonly stopsWorkloads: boolean }): Outlook {
  const { scenario, endsAt: start } = run;
  const later = openContinuation(run.ensemble);
  const { ensemble } = later;
  const { world } = ensemble;
  if (stopsWorkloads) for (const { client } of ensemble.clients) own(world.parts, client).workloads = [];

  const conditions = listFinalConditions(scenario, run.traced);
  const held = new Set(conditions.filter(({ holds }) => holds(ensemble)));
  const changedSince = new Map<FinalCondition, number>();
  const timeouts: number[] = [];
  let lastChangeAt = start;

  const test = (condition: FinalCondition): void => {
    const isChanged = condition.holds(ensemble) !== held.has(condition);
    if (isChanged === changedSince.has(condition)) return;

    lastChangeAt = world.now;
    if (isChanged) changedSince.set(condition, world.now);
    else changedSince.delete(condition);
  };

  later.onEvent = () => {
    if (world.record.notes.length === 0) return;
    if (isTimeoutEvent(world)) timeouts.push(world.now);
    conditions.forEach(test);
  };

  const isBusy = runsPrograms(scenario.document) || hasWorkloads(ensemble);
  const lastEvent = world.events + CONTINUATION_EVENTS_MAX;
  const horizon = start + horizonUs(ensemble);
  let reached = start;
  let hasSettled = false;
  let isUncertain = false;
  while (reached < horizon) {
    if (!tryToReach(later, reached + SLICE_US, lastEvent)) {
      isUncertain = !hasSettled && !haveTimeoutsPassed(ensemble, reached - start);
      reached = Math.max(reached, world.now);
      break;
    }
    reached += SLICE_US;

    // A state can also change without a note.
    conditions.filter(({ kind }) => kind !== 'trace').forEach(test);
    hasSettled ||= isSettled(ensemble, scenario.lines);

    // Busy clients may still react to a timeout, or repair what it broke.
    const mayReact = isBusy && (changedSince.size > 0 || (timeouts.at(-1) ?? -Infinity) >= reached - REACTION_US);
    if (hasSettled && !mayReact) break;
  }

  // Busy clients and routine notes change things anyway, so that only counts if a timeout led to it.
  const changed = [...changedSince].flatMap(([{ kind, text }, since]) =>
    ((isBusy && kind !== 'belief') || kind === 'trace') && !followsTimeout(timeouts, since) ? [] : text,
  );
  return { changed, endsAt: Math.min(lastChangeAt + DURATION_DEFAULTS.tailUs, reached), isUncertain };
}

/** A fault that hides a running timeout can't hide it for longer than the timeout. */
function haveTimeoutsPassed(ensemble: Ensemble, waitedUs: number): boolean {
  return waitedUs >= allTimeoutsUs(ensemble) || (waitedUs >= longestTimeoutUs(ensemble) && isSettled(ensemble, []));
}

function tryToReach(later: Simulation<RunMonitor>, until: number, lastEvent: number): boolean {
  try {
    return advanceSimulation(later, { until, events: lastEvent - later.ensemble.world.events }) !== 'events';
  } catch {
    // A user's code can throw after the end of the run, and that mustn't change the verdict.
    return false;
  }
}

function hasWorkloads({ world, clients }: Ensemble): boolean {
  return clients.some(({ client }) => peek(world.parts, client).workloads.length > 0);
}
