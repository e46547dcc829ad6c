// Worker threads of the built command. The setup of the tests has built it.

import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';
import type { HuntTask } from '../../../src/cli/workers/hunt-chunk.ts';
import { openWorkerPool, type WorkerPool } from '../../../src/cli/workers/pool.ts';
import { NODE_CHUNK_HOST } from '../../../src/cli/workers/watchdog.ts';
import { runChunk, type ChunkReport } from '../../../src/search/hunt/chunk.ts';

const script = pathToFileURL('dist/cli/hunt-worker.js');
const settings = {
  preset: 'fixed',
  mutations: ['ZOOKEEPER-2845'],
  without: [],
  strategy: 'mixed',
  properties: [],
  ensemble: null,
} as const;
const tasks: readonly HuntTask[] = [10, 13, 16].map((first) => ({ settings, first, last: first + 2, code: null }));

/** A worker that exits after running its chunk but before reporting it. */
const DYING = `require('node:worker_threads').parentPort.postMessage = () => process.exit(1); import('${script.href}');`;

const work = (task: HuntTask): ChunkReport => runChunk(task, NODE_CHUNK_HOST);

async function reportsOf(pool: WorkerPool<HuntTask, ChunkReport>): Promise<ChunkReport[]> {
  const reports = await Promise.all(tasks.map((task) => pool.run(task)));
  await pool.close();
  return reports.map((report) => ({ ...report, wallMs: 0 }));
}

test('the pool replaces a worker that dies mid-chunk, and matches single-threaded results', async () => {
  let started = 0;
  const pool = openWorkerPool(
    2,
    () =>
      ++started === 1 ? new Worker(DYING, { eval: true, workerData: [] }) : new Worker(script, { workerData: [] }),
    work,
  );

  const reports = await reportsOf(pool);
  expect(started).toBe(3);
  expect(reports.some(({ find }) => find !== null)).toBe(true);
  expect(reports).toEqual(await reportsOf(openWorkerPool(1, () => new Worker(script, { workerData: [] }), work)));
});

test('the pool gives up on a chunk that crashes every worker', async () => {
  const pool = openWorkerPool(2, () => new Worker(DYING, { eval: true, workerData: [] }), work);
  await expect(pool.run({ settings, first: 1, last: 1, code: null })).rejects.toThrow('exited with code 1');
  await pool.close();
});
