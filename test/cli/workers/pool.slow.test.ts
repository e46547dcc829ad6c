// Worker threads of the built command. The setup of the tests has built it.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';
import type { HuntTask } from '../../../src/cli/workers/hunt-chunk.ts';
import { makeSharedCell, openWorkerPool, type WorkerPool } from '../../../src/cli/workers/pool.ts';
import { NODE_CHUNK_HOST } from '../../../src/cli/workers/watchdog.ts';
import { runChunk, type ChunkReport } from '../../../src/search/hunt/chunk.ts';
import { SEEDS_PER_CHUNK } from '../../../src/search/hunt/hunt-state.ts';
import { scenarioWith } from '../../programs/run-program.ts';
import { newFolder } from '../../support/folder.ts';
import { runNode } from '../../support/node-process.ts';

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

test(
  'the pool replaces a worker that dies mid-chunk, and matches single-threaded results',
  { tags: ['release'] },
  async () => {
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
  },
);

test('the pool gives up on a chunk that crashes every worker', { tags: ['release'] }, async () => {
  const pool = openWorkerPool(2, () => new Worker(DYING, { eval: true, workerData: [] }), work);
  await expect(pool.run({ settings, first: 1, last: 1, code: null })).rejects.toThrow('exited with code 1');
  await pool.close();
});

test('a chunk in a thread stops when the command says so', async () => {
  const isStopped = makeSharedCell();
  const pool = openWorkerPool(2, () => new Worker(script, { workerData: [] }), work);
  const running = pool.run({ settings: { ...settings, mutations: [] }, first: 1, last: 50, code: null, isStopped });
  Atomics.store(isStopped, 0, 1);

  expect(await running).toMatchObject({ first: 1, last: 1 });
  await pool.close();
});

test("a hunt's budget ends a chunk that would take many times as long", { tags: ['release'] }, () => {
  // Each seed takes a fraction of a second, so a whole chunk would far outlast the budget.
  const source =
    'export async function app(zk) { for (;;) await zk.sleep(20).then(() => zk.set("/", "")).catch(() => {}); }';
  const file = join(newFolder(), 'busy.yaml');
  writeFileSync(file, scenarioWith(source));

  const { stdout } = runNode(['src/cli/zablab.mjs', 'hunt', file, '--budget', '1ms', '--jobs', '1', '--json']);
  expect(JSON.parse(stdout).runs).toBeLessThan(SEEDS_PER_CHUNK);
});
