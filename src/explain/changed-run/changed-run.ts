/**
 * Picks one of the runs that a change affected, and shortens it. Each is replayed as a scenario with and without the
 * change, so both runs get the same faults and requests. A hunt's own runs wouldn't, because its strategy reacts to the
 * servers.
 */

import { formatDuration } from '../../base/duration.ts';
import { formatScenarioYaml } from '../../scenario/format.ts';
import { parseScenario, scenarioFromPlainData } from '../../scenario/parse-scenario.ts';
import type { OwnChange } from '../../search/effect/effect.ts';
import { listSeedScenarios, type SeedScenarios } from '../../search/effect/seed-scenarios.ts';
import type { HuntSettings } from '../../search/hunt/campaign.ts';
import { deltaDebug } from '../../search/shrink/delta-debugging.ts';
import {
  asList,
  countSteps,
  isPlainMapping,
  readRunKeys,
  withKey,
  type PlainMapping,
} from '../../search/shrink/document.ts';
import { timeOf } from '../../search/shrink/inline-clicks.ts';
import { ABSENCE_US, endOf, findEventDifference, findRunDifference, rankOf, type RunDifference } from './difference.ts';
import { observeScenario, type RunObservation } from './observation.ts';

export interface ChangedRun {
  readonly change: OwnChange['kind'];
  readonly seed: number;
  /** Text of the scenario. */
  readonly repro: string;
  readonly deviations: number;
  readonly deviationsBefore: number;
  readonly difference: RunDifference;
  /** Where the runs diverge, if `difference` is only what a client sees of that. */
  readonly firstEvent?: RunDifference | undefined;
  /** Number of changed runs that it was picked from. */
  readonly candidates: number;
}

export interface ChangedRunOrder {
  readonly settings: HuntSettings;
  readonly change: OwnChange;
  readonly minimizes: boolean;
  /** Plays a scenario without the change. */
  readonly observeUnchanged: (document: PlainMapping) => RunObservation;
  /** Returns null if the work crashes or hangs. */
  readonly attempt: <T>(work: () => T) => T | null;
}

export interface ChangedRunSearch {
  /** Yields after each pair of runs. */
  readonly steps: Generator<void>;
  /** Returns the best run so far, or null if no replay has differed. */
  readonly result: () => ChangedRun | null;
}

interface Comparison {
  readonly document: PlainMapping;
  readonly sides: readonly [changed: RunObservation, unchanged: RunObservation];
  readonly difference: RunDifference;
}

interface Search extends ChangedRunOrder {
  best: (Comparison & Pick<ChangedRun, 'seed' | 'deviationsBefore'>) | null;
  candidates: number;
  events: number;
}

/** Limits count events instead of seconds, so that every computer gets the same file. */
const PICKING_EVENTS_MAX = 500_000;
const EVENTS_MAX = 2_000_000;

export function startChangedRunSearch(order: ChangedRunOrder): ChangedRunSearch {
  const search: Search = { ...order, best: null, candidates: 0, events: 0 };
  function* steps(): Generator<void> {
    yield* pickRun(search);
    if (order.minimizes) yield* shortenRun(search);
  }
  return { steps: steps(), result: () => order.attempt(() => writeRun(search)) };
}

/** Returns a function that plays a scenario without the user's own bugs. */
export function observerWithoutRules(
  { mutations }: HuntSettings,
  { bugs }: Pick<OwnChange, 'bugs'>,
): ChangedRunOrder['observeUnchanged'] {
  return (document) =>
    observeScenario(toScenario(document), { mutations: mutations.filter((id) => !bugs.includes(id)) });
}

/**
 * Whether a scenario runs differently without one of the hunt's bugs. Those replace the scenario's own, as in a hunt
 * from its script.
 */
export function altersScenario(
  text: string,
  { preset, mutations }: Pick<HuntSettings, 'preset' | 'mutations'>,
  bug: string,
): boolean {
  const scenario = parseScenario(text, 'scenario');
  const unchanged = observeScenario(scenario, { preset, mutations: mutations.filter((id) => id !== bug) });
  return findRunDifference(observeScenario(scenario, { preset, mutations }), unchanged) !== null;
}

function* pickRun(search: Search): Generator<void> {
  const listed = new Map<number, SeedScenarios | null>();
  for (const seed of search.change.seeds) {
    listed.set(
      seed,
      search.attempt(() => listSeedScenarios(search.settings, seed)),
    );
    for (const write of listed.get(seed)?.runs ?? []) yield tryRun(search, seed, write);
    const isBestPossible = search.best !== null && rankOf(search.best.difference) === 0;
    if (isBestPossible || search.events > PICKING_EVENTS_MAX) break;
  }

  // A change may show only in a walk, or in the forks that crash a server.
  for (const [seed, scenarios] of listed) {
    for (const write of scenarios?.forks ?? []) {
      if (search.best !== null || search.events > EVENTS_MAX) return;
      yield tryRun(search, seed, write);
    }
  }
}

