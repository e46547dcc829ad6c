/** Lists the results that clients can see, from an exploration and from the same one with its clients on other servers. */

import { InputError } from '../../scenario/input-error.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import type { RunOptions } from '../../simulation/run-scenario.ts';
import type { BoundOverrides } from './bounds.ts';
import { resultKey } from './client-results.ts';
import type { ReachedResult } from './explore.ts';
import { buildExplorationModel, type ExplorationModel } from './model.ts';
import { listFreeClients, listPlacements, placeClients, startsTooEarly } from './placements.ts';
import { startResultSource, type ResultSource } from './result-source.ts';

export interface ResultSearch {
  /** The searches that feed the list so far. The first is the scenario's own. */
  readonly sources: ResultSource[];
  /** Whether every placement was tried. */
  isOver: boolean;
}

/** A result with the first exploration that reached it. */
export interface ListedResult extends ReachedResult {
  readonly model: ExplorationModel;
  /** Whether no finished search ruled it out for its placement. */
  readonly isEverywhere: boolean;
}

export interface ResultList {
  readonly results: readonly ListedResult[];
  readonly models: readonly ExplorationModel[];
  /** Whether a search stopped early, or a placement couldn't be tried. */
  readonly isCutShort: boolean;
}

/** The limit of a list across a recovery. It's reached in about half a minute. */
const RECOVERY_STATES_MAX = 1_000_000;

interface RecoveryList {
  readonly model: ExplorationModel;
  readonly search: ResultSearch;
  readonly slices: Generator<void>;
}

/**
 * Starts the list across a recovery. It has a model and a limit of its own, and leaves the search for violations alone.
 * Its default mode is coarse, because even three requests rarely finish in fine mode.
 */
export function startRecoveryList(scenario: Scenario, given: RunOptions, bounds: BoundOverrides): RecoveryList {
  const options = { ...given, mode: given.mode ?? scenario.document.mode ?? 'coarse' };
  const overrides = { ...bounds, states: RECOVERY_STATES_MAX };
  const model = buildExplorationModel(scenario, options, overrides);
  const own = startResultSource({ ...model, recovers: true });
  const search = { sources: [own], isOver: false };

  function* slices(): Generator<void> {
    if (!startsTooEarly(own.model)) yield* own.slices;
    yield* searchPlacements(search, own, options, overrides);
  }

  return { model, search, slices: slices() };
}

/** Continues after the scenario's own exploration has ended. The searches that feed the list share one limit on states. */
export function* searchPlacements(
  search: ResultSearch,
  own: ResultSource,
  options: RunOptions,
  overrides: BoundOverrides,
): Generator<void> {
  const original = own.model;
  const waits = startsTooEarly(original);
  if (!waits && own.progress().stopped !== null) return;

  let states = original.bounds.states - (waits ? 0 : own.progress().states);
  const build = (place: () => Scenario): ExplorationModel | null => {
    try {
      return { ...buildExplorationModel(place(), options, { ...overrides, states }), recovers: original.recovers };
    } catch (error) {
      // The setup may rely on where its clients happen to connect.
      if (error instanceof InputError) return null;
      throw error;
    }
  };

  const base = waits ? build(() => placeClients(original, new Map(), true)) : original;
  if (base === null) return;

  let isEveryTried = base.seating.servers.length > 0 || listFreeClients(base).length === 0;
  for (const placement of listPlacements(base)) {
    const isOwn =
      !waits && original.seating.clients.every(({ name, server }) => (placement.get(name) ?? server) === server);
    if (isOwn) continue;

    const placed = build(() => placeClients(original, placement, waits));
    // A client connects at another time when its servers change.
    const model =
      placed !== null && !waits && startsTooEarly(placed)
        ? build(() => placeClients(original, placement, true))
        : placed;

    isEveryTried &&= model !== null;
    if (model === null) continue;

    // The scenario's own calls are pending only because it starts too early.
    if (waits && search.sources[0] === own) search.sources.shift();
    const source = startResultSource(model);
    search.sources.push(source);
    yield* source.slices;
    states -= source.progress().states;
    if (states <= 0) return;
  }

  search.isOver = isEveryTried;
}

export function listResults({ sources, isOver }: ResultSearch): ResultList {
  const finished = sources.filter((each) => each.progress().stopped === null);
  const results = new Map<string, ListedResult>();
  for (const source of sources) {
    for (const [key, each] of source.results) {
      if (each.result.misses.length <= (results.get(key)?.result.misses.length ?? -1)) continue;
      const isEverywhere = finished.every((other) => other.results.has(key));
      results.set(key, { ...each, model: source.model, isEverywhere });
    }
  }
  return {
    results: [...results.values()].toSorted((a, b) => (resultKey(a.result) < resultKey(b.result) ? -1 : 1)),
    models: sources.map(({ model }) => model),
    isCutShort: !isOver || finished.length < sources.length,
  };
}
