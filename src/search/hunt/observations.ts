/** What a hunt records while one run is in progress, and when that run ends. */

import { affectsRun, notesOf } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { World } from '../../kernel/world.ts';
import type { Checker, PropertyReport } from '../../properties/checker.ts';
import { isEnsembleHealthy } from '../../properties/checks/liveness.ts';
import { isGeneratorState, type TimedAction } from '../strategies/plan.ts';
import { makeAcceptanceState, observeForAcceptance, type AcceptanceState } from './acceptance.ts';
import { makeStateCoverage, recordAbstractState, type StateCoverage } from './coverage.ts';
import type { CoveredSituations } from './pair-coverage.ts';
import type { ProgramFindings } from './program-findings.ts';
import { recordRareStates } from './rare-states.ts';

/** Number of occurrences, by name. */
export type Tally = Map<string, number>;

/** What one run adds to a hunt's totals. */
export interface RunSummary {
  /** The strategy that drew the run. */
  readonly strategy: string;
  readonly events: number;
  readonly properties: readonly PropertyReport[];
  /** Number of faults that had an effect, by name. */
  readonly faults: Tally;
  /** Number of synchronizations by mode. `withData` counts those of a learner that had data, in epoch 2 or later. */
  readonly syncs: Tally;
  /** Number of events until a learner with data was first synchronized in epoch 2 or later. Infinity if none was. */
  readonly eventsToSync: number;
  readonly coverage: StateCoverage;
  /** Names of the rare states that the run reached (see rare-states.ts). */
  readonly rareStates: ReadonlySet<string>;
  readonly programs?: ProgramFindings | undefined;
  /** Pairs of facts that the run covered (see pair-coverage.ts). Empty unless the option `situations` is set. */
  readonly situations: CoveredSituations;
  /** Whether the run reached EVENTS_MAX. */
  readonly isUndecided: boolean;
}

/** Observations collected while a run is in progress. */
export interface RunObservations {
  readonly faults: Tally;
  readonly syncs: Tally;
  readonly acts: TimedAction[];
  readonly coverage: StateCoverage;
  readonly rareStates: Set<string>;
  /** Null if the run has no acceptance phase. */
  readonly acceptance: AcceptanceState | null;
  eventsToSync: number;
  /** Virtual time at which the faults ended, in microseconds. -1 before that. */
  calmAt: number;
  wellAt: number;
}

export function makeRunObservations(hasAcceptancePhase = false): RunObservations {
  return {
    faults: new Map(),
    syncs: new Map(),
    acts: [],
    coverage: makeStateCoverage(),
    rareStates: new Set(),
    acceptance: hasAcceptancePhase ? makeAcceptanceState() : null,
    eventsToSync: Infinity,
    calmAt: -1,
    wellAt: -1,
  };
}

/** Updates the observations from the notes of the current event. */
export function observeRun(observations: RunObservations, ensemble: Ensemble, checker: Checker): void {
  const { world } = ensemble;
  if (world.record.notes.length === 0) return;

  recordAbstractState(observations.coverage, checker.state.ghost, world);
  recordObservations(world, checker, observations);
  if (observations.acceptance !== null) observeForAcceptance(observations.acceptance, ensemble, checker);
}

function recordObservations(world: World, checker: Checker, observations: RunObservations): void {
  const { faults, syncs, acts } = observations;
  for (const note of notesOf(world.record)) {
    recordRareStates(observations.rareStates, note, checker.state.ghost.servers[world.record.node]);
    if (note.type === 'acted' && affectsRun(note)) {
      const { input } = world.record;
      const state = input !== null && isGeneratorState(input) ? input : peek(world.parts, world.driver).state;
      if (note.applied && isGeneratorState(state) && state.last !== null) incrementTally(faults, state.last);
      acts.push({ event: world.events, at: world.now, action: note.action });
    } else if (note.type === 'sync-plan') {
      incrementTally(syncs, note.mode);
      if (!note.withData) continue;
      incrementTally(syncs, 'withData');
      observations.eventsToSync = Math.min(observations.eventsToSync, world.events);
    } else if (note.type === 'calm') {
      observations.calmAt = world.now;
    }
  }
  if (observations.calmAt === -1) return;
  if (!isEnsembleHealthy(checker.state)) observations.wellAt = -1;
  else if (observations.wellAt === -1) observations.wellAt = world.now;
}

/**
 * Returns the virtual time at which the run ends. A recovered ensemble is watched a little longer. Otherwise the run
 * ends after two liveness deadlines, one for the ensemble and one for the calls of its clients.
 */
export function runEndTime(watchUs: number, { state, circle }: Checker, { calmAt, wellAt }: RunObservations): number {
  if (circle !== null) return -Infinity;
  if (calmAt === -1) return Infinity;
  if (wellAt === -1) return calmAt + state.live.backoffUs + 2 * state.live.withinUs + 1;
  return Math.max(calmAt + watchUs, wellAt + Math.min(watchUs, GRACE_US));
}

/**
 * Number of events after which all faults are ended. A disk that keeps failing can keep its server busy indefinitely,
 * and continuing without faults shows whether they were the cause.
 */
export const FAULT_PHASE_EVENTS_MAX = 100_000;
/** Maximum number of events in a run. A longer run ends undecided. */
export const EVENTS_MAX = 300_000;

/** Time that the run continues after the ensemble has recovered, in microseconds. Late watch events arrive within it. */
const GRACE_US = 1_200_000;

export function incrementTally(tally: Tally, name: string): void {
  tally.set(name, (tally.get(name) ?? 0) + 1);
}

/** Adds the counts of `from` to `into`. */
export function addTally(into: Tally, from: ReadonlyMap<string, number>): void {
  for (const [name, n] of from) into.set(name, (into.get(name) ?? 0) + n);
}