function tryRun(search: Search, seed: number, write: () => PlainMapping): void {
  const document = search.attempt(write);
  const compared = document === null ? null : compare(search, document);
  if (compared === null) return;

  search.candidates += 1;
  if (search.best === null || rankOf(compared.difference) < rankOf(search.best.difference)) {
    search.best = { ...compared, seed, deviationsBefore: countSteps(compared.document) };
  }
}

function* shortenRun(search: Search): Generator<void> {
  // A hunt from a script added only clicks, and the rest is the user's own.
  const isFromScript = search.settings.script !== undefined;
  const actions = isFromScript ? 'clicks' : 'script';
  for (let before = null; search.best !== before;) {
    before = search.best;
    yield* endAfterDifference(search, actions);
    for (const key of isFromScript ? [actions] : [actions, 'clients', 'ensemble', 'network']) {
      yield* removeItems(search, key);
    }
  }
}

function* endAfterDifference(search: Search, actions: string): Generator<void> {
  if (search.best === null) return;
  const { document, difference } = search.best;
  const lines = asList(document[actions]).filter((line) => isPlainMapping(line) && timeOf(line) <= endOf(difference));
  const endUs = (Math.ceil(endOf(difference) / ABSENCE_US) + 1) * ABSENCE_US;
  if (endUs >= search.best.sides[0].endUs) return;

  const earlier = withKey(document, actions, lines.length === 0 ? null : lines);
  yield* tryShorter(search, withKey(earlier, 'until', formatDuration(endUs)));
}

/** Removes as much as possible from a list or a mapping of the scenario. */
function* removeItems(search: Search, key: string): Generator<void> {
  const document = search.best?.document ?? {};
  const value = document[key];
  const tryWith = (kept: object, count: number): Generator<void, boolean> =>
    tryShorter(search, withKey(document, key, count === 0 ? null : kept));
  if (isPlainMapping(value)) {
    yield* deltaDebug(Object.entries(value), (kept) => tryWith(Object.fromEntries(kept), kept.length));
  } else yield* deltaDebug(asList(value), (kept) => tryWith(kept, kept.length));
}

function* tryShorter(search: Search, document: PlainMapping): Generator<void, boolean> {
  const { best } = search;
  if (best === null || search.events > EVENTS_MAX) return false;

  const compared = compare(search, document);
  const isKept =
    compared !== null &&
    rankOf(compared.difference) <= rankOf(best.difference) &&
    !hasNewTrouble(compared.sides[0], best.sides[0]) &&
    !hasNewTrouble(compared.sides[1], best.sides[1]);

  if (isKept) search.best = { ...best, ...compared };
  yield;
  return isKept;
}

function hasNewTrouble(now: RunObservation, before: RunObservation): boolean {
  return (
    (now.isCrashed && !before.isCrashed) ||
    now.failures > before.failures ||
    now.violated.some((id) => !before.violated.includes(id))
  );
}

/** Returns null if both runs are the same, or if one of them can't be played. */
function compare(search: Search, document: PlainMapping): Comparison | null {
  const sides = search.attempt(() => observeBoth(search, document));
  if (sides === null) return null;

  search.events += sides[0].hashes.length + sides[1].hashes.length;
  const difference = findRunDifference(...sides);
  return difference === null ? null : { document, sides, difference };
}

function observeBoth({ observeUnchanged }: Search, document: PlainMapping): Comparison['sides'] {
  return [observeScenario(toScenario(document)), observeUnchanged(document)];
}

function toScenario(document: PlainMapping) {
  return scenarioFromPlainData(document, 'changed run');
}

function writeRun(search: Search): ChangedRun | null {
  const { best, change, candidates } = search;
  if (best === null) return null;

  const { seed, document, deviationsBefore } = best;
  const name = `A run that your ${change.kind === 'edit' ? 'edit' : 'change'} altered (seed ${seed})`;
  const repro = formatScenarioYaml({ name, ...withKey(document, 'name', null) });

  // What the hunt says has to be true of the file itself.
  const sides = observeBoth(search, readRunKeys(parseScenario(repro, 'changed run')));
  const difference = findRunDifference(...sides, true);
  if (difference === null) return null;

  const firstEvent = difference.kind === 'client' ? findEventDifference(...sides, true) : null;
  const sizes = { deviations: countSteps(document), deviationsBefore };
  return { change: change.kind, seed, repro, ...sizes, difference, ...(firstEvent && { firstEvent }), candidates };
}
