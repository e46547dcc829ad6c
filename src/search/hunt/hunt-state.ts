/**
 * State of a hunt (a randomized search for violations): the seeds still to run and the combined results of all chunks.
 * The caller runs the chunks in threads or web workers. It takes tasks from nextChunkTask and returns their reports
 * with addChunkReport.
 */

import { isCustomMutation } from '../../mutations/custom-mutations.ts';
import {
  makeAbortedRunGroup,
  hangsTooOften,
  mergeAbortedRunGroups,
  unreproducedRun,
  type AbortedRunGroup,
} from './aborted-runs.ts';
import { addTotals, makeHuntTotals, type Counterexample, type HuntSettings, type HuntTotals } from './campaign.ts';
import type { AbortedRun, ChunkReport, ChunkTask } from './chunk.ts';
import { selectedMutations } from './required-mutations.ts';

export interface HuntParameters {
  readonly settings: HuntSettings;
  readonly first: number;
  readonly last: number;
  /** Share of the seeds that this process runs: shard number `index` (starting at 1) out of `of` shards. */
  readonly shard: { readonly index: number; readonly of: number };
  /**
   * Whether the hunt continues after a counterexample. The bug that was found is left out of later runs. The hunt ends
   * when no known mutation remains.
   */
  readonly goesOn: boolean;
  /**
   * Whether reports are counted in the order of their seeds. A counterexample changes the mutations of later seeds, so
   * chunks that started too early are run again. The result then does not depend on the number of threads. If false,
   * reports are counted as they arrive.
   */
  readonly inSeedOrder: boolean;
  /** Whether a change that departs from Zab still gets all its seeds, with every check but I-SPEC. */
  readonly searchesPastDeparture?: boolean;
}

export interface HuntCounterexample extends Counterexample {
  /** Id of the first mutation that the violation needs. Null if it needs none. */
  readonly mutation: string | null;
  /** Seed of the run in `repro`. It differs from `seed` if a shorter run of the same bug has replaced the original. */
  readonly reproSeed: number;
  readonly runsToFind: number;
  readonly wallMsToFind: number;
  /** Whether `repro` is already minimized. */
  readonly shrunk: boolean;
  readonly repro: string;
  /** Later seeds with the same kind of violation, if it needs no mutation. They may have a different cause. */
  readonly moreSeeds: readonly number[];
  /** What happens in `repro`, without a final period. Empty until the hunt ends. */
  readonly sentence: string;
  /** The kind of harm in a few words. Empty until the hunt ends. */
  readonly headline: string;
  /** `deviations` before minimizing. */
  readonly deviationsBefore?: number | undefined;
  /** In a hunt of an application, who is at fault and the steps that lead to the violation. Added when the hunt ends. */
  readonly account?: { readonly blame: string; readonly steps: readonly string[] } | undefined;
  /**
   * A setting that causes the violation and would stop real servers too, if no bug explains it. Added when the hunt
   * ends.
   */
  readonly settingCause?: { readonly setting: string; readonly text: string } | undefined;
  /** Invariant that `seed` violated, if `repro` shows the harm of that broken rule instead (harm.ts). */
  readonly brokenRule: string | null;
  /** Number of runs that looked for the harm of a broken rule and found none. */
  readonly harmlessRuns: number;
  /** Set if that search was stopped, or gave up, before its last run. */
  readonly isHarmSearchUnfinished?: boolean | undefined;
  /** Runs of that search that crashed, and the first one's error. */
  readonly crashes?: (Pick<AbortedRun, 'message' | 'line'> & { readonly runs: number }) | undefined;
  /** Why minimizing gave up, if it did. */
  readonly minimizingFailure?: string | undefined;
  /** If the violation needs a bug of the user's own, whether `repro` contains its code. Added when the hunt ends. */
  readonly includesCode?: boolean | undefined;
  /** Whether `repro` violates the same invariant in the checkout that the hunt compares with. Added when the hunt ends. */
  readonly violatedThere?: boolean | undefined;
  /** The build of Zablab that found it, if it comes from a saved hunt. */
  readonly build?: string | undefined;
  /** Set if lower seeds hadn't finished. The hunt then doesn't count it yet, because one of those may take its place. */
  readonly isAheadOfTurn?: boolean | undefined;
  /** Set for a departure from Zab, if the hunt went on from its seed with every other check. */
  readonly isSearchedPast?: boolean | undefined;
}

interface SeedRange {
  readonly first: number;
  readonly last: number;
}

/**
 * A finished chunk. Coverage and situations are kept only in the totals of the hunt, because one copy per chunk would
 * need too much memory.
 */
