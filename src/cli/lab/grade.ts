/** `zablab lab grade`: selects the submissions, has them graded, and prints and exports the results. */

import { randomUUID } from 'node:crypto';
import { joinWithAnd } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { isProgramLab, isSandboxedLab, starterFileName, type Lab } from '../../lab/lab.ts';
import { findSimilarPairs } from '../../lab/similarity.ts';
import { InputError } from '../../scenario/input-error.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { OUTPUT_FORMATS, type OutputFormat } from '../io/output-formats.ts';
import { assertWritable, ensureWritableDirectory, writeOutput } from '../io/output.ts';
import { isDetailed, printResult, type OutputFlags } from '../io/printer.ts';
import { wholeFileLocation } from '../io/scenario-input.ts';
import type { Terminal } from '../io/terminal.ts';
import { keepRuns } from './failed-runs.ts';
import { githubNotices, formatGradescopeResults, missingFileText, formatMoodleWorksheet } from './grade-exports.ts';
import {
  type LabGradeFlags,
  type Settings,
  parseGradeSettings,
  parseRerunSettings,
  assertStepsExist,
  parseWholeNumber,
} from './grade-settings.ts';
import { type RetryListener, gradeAll } from './grade-submissions.ts';
import { listGuessedEntries } from './guessed-entries.ts';
import type { GradeJson, GradingReportJson } from './json.ts';
import { openPracticeRuns, type PracticeRuns } from './practice-runs.ts';
import { findPublishedCopies } from './published.ts';
import {
  formatGradesCsv,
  describeUnclearEntry,
  formatGradesJunit,
  formatGradingSummary,
  formatPublishedCopies,
  formatRegrades,
  formatWrittenAnswers,
} from './report.ts';
import { chooseSandbox } from './sandbox-choice.ts';
import { EXPORT_FLAGS, selectSubmissions } from './select-submissions.ts';
import {
  formatGrade,
  formatPoints,
  formatRetry,
  formatRetryReminder,
  formatUngradedSubmission,
} from './student-report.ts';
import type { StudentFile } from './submissions.ts';
import { formatTraceInstructions } from './traces.ts';

interface ExportContext extends Pick<Settings, 'bugsOf'> {
  readonly labs: readonly Lab[];
  readonly guessed: GradingReportJson['unclear'];
}

const EXPORT_FORMATS: Record<(typeof EXPORT_FLAGS)[number], OutputFormat> = {
  junit: OUTPUT_FORMATS.junit,
  csv: OUTPUT_FORMATS.gradesCsv,
  words: OUTPUT_FORMATS.writtenAnswers,
  gradescope: OUTPUT_FORMATS.gradescope,
  moodle: OUTPUT_FORMATS.moodleWorksheet,
};

/** Similarity in percent from which two submissions are reported as alike. */
const SIMILARITY_THRESHOLD_PERCENT = 90;

export async function labGradeCommand(folder: string, flags: LabGradeFlags, terminal: Terminal): Promise<ExitCode> {
  if (flags.excel === true && flags.csv === undefined) {
    throw new InputError(wholeFileLocation('--excel'), 'this option only applies to a CSV file. Add --csv grades.csv');
  }

  const given = parseGradeSettings(flags, terminal);
  const studentDepth =
    flags.studentDepth === undefined ? undefined : parseWholeNumber(flags.studentDepth, '--student-depth', 9);
  const selection = selectSubmissions(folder, flags, studentDepth);
  const { labs, submitted, missing, skipped, unclear } = selection;

  // Only lab 7 has to run again for its details.
  const needsEveryEvent = isDetailed(flags) && submitted.some(({ lab }) => isProgramLab(lab));
  const rerunSettings = parseRerunSettings(flags, needsEveryEvent);
  const own = folder === '.' && submitted.length === 1 && flags.secret === undefined ? submitted[0] : undefined;
  const practice = own === undefined ? null : openPractice(own, flags, rerunSettings.isRerun, terminal);
  const settings = { ...given, ...rerunSettings, practice, sandbox: chooseSandbox(selection, flags) };
  assertStepsExist(labs, settings.steps ?? []);
  if (flags.out !== undefined) ensureWritableDirectory('--out', flags.out);
  for (const flag of EXPORT_FLAGS) {
    const path = flags[flag];
    if (path !== undefined) assertWritable({ flag: `--${flag}`, path, format: EXPORT_FORMATS[flag] });
  }

  // GitHub Actions would run workflow commands in a student's text, so they're switched off until this token is
  // printed.
  const token = flags.github === true && flags.json !== true ? randomUUID() : null;
  if (token !== null) terminal.out(`::stop-commands::${token}\n`);
  if (submitted.length === 0 && flags.json !== true) {
    for (const { found } of missing) terminal.out(`${missingFileText(found, labs)}\n`);
  }

  const tellRetry: RetryListener = (lab, retry) => {
    if (flags.json !== true && flags.quiet !== true) terminal.out(formatRetry(lab, retry, terminal));
  };
  const {
    submissions,
    notJudged: notGraded,
    regraded,
    retry,
    isComplete,
  } = await gradeAll(submitted, settings, tellRetry, terminal);

  const runs = submissions.map((grade) => keepRuns(settings, grade, retry, terminal));
  const json: GradingReportJson = {
    formatVersion: 1,
    submissions,
    notJudged: notGraded,
    missing,
    skipped,
    unclear,
    alike: findSimilarSubmissions(submitted),
    // A student's own `npm test` shouldn't accuse them.
    published: own === undefined ? findPublishedCopies(submitted) : [],
    regraded,
    ...(retry !== null && { retry }),
    complete: isComplete,
  };

  const isFull = isComplete && submissions.every(hasFullPoints);
  const guessed = await listGuessedEntries(
    json,
    submitted,
    async (files) => isFull && (await earnFullPoints(files, settings, terminal)),
  );

  // A part of the class would pass for all of it, and replace an earlier, whole export.
  const isInterrupted = !isComplete || terminal.signal.aborted;
  if (!isInterrupted) writeExports(json, { labs, guessed, bugsOf: settings.bugsOf }, flags, terminal);

  for (const { file, why } of skipped) terminal.err(`${escapeControlChars(`Skipping ${file}, because ${why}.`)}\n`);
  printResult(terminal, flags, {
    json,
    answer: formatGrades(json, runs, settings, flags, terminal) + formatRegrades(json),
  });

  for (const entry of unclear) terminal.err(`Warning: ${describeUnclearEntry(entry)}\n`);
  if (token !== null) terminal.data(`::${token}::\n${githubNotices(json, labs)}`);
  if (isInterrupted) {
    terminal.err(describeUnwrittenExports(flags));
    return EXIT_CODE.interrupted;
  }

  return missing.length + notGraded.length + guessed.length === 0 && isFull ? EXIT_CODE.ok : EXIT_CODE.failed;
}

