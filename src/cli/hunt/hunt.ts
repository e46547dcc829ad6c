/**
 * `zablab hunt`: searches for invariant violations by running ranges of seeds on worker threads or a queue.
 *
 * Each counterexample is shrunk and written as a scenario. If a preset has several bugs, those already found are
 * switched off, so that the hunt can find the next one.
 */

import { pluralize } from '../../base/english.ts';
import { InputError } from '../../scenario/input-error.ts';
import { hangsTooOften } from '../../search/hunt/aborted-runs.ts';
import { SEEDS_PER_CHUNK, areAllSeedsScheduled, makeHunt, type Hunt } from '../../search/hunt/hunt-state.ts';
import { findStrategy } from '../../search/strategies/strategy.ts';
import { carryCode } from '../io/carry-code.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { assertWritable } from '../io/output.ts';
import type { Terminal } from '../io/terminal.ts';
import { openOriginal } from './against.ts';
import { openHuntRunner, runCanary, runChunks, type Original } from './chunks.ts';
import type { HuntJson } from './json.ts';
import { mergeHunts } from './merge.ts';
import { describeCounterexamples, describeRefinements, planRefinements, refineCounterexamples } from './minimize.ts';
import { parseHuntOptions, requestedSeeds, type HuntFlags, type HuntOptions } from './options.ts';
import { firstBuildOf, isFromThisBuild, runningBuildId } from './other-builds.ts';
import { assertNoSavedHunt, openHuntFolder, readSavedHuntIfValid, type HuntFolder } from './output-directory.ts';
import { bestChangedRun, findChangedRun, replayCounterexamples, type ChangedRunJson } from './replays.ts';
import { buildHuntJson, reportHunt } from './report.ts';
import type { HuntRequest } from './request.ts';
import { canResume, hasUnknownStrategy, resumeHunt } from './resume.ts';
import { sweepCommand } from './sweep.ts';
import { readHuntTarget } from './target.ts';
import { hasFailures } from './verdict.ts';

export async function huntCommand(named: string | undefined, flags: HuntFlags, terminal: Terminal): Promise<ExitCode> {
  if (flags.merge !== undefined && named !== undefined) {
    throw new InputError(
      { file: '--merge', line: 0, column: 0 },
      `can't be combined with a scenario (${named}). Pass only the directories of earlier hunts.`,
    );
  }

  if (flags.merge !== undefined) return mergeHunts(flags.merge, flags, terminal);
  if (flags.sweep === true) return sweepCommand({ ...flags, named }, terminal);

  // This comes first, because `--resume found` would otherwise read that directory as a scenario.
  if (flags.resume === true && flags.out === undefined) {
    throw new InputError(
      { file: '--resume', line: 0, column: 0 },
      'needs --out with the directory of the hunt to resume.',
    );
  }

  // This caches the ID now, because the user may rebuild while the hunt runs.
  runningBuildId();

  const saved = flags.resume === true && flags.out !== undefined ? readSavedHuntIfValid(flags.out) : null;
  const target = await readHuntTarget(named, flags, saved, terminal);
  const options = parseHuntOptions(inheritSeeds(flags, saved), target.base);
  if (flags.out !== undefined && flags.resume !== true) {
    assertNoSavedHunt(flags.out, (earlier) => shouldResume(options, flags, earlier));
  }

  const folder = flags.out === undefined ? null : openHuntFolder(flags.out, terminal);
  const earlier = folder?.earlier ?? null;
  if (flags.junit !== undefined) assertWritable({ flag: '--junit', path: flags.junit, format: OUTPUT_FORMATS.junit });
  if (target.warning !== undefined) terminal.err(`zablab: warning: ${target.warning}\n`);

  const resumed = inheritStrategy(options, flags, earlier);
  const { json, isInterrupted, unwritten } = await runWholeHunt(resumed, target.code, folder, terminal);
  const request = { ...flags, named: target.named, suggestsSweep: target.suggestsSweep };
  if (unwritten !== null) return reportAfterWriteError(json, request, unwritten, terminal);

  const code = reportHunt(json, request, terminal);
  return isInterrupted && !hasFailures(json) ? EXIT_CODE.interrupted : code;
}

/** A hunt that stopped partway through its seeds continues with them, unless the user names others. */
function inheritSeeds(flags: HuntFlags, saved: HuntJson | null): HuntFlags {
  if (saved === null || saved.seeds === null || saved.complete || requestedSeeds(flags) !== null) return flags;
  return { ...flags, seeds: `${saved.seeds.first}..${saved.seeds.last}` };
}

/** A resumed hunt keeps its strategy, which may have been the default of an earlier version. */
function inheritStrategy(options: HuntOptions, flags: HuntFlags, earlier: HuntJson | null): HuntOptions {
  const strategy = flags.strategy === undefined && earlier !== null ? findStrategy(earlier.strategy) : null;
  return strategy === null ? options : { ...options, settings: { ...options.settings, strategy } };
}

function shouldResume(options: HuntOptions, flags: HuntFlags, earlier: HuntJson): boolean {
  // Resuming would replace the results from before an edit.
  if (!earlier.chunks.every(isFromThisBuild)) return false;

  const hunt = makeHunt(inheritStrategy(options, flags, earlier));
  return canResume(earlier, buildHuntJson(hunt, earlier.canary, options.seeds, false));
}

