/**
 * `zablab lab grade`: grades submissions on several threads. Grading is repeatable: the same submission always gets the
 * same points.
 */

import { createHmac, randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { DURATION_FORM, parseDuration } from '../../base/duration.ts';
import { escapeControlChars } from '../../base/text.ts';
import { VERSION } from '../../base/version.ts';
import { stepLines } from '../../explain/explanation-text.ts';
import { taskForLab } from '../../lab/directory/load.ts';
import { isPassed } from '../../lab/first-mistake.ts';
import { maxGradingRuns, type Grade } from '../../lab/grade.ts';
import {
  submissionFileName,
  isBugFindingLab,
  isProgramLab,
  isSandboxedLab,
  starterFileName,
  type Lab,
} from '../../lab/lab.ts';
import { readRetry } from '../../lab/last-failure.ts';
import { findPartialGrade } from '../../lab/partial-grade.ts';
import type { RerunFilter } from '../../lab/replicated-log/check-program.ts';
import { LOG_LAB } from '../../lab/replicated-log/log-lab.ts';
import { LOG_LAB_STEPS } from '../../lab/replicated-log/steps.ts';
import { labOfTask, type LabTask } from '../../lab/sandbox/grade-task.ts';
import { findSimilarPairs } from '../../lab/similarity.ts';
import { linkToScenario } from '../../library/export-run.ts';
import { InputError } from '../../scenario/input-error.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { ensureWritableDirectory, assertWritableFile, writeOutputFile } from '../io/output.ts';
import { isDetailed, printResult, type OutputFlags } from '../io/printer.ts';
import { wholeFileLocation } from '../io/scenario-input.ts';
import { makeProgressLine, type Terminal } from '../io/terminal.ts';
import { openGraderPool, type GraderPool } from '../workers/graders.ts';
import { wrapperSyntaxError } from '../workers/student-wrapper.ts';
import { assignBugs, readTeacherBugs, type AssignedBug } from './assign-bugs.ts';
import { githubNotices, formatGradescopeResults, missingFileText, formatMoodleWorksheet } from './grade-exports.ts';
import { listGuessedEntries } from './guessed-entries.ts';
import type { GradeJson, GradingReportJson, RetryJson } from './json.ts';
import { recordFailedSeed } from './last-failure-record.ts';
import {
  openPracticeRuns,
  planRetry,
  savePracticeRuns,
  warnOfSkippedRetry,
  type PracticeRuns,
} from './practice-runs.ts';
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
import { describeRegrade, gradeKey, isReusable, readSavedGrade, type Regrade } from './saved-grades.ts';
import { EXPORT_FLAGS, selectSubmissions } from './select-submissions.ts';
import { fileStem, originalFileName } from './student-names.ts';
import {
  formatGrade,
  formatPoints,
  formatRetry,
  formatRetryReminder,
  formatUngradedSubmission,
} from './student-report.ts';
import type { StudentFile } from './submissions.ts';
import { itemNumber, saveTraces, formatTraceInstructions, type TraceFolder } from './traces.ts';

export interface LabGradeFlags extends OutputFlags {
  readonly lab?: string;
  readonly studentDepth?: string;
  readonly step?: string;
  readonly seed?: string;
  readonly secret?: string;
  readonly seeds?: string;
  readonly jobs?: string;
  readonly queue?: string;
  readonly limit?: string;
  readonly with?: string;
  readonly out?: string;
  readonly junit?: string;
  readonly csv?: string;
  readonly excel?: boolean;
  readonly bugs?: string;
  readonly words?: string;
  readonly gradescope?: string;
  readonly moodle?: string;
  readonly github?: boolean;
}

const DEFAULT_SEED_COUNT = 400;
/** Interval at which the command checks for Ctrl-C while threads grade, in milliseconds. */
const INTERRUPT_POLL_MS = 200;
/** Similarity in percent from which two submissions are reported as alike. */
const SIMILARITY_THRESHOLD_PERCENT = 90;

interface Settings extends TraceFolder {
  readonly secret: string;
  readonly seeds: number;
  readonly jobs: number;
  /** Address of the Redis server whose workers grade; null to grade in this process. */
  readonly queue: string | null;
  readonly limitMs: number | null;
  /** Command line that wraps programs of lab 7, such as `docker run`; empty for none. */
  readonly around: string;
  readonly out: string | null;
  /** The steps of lab 7 to grade; null for all. */
  readonly steps: readonly number[] | null;
  readonly rerun: RerunFilter;
  /** Returns the bugs assigned to a student; null without a secret. */
  readonly bugsOf: (student: string) => readonly AssignedBug[] | null;
  /** Null unless a student is testing their own code, with `--out`. */
  readonly practice: PracticeRuns | null;
}

function parseGradeSettings(flags: LabGradeFlags, terminal: Terminal): Settings {
  const { secret } = flags;
  const syntaxError = flags.with === undefined ? null : wrapperSyntaxError(flags.with);
  if (syntaxError !== null) throw new InputError(wholeFileLocation('--with'), syntaxError);

  for (const flag of ['jobs', 'with'] as const) {
    if (flags.queue !== undefined && flags[flag] !== undefined) {
      throw new InputError(
        { file: `--${flag}`, line: 0, column: 0 },
        "this option can't be combined with --queue. Pass it to `zablab work` instead.",
      );
    }
  }

  const own = flags.bugs === undefined ? [] : readTeacherBugs(flags.bugs, terminal);
  return {
    secret: secret ?? '',
    seeds: flags.seeds === undefined ? DEFAULT_SEED_COUNT : parseWholeNumber(flags.seeds, '--runs', 100_000),
    limitMs: flags.limit === undefined ? null : parseTimeLimit(flags.limit),
    jobs: flags.jobs === undefined ? availableParallelism() : parseWholeNumber(flags.jobs, '--jobs', 256),
    queue: flags.queue ?? null,
    ...parseRerunSettings(flags, false),
    traces: flags.out ?? null,
    around: flags.with ?? '',
    bugsOf: (student) => (secret === undefined ? null : assignBugs(student, secret, own)),
    practice: null,
  };
}

function parseRerunSettings(
  flags: LabGradeFlags,
  needsEveryEvent: boolean,
): Pick<Settings, 'out' | 'isRerun' | 'steps' | 'rerun'> {
  const rerun = parseRerun(flags, needsEveryEvent);
  const steps = flags.step === undefined ? null : parseSteps(flags.step);
  const isRerun = flags.seed !== undefined || steps?.length === 1 || needsEveryEvent;
  // A rerun is not a grade, so it neither reads nor replaces a saved one.
  return { out: isRerun ? null : (flags.out ?? null), isRerun, steps, rerun };
}

function parseRerun(flags: LabGradeFlags, needsEveryEvent: boolean): RerunFilter {
  const isFull = needsEveryEvent ? { isFull: true } : {};
  if (flags.seed === undefined) return isFull;
  for (const flag of ['junit', 'csv', 'gradescope', 'moodle', 'github'] as const) {
    if (flags[flag] !== undefined) {
      throw new InputError(wholeFileLocation(`--${flag}`), "can't export the grade of a single run. Remove --seed.");
    }
  }
  return { ...isFull, seed: parseWholeNumber(flags.seed, '--seed', Number.MAX_SAFE_INTEGER) };
}

function parseSteps(text: string): number[] {
  const steps = text.split(',').flatMap((part) => {
    const [, from = '', to = from] = /^ *(\d)(?:(?:\.\.|-)(\d))? *$/.exec(part) ?? [];
    if (Number(from) >= 1 && from <= to && Number(to) <= LOG_LAB_STEPS.length) {
      return Array.from({ length: Number(to) - Number(from) + 1 }, (_, i) => Number(from) + i);
    }
    throw new InputError(
      wholeFileLocation('--step'),
      `must list steps from 1 to ${LOG_LAB_STEPS.length}, such as 4 or 1,2,3 or 1..3, but got "${text}".`,
    );
  });
  return [...new Set(steps)].sort((a, b) => a - b);
}

function assertStepsExist(labs: readonly Lab[], steps: readonly number[]): void {
  for (const lab of labs.filter(isProgramLab)) {
    const known = lab.steps.map(({ step }) => step);
    const other = steps.find((step) => !known.includes(step));
    if (other !== undefined) {
      throw new InputError(wholeFileLocation('--step'), `this lab has no step ${other}. It has ${known.join(', ')}.`);
    }
  }
}

export async function labGradeCommand(folder: string, flags: LabGradeFlags, terminal: Terminal): Promise<ExitCode> {
  if (flags.excel === true && flags.csv === undefined) {
    throw new InputError(wholeFileLocation('--excel'), 'this option only applies to a CSV file. Add --csv grades.csv');
  }

  const given = parseGradeSettings(flags, terminal);
  const studentDepth =
    flags.studentDepth === undefined ? undefined : parseWholeNumber(flags.studentDepth, '--student-depth', 9);
  const { labs, submitted, missing, skipped, unclear } = selectSubmissions(folder, flags, studentDepth);

  // Only lab 7 has to run again for its details.
  const needsEveryEvent = isDetailed(flags) && submitted.some(({ lab }) => isProgramLab(lab));
  const rerunSettings = parseRerunSettings(flags, needsEveryEvent);
  const own = folder === '.' && submitted.length === 1 && flags.secret === undefined ? submitted[0] : undefined;
  const practice = own === undefined ? null : openPractice(own, flags, rerunSettings.isRerun, terminal);
  const settings = { ...given, ...rerunSettings, practice };
  assertStepsExist(labs, settings.steps ?? []);
  if (flags.out !== undefined) ensureWritableDirectory('--out', flags.out);
  for (const flag of EXPORT_FLAGS) if (flags[flag] !== undefined) assertWritableFile(`--${flag}`, flags[flag]);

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

  const runs = submissions.map((grade) => keepRuns(settings, grade, retry));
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

  if (flags.junit !== undefined) writeOutputFile('--junit', flags.junit, formatGradesJunit(json, guessed));
  if (flags.csv !== undefined) writeOutputFile('--csv', flags.csv, formatGradesCsv(json, flags.excel === true));
  if (flags.gradescope !== undefined) {
    writeOutputFile('--gradescope', flags.gradescope, formatGradescopeResults(json, labs));
  }

  if (flags.moodle !== undefined) {
    writeOutputFile('--moodle', flags.moodle, formatMoodleWorksheet(json, labs, new Date()));
  }

  if (flags.words !== undefined) writeOutputFile('--words', flags.words, formatWrittenAnswers(json, settings.bugsOf));
  for (const { file, why } of skipped) terminal.err(`${escapeControlChars(`Skipping ${file}, because ${why}.`)}\n`);
  printResult(terminal, flags, {
    json,
    answer: formatGrades(json, runs, settings, flags, terminal) + formatRegrades(json),
  });

  for (const entry of unclear) terminal.err(`Warning: ${describeUnclearEntry(entry)}\n`);
  if (token !== null) terminal.data(`::${token}::\n${githubNotices(json, labs)}`);
  if (!isComplete) return EXIT_CODE.interrupted;
  return missing.length + notGraded.length + guessed.length === 0 && isFull ? EXIT_CODE.ok : EXIT_CODE.failed;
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

/** Returns the file of the failed run for each graded item, after saving what a student's next test needs. */
function keepRuns(settings: Settings, grade: GradeJson, retry: RetryJson | null): (string | null)[] {
  const { practice } = settings;
  if (practice === null) return runFiles(settings, grade);

  if (grade.lab !== LOG_LAB.id) {
    return savePracticeRuns(practice, grade, (mark) => runFile(settings, grade, mark), retry);
  }

  recordFailedSeed(practice.record, grade, retry);
  return runFiles(settings, grade);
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
 * Opens with the summary of a class. One student's report opens with its points, which are all that `--quiet` keeps of
 * it.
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

function parseWholeNumber(text: string, flag: string, most: number): number {
  const number = Number(text);
  if (/^\d+$/.test(text) && number >= 1 && number <= most) return number;
  throw new InputError({ file: flag, line: 0, column: 0 }, `must be a number from 1 to ${most}, but got "${text}".`);
}

function parseTimeLimit(text: string): number {
  const us = parseDuration(text);
  if (us !== null && us > 0) return us / 1000;
  throw new InputError({ file: '--budget', line: 0, column: 0 }, `must be ${DURATION_FORM}, but got "${text}".`);
}

interface GradingResults {
  readonly submissions: GradeJson[];
  readonly notJudged: UngradedSubmission[];
  readonly regraded: Regrade[];
  readonly retry: RetryJson | null;
  readonly isComplete: boolean;
}

interface GradedSubmission {
  readonly grade: GradeJson;
  readonly regrade: Regrade | null;
}

type RetryListener = (lab: string, retry: RetryJson) => void;

type UngradedSubmission = GradingReportJson['notJudged'][number];

/** Grades all submissions. Results are in the order of the students, regardless of which finishes first. */
async function gradeAll(
  submitted: readonly StudentFile[],
  settings: Settings,
  onRetry: RetryListener,
  terminal: Terminal,
): Promise<GradingResults> {
  // With a queue, all submissions are submitted at once.
  const jobs = settings.queue === null ? Math.min(settings.jobs, submitted.length) : submitted.length;
  let isInterrupted = false;
  let retry: RetryJson | null = null;
  const progress = makeProgressLine(terminal);
  const graders = await gradersFor(submitted, settings, terminal);
  const grades = new Map<StudentFile, GradedSubmission | UngradedSubmission>();
  const waiting = [...submitted];
  const work = async (): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined && !isInterrupted; next = waiting.shift()) {
      retry = await retryLastFailure(next, settings, graders, terminal);
      if (retry !== null) onRetry(next.lab.id, retry);

      const grade = await gradeOne(next, settings, graders, (runs, most) => {
        if (jobs === 1) progress.show(() => `${runs} of ${most} runs`);
      });
      grades.set(next, grade);
      progress.show(() => `${grades.size} of ${submitted.length} graded`);
      isInterrupted ||= await terminal.breathe();
    }
  };

  try {
    const all = Promise.all(Array.from({ length: jobs }, work));
    while (grades.size < submitted.length && !isInterrupted) {
      await Promise.race([all, pause(INTERRUPT_POLL_MS)]);
      isInterrupted ||= await terminal.breathe();
    }
  } finally {
    progress.clear();
    await graders.close();
  }

  const done = submitted.flatMap((each) => grades.get(each) ?? []);
  return {
    submissions: done.flatMap((each) => ('why' in each ? [] : [each.grade])),
    regraded: done.flatMap((each) => ('why' in each ? [] : (each.regrade ?? []))),
    notJudged: done.flatMap((each) => ('why' in each ? [each] : [])),
    retry,
    isComplete: grades.size === submitted.length,
  };
}

async function gradersFor(
  submitted: readonly StudentFile[],
  { queue, limitMs }: Settings,
  terminal: Terminal,
): Promise<GraderPool> {
  if (queue === null) return openGraderPool(limitMs);
  const { openGradeQueue } = await import('../queue/grade-queue.ts');
  const labs = submitted.map(({ lab }) => lab.id);
  return openGradeQueue(queue, limitMs, labs, terminal);
}

function makeTask({ lab, student, file, source, helpers }: StudentFile, settings: Settings): LabTask {
  const { secret, seeds, rerun, steps } = settings;
  const bugs = isBugFindingLab(lab) ? settings.bugsOf(student) : null;
  return {
    ...taskForLab(lab),
    source,
    file: isProgramLab(lab)
      ? originalFileName(basename(file))
          .toLowerCase()
          .replace(/\.txt$/, '')
      : submissionFileName(lab),
    seed: firstSeed(lab.id, secret),
    seeds,
    isPractice: secret === '',
    ...(isProgramLab(lab) && settings.around !== '' ? { around: settings.around } : {}),
    ...(helpers === undefined ? {} : { helpers }),
    ...(steps === null ? {} : { steps }),
    rerun,
    ...(bugs === null ? {} : { bugs: bugs.map(({ sealed }) => sealed) }),
  };
}

/** Returns null if there's no last failure, or if it couldn't be tried. In that case, a warning says why. */
async function retryLastFailure(
  submission: StudentFile,
  settings: Settings,
  graders: GraderPool,
  terminal: Terminal,
): Promise<RetryJson | null> {
  const { practice } = settings;
  if (practice === null) return null;

  const task = makeTask(submission, settings);
  const plan = planRetry(practice, labOfTask(task));
  if (plan === null) return null;

  const result = await graders.grade({ ...task, ...plan }, () => {});
  const mark = 'grade' in result ? readRetry(result.grade) : result.notJudged;
  if (typeof mark === 'string') {
    warnOfSkippedRetry(mark, terminal);
    return null;
  }

  return { file: practice.lastFailure?.file ?? null, passed: isPassed(mark), mark: await markJson(mark) };
}

async function gradeOne(
  submission: StudentFile,
  settings: Settings,
  graders: GraderPool,
  onRuns: (runs: number, most: number) => void,
): Promise<GradedSubmission | UngradedSubmission> {
  const { lab, student, file } = submission;
  const { seeds, out } = settings;
  const task = makeTask(submission, settings);
  const record = out === null ? null : join(out, `${fileStem({ student, lab: lab.id })}.json`);
  const earlier = record === null ? null : readSavedGrade(record);
  if (earlier !== null && isReusable(earlier, task)) return { grade: { ...earlier, student, file }, regrade: null };

  const most = maxGradingRuns(labOfTask(task), seeds);
  const gradeResult = await graders.grade(task, (runs) => onRuns(Math.min(runs, most), most));
  if ('notJudged' in gradeResult) return { lab: lab.id, student, file, why: gradeResult.notJudged };

  const { points, of, marks, hidden, words } = gradeResult.grade;
  const grade: GradeJson = {
    lab: lab.id,
    student,
    file,
    points,
    of,
    partial: findPartialGrade(lab, settings.rerun.seed === undefined ? seeds : 1, gradeResult.grade),
    marks: await Promise.all(marks.map(markJson)),
    hidden: hiddenJson(hidden),
    words: [...words],
    key: gradeKey(task),
    version: VERSION,
  };

  if (isProgramLab(lab)) saveTraces(settings, grade, marks);
  if (record !== null) {
    if (settings.practice === null || isProgramLab(lab)) saveRuns(settings, grade, marks);
    writeOutputFile('--out', record, `${JSON.stringify(grade, null, 1)}\n`);
  }

  return { grade, regrade: earlier && describeRegrade(earlier, grade, task) };
}

function saveRuns(settings: Settings, grade: GradeJson, marks: Grade['marks']): void {
  marks.forEach(({ scenario, diagram }, i) => {
    const run = scenario ?? diagram;
    if (run !== undefined) writeOutputFile('--out', runFile(settings, grade, i), run);
    else rmSync(runFile(settings, grade, i), { force: true });
  });
}

/** Converts one graded item to JSON. The diagram of its run is omitted, because it is written to a separate file. */
async function markJson({
  title,
  points,
  of,
  why,
  summary,
  call,
  withheld,
  scenario,
  output = [],
  steps,
  story,
  rerun,
  ms,
}: Grade['marks'][number]): Promise<GradeJson['marks'][number]> {
  const link = scenario === null ? null : await linkToScenario(scenario);
  return {
    title,
    points,
    of,
    why: [...why],
    scenario,
    link,
    ...(summary === undefined ? {} : { summary: [...summary] }),
    ...(call === undefined ? {} : { call }),
    ...(withheld === undefined ? {} : { withheld }),
    ...(output.length === 0 ? {} : { output: [...output] }),
    ...(story === undefined ? {} : { story }),
    ...(steps === undefined ? {} : { steps: stepLines(steps) }),
    ...(rerun === undefined ? {} : { rerun }),
    ...(ms === undefined ? {} : { ms }),
  };
}

function hiddenJson(hidden: Grade['hidden']): GradeJson['hidden'] {
  if (hidden === null) return null;
  const { runs, held, failed, messages } = hidden;
  return { runs, held, failed: [...failed], messages };
}

/**
 * Returns the first seed of the hidden runs. A whole class shares it, so that equal submissions get equal points.
 * Without the secret it cannot be predicted.
 */
function firstSeed(lab: string, secret: string): number {
  return createHmac('sha256', secret).update(lab).digest().readUIntBE(0, 5);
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
