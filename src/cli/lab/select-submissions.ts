/** Decides which submissions `zablab lab grade` grades, so that each one counts once and only for the assignment's lab. */

import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { MANIFEST } from '../../lab/directory/define.ts';
import type { LoadedLab } from '../../lab/directory/load.ts';
import { acceptedFileNames, isProgramLab } from '../../lab/lab.ts';
import { findLab } from '../../lab/labs.ts';
import { InputError } from '../../scenario/input-error.ts';
import { wholeFileLocation } from '../io/scenario-input.ts';
import { findEntry } from './entries.ts';
import type { LabGradeFlags } from './grade-settings.ts';
import { builtInLabs, LAB_COPY, requireLab } from './lab-directory.ts';
import { describeFoundFiles } from './report.ts';
import { collectSubmissions, type CollectedSubmissions } from './submissions.ts';

export interface SubmissionSelection extends CollectedSubmissions {
  /** Labs that the assignment accepts. */
  readonly labs: readonly LoadedLab[];
}

/** Options that write the grades to a file. */
export const EXPORT_FLAGS = ['junit', 'csv', 'words', 'gradescope', 'moodle'] as const;

/** A student can edit their copy of a lab, so it's used only for practice. */
function acceptedLabs(path: string, flags: LabGradeFlags): LoadedLab[] {
  if (flags.lab !== undefined) return [requireLab(flags.lab, '--lab')];
  if (!existsSync(join(path, LAB_COPY, MANIFEST))) return builtInLabs();
  if ([...EXPORT_FLAGS, 'secret', 'github'].every((flag) => !Object.hasOwn(flags, flag))) {
    return [requireLab(join(path, LAB_COPY), path)];
  }
  throw new InputError(
    wholeFileLocation(path),
    "this directory has a student's copy of a lab. Pass your own with --lab DIR.",
  );
}

/** Throws InputError if there is nothing to grade, or if the submissions don't suit the options. */
export function selectSubmissions(
  path: string,
  flags: LabGradeFlags,
  studentDepth: number | undefined,
): SubmissionSelection {
  const labs = acceptedLabs(path, flags);
  const advice = `Pass a directory that contains a lab's file (${labs.flatMap(acceptedFileNames).join(', ')}), or one with a subdirectory per student.`;
  if (findEntry(path) === undefined) throw new InputError(wholeFileLocation(path), `no such directory. ${advice}`);

  // Gradescope and GitHub grade one student at a time, so any subfolder is that student's.
  const isOneStudent = flags.gradescope !== undefined || flags.github === true;
  if (isOneStudent && studentDepth !== undefined) {
    throw new InputError(
      wholeFileLocation('--student-depth'),
      'this option is for a class, but --gradescope and --github grade one student.',
    );
  }

  const ownLabs = labs.flatMap(({ name }) => (findLab(name) === null ? [name] : []));
  const directories = [...ownLabs, ...[flags.out, flags.bugs].filter((each) => each !== undefined)];
  const exports = EXPORT_FLAGS.flatMap((flag) => flags[flag] ?? []);
  const except = [...directories, ...exports];
  const collected = collectSubmissions(path, { labs, except, isOneStudent, studentDepth });
  const { submitted, missing, skipped } = collected;
  if (submitted.length === 0) {
    if (isOneStudent) return { labs, ...collected };
    const names = [
      ...missing.flatMap((each) => (each.found.length === 0 ? [each.student] : each.found)),
      ...skipped.map(({ file }) => basename(file)),
    ];

    const found = names.length === 0 ? '' : ` (${describeFoundFiles(names)})`;
    const ownLab = flags.lab === undefined ? ' For a lab of your own, add --lab DIR.' : '';
    throw new InputError(wholeFileLocation(path), `no submissions found${found}. ${advice}${ownLab}`);
  }

  const present = labs.filter((lab) => submitted.some((each) => each.lab === lab));
  if (flags.moodle !== undefined && present.length > 1) {
    const ids = present.map(({ id }) => id).join(' and ');
    throw new InputError(
      wholeFileLocation('--moodle'),
      `a worksheet holds one lab, but the submissions include ${ids}. Choose one with --lab.`,
    );
  }

  if ((flags.step ?? flags.seed) !== undefined && !present.every(isProgramLab)) {
    throw new InputError(
      wholeFileLocation(flags.step === undefined ? '--seed' : '--step'),
      'this option is only for the "log" lab (--lab log).',
    );
  }

  return { labs: present, ...collected };
}
