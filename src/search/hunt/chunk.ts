/** A chunk is a range of seeds that one worker runs and reports on. Its result is the same on every computer. */

import { InputError } from '../../scenario/input-error.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { runsPrograms } from '../../scenario/programs/client-programs.ts';
import { HeapFullError } from '../../simulation/run-guard.ts';
import { makeEffectCounter } from '../effect/effect-counter.ts';
import type { BugEffect } from '../effect/effect.ts';
import { runHashText } from '../effect/run-hash.ts';
import { minimizeBlame } from './blame.ts';
import {
  addEffectCounts,
  addRunToTotals,
  listWalkKinds,
  makeHuntTotals,
  makeSeedRunner,
  type Counterexample,
  type HuntSettings,
  type FinishedRun,
  type HuntTotals,
} from './campaign.ts';

export interface ChunkTask {
  readonly settings: HuntSettings;
  readonly first: number;
  readonly last: number;
  /** Asks for `hashes`. `hunt --against` sends such tasks to other checkouts, so both fields must keep their names. */
  readonly wantsHashes?: boolean;
}

/** A run that didn't finish, because the simulated code threw an exception or never returned from a step. */
export interface AbortedRun {
  readonly seed: number;
  readonly kind: 'crash' | 'hang';
  /** The exception of a crash. For a hang, it names the user's rule that didn't return, or is empty. */
  readonly message: string;
  /** Set if the error is in the user's code or scenario. 0 if its line is unknown. */
  readonly line?: number | undefined;
}

/** What a host throws for work that it had to stop. */
export class HangError extends Error {}

export interface ChunkReport {
  readonly settings: HuntSettings;
  readonly first: number;
  /** Last seed that was run. A chunk stops at its first counterexample or hang, or when its host says so. */
  readonly last: number;
  readonly wallMs: number;
  readonly totals: HuntTotals;
  readonly find: Counterexample | null;
  readonly aborted: readonly AbortedRun[];
  /** Each run's hash, or how it was aborted. */
  readonly hashes?: readonly string[];
}

/** What a chunk needs from the platform that runs it. */
export interface ChunkHost {
  /** Returns the time in milliseconds. It affects only `wallMs`. */
  readonly now: () => number;
  /** Calls `run`, and throws a HangError if it hangs. `expectedMs` announces long work. */
  readonly supervise: <T>(run: () => T, seed: number, expectedMs?: number) => T;
  /** Asked between seeds and walks. The first seed always finishes, and a later one that's cut short doesn't count. */
  readonly shouldStop?: () => boolean;
  readonly onRun?: (ran: FinishedRun, effects: readonly BugEffect[]) => void;
}

export function runChunk(
  { settings, first, last, wantsHashes = false }: ChunkTask,
  { now, supervise, shouldStop = () => false, onRun }: ChunkHost,
): ChunkReport {
  const start = now();
  const isLong = (seed: number): boolean => settings.script !== undefined || listWalkKinds(settings, seed).length > 0;
  const hasPrograms =
    settings.script !== undefined && runsPrograms(parseScenario(settings.script, 'scenario').document);
  const longMs = hasPrograms ? APPLICATION_SEED_MS : LONG_RUN_MS;
  const attempt = (run: () => FinishedRun, seed: number): FinishedRun | AbortedRun =>
    runCatchingCrash(seed, () => supervise(run, seed, isLong(seed) ? longMs : undefined));
  const { recorder, count } = makeEffectCounter(settings, wantsHashes, (run, seed) => 'result' in attempt(run, seed));

  const hashes: string[] = [];
  const totals = makeHuntTotals();
  const aborted: AbortedRun[] = [];
  let done = first - 1;
  let find: Counterexample | null = null;
  let isStopped = false;
  const checkStop = (): boolean => (isStopped ||= done >= first && shouldStop());
  const runSeed = makeSeedRunner(settings, recorder, checkStop);

  // A hang takes seconds to detect, so the caller gets to check its budget after each one.
  while (done < last && find === null && aborted.at(-1)?.kind !== 'hang' && !checkStop()) {
    const seed = done + 1;
    const ran = attempt(() => runSeed(seed), seed);
    if (isStopped) break;

    done = seed;
    hashes.push('kind' in ran ? ran.kind : runHashText(recorder.record.hash));
    if ('kind' in ran) {
      totals.runs += 1;
      aborted.push(ran);
      continue;
    }

    addRunToTotals(totals, ran);
    const effects = count(ran);
    addEffectCounts(totals, { effects });
    onRun?.(ran, effects);
    find = ran.find && withMinimalBlame(ran.find, supervise);
  }

  return { settings, first, last: done, wallMs: now() - start, totals, find, aborted, ...(wantsHashes && { hashes }) };
}

const LONG_RUN_MS = 15_000;
/** It may have a batch of walks, which would start over after a timeout. */
const APPLICATION_SEED_MS = 120_000;
const MINIMIZING_MS = 120_000;

/** Returns the counterexample unchanged if a smaller script crashes or hangs. */
function withMinimalBlame(find: Counterexample, supervise: ChunkHost['supervise']): Counterexample {
  if (find.mutations.length < 2) return find;
  const minimized = runCatchingCrash(find.seed, (seed) => supervise(() => minimizeBlame(find), seed, MINIMIZING_MS));
  return 'message' in minimized ? find : minimized;
}

/** Runs a seed, and returns an exception as the result of that run. */
export function runCatchingCrash<T>(seed: number, run: (seed: number) => T): T | AbortedRun {
  try {
    return run(seed);
  } catch (error) {
    if (error instanceof HeapFullError) throw error;
    if (error instanceof HangError) return { seed, kind: 'hang', message: error.message };
    if (error instanceof InputError) return { seed, kind: 'crash', message: error.message, line: error.place.line };
    return { seed, kind: 'crash', message: String(error) };
  }
}