/**
 * Prints the results, including the counterexamples that could not be written to the output directory. Then throws the
 * error.
 */
function reportAfterWriteError(
  json: HuntJson,
  { out: _out, ...flags }: HuntRequest,
  error: InputError,
  terminal: Terminal,
): never {
  reportHunt(json, flags, terminal);
  if (flags.json !== true) for (const { repro } of json.found) terminal.data(`---\n${repro}`);
  throw error;
}

interface HuntOutcome {
  readonly json: HuntJson;
  readonly isInterrupted: boolean;
  /** Error that prevented the final write to the folder, such as a full disk; null on success. */
  readonly unwritten: InputError | null;
}

/**
 * Runs the whole hunt. `code` is the text of the scenario that contains the code of its mutations; null if there is
 * none.
 */
async function runWholeHunt(
  options: HuntOptions,
  code: string | null,
  folder: HuntFolder | null,
  terminal: Terminal,
): Promise<HuntOutcome> {
  const hunt = makeHunt(options);
  if (hunt.nextSeed > options.last) {
    throw new InputError(
      { file: '--shard', line: 0, column: 0 },
      `this shard gets no seeds, because they are handed out in batches of ${SEEDS_PER_CHUNK}. Widen --seeds or use fewer shards.`,
    );
  }

  const openedAt = performance.now();
  const earlierMs = folder?.earlier?.wallMsTotal ?? 0;
  const firstBuild = folder?.earlier ? firstBuildOf(folder.earlier) : undefined;
  const runner = await openHuntRunner(options, terminal);
  const save = (json: HuntJson): InputError | null => {
    const unwritten = writeHunt(folder, json);
    if (unwritten === null) runner.forget();
    return unwritten;
  };

  let changed: ChangedRunJson = bestChangedRun([folder?.earlier ?? {}]);
  let original: Original | null = null;
  try {
    if (options.against !== null) original = await openOriginal(options.against, options, code, terminal);
    const work = { hunt, options, code, runner, original, save: () => void save(jsonOf(false)) };
    const canary = await runCanary(work, terminal);
    const jsonOf = (isOver: boolean): HuntJson => ({
      ...buildHuntJson(hunt, canary, options.seeds, isOver),
      ...(hunt.found.length === 0 && changed),
      ...(firstBuild !== runningBuildId() && { firstBuild }),
      wallMsTotal: Math.round(earlierMs + performance.now() - openedAt),
    });

    if (folder !== null && folder.earlier !== null) {
      resumeHunt(hunt, jsonOf(false), folder.earlier);
      const repeated = folder.earlier.runs - hunt.totals.runs;
      if (repeated > 0) {
        terminal.err(
          `Another build made ${pluralize(repeated, 'saved run')}, so this one starts over with their seeds.\n`,
        );
      }

      if (hasUnknownStrategy(folder.earlier)) {
        terminal.err(
          `This version doesn't have the saved hunt's strategy, so new seeds use ${options.settings.strategy}.\n`,
        );
      }
    }

    const startMs = Date.now();
    const savedRuns = folder?.earlier ? hunt.totals.runs : null;
    let isInterrupted = await runChunks(work, terminal);
    if (!isInterrupted && hunt.totals.runs === savedRuns) announceNothingNew(hunt, terminal);
    const orders = planRefinements(work, startMs);
    if (options.announces && orders.length > 0 && !isInterrupted) {
      terminal.err(`${describeRefinements(orders)}. Ctrl-C skips this and keeps the results.\n\n`);
    }

    isInterrupted = (await refineCounterexamples(orders, work, terminal)) || isInterrupted;
    describeCounterexamples(hunt);
    await replayCounterexamples(work);
    await carryCodeOf(hunt);
    changed = (await findChangedRun(work, terminal)) ?? changed;
    const json = jsonOf(
      !isInterrupted && ((options.seeds === null && !hangsTooOften(hunt.aborted)) || areAllSeedsScheduled(hunt)),
    );
    return { json, isInterrupted, unwritten: save(json) };
  } finally {
    await Promise.all([runner.close(), original?.close()]);
  }
}

async function carryCodeOf({ found }: Hunt): Promise<void> {
  for (const [i, each] of found.entries()) {
    const { text, ...code } = await carryCode(each.repro, each.mutations);
    found[i] = { ...each, repro: text, ...code };
  }
}

/** Otherwise the saved report would pass for a new one. */
function announceNothingNew(hunt: Hunt, terminal: Terminal): void {
  if (hunt.isOver) terminal.err('No new seeds ran, because the saved hunt ended with the results below.\n');
  else if (areAllSeedsScheduled(hunt)) {
    terminal.err(
      'No new seeds ran, because the saved hunt has tried all of these. To continue, raise --runs or widen --seeds.\n',
    );
  }
}

/**
 * Writes the folder. Returns the error instead of throwing it: a full disk may be temporary, and a later write can
 * succeed.
 */
function writeHunt(folder: HuntFolder | null, json: HuntJson): InputError | null {
  try {
    folder?.write(json);
    return null;
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}