function writeExports(
  report: GradingReportJson,
  { labs, guessed, bugsOf }: ExportContext,
  flags: LabGradeFlags,
  terminal: Terminal,
): void {
  const formats: Record<(typeof EXPORT_FLAGS)[number], () => string> = {
    junit: () => formatGradesJunit(report, guessed),
    csv: () => formatGradesCsv(report, flags.excel === true),
    words: () => formatWrittenAnswers(report, bugsOf),
    gradescope: () => formatGradescopeResults(report, labs),
    moodle: () => formatMoodleWorksheet(report, labs, new Date()),
  };

  for (const flag of EXPORT_FLAGS) {
    const path = flags[flag];
    if (path === undefined) continue;
    writeOutput({ flag: `--${flag}`, path, format: EXPORT_FORMATS[flag] }, formats[flag](), terminal);
  }
}

function describeUnwrittenExports(flags: LabGradeFlags): string {
  const paths = EXPORT_FLAGS.flatMap((flag) => flags[flag] ?? []);
  if (paths.length === 0) return '';

  const advice = flags.out === undefined ? '' : ' Run the same command again to grade the rest.';
  return `Grading was interrupted, so nothing was written to ${escapeControlChars(joinWithAnd(paths))}.${advice}\n`;
}

function openPractice(
  own: StudentFile,
  { out, seed }: LabGradeFlags,
  isRerun: boolean,
  terminal: Terminal,
): PracticeRuns | null {
  // A single step of lab 7 is still a test, but a single seed is a retry already.
  const isTest = isProgramLab(own.lab) ? seed === undefined : isSandboxedLab(own.lab) && !isRerun;
  return isTest && out !== undefined ? openPracticeRuns(out, own, terminal) : null;
}

const hasFullPoints = ({ points, of }: GradeJson): boolean => points === of;

async function earnFullPoints(files: readonly StudentFile[], settings: Settings, terminal: Terminal): Promise<boolean> {
  const { submissions } = await gradeAll(
    files,
    { ...settings, out: null, traces: null, practice: null },
    () => {},
    terminal,
  );
  return submissions.filter(hasFullPoints).length === files.length;
}

/**
 * Returns the terminal's report. A class's opens with its summary, and one student's with its points, which are all
 * that `--quiet` keeps of it.
 */
function formatGrades(
  report: GradingReportJson,
  runs: readonly (readonly (string | null)[])[],
  settings: Settings,
  flags: OutputFlags,
  terminal: Terminal,
): string {
  const isQuiet = flags.quiet === true;
  const { submissions, notJudged, missing, retry = null } = report;
  const isClass =
    new Set([...submissions, ...notJudged, ...missing].map(({ student }) => student)).size > 1 || !report.complete;
  const summary = formatGradingSummary(report);
  const grades = submissions.map((grade, i) =>
    isQuiet
      ? formatPoints(grade, isClass, terminal) + formatRetryReminder(retry, terminal)
      : formatGrade(grade, runs[i] ?? [], { isClass, isDetailed: isDetailed(flags), retry }, terminal) +
        formatTraceInstructions(settings, grade),
  );

  // The summary already lists the submissions that weren't graded.
  if (summary === '') {
    return [
      ...grades,
      ...notJudged.map((each) => formatUngradedSubmission(each, terminal)),
      isQuiet ? '' : formatPublishedCopies(report),
    ].join('');
  }

  return `${summary}${isQuiet ? '' : '\n'}${grades.join('')}`;
}

function findSimilarSubmissions(submitted: readonly StudentFile[]): GradingReportJson['alike'] {
  return [...new Set(submitted.map(({ lab }) => lab))].flatMap((lab) => {
    const ofLab = submitted.filter((each) => each.lab === lab);
    const found = findSimilarPairs(ofLab, lab.files[starterFileName(lab)] ?? '', SIMILARITY_THRESHOLD_PERCENT);
    return found.map(({ students: [one, other], percent }): GradingReportJson['alike'][number] => ({
      lab: lab.id,
      students: [one, other],
      percent,
    }));
  });
}
