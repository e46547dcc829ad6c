/**
 * Looks past the end of a passing run, and warns about each expectation that holds only because the run ends before a
 * timeout does.
 */

import { chaosStateOf } from '../../actions/verbs/chaos.ts';
import { formatDuration } from '../../base/duration.ts';
import { own, peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { itemAt } from '../../properties/ghost/chunked-list.ts';
import { DURATION_DEFAULTS } from '../../scenario/defaults.ts';
import { runsPrograms } from '../../scenario/programs/client-programs.ts';
import { CONTINUATION_EVENTS_MAX, openContinuation } from '../continuation.ts';
import { expectedViolations } from '../outcome.ts';
import type { RunResult } from '../result.ts';
import type { Run } from '../run-scenario.ts';
import { defaultEndOf } from '../scenario-checker.ts';
import { advanceSimulation, type RunMonitor, type Simulation } from '../simulation.ts';
import { listFinalConditions, type FinalCondition } from './final-conditions.ts';
import { allTimeoutsUs, isSettled, longestTimeoutUs } from './running-timeouts.ts';
import { findTimeoutBefore, makeTimeoutReader, REACTION_US, type TimeoutEvent } from './timeout-events.ts';
import { compareWarnings, type RunWarning } from './warning.ts';

/** The moment from which a condition stays false. */
interface Lapse {
  readonly condition: FinalCondition;
  readonly at: number;
  readonly timeout: TimeoutEvent | undefined;
}

const MINUTE_US = 60_000_000;
/** How often the look asks whether anything is left to wait for. */
const SLICE_US = 1_000_000;
const WAIT_UNIT_US = 5_000_000;

const MOMENT_ADVICE: Readonly<Record<FinalCondition['kind'], string>> = {
  state: 'use "check"',
  always: 'give the scenario an "until"',
  trace: 'add "before"',
};

/** Adds the warnings to the result of a run that has reached its end. */
export function withEarlyEndWarnings(run: Run, result: RunResult): RunResult {
  return { ...result, warnings: [...result.warnings, ...earlyEndWarnings(run, result)].sort(compareWarnings) };
}

/** `run` must have reached its end. It doesn't change. */
export function earlyEndWarnings(run: Run, { ok }: Pick<RunResult, 'ok'>): RunWarning[] {
  if (!ok || !endsByDefault(run)) return [];

  const [first] = listFinalConditions(run);
  if (first === undefined || isSettled(run.ensemble, run.scenario.lines)) return [];

  return findLastingLapses(run)?.map((lapse) => describeLapse(run, lapse)) ?? [describeShortLook(run, first)];
}

/** Whether nobody chose the moment at which the run ends, and a `wait` would only let time pass. */
function endsByDefault({ scenario, untilUs, entries, ensemble, monitor }: Run): boolean {
  const { world, outside, spec } = ensemble;
  const { traceHash, beats } = scenario.document;
  const isStaged =
    traceHash !== undefined ||
    beats !== undefined ||
    scenario.schedule.length + expectedViolations(scenario).length > 0;

  const hasOutsideInput = entries.length > 0 || outside !== null || spec.servers.some(({ isReal }) => isReal === true);
  const isChaotic = chaosStateOf(peek(world.parts, world.driver).timer) !== null;
  if (untilUs !== null || isStaged || hasOutsideInput || isChaotic) return false;

  return monitor.outcome.scriptDone && monitor.endsAt(false) === defaultEndOf(monitor.outcome);
}

/** Returns null if the look stops before the timeouts have run out. */
function findLastingLapses(run: Run): Lapse[] | null {
  // Without its workloads, the copy is cheap, and nothing changes only because they continue.
  const lapses = findLapses(run, { stopsWorkloads: true });
  if (lapses === null || lapses.length === 0 || !hasWorkloads(run.ensemble)) return lapses;

  // A workload can also repair what a timeout breaks. If it's too busy to tell, the timeout still counts.
  const underLoad = findLapses(run, { stopsWorkloads: false }) ?? lapses;
  return lapses.filter(({ condition }) => underLoad.some((other) => other.condition.text === condition.text));
}

/**
 * Returns the conditions that are false once the ensemble has settled, or else at the horizon. Null if it can't get
 * that far.
 */
function findLapses(run: Run, { stopsWorkloads }: { readonly stopsWorkloads: boolean }): Lapse[] | null {
  const later = openContinuation(run.ensemble);
  const { ensemble } = later;
  const { world } = ensemble;
  if (stopsWorkloads) for (const { client } of ensemble.clients) own(world.parts, client).workloads = [];

  const conditions = listFinalConditions(run);
  const { committed } = run.monitor.checker.state.ghost;
  const readTimeouts = makeTimeoutReader(ensemble, itemAt(committed, committed.length - 1)?.zxid ?? 0);
  const timeouts: TimeoutEvent[] = [];
  const falseSince = new Map<FinalCondition, Pick<TimeoutEvent, 'event' | 'at'>>();

  const test = (condition: FinalCondition): void => {
    if (condition.holds(ensemble)) falseSince.delete(condition);
    else if (!falseSince.has(condition)) falseSince.set(condition, { event: world.events, at: world.now });
  };

  later.onEvent = () => {
    if (world.record.notes.length === 0) return;
    timeouts.push(...readTimeouts());
    conditions.forEach(test);
  };

  const isBusy = runsPrograms(run.scenario.document) || hasWorkloads(ensemble);
  const end = defaultEndOf(run.monitor.outcome);
  const lastEvent = world.events + CONTINUATION_EVENTS_MAX;
  const horizon = end + horizonUs(ensemble);
  let hasSettled = false;
  for (let until = end + SLICE_US; until <= horizon; until += SLICE_US) {
    if (!tryToReach(later, until, lastEvent)) {
      // A fault that hides a running timeout can't hide it for longer than the timeout.
      const lookedUs = until - SLICE_US - end;
      if (
        hasSettled ||
        lookedUs >= allTimeoutsUs(ensemble) ||
        (lookedUs >= longestTimeoutUs(ensemble) && isSettled(ensemble, []))
      ) {
        break;
      }
      return null;
    }

    // A state can also change without a note.
    conditions.filter(({ kind }) => kind !== 'trace').forEach(test);
    hasSettled ||= isSettled(ensemble, run.scenario.lines);

    // Busy clients may still react to a timeout, or repair what it broke.
    const mayReact = isBusy && (falseSince.size > 0 || timeouts.some(({ at }) => at >= until - REACTION_US));
    if (hasSettled && !mayReact) break;
  }

  return [...falseSince].flatMap(([condition, since]) => {
    const timeout = findTimeoutBefore(timeouts, { ...since, topic: condition.topic });
    // Busy clients and routine notes change things anyway, so that only counts if a timeout led to it.
    const isRoutine = timeout === undefined && (isBusy || condition.kind === 'trace');
    return isRoutine ? [] : { condition, at: since.at, timeout };
  });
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

function describeLapse(run: Run, lapse: Lapse): RunWarning {
  const { condition, timeout } = lapse;
  const when = timeout === undefined ? 'later' : `after ${timeout.text}`;
  const wait = `wait: ${formatDuration(chooseWait(run, lapse))}`;
  const advice = `Add "${wait}" to the script to see that, or ${MOMENT_ADVICE[condition.kind]} if you meant this moment`;
  const text = `"${condition.text}" held only because the run ended early: it stops holding ${when}. ${advice}`;
  return { kind: 'too-early', text, place: condition.place, advisedLines: [{ text: wait, position: 'end' }] };
}

/** Returns a round multiple of the longest timeout, so that most seeds get the same advice. */
function chooseWait({ ensemble, monitor }: Run, { at }: Lapse): number {
  const neededUs = at - DURATION_DEFAULTS.tailUs - (monitor.outcome.quietSince ?? 0);
  const waitUs = roundUp(Math.max(neededUs, 1), roundUp(longestTimeoutUs(ensemble), WAIT_UNIT_US));

  // Nothing is known beyond the horizon.
  return neededUs <= horizonUs(ensemble) ? Math.min(waitUs, horizonUs(ensemble)) : waitUs;
}

/** How far the look goes if the ensemble doesn't settle. */
function horizonUs(ensemble: Ensemble): number {
  return roundUp(allTimeoutsUs(ensemble), MINUTE_US);
}

function describeShortLook({ ensemble }: Run, { kind, place }: FinalCondition): RunWarning {
  const wait = `wait: ${formatDuration(horizonUs(ensemble))}`;
  const advice = `Add "${wait}" to the script to find out, or ${MOMENT_ADVICE[kind]} if you meant this moment`;
  const text = `the run may have ended before a timeout did, and Zablab couldn't look far enough ahead to tell whether its expectations last. ${advice}`;
  return { kind: 'too-early', text, place, advisedLines: [{ text: wait, position: 'end' }] };
}

function roundUp(value: number, unit: number): number {
  return Math.ceil(value / unit) * unit;
}
