/** Decides whether lab 7's programs run in bubblewrap, and refuses to grade if they should but can't. */

import { extname } from 'node:path';
import { isProgramLab } from '../../lab/lab.ts';
import { InputError } from '../../scenario/input-error.ts';
import { wholeFileLocation } from '../io/scenario-input.ts';
import { findSandboxProblem } from '../workers/student-sandbox.ts';
import { testSandbox } from '../workers/student-wrapper.ts';
import type { LabGradeFlags } from './grade-settings.ts';
import type { SubmissionSelection } from './select-submissions.ts';
import { programFileName } from './student-names.ts';

/** Returns true if the programs are other people's. Throws InputError if one of their languages can't be sandboxed. */
export function chooseSandbox({ submitted, isClass }: SubmissionSelection, flags: LabGradeFlags): boolean {
  // Gradescope and GitHub give each student a machine, and a queue's workers have their own --with.
  const isSettled = [flags.with, flags.queue, flags.gradescope, flags.github].some((flag) => flag !== undefined);
  if (isSettled || (!isClass && flags.secret === undefined)) return false;

  const files = submitted.filter(({ lab }) => isProgramLab(lab)).map(({ file }) => programFileName(file));
  if (files.length === 0) return false;

  let problem = findSandboxProblem();
  for (const extension of new Set(files.map((file) => extname(file)))) problem ??= testSandbox(`log${extension}`);
  if (problem === null) return true;

  throw new InputError(wholeFileLocation('lab grade'), `students' programs need a sandbox, but ${problem}`, [
    "Pass --with COMMAND to run them in another container, or --with '' to run them with your own permissions.",
  ]);
}
