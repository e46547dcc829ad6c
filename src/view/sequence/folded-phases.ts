/**
 * Folds the phases that a chart has finished, to make room for the current one. It imports only types, because the page
 * loads it.
 */

import type { ChartRow, SequenceChart } from './view-model.ts';

/** The rows of a phase, from its heading at `from` up to `to`. */
export interface FinishedPhase {
  readonly from: number;
  readonly to: number;
  /** What its heading says once it's folded. */
  readonly gist: string;
}

/**
 * Lists them in the order in which they fold: Discovery first, and then the oldest. A takeover keeps its deciding votes
 * the longest.
 */
export function listFinishedPhases(rows: readonly ChartRow[], chartKind: SequenceChart['kind']): FinishedPhase[] {
  const headings = rows.flatMap(({ kind, tense }, i) => (kind === 'phase' && tense !== 'future' ? i : []));
  const finished = headings.flatMap((from, i) => {
    const to = headings[i + 1] ?? from;
    const own = rows.slice(from + 1, to);
    const outcome = own.findLast(({ kind }) => kind === 'quorum');
    return own.length === 0 ? [] : { from, to, gist: outcome?.detail ?? '' };
  });

  const votes = chartKind === 'takeover' ? findLastElection(rows) : -1;
  const rank = ({ from }: FinishedPhase): number => Number(from === votes) - Number(rows[from]?.phase === 'discovery');
  return finished.sort((a, b) => rank(a) - rank(b));
}

/**
 * Lists the phases before the last election: failed attempts, and waits for a quorum. They're all that a finished chart
 * may fold.
 */
export function listEarlierPhases(rows: readonly ChartRow[]): FinishedPhase[] {
  const last = findLastElection(rows);
  return listFinishedPhases(rows, 'takeover').filter(({ from }) => from < last);
}

function findLastElection(rows: readonly ChartRow[]): number {
  return rows.findLastIndex(({ phase }) => phase === 'election' || phase === 'again');
}