export type FinishedChunk = Omit<ChunkReport, 'totals' | 'find' | 'aborted'> & {
  readonly totals: Omit<HuntTotals, 'coverage' | 'situations' | 'firstSync'>;
  /** The build of Zablab that ran it, if it comes from a saved hunt. */
  readonly build?: string | undefined;
};

/** A chunk that was handed out and is not yet counted. */
interface PendingChunk {
  readonly task: ChunkTask;
  /** Result of the chunk; null until it arrives. */
  report: ChunkReport | null;
}

export interface Hunt {
  readonly order: HuntParameters;
  /** Chunks handed out and not yet counted, in order of their seeds. */
  readonly underway: PendingChunk[];
  readonly chunks: FinishedChunk[];
  /** Sum over all counted chunks. */
  readonly totals: HuntTotals;
  readonly found: HuntCounterexample[];
  /** The counterexamples that arrived ahead of their turn. See `listAheadOfTurn`. */
  readonly ahead: HuntCounterexample[];
  /** Runs that crashed or hung. */
  aborted: readonly AbortedRunGroup[];
  /**
   * Time from the start of the hunt to the first synchronization of a learner with data, in milliseconds. Null if there
   * was none.
   */
  firstSyncMs: number | null;
  /** Time from the start of the hunt to the last counted report, in milliseconds. */
  wallMs: number;
  /** Ids of the mutations that new chunks leave out. */
  without: readonly string[];
  /** Whether new chunks leave out I-SPEC. */
  skipsSpecification: boolean;
  /**
   * Seeds to run before `nextSeed`, lowest range last. They come from chunks that stopped at a counterexample and from
   * chunks that started too early.
   */
  readonly left: SeedRange[];
  nextSeed: number;
  /** Chunks that failed to run, with the reason. */
  readonly notRun: (SeedRange & { readonly why: string })[];
  /** Whether the hunt has found its target and ends. */
  isOver: boolean;
}

/** Number of seeds that a worker runs as one task. */
export const SEEDS_PER_CHUNK = 16;
/** Maximum length of `moreSeeds`. A bug that shows in every run would otherwise list them all. */
const MORE_SEEDS_MAX = 20;

export function makeHunt(order: HuntParameters): Hunt {
  return {
    order,
    underway: [],
    chunks: [],
    totals: makeHuntTotals(),
    found: [],
    ahead: [],
    aborted: [],
    firstSyncMs: null,
    wallMs: 0,
    without: order.settings.without,
    skipsSpecification: false,
    left: [],
    nextSeed: order.first + (order.shard.index - 1) * SEEDS_PER_CHUNK,
    notRun: [],
    isOver: false,
  };
}

/** Returns the next chunk to run, or null if none is left. */
export function nextChunkTask(hunt: Hunt): ChunkTask | null {
  const seeds = hunt.isOver || hangsTooOften(hunt.aborted) ? null : (hunt.left.pop() ?? nextSeeds(hunt));
  if (seeds === null) return null;

  const { without, skipsSpecification } = hunt;
  const task = {
    settings: { ...hunt.order.settings, without, ...(skipsSpecification && { skipsSpecification }) },
    ...seeds,
  };
  const before = hunt.underway.findLastIndex((each) => each.task.first < task.first);
  hunt.underway.splice(before + 1, 0, { task, report: null });
  return task;
}

/** Whether the hunt still needs the report of this task. */
export function isWanted({ underway, isOver, order }: Hunt, task: ChunkTask): boolean {
  return !(isOver && order.inSeedOrder) && underway.some((each) => each.task === task);
}

/** Returns the next range of this shard's seeds, or null after the last one. */
function nextSeeds(hunt: Hunt): SeedRange | null {
  const { last, shard } = hunt.order;
  const first = hunt.nextSeed;
  if (first > last) return null;

  hunt.nextSeed += SEEDS_PER_CHUNK * shard.of;
  return { first, last: Math.min(last, first + SEEDS_PER_CHUNK - 1) };
}

/** Whether all seeds have been handed out without failures, or the target has been found. Ignores chunks in progress. */
export function areAllSeedsScheduled({ order, left, nextSeed, notRun, isOver }: Hunt): boolean {
  return isOver || (nextSeed > order.last && left.length === 0 && notRun.length === 0);
}

/** Records the report of a chunk. `wallMs` is the time since the start of the hunt. */
export function addChunkReport(hunt: Hunt, report: ChunkReport, task: ChunkTask, wallMs: number): void {
  const at = hunt.underway.findIndex((each) => each.task === task);
  const entry = hunt.underway[at];
  if (entry === undefined) return;

  entry.report = report;
  if (hunt.order.inSeedOrder) {
    countInOrder(hunt, wallMs);
    if (hunt.underway.includes(entry)) keepAheadOfTurn(hunt, report, wallMs);
    return;
  }

  hunt.underway.splice(at, 1);
  countReport(hunt, report, task, wallMs);
}

