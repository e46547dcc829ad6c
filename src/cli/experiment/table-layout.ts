/** Fits an experiment's tables to the terminal. */

import { formatTable } from '../io/terminal.ts';

type Cells = readonly (readonly string[])[];

/** The width that output for a pipe or a file should stay within. */
const PIPE_WIDTH = 130;

export function fitsWidth(cells: Cells, outWidth: number): boolean {
  return measureWidth(cells) <= (outWidth === Infinity ? PIPE_WIDTH : outWidth);
}

/** A table that's too wide has its rows and columns swapped, if that makes it narrower. */
export function orientTable(cells: Cells, outWidth: number): Cells {
  if (fitsWidth(cells, outWidth)) return cells;
  const swapped = (cells[0] ?? []).map((_, column) => cells.map((row) => row[column] ?? ''));
  return measureWidth(swapped) < measureWidth(cells) ? swapped : cells;
}

function measureWidth(cells: Cells): number {
  return formatTable(cells, '')
    .split('\n')
    .reduce((most, line) => Math.max(most, line.trimEnd().length), 0);
}
