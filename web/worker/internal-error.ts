/** Keeps the stack of an exception that a worker catches, since the page gets only its message, or nothing. */
import { InputError } from '../../src/scenario/input-error.ts';

/** Logs the error to the browser's console, unless the user's input caused it. */
export function logInternalError(error: unknown): undefined {
  if (!(error instanceof InputError)) console.error(error);
}
