/**
 * A grid of a hunt's outcomes, one cell per run. In a long hunt, each cell covers several runs and shows their most
 * important outcome.
 */

/**
 * old: the run reached no new state.
 * new: it reached a state that its worker had not seen.
 * found: it violated a property.
 */
export type RunOutcome = 'old' | 'new' | 'found';

export interface RunGridData {
  readonly marks: readonly RunOutcome[];
  /** Number of runs per cell. */
  readonly each: number;
  /** Number of runs in the last cell. */
  readonly filled: number;
}

export const EMPTY_RUN_GRID: RunGridData = { marks: [], each: 1, filled: 1 };

export const RUN_GRID_CELLS_MAX = 480;

export function addRunOutcome({ marks, each, filled }: RunGridData, box: RunOutcome): RunGridData {
  if (filled < each) return { marks: [...marks.slice(0, -1), best(marks.at(-1), box)], each, filled: filled + 1 };
  if (marks.length < RUN_GRID_CELLS_MAX) return { marks: [...marks, box], each, filled: 1 };
  const pairs = marks.flatMap((mark, i) => (i % 2 === 0 ? [best(marks[i + 1], mark)] : []));
  return { marks: [...pairs, box], each: each * 2, filled: 1 };
}

function best(one: RunOutcome | undefined, other: RunOutcome): RunOutcome {
  if (one === 'found' || other === 'found') return 'found';
  return one === 'new' || other === 'new' ? 'new' : 'old';
}