function keepAheadOfTurn(hunt: Hunt, { find, totals }: ChunkReport, wallMs: number): void {
  if (find === null || find.repro === null) return;
  hunt.ahead.push({
    ...makeCounterexample(find, find.repro, hunt.totals.runs + totals.runs, wallMs),
    isAheadOfTurn: true,
  });
}

/**
 * Returns one counterexample for each bug that still waits for lower seeds. A hunt that stops now would otherwise lose
 * them.
 */
export function listAheadOfTurn(hunt: Hunt): HuntCounterexample[] {
  if (hunt.isOver) return [];

  const waiting = hunt.ahead.filter((each) => !isSeedCounted(hunt, each.seed) && !isKnownBug(hunt.found, each));
  return waiting.filter((each, i) => !isKnownBug(waiting.slice(0, i), each));
}

export function isSeedCounted({ chunks }: { readonly chunks: readonly SeedRange[] }, seed: number): boolean {
  return chunks.some(({ first, last }) => first <= seed && seed <= last);
}

/** Records that a chunk failed to run. */
export function addChunkFailure(hunt: Hunt, task: ChunkTask, why: string, wallMs: number): void {
  const at = hunt.underway.findIndex((each) => each.task === task);
  if (at === -1) return;

  hunt.underway.splice(at, 1);
  hunt.notRun.push({ first: task.first, last: task.last, why });
  if (hunt.order.inSeedOrder) countInOrder(hunt, wallMs);
}

/** Counts the reports that still wait for lower seeds, which a hunt that ends early won't run. Finds are in `ahead`. */
export function countWaitingReports(hunt: Hunt): void {
  if (hunt.isOver) return;

  for (const { task, report } of hunt.underway.splice(0)) {
    if (report?.find === null) countReport(hunt, report, task, hunt.wallMs);
  }
}

/** Counts reports in seed order, up to the first missing one. */
function countInOrder(hunt: Hunt, wallMs: number): void {
  const { underway, left } = hunt;
  while (!hunt.isOver) {
    const [next] = underway;
    if (next === undefined || next.report === null || (left.at(-1)?.first ?? Infinity) < next.task.first) return;

    underway.shift();
    const { without } = hunt;
    countReport(hunt, next.report, next.task, wallMs);
    if (hunt.without === without) continue;

    // Requeue the chunks of seeds in progress, because they started with a bug that's now disabled.
    left.push(...underway.splice(0).map(({ task: { first, last } }) => ({ first, last })));
    left.sort((a, b) => b.first - a.first);
  }
}

function countReport(
  hunt: Hunt,
  { totals, find, aborted, ...chunk }: ChunkReport,
  task: ChunkTask,
  wallMs: number,
): void {
  const { last } = task;
  if (find !== null && find.repro !== null && isDepartureToSearchPast(hunt, find, task)) {
    const departure = makeCounterexample(find, find.repro, hunt.totals.runs + totals.runs, wallMs);
    return searchPastDeparture(hunt, departure, task);
  }

  const { coverage: _coverage, situations: _situations, firstSync: _firstSync, ...counts } = totals;
  hunt.wallMs = wallMs;
  hunt.chunks.push({ ...chunk, totals: counts });
  addTotals(hunt.totals, totals);
  if (hunt.totals.firstSync !== null) hunt.firstSyncMs ??= wallMs;
  if (aborted.length > 0) hunt.aborted = mergeAbortedRunGroups([...hunt.aborted, ...aborted.map(makeAbortedRunGroup)]);
  if (find !== null) recordCounterexample(hunt, find);
  if (chunk.last < last) hunt.left.push({ first: chunk.last + 1, last });
}

/** Whether it's a departure from Zab that didn't end its hunt, and that no run has extended into harm. */
export function isPassedDeparture({
  property,
  isSearchedPast,
}: { readonly property: string } & Pick<HuntCounterexample, 'isSearchedPast'>): boolean {
  return property === 'I-SPEC' && isSearchedPast === true;
}

/** Only the user's own change may be harmless. A bug from the catalog is known not to be, even if no run shows that. */
function isDepartureToSearchPast(
  { order }: Hunt,
  { property, mutations }: Counterexample,
  { settings }: ChunkTask,
): boolean {
  const isOwnChange = mutations.every(isCustomMutation);
  return (
    order.searchesPastDeparture === true && settings.skipsSpecification !== true && property === 'I-SPEC' && isOwnChange
  );
}

