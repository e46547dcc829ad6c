/** Worker thread of `zablab lab grade`. It grades one submission at a time. */

import { parentPort, workerData } from 'node:worker_threads';
import { LOG_LAB } from '../../lab/replicated-log/log-lab.ts';
import { gradeInSandbox, type LabTask } from '../../lab/sandbox/grade-task.ts';
import type { GraderSharedState, GraderMessage } from './graders.ts';
import { gradeLogLab } from './log-grader.ts';

const { calls, workspace } = workerData as GraderSharedState;
// oxlint-disable-next-line unicorn/require-post-message-target-origin -- between threads there are no origins
const report = (each: GraderMessage): void => parentPort?.postMessage(each);

async function grade(task: LabTask): Promise<void> {
  const onRuns = (runs: number): boolean => {
    report({ runs });
    return true;
  };
  if (task.lab === LOG_LAB.id) report(await gradeLogLab(task, onRuns, workspace));
  else report({ grade: await gradeInSandbox(task, onRuns, () => Atomics.add(calls, 0, 1)) });
}

parentPort?.on('message', (task: LabTask) => void grade(task));
