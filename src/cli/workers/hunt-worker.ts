/** Worker thread of a hunt. It runs one chunk of seeds at a time, or minimizes one counterexample. */

import { parentPort, workerData } from 'node:worker_threads';
import { loadPrograms } from '../../library/sandbox/load-programs.ts';
import { guardHeap } from '../run/heap-guard.ts';
import { loadCustomMutations } from './custom-mutations.ts';
import { runHuntChunk, type HuntTask } from './hunt-chunk.ts';
import { runRefineTask, type RefineTask } from './refine-task.ts';

guardHeap();
for (const file of workerData as readonly string[]) await loadCustomMutations(file);

const opened = new Set<string>();

async function runTask(task: HuntTask | RefineTask): Promise<void> {
  const { code } = task;
  if (code !== null && !opened.has(code)) {
    await (await import('../../lab/sandbox/embedded-code.ts')).loadEmbeddedCode(code, 'scenario');
  }

  if (code !== null) opened.add(code);
  await loadPrograms(task.settings.script ?? '');

  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- between threads there are no origins
  parentPort?.postMessage('shared' in task ? await runRefineTask(task) : runHuntChunk(task));
}

parentPort?.on('message', (task: HuntTask | RefineTask) => void runTask(task));
