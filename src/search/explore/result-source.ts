/**
 * A search that finds results for one placement of the clients. Across a fault, it tries every order up to the fault,
 * lets the world recover by its clock (recovery.ts), and then tries every order again.
 */

import type { Violation } from '../../properties/catalog.ts';
import { applyMove, forkBranch, type Branch } from './branch.ts';
import { makePathUsage } from './budget.ts';
import { describeClientResult } from './client-results.ts';
import {
  explorationResult,
  keepResult,
  startExploration,
  type ExplorationResult,
  type ReachedResult,
  type RunningExploration,
} from './explore.ts';
import type { ExplorationModel } from './model.ts';
import { recover, runToNextChange } from './recovery.ts';

type Stopped = ExplorationResult['stopped'];

export interface SourceProgress {
  readonly states: number;
  readonly stopped: Stopped;
  readonly violation: Violation | null;
}

export interface ResultSource {
  readonly model: ExplorationModel;
  /** By `resultKey`. */
  readonly results: ReadonlyMap<string, ReachedResult>;
  readonly slices: Generator<void>;
  readonly progress: () => SourceProgress;
}

interface RecoverySearch {
  readonly results: Map<string, ReachedResult>;
  readonly isNew: (key: string) => boolean;
  states: number;
  stopped: Stopped;
  violation: Violation | null;
}

/** What one step of a recovery costs, in explored states. It lets one limit bound both. */
const STATES_PER_CHANGE = 50;

export function sourceOfExploration({ search, slices }: RunningExploration): ResultSource {
  const progress = (): SourceProgress => {
    const { states, stopped, violation } = explorationResult({ search, slices });
    return { states, stopped, violation: violation?.violation ?? null };
  };
  return { model: search.model, results: search.results, slices, progress };
}

export function startResultSource(model: ExplorationModel): ResultSource {
  if (!model.recovers) return sourceOfExploration(startExploration(model));

  const keys = new Set<string>();
  const isNew = (key: string): boolean => keys.size < keys.add(key).size;
  const search: RecoverySearch = { results: new Map(), isNew, states: 0, stopped: 'interrupted', violation: null };
  return { model, results: search.results, slices: searchAcrossFaults(search, model), progress: () => search };
}

function* searchAcrossFaults(search: RecoverySearch, model: ExplorationModel): Generator<void> {
  const start = { model, spent: makePathUsage(model.lines.length), schedule: [], waitingSince: null };
  search.stopped = yield* searchFrom(search, start, model.bounds.states);
}

const endsSearch = (stopped: Stopped): boolean => stopped === 'violation' || stopped === 'states';

/** Follows each recovery to its end before the next, so that a list that stops early still has results across a fault. */
function* searchFrom(search: RecoverySearch, start: Branch, statesMax: number): Generator<void, Stopped> {
  const exploration = yield* exploreQuietWorld(search, start, statesMax - search.states);
  const { stopped, violation } = explorationResult(exploration);
  search.violation = violation?.violation ?? null;
  if (endsSearch(stopped)) return stopped;

  let cutBy = stopped;
  for (const quiet of recoverDeferredPaths(search, start, exploration)) {
    search.states += STATES_PER_CHANGE;
    if (search.states >= statesMax) return 'states';

    yield;

    const later = quiet === null ? null : yield* searchFrom(search, quiet, statesMax);
    if (endsSearch(later)) return later;

    cutBy ??= later;
  }

  return cutBy;
}

/** Yields as `recover` does. A path that time doesn't change ends with its requests pending. */
function* recoverDeferredPaths(
  search: RecoverySearch,
  start: Branch,
  exploration: RunningExploration,
): Generator<Branch | null> {
  for (const { moves, isStuck } of exploration.search.deferred) {
    const branch = forkBranch(start);
    for (const move of moves) applyMove(branch, move);

    const staysStuck = isStuck && runToNextChange(branch) === null;
    if (staysStuck) keepResult(search.results, describeClientResult(branch.model, branch.spent), () => branch.schedule);
    else yield* recover(branch, search.isNew);
  }
}

/** Tries every order up to the next fault. `start` stays untouched, for the recoveries to begin from. */
function* exploreQuietWorld(
  search: RecoverySearch,
  start: Branch,
  states: number,
): Generator<void, RunningExploration> {
  const { model, spent, schedule: before } = forkBranch(start);
  const exploration = startExploration(
    { ...model, bounds: { ...model.bounds, states } },
    { spent, isNewRecovery: search.isNew },
  );

  yield* exploration.slices;

  search.states += exploration.search.seen.size;
  for (const { result, schedule } of exploration.search.results.values()) {
    keepResult(search.results, result, () => [...before, ...schedule()]);
  }

  return exploration;
}
