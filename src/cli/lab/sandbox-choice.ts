/** Decides whether lab 7's programs run in bubblewrap, and refuses to grade if they should but can't. */

import { existsSync } from 'node:fs';
import { extname } from 'node:path';
import { isProgramLab } from '../../lab/lab.ts';
import type { LabTask } from '../../lab/sandbox/grade-task.ts';
import { InputError } from '../../scenario/input-error.ts';
import { wholeFileLocation } from '../io/scenario-input.ts';
import { findSandboxProblem } from '../workers/student-sandbox.ts';
import { testSandbox } from '../workers/student-wrapper.ts';
import type { LabGradeFlags } from './grade-settings.ts';
import type { SubmissionSelection } from './select-submissions.ts';
import { programFileName } from './student-names.ts';

/**
 * Returns the sandbox wherever it works. Where it doesn't, a student's own directory runs without one, but other
 * people's programs throw InputError.
 */
export function chooseSandbox({ submitted, isClass }: SubmissionSelection, flags: LabGradeFlags): LabTask['sandbox'] {
  // Gradescope and GitHub give each student a machine, and a queue's workers have their own --with.
  const isSettled = [flags.with, flags.queue, flags.gradescope, flags.github].some((flag) => flag !== undefined);
  const files = submitted.filter(({ lab }) => isProgramLab(lab)).map(({ file }) => file);
  if (isSettled || files.length === 0) return undefined;

  // A file inside an archive has no path on the disk.
  const isFromArchive = files.some((file) => !existsSync(file));
  const sandbox = isClass || isFromArchive || flags.secret !== undefined ? 'strict' : 'basic';

  let problem = findSandboxProblem();
  for (const extension of new Set(files.map((file) => extname(programFileName(file))))) {
    problem ??= testSandbox(`log${extension}`, sandbox);
  }
  if (problem === null) return sandbox;
  if (sandbox === 'basic') return undefined;

  throw new InputError(wholeFileLocation('lab grade'), `students' programs need a sandbox, but ${problem}`, [
    'On Ubuntu 24.04 and later, bwrap needs an AppArmor profile that allows user namespaces ("userns").',
    "Pass --with COMMAND to run them in another container, or --with '' to run them with your own permissions.",
  ]);
}
