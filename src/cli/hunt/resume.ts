/** `zablab hunt --resume`: restores a hunt from its hunt.json. */

import { PROPERTY_IDS } from '../../properties/catalog.ts';
import { InputError } from '../../scenario/input-error.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { sumEffectCounts } from '../../search/effect/effect.ts';
import { addTotals, makeHuntTotals, type HuntTotals } from '../../search/hunt/campaign.ts';
import {
  SEEDS_PER_CHUNK,
  excludeFoundBug,
  isPassedDeparture,
  isSeedCounted,
  type HuntCounterexample,
  type Hunt,
} from '../../search/hunt/hunt-state.ts';
import { APPLICATION_STRATEGY, findStrategy } from '../../search/strategies/strategy.ts';
import { runToEnd } from '../../simulation/result.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { attempt } from '../workers/refine-task.ts';
import type { SeedChunkJson, CounterexampleJson, HuntJson } from './json.ts';
import { describeHuntSettings, haveSameSettings } from './merge.ts';
import { isFromThisBuild } from './other-builds.ts';
import { unusedOutFlag } from './output-directory.ts';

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
 * the settings differ. The seeds that another build ran are left to run again, unless a counterexample ends the hunt.
 */
export function resumeHunt(hunt: Hunt, requested: HuntJson, earlier: HuntJson): void {
  if (!canResume(earlier, requested)) {
    const message = `can't resume with different settings. The saved hunt used ${describeHuntSettings(earlier)}, but this one uses ${describeHuntSettings(requested)}. Repeat the command that started it, with its scenario and options, and add --resume.`;
    throw new InputError({ file: '--resume', line: 0, column: 0 }, message);
  }

  refuseStaleCounterexamples(earlier);
  restoreCounterexamples(hunt, earlier);

  const kept = hunt.isOver ? earlier : withoutOtherBuilds(earlier);
  restoreTotals(hunt, kept);
  scheduleRemainingSeeds(hunt, kept.chunks);
}

/** A new result would take the place of such a counterexample, and its file would be lost. */
function refuseStaleCounterexamples({ found }: HuntJson): void {
  const reproduces = ({ repro, property }: CounterexampleJson): boolean => {
    const result = attempt(() => runToEnd(openRun(parseScenario(repro, 'counterexample'))));
    return result?.properties.some(({ id, status }) => id === property && status === 'violated') === true;
  };

  // A departure's verdict also rests on that build's search for harm.
  const stale = found.find((each) => !isFromThisBuild(each) && (isPassedDeparture(each) || !reproduces(each)));
  if (stale === undefined) return;

  throw new InputError(
    { file: '--resume', line: 0, column: 0 },
    `another build of Zablab found this hunt's violation of ${stale.property}, and this one can't confirm that result. Start a new hunt, with ${unusedOutFlag()}.`,
  );
}

function restoreCounterexamples(hunt: Hunt, { found, chunks }: HuntJson): void {
  for (const each of found.flatMap(restoreCounterexample)) {
    // A merge may have brought in the chunk that it waited for, whose seeds won't run again.
    if (each.isAheadOfTurn === true && !isSeedCounted({ chunks }, each.seed)) hunt.ahead.push(each);
    else hunt.found.push({ ...each, isAheadOfTurn: undefined });
  }

  for (const each of hunt.found) {
    if (isPassedDeparture(each)) hunt.skipsSpecification = true;
    else excludeFoundBug(hunt, each.mutations);
  }
}

/** The saved coverage can't be split by build, so it starts over too. */
function withoutOtherBuilds(earlier: HuntJson): HuntJson {
  const chunks = earlier.chunks.filter(isFromThisBuild);
  if (chunks.length === earlier.chunks.length) return earlier;

  const isKept = (seed: number): boolean => isSeedCounted({ chunks }, seed);
  const aborted = earlier.aborted
    .map((group) => ({ ...group, seeds: group.seeds.filter(isKept) }))
    .filter(({ seeds }) => seeds.length > 0);
  return { ...earlier, chunks, aborted, states: [], situations: [], firstSync: null };
}

function restoreTotals(hunt: Hunt, earlier: HuntJson): void {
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
