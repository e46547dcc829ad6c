/** `zablab hunt --against`: repeats each chunk on the hunt threads of another checkout, and counts the runs that differ. */

import { resolve } from 'node:path';
import { z } from 'zod';
import { assert } from '../../base/assert.ts';
import { compareTrace, sumEditEffects } from '../../search/effect/effect.ts';
import type { ChunkReport } from '../../search/hunt/chunk.ts';
import { againstError, oneLine, prepareOtherBuild } from '../explain/against/other-build.ts';
import type { HuntTask } from '../workers/hunt-chunk.ts';
import { openThreadPool } from '../workers/pool.ts';
import { startHuntWorker } from '../workers/start-hunt-worker.ts';
import type { HuntOptions } from './options.ts';

export interface OtherCheckout {
  /** Returns the report of a task that asked for hashes, with the comparison in their place. */
  readonly compare: (task: HuntTask, report: ChunkReport) => Promise<ChunkReport>;
  readonly close: () => Promise<void>;
}

const hashedReport = z.looseObject({ hashes: z.array(z.string()).min(1) });

/** Throws InputError if that checkout can't run this hunt. */
export async function openOtherCheckout(
  folder: string,
  { settings, jobs }: HuntOptions,
  code: string | null,
): Promise<OtherCheckout> {
  const refuse = (why: unknown): never => {
    throw againstError(`The build in "${folder}" can't repeat this hunt's runs. ${oneLine(why)}`);
  };

  await prepareOtherBuild(folder);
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
      hashes.push(...(data?.hashes ?? refuse('It reports no trace hashes.')));
    }
    return hashes;
  };

  // One trial run makes a refusal an input error, instead of a failure of every chunk.
  try {
    await hashRuns({ settings, code, first: 1, last: 1, wantsHashes: true });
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
