/** `zablab hunt --merge`: merges the folders of several hunts, such as shards of one hunt, into one report. */

import { hashString } from '../../base/hash.ts';
import { makeTable, type Table } from '../../base/table.ts';
import { InputError } from '../../scenario/input-error.ts';
import { sumEffectCounts } from '../../search/effect/effect.ts';
import { mergeAbortedRunGroups } from '../../search/hunt/aborted-runs.ts';
import { bugKey, isPassedDeparture, withDuplicateSeeds } from '../../search/hunt/hunt-state.ts';
import { DEFAULT_STRATEGY, findStrategy } from '../../search/strategies/strategy.ts';
import type { ExitCode } from '../io/exit-code.ts';
import { flagName } from '../io/run-options.ts';
import type { Terminal } from '../io/terminal.ts';
import type { SeedChunkJson, HuntJson } from './json.ts';
import type { HuntFlags } from './options.ts';
import { thisBuildFirst } from './other-builds.ts';
import { assertNoSavedHunt, openHuntFolder, readSavedHunt } from './output-directory.ts';
import { bestChangedRun } from './replays.ts';
import { sortChunksBySeed, reportHunt, type HuntTalliesJson } from './report.ts';
import { scriptKey } from './script-key.ts';

/**
 * Merges hunts of the same settings. A seed that occurs in several folders counts once. Throws InputError
 * if the hunts do not match.
 */
export function mergeHunts(folders: readonly string[], flags: HuntFlags, terminal: Terminal): ExitCode {
  rejectHuntOptions(flags);
  const read = folders.map((folder) => ({ folder, json: readSavedHunt(folder) }));
  const [first] = read;
  if (first === undefined) {
    throw new InputError({ file: '--merge', line: 0, column: 0 }, 'needs the directories of earlier hunts.');
  }

  for (const { folder, json } of read) {
    if (haveSameSettings(json, first.json)) continue;
    const [earlier, later] = first.json.strategy === DEFAULT_STRATEGY ? [json, first] : [first.json, { folder, json }];
    const advice =
      findStrategy(earlier.strategy) !== null && differsOnlyInStrategy(earlier, later.json)
        ? ` Repeat the hunt in ${later.folder} with --strategy ${earlier.strategy}.`
        : '';
    throw new InputError(
      { file: folder, line: 0, column: 0 },
      `can't merge hunts with different settings. This one used ${describeHuntSettings(json)}, but ${first.folder} used ${describeHuntSettings(first.json)}.${advice}`,
    );
  }

  if (flags.out !== undefined) assertNoSavedHunt(flags.out, () => false);
  const out = flags.out === undefined ? null : openHuntFolder(flags.out, terminal);
  const merged = mergeReports(
    first.json,
    read.map(({ json }) => json),
  );

  out?.write(merged);
  return reportHunt(merged, flags, terminal);
}

/** Rejects options that describe a hunt: the folders determine those, so the options would be ignored. */
function rejectHuntOptions({
  merge: _merge,
  out: _out,
  junit: _junit,
  json: _json,
  level: _level,
  quiet: _quiet,
  shrink,
  ...others
}: HuntFlags): void {
  const [other] = [...Object.keys(others), ...(shrink === false ? ['no-shrink'] : [])];
  if (other !== undefined) {
    throw new InputError(
      { file: '--merge', line: 0, column: 0 },
      `can't be combined with ${flagName(other)}. It only works with --out, --junit, --json, --quiet, and --level.`,
    );
  }
}

/** Whether both hunts search for the same thing, so that they can be merged. Their builds may differ. */
export function haveSameSettings(one: HuntJson, other: HuntJson): boolean {
  return describeHuntSettings(one) === describeHuntSettings(other);
}

function differsOnlyInStrategy(one: HuntJson, other: HuntJson): boolean {
  return haveSameSettings(one, { ...other, strategy: one.strategy });
}

export function describeHuntSettings({ preset, mutations, strategy, properties, given, script }: HuntJson): string {
  const start =
    script === undefined ? 'random ensembles' : `a script with the checksum ${hashString(scriptKey(script)) >>> 0}`;
  const ensemble = given === null ? start : `the ensemble ${JSON.stringify(given)}`;
  return `${[`preset ${preset}`, ...mutations, ...properties].join(' + ')}, strategy ${strategy}, ${ensemble}`;
}