/** The departure ended its run early, so its chunk runs again. */
function searchPastDeparture(hunt: Hunt, departure: HuntCounterexample, { first, last }: SeedRange): void {
  if (!hunt.skipsSpecification) hunt.found.push({ ...departure, isSearchedPast: true });
  hunt.skipsSpecification = true;

  hunt.left.push({ first, last });
  hunt.left.sort((a, b) => b.first - a.first);
}

function makeCounterexample(
  find: Counterexample,
  repro: string,
  runsToFind: number,
  wallMs: number,
): HuntCounterexample {
  return {
    ...find,
    repro,
    reproSeed: find.seed,
    mutation: find.mutations[0] ?? null,
    runsToFind,
    wallMsToFind: Math.round(wallMs),
    shrunk: false,
    moreSeeds: [],
    sentence: '',
    headline: '',
    brokenRule: null,
    harmlessRuns: 0,
  };
}

function recordCounterexample(hunt: Hunt, find: Counterexample): void {
  const at = hunt.found.findIndex((each) => bugKey(each) === bugKey(find));
  const known = hunt.found[at];
  if (known !== undefined) hunt.found[at] = withDuplicateSeeds(known, [find.seed]);
  else if (find.repro !== null) {
    // A departure says nothing more once the same change fails another check.
    const departure = hunt.found.findIndex(
      (each) => isPassedDeparture(each) && each.mutations.join() === find.mutations.join(),
    );
    if (departure !== -1) hunt.found.splice(departure, 1);
    hunt.found.push(makeCounterexample(find, find.repro, hunt.totals.runs, hunt.wallMs));
  } else {
    hunt.aborted = mergeAbortedRunGroups([...hunt.aborted, makeAbortedRunGroup(unreproducedRun(find))]);
    return;
  }
  excludeFoundBug(hunt, find.mutations);
}

/**
 * Adds the seeds of duplicates to a counterexample. One that needs a mutation is returned unchanged, because that
 * mutation explains all its duplicates.
 */
export function withDuplicateSeeds<T extends Pick<HuntCounterexample, 'mutations' | 'seed' | 'moreSeeds'>>(
  find: T,
  seeds: readonly number[],
): T {
  if (find.mutations.length > 0) return find;
  const all = [...find.moreSeeds, ...seeds].filter((seed, i, list) => seed !== find.seed && list.indexOf(seed) === i);
  return { ...find, moreSeeds: all.toSorted((a, b) => a - b).slice(0, MORE_SEEDS_MAX) };
}

/** Leaves a found bug out of later runs. Ends the hunt if the bug was its only target. */
export function excludeFoundBug(hunt: Hunt, mutations: readonly string[]): void {
  const [mutation = null] = mutations;
  const { settings, goesOn } = hunt.order;
  const isRequestedFor = settings.mutations.length === 0 || mutations.some((id) => settings.mutations.includes(id));
  if (isRequestedFor && !goesOn) hunt.isOver = true;
  if (mutation === null || hunt.without.includes(mutation)) return;

  hunt.without = [...hunt.without, mutation];
  // The page's thread loads no code, so it knows the user's own bugs only by name.
  const known = selectedMutations({
    ...settings,
    mutations: settings.mutations.filter((id) => !isCustomMutation(id)),
    without: hunt.without,
  });

  if (known.length === 0 && settings.mutations.filter(isCustomMutation).every((id) => hunt.without.includes(id))) {
    hunt.isOver = true;
  }
}

interface Bug extends Pick<Counterexample, 'mutations' | 'kind'> {
  readonly property: string;
}

export function isKnownBug(found: readonly Bug[], bug: Bug): boolean {
  return found.some((known) => bugKey(known) === bugKey(bug));
}

/** Returns the identity of a bug: the property and its mutations, or the kind of violation if it needs no mutation. */
export function bugKey({ property, mutations, kind }: Bug): string {
  return [property, ...(mutations.length === 0 ? [kind] : mutations)].join(' ');
}

/** Mutation that every working hunt finds. A hunt that misses it is broken. */
export const CANARY_MUTATION = 'commit-with-minority';
const CANARY_RUNS = 400;

export interface CanaryResult {
  readonly mutation: string;
  readonly found: boolean;
  readonly runs: number;
}

export function canaryTask(order: HuntParameters): ChunkTask {
  const { script: _, ...settings } = order.settings;
  // A single server is its own majority, so this mutation has no effect there.
  const ensemble = settings.ensemble?.voters === 1 ? null : settings.ensemble;
  const canary = { ...settings, preset: 'fixed', mutations: [CANARY_MUTATION], without: [], properties: [], ensemble };
  return { settings: canary, first: 1, last: CANARY_RUNS };
}

export function canaryResult({ totals, find }: ChunkReport): CanaryResult {
  return { mutation: CANARY_MUTATION, found: find !== null, runs: totals.runs };
}
