/**
 * `zablab hunt --against`: repeats each chunk without the user's change, and counts the runs that differ, and those
 * that only the original fails.
 */

import { execFile } from 'node:child_process';
import { resolve } from 'node:path';
import { promisify } from 'node:util';
import { z } from 'zod';
import { assert } from '../../base/assert.ts';
import { compareTrace, sumEditEffects } from '../../search/effect/effect.ts';
import type { ChunkReport } from '../../search/hunt/chunk.ts';
import { againstError, oneLine, prepareOtherBuild } from '../explain/against/other-build.ts';
import { listOriginalBugs, ORIGINAL } from '../io/original.ts';
import type { Terminal } from '../io/terminal.ts';
import type { HuntTask } from '../workers/hunt-chunk.ts';
import { openThreadPool } from '../workers/pool.ts';
import { startHuntWorker } from '../workers/start-hunt-worker.ts';
import { openHuntRunner, type Original } from './chunks.ts';
import type { HuntOptions } from './options.ts';

interface OriginalThreads {
  readonly run: (task: HuntTask) => Promise<unknown>;
  readonly close: () => Promise<void>;
}

interface OriginalRun {
  readonly hash: string;
  readonly isViolated: boolean;
}

const hashedReport = z.looseObject({
  hashes: z.array(z.string()).min(1),
  find: z.looseObject({ seed: z.number() }).nullable(),
});

/** Throws InputError if the original can't run this hunt. */
export async function openOriginal(
  against: string,
  options: HuntOptions,
  code: string | null,
  terminal: Terminal,
): Promise<Original> {
  const { settings } = options;
  const threads = against === ORIGINAL ? await openOwnThreads(options, terminal) : await openCheckout(against, options);
  const refuse = (why: unknown): never => {
    const name = against === ORIGINAL ? 'The original servers' : `The build in "${against}"`;
    throw againstError(`${name} can't repeat this hunt's runs. ${oneLine(why)}`);
  };

  const repeatRuns = async (task: HuntTask): Promise<OriginalRun[]> => {
    const runs: OriginalRun[] = [];
    // A chunk ends early at a counterexample.
    while (task.first + runs.length <= task.last) {
      const first = task.first + runs.length;
      const { data } = hashedReport.safeParse(await threads.run({ ...task, first }).catch(refuse));
      const { hashes, find } = data ?? refuse('It reports no trace hashes.');
      runs.push(...hashes.map((hash, i) => ({ hash, isViolated: find?.seed === first + i })));
    }
    return runs;
  };

  // One trial run makes a refusal an input error, instead of a failure of every chunk.
  try {
    await repeatRuns({ settings, code, first: 1, last: 1, wantsHashes: true });
  } catch (error) {
    await threads.close();
    throw error;
  }

  const compare: Original['compare'] = async (task, { hashes, ...report }) => {
    assert(hashes !== undefined, 'a chunk reports the hashes that its task asks for');
    const theirs = await repeatRuns({ ...task, last: report.last });
    const against = sumEditEffects(
      hashes.map((hash, i) => {
        const seed = report.first + i;
        const isFixed = theirs[i]?.isViolated === true && hasPassed(report, seed);
        return { ...compareTrace(seed, hash !== theirs[i]?.hash), fixed: compareTrace(seed, isFixed) };
      }),
    );
    return { ...report, totals: { ...report.totals, against } };
  };

  return { compare, close: threads.close };
}

function hasPassed({ find, aborted }: ChunkReport, seed: number): boolean {
  return find?.seed !== seed && aborted.every((run) => run.seed !== seed);
}

async function openCheckout(folder: string, { jobs, settings }: HuntOptions): Promise<OriginalThreads> {
  const launcher = await prepareOtherBuild(folder);

  // A checkout's threads would take an unknown strategy for a crash of each run. Its help lists the ones that it has.
  const { stdout } = await promisify(execFile)(process.execPath, [launcher, 'hunt', '--help']);
  if (!stdout.split(/\W+/).includes(settings.strategy)) {
    throw againstError(
      `The build in "${folder}" doesn't have this hunt's strategy, ${settings.strategy}. Use the commit that you edited: git worktree add ../before HEAD`,
    );
  }

  return openThreadPool<HuntTask, object>(jobs, () =>
    startHuntWorker(resolve(folder, 'dist', 'cli', 'hunt-worker.js')),
  );
}

async function openOwnThreads(options: HuntOptions, terminal: Terminal): Promise<OriginalThreads> {
  const mutations = listOriginalBugs(options.settings.mutations);
  const runner = await openHuntRunner({ ...options, queue: null }, terminal);
  return {
    run: (task) => runner.run({ ...task, settings: { ...task.settings, mutations } }),
    close: () => runner.close(),
  };
}
