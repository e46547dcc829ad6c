/** Prints an experiment's lines: with the settings side by side if they fit, and otherwise below each line. */

import { truncateText } from '../../base/text.ts';
import { describeSeeds, describeSetting } from '../../experiment/describe-runs.ts';
import {
  groupCells,
  isAlike,
  SETTING_COLUMNS_MAX,
  type LineMark,
  type LineRow,
  type LineTable,
} from '../../experiment/line-table.ts';
import type { Summary } from '../../experiment/summary.ts';
import { describeSize } from '../../experiment/table.ts';
import { formatTable, type Terminal } from '../io/terminal.ts';
import { fitsWidth } from './table-layout.ts';

const SYMBOLS: Readonly<Record<LineMark, string>> = { none: ' ', passed: '✓', warning: '!', failed: '✗' };
const LINE_LENGTH_MAX = 56;

export function formatLineTable(
  summary: Summary,
  { rows, isAbridged }: LineTable,
  { colors, outWidth }: Terminal,
): string {
  const { experiment, isComplete } = summary;
  const paints = { none: String, passed: String, warning: colors.yellow, failed: colors.red };
  const format = (marked: readonly (readonly [LineMark, ...string[]])[]): string[] =>
    formatTable(
      marked.map(([, ...cells]) => cells),
      '',
    )
      .split('\n')
      .map((line, i) => paints[marked[i]?.[0] ?? 'none'](line.trimEnd()));

  const labelOf = ({ mark, depth, text }: LineRow): string =>
    `${SYMBOLS[mark]} ${'  '.repeat(depth)}${truncateText(text, LINE_LENGTH_MAX)}`;
  const scope = isAbridged ? 'lines that fail or differ, ' : '';
  const corner = `  ${scope}${isComplete ? describeSeeds(experiment) : describeSize(summary)}`;
  const columns = [
    ['none', corner, ...experiment.settings.map((_, i) => describeSetting(experiment, i))] as const,
    ...rows.map((row) => [row.mark, labelOf(row), ...row.cells.map(({ text }) => text)] as const),
  ];

  const isNarrow = fitsWidth(
    columns.map(([, ...cells]) => cells),
    outWidth,
  );

  if (experiment.settings.length === 1 || (experiment.settings.length <= SETTING_COLUMNS_MAX && isNarrow)) {
    return format(columns).join('\n');
  }

  const stacked = rows.flatMap((row) => {
    if (isAlike(row)) return [[row.mark, labelOf(row), row.cells[0]?.text ?? ''] as const];
    return [
      [row.mark, labelOf(row), ''] as const,
      ...groupCells(experiment, row).map(({ mark, settings, text }) => [mark, `    ${settings}`, text] as const),
    ];
  });

  return format([['none', corner, ''], ...stacked]).join('\n');
}
