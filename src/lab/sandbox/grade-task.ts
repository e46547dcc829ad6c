/** Grades a submission in the sandbox. The task is plain data, so that it can be sent to a worker thread. */

import { assert } from '../../base/assert.ts';
import { loadPrograms } from '../../library/sandbox/load-programs.ts';
import { InputError } from '../../scenario/input-error.ts';
import { defineLab, type LabFiles } from '../directory/define.ts';
import { findPublicFailure, gradeSubmission, type Grade, type GradedItem, type GradeTask } from '../grade.ts';
import { isApplicationLab, isProgramLab, isSandboxedLab, type Lab, type ProgramLab } from '../lab.ts';
import { findLab } from '../labs.ts';
import type { LastFailure } from '../last-failure.ts';
import { checkProgram, type RerunFilter } from '../replicated-log/check-program.ts';
import { totalLogLabGrade, gradeLogSteps, unrunnableGrade } from '../replicated-log/log-lab.ts';
import { retryFailure } from '../retry.ts';
import { makeRunCache, type RunCache } from '../run-cache.ts';
import { openLogPrograms } from './log-programs.ts';
import { loadSandbox, type SandboxCallListener, type Sandbox } from './sandbox.ts';

export interface LabTask extends GradeTask {
  readonly lab: string;
  /** The files that define the lab. Without them, it's the built-in lab of that ID. */
  readonly definition?: LabFiles;
  /** Command that runs the student's program, such as that of a container; absent if the program is started directly. */
  readonly around?: string;
  /**
   * Set if the program runs in bubblewrap. `strict` is for other people's code: it also compiles there, and limits the
   * memory.
   */
  readonly sandbox?: 'basic' | 'strict' | undefined;
  /** The program's other source files by name. */
  readonly helpers?: Readonly<Record<string, string>>;
  /** The steps of lab 7 to grade; absent for all of the lab's. */
  readonly steps?: readonly number[];
  readonly rerun?: RerunFilter;
  /** If it's set, only this run is made. The grade has one item for it, or none if it couldn't be tried. */
  readonly retry?: LastFailure;
}

/**
 * Runs that this thread has made, for reuse by later submissions. The same seed means another run in a lab with another
 * definition.
 */
const caches = new Map<string, RunCache>();

export function labOfTask({ lab: id, definition, steps }: LabTask): Lab {
  const lab = definition === undefined ? findLab(id) : defineLab(definition, id);
  assert(lab !== null, () => `a lab called ${id}`);
  return isProgramLab(lab) && steps !== undefined
    ? { ...lab, steps: lab.steps.filter(({ step }) => steps.includes(step)) }
    : lab;
}

/**
 * Grades a submission. `goesOn` receives the number of runs so far. If it returns false, grading is abandoned and the
 * returned Promise never settles.
 */
export async function gradeInSandbox(
  task: LabTask,
  goesOn: (runs: number) => Promise<boolean> | boolean = () => true,
  onCall?: SandboxCallListener,
): Promise<Grade> {
  const lab = labOfTask(task);
  const key = JSON.stringify(task.definition ?? {});
  const known = caches.get(key) ?? makeRunCache();
  caches.set(key, known);
  const sandbox = await loadInterpreters(lab, onCall);
  if (task.retry !== undefined && isSandboxedLab(lab)) return retryFailure(lab, task, task.retry, sandbox.open);

  const grading = isProgramLab(lab)
    ? gradeLog(sandbox, lab, task)
    : gradeSubmission(lab, task, sandbox.open, known, () => performance.now());
  for (;;) {
    const step = grading.next();
    if (step.done === true) return step.value;
    const answer = goesOn(step.value);
    if (!(typeof answer === 'boolean' ? answer : await answer)) return new Promise(() => {});
  }
}

/** Returns the item that the grade will start with, if that's a public scenario of the student's code. */
export async function previewGrade(task: LabTask): Promise<GradedItem | null> {
  const lab = labOfTask(task);
  return isSandboxedLab(lab) ? findPublicFailure(lab, task, (await loadInterpreters(lab)).open) : null;
}

export async function loadInterpreters(lab: Lab, onCall?: SandboxCallListener): Promise<Sandbox> {
  if (isApplicationLab(lab)) for (const { text } of lab.hunted) await loadPrograms(text);
  return loadSandbox(onCall);
}

/** Grades lab 7 without separate processes, for programs in TypeScript or JavaScript. */
function* gradeLog(
  sandbox: Sandbox,
  lab: ProgramLab,
  { source, file, seed, seeds, rerun }: LabTask,
): Generator<number, Grade> {
  try {
    const programs = openLogPrograms(sandbox, source, file);
    const verdict = yield* checkProgram({ used: programs, fresh: programs }, lab, seed, seeds, rerun);
    const marks = gradeLogSteps(verdict).map((mark, i) => {
      const plan = (verdict.shown[i] ?? verdict.failed[i])?.plan;
      return plan === undefined ? mark : { ...mark, plan };
    });
    return totalLogLabGrade(marks);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return unrunnableGrade(lab, error.message);
  }
}
