/**
 * An edit to the servers often makes a step throw. The comparison treats that as the end of the run, because the cause
 * lies before it.
 */

import { InputError } from '../../../scenario/input-error.ts';

/** Returns the work's result, or null if it throws an internal error. */
export function nullOnInternalError<T>(work: () => T): T | null {
  try {
    return work();
  } catch (error) {
    if (error instanceof InputError) throw error;
    return null;
  }
}