function mergeReports(first: HuntJson, hunts: readonly HuntJson[]): HuntJson {
  const {
    effects: _effects,
    against: _against,
    changedRun: _run,
    changedRunFailure: _failure,
    fileHashes: _hashes,
    ...head
  } = first;
  const chunks = sortChunksBySeed(selectDisjointChunks(thisBuildFirst(hunts.flatMap((hunt) => hunt.chunks))));
  const found = new Map<string, HuntJson['found'][number]>();
  for (const each of thisBuildFirst(hunts.flatMap((hunt) => hunt.found))) {
    found.set(bugKey(each), withDuplicateSeeds(found.get(bugKey(each)) ?? each, [each.seed, ...each.moreSeeds]));
  }

  const states = new Set(hunts.flatMap((hunt) => hunt.states ?? []));
  const situations = new Set(hunts.flatMap((hunt) => hunt.situations ?? []));
  const sum = (what: 'runs' | 'events' | 'wallMs' | 'undecided'): number =>
    chunks.reduce((total, chunk) => total + chunk[what], 0);
  const seeds = combinedSeedRange(hunts);
  const hasEndedEarly = found.values().some((each) => !isPassedDeparture(each));
  const besidesSearchMs = hunts.reduce(
    (total, { wallMs, wallMsTotal }) => total + Math.max(0, wallMsTotal - wallMs),
    0,
  );

  return {
    ...head,
    checksSpecification: hunts.every(({ checksSpecification }) => checksSpecification),
    checksTimeouts: hunts.every(({ checksTimeouts }) => checksTimeouts),
    checksLeases: hunts.every(({ checksLeases }) => checksLeases),
    checksPremises: hunts.every(({ checksPremises }) => checksPremises),
    failsSteps: hunts.every(({ failsSteps }) => failsSteps),
    disturbsFirstStart: hunts.every(({ disturbsFirstStart }) => disturbsFirstStart),
    seeds,
    found: [...found.values()],
    runs: sum('runs'),
    events: sum('events'),
    wallMs: sum('wallMs'),
    wallMsTotal: sum('wallMs') + besidesSearchMs,
    undecided: sum('undecided'),
    coverage: states.size,
    ...sumOfTallies(chunks),
    ...sumEffectCounts(chunks),
    ...(found.size === 0 && bestChangedRun(hunts)),
    canary: hunts.find(({ canary }) => !canary.found)?.canary ?? head.canary,
    complete:
      hunts.every(({ complete }) => complete) &&
      (seeds === null || hasEndedEarly || sum('runs') === seeds.last - seeds.first + 1),
    notRun: hunts.flatMap(({ notRun }) => notRun),
    aborted: mergeAbortedRunGroups(hunts.flatMap(({ aborted }) => aborted)),
    chunks,
    states: [...states],
    ...(situations.size === 0 ? {} : { situations: [...situations] }),
  };
}

/** Returns the range from the lowest to the highest requested seed; null if one of the hunts had no last seed. */
function combinedSeedRange(hunts: readonly HuntJson[]): HuntJson['seeds'] {
  const ranges = hunts.flatMap(({ seeds }) => seeds ?? []);
  if (ranges.length < hunts.length) return null;
  return { first: Math.min(...ranges.map(({ first }) => first)), last: Math.max(...ranges.map(({ last }) => last)) };
}

interface ChunkSelection {
  readonly seeds: number;
  readonly end: { readonly chunk: SeedChunkJson; readonly before: ChunkSelection } | null;
}

const EMPTY_SELECTION: ChunkSelection = { seeds: 0, end: null };

/**
 * Selects chunks without a common seed that cover as many seeds as possible. Dynamic programming: for each chunk, the
 * best selection with or without it.
 */
function selectDisjointChunks(all: readonly SeedChunkJson[]): SeedChunkJson[] {
  const chunks = all.toSorted((a, b) => a.last - b.last || a.first - b.first);
  const best = [EMPTY_SELECTION];
  for (const [i, chunk] of chunks.entries()) {
    let n = i;
    while (n > 0 && (chunks[n - 1]?.last ?? 0) >= chunk.first) n--;
    const without = best[i] ?? EMPTY_SELECTION;
    const before = best[n] ?? EMPTY_SELECTION;
    const seeds = before.seeds + chunk.last - chunk.first + 1;
    best.push(seeds > without.seeds ? { seeds, end: { chunk, before } } : without);
  }

  const chosen: SeedChunkJson[] = [];
  for (let end = best.at(-1)?.end ?? null; end !== null; end = end.before.end) chosen.push(end.chunk);
  return chosen;
}

/** Adds up the tallies. Their names come from files, so the sums are built in a table that is safe for any name. */
function sumOfTallies(chunks: readonly SeedChunkJson[]): HuntTalliesJson {
  const sum = (what: keyof HuntTalliesJson): Record<string, number> => {
    const total: Table<number> = makeTable();
    for (const chunk of chunks) {
      for (const [name, n] of Object.entries(chunk[what])) total.set(name, (total.get(name) ?? 0) + n);
    }
    return Object.fromEntries(total);
  };
  return {
    faults: sum('faults'),
    syncs: sum('syncs'),
    excuses: sum('excuses'),
    exercised: sum('exercised'),
    unknown: sum('unknown'),
    rareStates: sum('rareStates'),
  };
}
