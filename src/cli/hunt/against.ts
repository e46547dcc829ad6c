/** `zablab hunt --against`: repeats each chunk on the hunt threads of another checkout, and counts the runs that differ. */

import { execFile } from 'node:child_process';
import { resolve } from 'node:path';
import { promisify } from 'node:util';
import { z } from 'zod';
import { assert } from '../../base/assert.ts';
import { escapeControlChars } from '../../base/text.ts';
import { InputError } from '../../scenario/input-error.ts';
import { compareTrace, sumEditEffects } from '../../search/effect/effect.ts';
import { hasFailingWalks, type HuntSettings } from '../../search/hunt/campaign.ts';
import type { ChunkReport } from '../../search/hunt/chunk.ts';
import type { StrategyName } from '../../search/strategies/strategy.ts';
import { againstError, findLauncher } from '../explain/against/other-build.ts';
import type { HuntTask } from '../workers/hunt-chunk.ts';
import { openThreadPool } from '../workers/pool.ts';
import { startHuntWorker } from '../workers/start-hunt-worker.ts';
import type { HuntOptions } from './options.ts';

export interface OtherCheckout {
  /** Returns the report of a task that asked for hashes, with the comparison in their place. */
  readonly compare: (task: HuntTask, report: ChunkReport) => Promise<ChunkReport>;
  readonly close: () => Promise<void>;
}

/** The strategies that came after `--against`. */
const NEWER_STRATEGIES: readonly StrategyName[] = ['thorough', 'lasting', 'walks'];

/** The default of the builds that lack those. */
export const OLDER_DEFAULT = 'varied' satisfies StrategyName;

/** The other checkout could repeat the hunt with OLDER_DEFAULT. */
export class MissingStrategyError extends InputError {}

type SkippedWalks = Pick<HuntSettings, 'skipsWalks' | 'skipsFailingSteps'>;

/**
 * The other checkout has the strategy, but from before it took some of its walks. Those would pass for the edit's
 * effect.
 */
export class MissingWalksError extends Error {
  readonly skips: SkippedWalks;

  constructor(walks: string, skips: SkippedWalks) {
    super(`The other checkout doesn't take ${walks}`);
    this.skips = skips;
  }
}

const hashedReport = z.looseObject({ hashes: z.array(z.string()).min(1) });

/** Throws InputError if that checkout can't run this hunt. */
export async function openOtherCheckout(
  folder: string,
  { settings, jobs }: HuntOptions,
  code: string | null,
): Promise<OtherCheckout> {
  const refusal = (why: string): InputError =>
    againstError(`The build in "${folder}" can't repeat this hunt's runs. ${why}`);
  const refuse = (error: unknown): never => {
    throw refusal(
      escapeControlChars((error instanceof Error ? error.message : String(error)).trim().replace(/\s*\n\s*/g, ' ')),
    );
  };

  // Any command brings a checkout's bundle up to date.
  await promisify(execFile)(process.execPath, [findLauncher(folder), '--version']).catch(refuse);
  const pool = openThreadPool<HuntTask, object>(jobs, () =>
    startHuntWorker(resolve(folder, 'dist', 'cli', 'hunt-worker.js')),
  );

  const hashRuns = async (task: HuntTask): Promise<string[]> => {
    const hashes: string[] = [];
    // A chunk ends early at a counterexample.
    while (task.first + hashes.length <= task.last) {
      const { data } = hashedReport.safeParse(
        await pool.run({ ...task, first: task.first + hashes.length }).catch(refuse),
      );
      if (data === undefined) {
        throw refusal('Its version is too old. Use the commit that you edited: git worktree add ../before HEAD');
      }
      hashes.push(...data.hashes);
    }
    return hashes;
  };

  // A strategy that a build doesn't know crashes every run, which would pass for the edit's effect.
  const crashes = async (strategy: StrategyName): Promise<boolean> => {
    const [hash] = await hashRuns({ settings: { ...settings, strategy }, code, first: 1, last: 1, wantsHashes: true });
    return hash === 'crash';
  };

  try {
    if (
      (await crashes(settings.strategy)) &&
      NEWER_STRATEGIES.includes(settings.strategy) &&
      !(await crashes(OLDER_DEFAULT))
    ) {
      const { place, what } = refusal(
        `It doesn't have the strategy ${settings.strategy}. Use --strategy ${OLDER_DEFAULT}, or the commit that you edited.`,
      );
      throw new MissingStrategyError(place, what);
    }

    const addsWalks = settings.strategy === 'thorough' && settings.skipsWalks !== true;
    if (addsWalks && (await crashes('walks')) && !(await crashes(settings.strategy))) {
      throw new MissingWalksError('walks', { skipsWalks: true });
    }
    if (hasFailingWalks(settings) && !(await failsSteps(hashRuns))) {
      throw new MissingWalksError('walks that make a step fail', { skipsFailingSteps: true });
    }
  } catch (error) {
    await pool.close();
    throw error;
  }

  const compare: OtherCheckout['compare'] = async (task, { hashes, ...report }) => {
    assert(hashes !== undefined, 'a chunk reports the hashes that its task asks for');
    const theirs = await hashRuns({ ...task, last: report.last });
    const against = sumEditEffects(hashes.map((hash, i) => compareTrace(report.first + i, hash !== theirs[i])));
    return { ...report, totals: { ...report.totals, against } };
  };

  return { compare, close: pool.close };
}

/** A build that lacks those walks also ignores the setting that leaves them out. */
async function failsSteps(hashRuns: (task: HuntTask) => Promise<string[]>): Promise<boolean> {
  const hashWalks = async (skipsFailingSteps: boolean): Promise<string> => {
    const settings: HuntSettings = {
      preset: 'fixed',
      mutations: [],
      without: [],
      strategy: 'walks',
      properties: ['I-LEAD'],
      ensemble: null,
    };
    const hashes = await hashRuns({
      settings: { ...settings, skipsFailingSteps },
      code: null,
      first: 1,
      last: 1,
      wantsHashes: true,
    });
    return hashes.join();
  };
  return (await hashWalks(true)) !== (await hashWalks(false));
}
