/** Repeats the last failure's run with the student's latest code, and judges it as a grade would. */

import { normalizeSource } from '../programs/files.ts';
import { InputError } from '../scenario/input-error.ts';
import { parseScenario } from '../scenario/parse-scenario.ts';
import { withSimpleTiming } from '../scenario/timing.ts';
import { runToEnd } from '../simulation/result.ts';
import { openRun } from '../simulation/run-scenario.ts';
import { makeSourceReader } from './application/files.ts';
import { checkExports, findFailure } from './application/grade.ts';
import { withFailureSteps, type UnexplainedItem } from './failure-steps.ts';
import { findSubmissionFailure, type SubmissionFailure } from './failure.ts';
import {
  catchFailedCall,
  checkedSource,
  gradeQuestion,
  makeGradedItem,
  totalGrade,
  withUnknownFields,
  type Grade,
  type GradeTask,
  type PublicScenario,
} from './grade.ts';
import { GRADED_RUN } from './graded-run.ts';
import { isApplicationLab, submissionFileName, type ApplicationLab, type CodeLab } from './lab.ts';
import type { LastFailure } from './last-failure.ts';
import type { SandboxedCode } from './sandboxed-code.ts';
import { withStudentProgram } from './student-file.ts';
import { openSubmission, type Submission } from './submission.ts';

const FILE = 'failing-run.yaml';

/**
 * Returns a grade with one item that says whether the run passes, or with the reason if the student's file or the
 * scenario doesn't load. It opens the code for itself, so that code with global state earns the same points with or
 * without a retry.
 */
export function retryFailure(
  lab: CodeLab | ApplicationLab,
  task: GradeTask,
  failure: LastFailure,
  open: (source: string, file: string) => SandboxedCode,
): Grade {
  let code: SandboxedCode | undefined;
  try {
    const source = checkedSource(task);
    if (isApplicationLab(lab)) {
      return totalGrade(lab, withFailureSteps([retryApplication(lab, source, failure)], true), null);
    }

    code = open(source, task.file);
    const submission = openSubmission(lab, source, code);
    const marks = withFailureSteps([retryCode(submission, failure)], true);
    return totalGrade(lab, withUnknownFields(marks, submission), null);
  } catch (error) {
    if (error instanceof InputError) return { ...totalGrade(lab, [], null), whyNotRetried: error.message };
    throw error;
  } finally {
    code?.close();
  }
}

function retryApplication(lab: ApplicationLab, source: string, { title, scenario }: LastFailure): UnexplainedItem {
  checkExports(lab, source);

  const student = {
    name: submissionFileName(lab),
    source: normalizeSource(source),
    readOther: makeSourceReader(lab, source),
  };
  const failure = findFailure(lab, { file: FILE, text: withStudentProgram(withSimpleTiming(scenario), student) });
  return failure === null ? makeGradedItem(title, 1, 1, null) : { title, points: 0, of: 1, ...failure };
}

function retryCode(submission: Submission, { title, scenario }: LastFailure): UnexplainedItem {
  // A question judges its run by a standard of its own, such as the number of requests.
  const question = submission.lab.questions.find((each) => each.title === title);
  if (question !== undefined) return gradeQuestion(submission, question);

  const isPublic = title.startsWith('public-');
  const failure = catchFailedCall(submission.code, () =>
    findOwnFailure(submission, { file: isPublic ? title : FILE, text: scenario }),
  );
  return makeGradedItem(title, failure === null ? 1 : 0, 1, failure);
}

/**
 * A minimized script can wait for something that only the mistake brought about. If ZooKeeper's code fails it too, only
 * a violation counts.
 */
function findOwnFailure(submission: Submission, { file, text }: PublicScenario): SubmissionFailure | null {
  const failure = findSubmissionFailure(submission, text, file);
  const isJudged = typeof submission.lab.hidden === 'object';
  if (failure === null || isJudged || failure.promises.length > 0) return failure;

  const scenario = parseScenario(withSimpleTiming(text), file);
  return runToEnd(openRun(scenario, { mutations: [], ...GRADED_RUN })).ok ? failure : null;
}
