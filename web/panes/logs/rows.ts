/** Arranges the rows of the Logs pane: which servers share one, and which carry a violation's marks and steps. */
import { cellsKey, groupByKey } from '../../../src/view/logs/collapse.ts';
import type { LogViewModel, LogRow } from '../../../src/view/logs/view-model.ts';
import type { ViolationMark, ExplanationStep } from '../../../src/explain/steps/explanation.ts';

export interface LogGridRow extends LogRow {
  /** Names of the servers that share the row. */
  readonly names: readonly string[];
  readonly marks: readonly ViolationMark[];
  /** The latest step that says something about the server. */
  readonly callout: { readonly step: ExplanationStep; readonly text: string } | null;
  /** Number of rows that share this row's divergence, starting here; 0 if the row above covers it. */
  readonly span: number;
  /** Its line in the CSS grid, and whether a partition's barrier takes the line above. */
  readonly line: number;
  readonly isBelowBarrier: boolean;
}

/** Larger ensembles merge identical rows. */
export const SEPARATE_ROWS_MAX = 7;
/** The epochs and the zxids come first. */
const FIRST_LINE = 3;

/** `sides` lists the servers on each side of a partition. */
export function buildLogGridRows(
  { rows }: LogViewModel,
  steps: readonly ExplanationStep[],
  marks: readonly ViolationMark[],
  isSeparate: (node: number) => boolean,
  sides: readonly (readonly number[])[] = [],
): LogGridRow[] {
  const sideOf = ({ node }: LogRow): number =>
    Math.max(
      0,
      sides.findIndex((side) => side.includes(node)),
    );

  const annotated = rows
    .toSorted((a, b) => sideOf(a) - sideOf(b))
    .map((row) => ({
      ...row,
      side: sideOf(row),
      marks: marks.filter((mark) => mark.on !== 'znode' && mark.node === row.node),
      callout:
        steps
          .flatMap((step) => step.callouts.flatMap(({ node, text }) => (node === row.node ? [{ step, text }] : [])))
          .at(-1) ?? null,
    }));

  const groups = groupByKey(annotated, (row) =>
    rows.length <= SEPARATE_ROWS_MAX || isSeparate(row.node) || row.marks.length > 0 || row.callout !== null
      ? null
      : `${row.side} ${row.role} ${row.cutOffFrom} ${cellsKey(row.cells)} ${JSON.stringify(row.remark)}`,
  );

  const blocks = groups.map(([{ remark, callout, cells, side }]) =>
    remark?.kind === 'diverged' && callout === null ? JSON.stringify([side, remark]) + cellsKey(cells) : null,
  );
  return groups.map((group, i) => {
    const block = blocks[i] ?? null;
    const end = blocks.findIndex((other, j) => j > i && other !== block);
    const span = block === null ? 1 : blocks[i - 1] === block ? 0 : (end === -1 ? blocks.length : end) - i;
    return {
      ...group[0],
      vote: group.every(({ vote }) => vote === group[0].vote) ? group[0].vote : '',
      names: group.map(({ name }) => name),
      span,
      line: FIRST_LINE + i + group[0].side,
      isBelowBarrier: group[0].side > (groups[i - 1]?.[0].side ?? 0),
    };
  });
}

/** Returns the ranges of diverged cells in a row, as indexes of the first cell and of the one after the last. */
export function divergedCellRanges({ cells }: LogRow): (readonly [number, number])[] {
  return cells.flatMap(({ isDiverged, repair }, i) => {
    if (!isDiverged || repair === 'extra' || cells[i - 1]?.isDiverged === true) return [];
    const end = cells.findIndex((cell, j) => j > i && !cell.isDiverged);
    return [[i, end === -1 ? cells.length : end] as const];
  });
}

/** Whether the row's remark is a sentence that must be shown in full. */
export function hasLongRemark({ remark, callout }: Pick<LogGridRow, 'remark' | 'callout'>): boolean {
  return callout !== null || remark?.kind === 'diverged' || remark?.kind === 'gap' || remark?.kind === 'repaired';
}
