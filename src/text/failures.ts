/** The one wording of a failed line, for the terminal, JUnit, and Story. */

import { nameLine, type Place } from '../base/place.ts';
import { escapeControlChars, truncateText } from '../base/text.ts';

interface FailedResult {
  readonly text: string;
  readonly found: string;
  readonly place: Place;
  readonly line?: string;
  readonly mismatch?: string;
}

/** Control characters are escaped. */
export interface LineFailure {
  readonly line: string;
  readonly place: Place;
  /** What was expected, and what happened. */
  readonly mismatch: string;
  /** A line in a `repeat` can fail in the same way many times. */
  readonly times: number;
}

const OTHERS_MAX = 10;

export function describeFailure({ text, found, place, line = text, mismatch = found }: FailedResult): LineFailure {
  return {
    line: escapeControlChars(truncateText(line, 200)),
    place,
    mismatch: escapeControlChars(truncateText(mismatch, 400)),
    times: 1,
  };
}

/** Returns each distinct failure once, in the order of their first turns. */
export function groupFailures(results: readonly FailedResult[]): LineFailure[] {
  const groups = new Map<string, LineFailure>();

  for (const result of results) {
    const key = JSON.stringify([result.place, result.text, result.found]);
    const known = groups.get(key);
    groups.set(key, known === undefined ? describeFailure(result) : { ...known, times: known.times + 1 });
  }

  return [...groups.values()];
}

/** Returns the failure in one line. A click has no line number. */
export function summarizeFailure({ line, place, mismatch, times }: LineFailure): string {
  const where = place.line === 0 ? escapeControlChars(place.file) : nameLine(place);
  return `${line} (${where}${timesClause(times)})${mismatch === '' ? '' : `: ${mismatch}`}`;
}

export function summarizeOtherFailures(others: readonly LineFailure[]): string[] {
  const more = others.length - OTHERS_MAX;
  return [...others.slice(0, OTHERS_MAX).map(summarizeFailure), ...(more > 0 ? [`and ${more} more`] : [])];
}

export function timesClause(times: number): string {
  return times === 1 ? '' : `, ${times} times`;
}
