/** `zablab hunt --resume`: restores a hunt from its hunt.json. */

import { PROPERTY_IDS } from '../../properties/catalog.ts';
import { InputError } from '../../scenario/input-error.ts';
import { sumEffectCounts } from '../../search/effect/effect.ts';
import { addTotals, makeHuntTotals, type HuntTotals } from '../../search/hunt/campaign.ts';
import {
  SEEDS_PER_CHUNK,
  excludeFoundBug,
  isSeedCounted,
  type HuntCounterexample,
  type Hunt,
} from '../../search/hunt/hunt-state.ts';
import { APPLICATION_STRATEGY, findStrategy } from '../../search/strategies/strategy.ts';
import type { SeedChunkJson, CounterexampleJson, HuntJson } from './json.ts';
import { describeHuntSettings, haveSameSettings } from './merge.ts';

/** Whether the saved hunt used a strategy that this version doesn't have. Any other one can continue it. */
export function hasUnknownStrategy({ strategy }: HuntJson): boolean {
  return strategy !== APPLICATION_STRATEGY && findStrategy(strategy) === null;
}

export function canResume(earlier: HuntJson, requested: HuntJson): boolean {
  const { strategy } = hasUnknownStrategy(earlier) ? requested : earlier;
  return haveSameSettings({ ...earlier, strategy }, requested);
}

/**
 * Restores `earlier` into `hunt`. `requested` is the report of the new hunt before its first run. Throws InputError if
 * the settings differ.
 */
export function resumeHunt(hunt: Hunt, requested: HuntJson, earlier: HuntJson): void {
  if (!canResume(earlier, requested)) {
    const message = `can't resume with different settings. The saved hunt used ${describeHuntSettings(earlier)}, but this one uses ${describeHuntSettings(requested)}. Repeat the command that started it, with its scenario and options, and add --resume.`;
    throw new InputError({ file: '--resume', line: 0, column: 0 }, message);
  }

  for (const chunk of earlier.chunks) restoreChunk(hunt, chunk);
  for (const state of earlier.states ?? []) hunt.totals.coverage.add(state);
  for (const situation of earlier.situations ?? []) hunt.totals.situations.add(situation);
  if (earlier.firstSync !== null) {
    const { runs, events, wallMs } = earlier.firstSync;
    hunt.totals.firstSync = { runs, events };
    hunt.firstSyncMs = wallMs;
  }

  hunt.wallMs = earlier.wallMs;
  hunt.aborted = earlier.aborted;
  for (const each of earlier.found.flatMap(restoreCounterexample)) {
    // A merge may have brought in the chunk that it waited for, whose seeds won't run again.
    const isWaiting = each.isAheadOfTurn === true && !isSeedCounted(hunt, each.seed);
    if (isWaiting) hunt.ahead.push(each);
    else hunt.found.push({ ...each, isAheadOfTurn: undefined });
  }

  for (const { mutations } of hunt.found) excludeFoundBug(hunt, mutations);
  scheduleRemainingSeeds(hunt, earlier.chunks);
}

function restoreChunk(
  hunt: Hunt,
  { first, last, without, build, wallMs, runs, events, undecided, ...tallies }: SeedChunkJson,
): void {
  const totals: HuntTotals = {
    ...makeHuntTotals(),
    runs,
    events,
    undecided,
    faults: new Map(Object.entries(tallies.faults)),
    syncs: new Map(Object.entries(tallies.syncs)),
    excuses: new Map(Object.entries(tallies.excuses)),
    exercised: new Map(Object.entries(tallies.exercised)),
    unknown: new Map(Object.entries(tallies.unknown)),
    programs: tallies.programs,
    ...sumEffectCounts([tallies]),
    rareStates: new Map(Object.entries(tallies.rareStates)),
  };
  addTotals(hunt.totals, totals);
  hunt.chunks.push({ settings: { ...hunt.order.settings, without }, first, last, build, wallMs, totals });
}

/** Converts a saved counterexample, or drops it if its property is unknown, which happens only if the file was edited. */
function restoreCounterexample({ property, ...rest }: CounterexampleJson): HuntCounterexample[] {
  const id = PROPERTY_IDS.find((known) => known === property);
  return id === undefined ? [] : [{ ...rest, property: id }];
}

/** Schedules the gaps between finished chunks, lowest seed first. */
function scheduleRemainingSeeds(hunt: Hunt, chunks: readonly SeedChunkJson[]): void {
  const done = chunks.toSorted((a, b) => a.first - b.first);
  const end = Math.min(hunt.order.last, Math.max(0, ...done.slice(-1).map((chunk) => chunk.last)));
  const left: { first: number; last: number }[] = [];
  let i = 0;
  for (; hunt.nextSeed <= end; hunt.nextSeed += SEEDS_PER_CHUNK * hunt.order.shard.of) {
    const past = Math.min(hunt.order.last, hunt.nextSeed + SEEDS_PER_CHUNK - 1);
    for (let seed = hunt.nextSeed; seed <= past;) {
      while ((done[i]?.last ?? Infinity) < seed) i++;
      const { first, last } = done[i] ?? { first: Infinity, last: Infinity };
      if (first > seed) left.push({ first: seed, last: Math.min(past, first - 1) });
      seed = first > seed ? Math.min(past + 1, first) : last + 1;
    }
  }

  hunt.left.push(...left.toReversed());
}
