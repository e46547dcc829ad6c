/** Grades submissions on several threads. Grading is repeatable: the same submission always gets the same points. */

import { createHmac } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { VERSION } from '../../base/version.ts';
import { stepLines } from '../../explain/explanation-text.ts';
import { taskForLab } from '../../lab/directory/load.ts';
import { isPassed } from '../../lab/first-mistake.ts';
import { maxGradingRuns, type Grade } from '../../lab/grade.ts';
import { submissionFileName, isBugFindingLab, isProgramLab } from '../../lab/lab.ts';
import { readRetry } from '../../lab/last-failure.ts';
import { findPartialGrade } from '../../lab/partial-grade.ts';
import { labOfTask, type LabTask } from '../../lab/sandbox/grade-task.ts';
import { linkToScenario } from '../../library/export-run.ts';
import { assertWritable, writeOutput } from '../io/output.ts';
import { makeProgressLine, type Terminal } from '../io/terminal.ts';
import { openGraderPool, type GraderPool } from '../workers/graders.ts';
import { saveRuns } from './failed-runs.ts';
import type { Settings } from './grade-settings.ts';
import type { GradeJson, GradingReportJson, RetryJson } from './json.ts';
import { planRetry, warnOfSkippedRetry } from './practice-runs.ts';
import {
  describeRegrade,
  gradeKey,
  isReusable,
  readSavedGrade,
  savedGradeFile,
  savedScenarios,
  type Regrade,
} from './saved-grades.ts';
import { programFileName } from './student-names.ts';
import type { StudentFile } from './submissions.ts';
import { saveTraces } from './traces.ts';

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

export type RetryListener = (lab: string, retry: RetryJson) => void;

type UngradedSubmission = GradingReportJson['notJudged'][number];

/** Interval at which the command checks for Ctrl-C while threads grade, in milliseconds. */
const INTERRUPT_POLL_MS = 200;

/** Returns the results in the order of the students, regardless of which finishes first. */
export async function gradeAll(
  submitted: readonly StudentFile[],
  settings: Settings,
  onRetry: RetryListener,
  terminal: Terminal,
): Promise<GradingResults> {
  const { out } = settings;
  if (out !== null) for (const each of submitted) assertWritable(savedGradeFile(out, each));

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

      const grade = await gradeOne(next, settings, graders, terminal, (runs, most) => {
        if (jobs === 1) progress.show(() => `${runs} of ${most} runs`);
      });
      if (grade === null) return;

      grades.set(next, grade);
      progress.show(() => `${grades.size} of ${submitted.length} graded`);
      isInterrupted ||= await terminal.breathe();
    }
  };

  try {
    const all = Promise.all(Array.from({ length: jobs }, work));
    while (grades.size < submitted.length && !isInterrupted) {
      await Promise.race([all, pause(INTERRUPT_POLL_MS)]);
      isInterrupted ||= terminal.signal.aborted || (await terminal.breathe());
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
    file: isProgramLab(lab) ? programFileName(file) : submissionFileName(lab),
    seed: firstSeed(lab.id, secret),
    seeds,
    isPractice: secret === '',
    ...(isProgramLab(lab) && settings.around !== '' ? { around: settings.around } : {}),
    ...(isProgramLab(lab) && settings.sandbox !== undefined ? { sandbox: settings.sandbox } : {}),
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

/** Returns null after Ctrl-C, which also ends a compiler, and so may have cost the student points. */
async function gradeOne(
  submission: StudentFile,
  settings: Settings,
  graders: GraderPool,
  terminal: Terminal,
  onRuns: (runs: number, most: number) => void,
): Promise<GradedSubmission | UngradedSubmission | null> {
  const { lab, student, file } = submission;
  const { seeds, out } = settings;
  const task = makeTask(submission, settings);
  const record = out === null ? null : savedGradeFile(out, submission);
  const earlier = record === null ? null : readSavedGrade(record.path);
  if (earlier !== null && isReusable(earlier, task)) return { grade: { ...earlier, student, file }, regrade: null };

  const most = maxGradingRuns(labOfTask(task), seeds);
  const gradeResult = await graders.grade(task, (runs) => onRuns(Math.min(runs, most), most));
  if (terminal.signal.aborted) return null;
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

  if (isProgramLab(lab)) saveTraces(settings, grade, marks, terminal);
  if (record !== null) {
    if (settings.practice === null || isProgramLab(lab)) {
      saveRuns(settings, grade, marks, savedScenarios(earlier), terminal);
    }
    writeOutput(record, `${JSON.stringify(grade, null, 1)}\n`, terminal);
  }

  return { grade, regrade: earlier && describeRegrade(earlier, grade, task) };
}

/** Returns one graded item as JSON. The diagram of its run is omitted, because it is written to a separate file. */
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
