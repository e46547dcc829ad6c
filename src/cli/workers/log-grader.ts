/** Grades lab 7. The student's program may be in any language, and runs as a process of its own. */

import { extname } from 'node:path';
import { setImmediate as pause } from 'node:timers/promises';
import { assert } from '../../base/assert.ts';
import type { Grade } from '../../lab/grade.ts';
import { isProgramLab, type ProgramLab } from '../../lab/lab.ts';
import { checkProgram, type ProgramVerdict } from '../../lab/replicated-log/check-program.ts';
import { totalLogLabGrade, gradeLogSteps, unrunnableGrade } from '../../lab/replicated-log/log-lab.ts';
import { labOfTask, type LabTask } from '../../lab/sandbox/grade-task.ts';
import { InputError } from '../../scenario/input-error.ts';
import { RESPONSE_TIMEOUT_MS } from './student-channel.ts';
import { MissingToolError } from './student-command.ts';
import { openProcessPool, type StudentCommand } from './student-process.ts';
import { prepareLaunch } from './student-sandbox.ts';
import { clearWorkspace, makeWorkspace, openEmptyFolder } from './student-workspace.ts';
import { testSandbox, testWrapperCommand } from './student-wrapper.ts';

export type LogGradeResult = { readonly grade: Grade } | { readonly notJudged: string };

export async function gradeLogLab(
  task: LabTask,
  onRuns: (runs: number) => void,
  workspace = makeWorkspace(),
): Promise<LogGradeResult> {
  const lab = labOfTask(task);
  assert(isProgramLab(lab), 'the task is for lab 7');
  const command = { around: task.around ?? '', workspace, patienceMs: RESPONSE_TIMEOUT_MS };
  openEmptyFolder(workspace);
  try {
    const argv = prepareLaunch(task, workspace.folder);
    const verdict = await runLabChecks({ ...command, argv }, lab, task, onRuns);

    // A broken wrapper looks like a program that exits or prints garbage.
    const isWrapped = task.sandbox !== undefined || command.around !== '';
    const isSuspect = isWrapped && verdict.failed.some((each) => each?.violation?.rule === 'I/O protocol');
    const failure = isSuspect ? testWrapperCommand(task.file, command, task.sandbox) : null;
    if (failure !== null) return { notJudged: failure };

    const late = verdict.failed.find((each) => each?.violation?.rule === 'response time limit') ?? null;
    if (late !== null) {
      return { notJudged: `in step ${late.plan.step}, seed ${late.plan.seed}: ${late.violation?.text}` };
    }

    return {
      grade: totalLogLabGrade(gradeLogSteps(verdict, { [`log${extname(task.file)}`]: task.source, ...task.helpers })),
    };
  } catch (error) {
    if (error instanceof MissingToolError) return { notJudged: error.message };
    if (!(error instanceof InputError)) throw error;

    // A broken sandbox looks like a program that doesn't compile.
    const failure = task.sandbox === 'strict' ? testSandbox(task.file, task.sandbox) : null;
    return failure === null ? { grade: unrunnableGrade(lab, error.message) } : { notJudged: failure };
  } finally {
    clearWorkspace(workspace);
  }
}

async function runLabChecks(
  command: StudentCommand,
  lab: ProgramLab,
  { seed, seeds, rerun }: LabTask,
  onRuns: (runs: number) => void,
): Promise<ProgramVerdict> {
  const used = openProcessPool(command, false);
  const fresh = openProcessPool(command, true);
  try {
    const programCheck = checkProgram({ used, fresh }, lab, seed, seeds, rerun);
    for (;;) {
      const next = programCheck.next();
      if (next.done === true) return next.value;
      onRuns(next.value);
      await pause(); // lets Node handle the exit of processes
    }
  } finally {
    used.close();
    fresh.close();
  }
}
