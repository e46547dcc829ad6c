/**
 * The failing runs of a student's own `npm test`. They name the student's file, and the last failure keeps its file
 * until it passes.
 */

import { existsSync, readFileSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';
import { hashString } from '../../base/hash.ts';
import { escapeControlChars } from '../../base/text.ts';
import { isProgramLab, submissionFileName, type Lab } from '../../lab/lab.ts';
import { findLastFailure, isSameRun, keepsLastFailure, toTest, type LastFailure } from '../../lab/last-failure.ts';
import type { LabTask } from '../../lab/sandbox/grade-task.ts';
import { nameStudentFile } from '../../lab/student-file.ts';
import { readScenarioWithPrograms } from '../../library/program-files.ts';
import { STUDENT_FILE } from '../../scenario/document.ts';
import { InputError } from '../../scenario/input-error.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { LAB_TEXT } from '../../text/labs.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { removeOutput, writeOutput, type Output } from '../io/output.ts';
import type { Terminal } from '../io/terminal.ts';
import type { GradeJson, RetryJson } from './json.ts';
import { failureRecordFile, readFailureRecord, saveFailureRecord } from './last-failure-record.ts';
import { readSavedGrade, savedGradeFile, savedScenarios } from './saved-grades.ts';
import { fileStem } from './student-names.ts';
import type { StudentFile } from './submissions.ts';

type SavedFailure = LastFailure & { readonly file: string };
type FailedSeed = NonNullable<GradeJson['marks'][number]['rerun']>;

export interface PracticeRuns {
  /** The file that says which run failed last. */
  readonly record: string;
  /** The runs' `studentFile`; null if they can't reach it from their directory. */
  readonly studentFile: string | null;
  /** Null in lab 7, whose runs aren't scenarios. */
  readonly lastFailure: SavedFailure | null;
  readonly lastSeed: FailedSeed | null;
  /** The runs as the previous test saved them. A file with another text has been edited. */
  readonly ownTexts: readonly string[];
}

export function openPracticeRuns(out: string, submission: StudentFile, terminal: Terminal): PracticeRuns {
  const { lab, student, file } = submission;
  const record = failureRecordFile(out, fileStem({ student, lab: lab.id }), lab.id);
  const path = relative(out, file).replaceAll(sep, '/');
  const studentFile = STUDENT_FILE.test(path) && basename(file) === submissionFileName(lab) ? path : null;

  const recorded = readFailureRecord(record);
  const lastFailure =
    recorded !== null && 'name' in recorded
      ? readLastFailure(join(out, basename(recorded.name)), recorded.title, terminal)
      : null;

  // The last failure may be older than the saved grade. Its record says whether it's still as it was saved.
  const saved = savedScenarios(readSavedGrade(savedGradeFile(out, submission).path));
  const ownTexts = saved.map((scenario) => formatRun(scenario, studentFile));
  if (lastFailure !== null && recorded !== null && 'name' in recorded) {
    const text = readFileSync(lastFailure.file, 'utf8');
    if (hashString(text) === recorded.hash) ownTexts.push(text);
  }

  const lastSeed = recorded !== null && 'seed' in recorded ? recorded : null;
  return { record, studentFile, lastFailure, lastSeed, ownTexts };
}

function formatRun(scenario: string, studentFile: string | null): string {
  return studentFile === null ? toTest(scenario) : nameStudentFile(toTest(scenario), studentFile);
}

/**
 * Returns what to add to a task so that it makes only the last failure's run. Null if there's none among the steps of
 * lab 7 that are graded.
 */
export function planRetry({ lastFailure, lastSeed }: PracticeRuns, lab: Lab): Partial<LabTask> | null {
  if (lastFailure !== null) return { retry: lastFailure };
  if (lastSeed === null || !isProgramLab(lab)) return null;

  const { step, seed } = lastSeed;
  return lab.steps.some((each) => each.step === step) ? { steps: [step], rerun: { seed } } : null;
}

/** Saves the grade's failing runs, and returns the file of each item's, or null. `nameOf` returns an item's usual file. */
export function savePracticeRuns(
  runs: PracticeRuns,
  { marks }: GradeJson,
  nameOf: (mark: number) => string,
  retry: RetryJson | null,
  terminal: Terminal,
): (string | null)[] {
  const lastFile = runs.lastFailure?.file ?? null;
  const keptFile = keepsLastFailure(retry?.mark ?? null, marks) ? lastFile : null;
  const runFile = (path: string): Output => ({
    flag: '--out',
    path,
    format: OUTPUT_FORMATS.scenario,
    ownTexts: runs.ownTexts,
  });

  const files = marks.map((mark, i) => {
    const name = nameOf(i);
    const otherName = name.replace(/\.yaml$/, '-new.yaml');
    for (const old of [name, otherName]) if (old !== keptFile) removeOutput(runFile(old), terminal);

    if (mark.scenario === null) return null;
    if (retry !== null && isSameRun(retry.mark, mark)) return keptFile;

    const file = name === keptFile ? otherName : name;
    writeOutput(runFile(file), formatRun(mark.scenario, runs.studentFile), terminal);
    return file;
  });

  if (keptFile === null) recordLastFailure(runs, marks, files, terminal);
  return files;
}

function recordLastFailure(
  { record }: PracticeRuns,
  marks: GradeJson['marks'],
  files: readonly (string | null)[],
  terminal: Terminal,
): void {
  const title = findLastFailure(marks)?.title;
  const file = files[marks.findIndex((mark) => mark.title === title)] ?? null;
  saveFailureRecord(
    record,
    title === undefined || file === null
      ? null
      : { title, name: basename(file), hash: hashString(readFileSync(file, 'utf8')) },
    terminal,
  );
}

/** Returns null if the file is damaged, or if the student has dropped the failure by deleting it. */
function readLastFailure(file: string, title: string, terminal: Terminal): SavedFailure | null {
  if (!existsSync(file)) return null;

  try {
    const scenario = readScenarioWithPrograms(file);
    parseScenario(scenario, file);
    return { title, scenario, file };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    warnOfSkippedRetry(error.message, terminal);
    return null;
  }
}

export function warnOfSkippedRetry(why: string, terminal: Terminal): void {
  terminal.err(`Warning: ${escapeControlChars(LAB_TEXT.notRetried(why), '\n')}\n`);
}
