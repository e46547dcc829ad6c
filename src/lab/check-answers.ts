/** Checks the results of functions that a student wrote. */

import { InputError } from '../scenario/input-error.ts';
import { formatCallInline } from '../text/lab-calls.ts';
import type { QuestionResult } from './lab.ts';
import { placeOfExport, type ModuleExports } from './sandboxed-code.ts';

/** Calls a function that must return a boolean. Throws an InputError for any other result. */
export function callPredicate(code: ModuleExports, name: string, requested: readonly unknown[]): boolean {
  const answer = code.call(name, requested);
  if (typeof answer === 'boolean') return answer;
  throw invalidAnswerError(code, name, requested, answer, 'true or false');
}

export function invalidAnswerError(
  code: ModuleExports,
  name: string,
  requested: readonly unknown[],
  answer: unknown,
  expected: string,
): InputError {
  return new InputError(
    placeOfExport(code, name),
    `\`${formatCallInline({ name, args: requested })}\` must return ${expected}, but returned ${JSON.stringify(answer)}.`,
  );
}

/** All points if `flaw` is null; otherwise no points, with the flaw as the reason. */
export function gradeAllOrNothing(points: number, flaw: string | null): QuestionResult {
  return flaw === null ? { points, why: [] } : { points: 0, why: [flaw] };
}

/** Whether the error comes from the student's code, not from Zablab. */
export function isStudentError({ file }: Pick<ModuleExports, 'file'>, error: unknown): error is InputError {
  return error instanceof InputError && error.place.file === file;
}
