/**
 * Decides whether two runs fail in the same way: by the same property, or by the same error at the same line. Numbers
 * in messages may differ.
 */

import { Violation, type ViolationRecord } from './errors.ts';
import { firstUserFrame } from './stack-frames.ts';

export interface TestFailure {
  /** The violated property; null if there is none. */
  readonly violation: ViolationRecord | null;
  /** Value that the test threw. */
  readonly error: unknown;
}

/** Returns a text that is equal for two runs that fail in the same way. */
export function failureKey({ violation, error }: TestFailure): string {
  if (violation === null) return errorKey(error);
  return violation.cause === undefined ? violation.property : `${violation.property}: ${errorKey(violation.cause)}`;
}

function errorKey(error: unknown): string {
  if (error instanceof Violation) return error.property;
  if (!(error instanceof Error)) return `thrown: ${maskVaryingParts(String(error))}`;
  return `${error.name}: ${maskVaryingParts(error.message)} ${firstUserFrame(error.stack ?? '')}`;
}

/** Masks parts that differ between runs: numbers, session ids and times. */
function maskVaryingParts(text: string): string {
  return text.replace(/\b(0x)?[0-9a-f]*\d[0-9a-f]*\b/gi, '#');
}
