/** Names and saves the failed run of each graded item. */

import { join } from 'node:path';
import type { Grade } from '../../lab/grade.ts';
import { LOG_LAB } from '../../lab/replicated-log/log-lab.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { removeOutput, writeOutput } from '../io/output.ts';
import type { Terminal } from '../io/terminal.ts';
import type { Settings } from './grade-settings.ts';
import type { GradeJson, RetryJson } from './json.ts';
import { recordFailedSeed } from './last-failure-record.ts';
import { savePracticeRuns } from './practice-runs.ts';
import { fileStem } from './student-names.ts';
import { itemNumber } from './traces.ts';

/** Returns the file of the failed run for each graded item, after saving what a student's next test needs. */
export function keepRuns(
  settings: Settings,
  grade: GradeJson,
  retry: RetryJson | null,
  terminal: Terminal,
): (string | null)[] {
  const { practice } = settings;
  if (practice === null) return runFiles(settings, grade);

  if (grade.lab !== LOG_LAB.id) {
    return savePracticeRuns(practice, grade, (mark) => runFile(settings, grade, mark), retry, terminal);
  }

  recordFailedSeed(practice.record, grade, retry, terminal);
  return runFiles(settings, grade);
}

/** `ownTexts` are the runs of the earlier grade. */
export function saveRuns(
  settings: Settings,
  grade: GradeJson,
  marks: Grade['marks'],
  ownTexts: readonly string[],
  terminal: Terminal,
): void {
  marks.forEach(({ scenario, diagram }, i) => {
    const file = { flag: '--out', path: runFile(settings, grade, i) };
    const scenarioFile = { ...file, format: OUTPUT_FORMATS.scenario, ownTexts };
    if (scenario !== null) writeOutput(scenarioFile, scenario, terminal);
    else if (diagram !== undefined) writeOutput({ ...file, format: OUTPUT_FORMATS.spaceTime }, diagram, terminal);
    else removeOutput(scenarioFile, terminal);
  });
}

/** Returns the file name for a failed run: a scenario, or a diagram for labs whose runs are not scenarios. */
function runFile({ out }: Settings, grade: GradeJson, mark: number): string {
  return join(
    out ?? '',
    `${fileStem(grade)}-${itemNumber(grade, mark)}.${grade.marks[mark]?.story === undefined ? 'yaml' : 'svg'}`,
  );
}

/** Returns the file of the failed run for each graded item; null for items without one. */
function runFiles(settings: Settings, grade: GradeJson): (string | null)[] {
  const hasRun = ({ scenario, story }: GradeJson['marks'][number]): boolean => scenario !== null || story !== undefined;
  return grade.marks.map((mark, i) => (settings.out !== null && hasRun(mark) ? runFile(settings, grade, i) : null));
}
