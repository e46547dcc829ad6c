/** Folds the phases that a chart has finished, to make room for the current one. It imports only types, because the page loads it. */
import type { ChartRow } from './view-model.ts';

/** The rows of a phase, from its heading at `from` up to `to`. */
export interface FinishedPhase {
  readonly from: number;
  readonly to: number;
  /** What its heading says once it's folded. */
  readonly gist: string;
}

/** Oldest first, which is the order in which they fold. */
export function listFinishedPhases(rows: readonly ChartRow[]): FinishedPhase[] {
  const headings = rows.flatMap(({ kind, tense }, i) => (kind === 'phase' && tense !== 'future' ? i : []));
  const end = rows.every(({ tense }) => tense === 'past') ? rows.length : undefined;
  return headings.flatMap((from, i) => {
    const to = headings[i + 1] ?? end ?? from;
    const own = rows.slice(from + 1, to);
    const outcome = own.findLast(({ kind }) => kind === 'quorum');
    return own.length === 0 ? [] : { from, to, gist: outcome?.detail ?? '' };
  });
}
