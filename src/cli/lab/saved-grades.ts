/** The grades that `--out` has saved: which of them still stand, and which were given by another grader. */

import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { VERSION } from '../../base/version.ts';
import { LOG_LAB } from '../../lab/replicated-log/log-lab.ts';
import { RUNS_REVISION } from '../../lab/replicated-log/steps.ts';
import type { LabTask } from '../../lab/sandbox/grade-task.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { type Output } from '../io/output.ts';
import { gradeJson, type GradeJson, type GradingReportJson } from './json.ts';
import { fileStem } from './student-names.ts';
import type { StudentFile } from './submissions.ts';

export type Regrade = GradingReportJson['regraded'][number];

/** Their grades have the version only inside the key. */
const UNRECORDED_VERSIONS = ['0.2.0', '0.3.0', '0.4.0', '0.5.0', '0.6.0', '0.7.0'];

/** Hashes everything that affects the points, which the sandbox doesn't. */
export function gradeKey(task: LabTask, version = VERSION): string {
  const graded = { ...task, sandbox: undefined };
  return createHash('sha256')
    .update(JSON.stringify([version, graded, ...(task.lab === LOG_LAB.id ? [RUNS_REVISION] : [])]))
    .digest('hex');
}

export function savedGradeFile(out: string, { student, lab }: StudentFile): Output {
  return { flag: '--out', path: join(out, `${fileStem({ student, lab: lab.id })}.json`), format: OUTPUT_FORMATS.grade };
}

/** Returns the failing runs that were saved with a grade. */
export function savedScenarios(saved: GradeJson | null): string[] {
  return saved?.marks.flatMap(({ scenario }) => scenario ?? []) ?? [];
}

export function readSavedGrade(file: string): GradeJson | null {
  if (!existsSync(file)) return null;
  try {
    return gradeJson.safeParse(JSON.parse(readFileSync(file, 'utf8'))).data ?? null;
  } catch {
    return null; // the file is incomplete: its writer was interrupted
  }
}

export function isReusable(saved: GradeJson, task: LabTask): boolean {
  // A grade from before `partial` was recorded could pass for a whole one.
  return (
    saved.version === VERSION && saved.partial !== undefined && saved.key === gradeKey(task) && !mayBeToolFailure(saved)
  );
}

/** Returns null if this grader gave the saved grade too. */
export function describeRegrade(saved: GradeJson, { lab, student, points }: GradeJson, task: LabTask): Regrade | null {
  if (saved.version === VERSION) return null;
  const versions = saved.version === undefined ? [...UNRECORDED_VERSIONS, VERSION] : [saved.version];
  const isSameInput = versions.some((version) => gradeKey(task, version) === saved.key);
  return { lab, student, before: saved.points, after: points, isSameInput };
}

/**
 * A program of lab 7 that didn't compile or that exited may only need a newer compiler or interpreter, which the key
 * doesn't cover.
 */
function mayBeToolFailure({ lab, marks }: GradeJson): boolean {
  return lab === LOG_LAB.id && marks.some(({ why }) => why.some((line) => /doesn't compile| and exited\b/.test(line)));
}
