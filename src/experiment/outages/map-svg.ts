/** Draws a map as one SVG file. */

import { textWidth, type Shape } from '../plot/shapes.ts';
import { formatSvg } from '../plot/svg.ts';
import { describeCaveat, describeHeadline, describeLayout, describeOtherCells } from './answer.ts';
import { defeatsMajority, type MapCell } from './cells.ts';
import { arrangeGrid, MARK_LEGEND, markCell } from './grid.ts';
import type { OutageMap } from './map.ts';

const ROW_HEIGHT = 24;
const GAP = 2;
const TEXT_BASELINE = 16;

const HOW_TO_READ = "Each row's last cell is that fault alone. In a gap, one fault covers the other.";

export function formatMapSvg(map: OutageMap, cells: readonly MapCell[]): string {
  const rows = arrangeGrid(map, cells).map((row, i) => ({ ...row, label: `${row.label} (${i + 1})` }));
  const left = Math.max(...rows.map(({ label }) => textWidth(label))) + 4 * GAP;
  const cellWidth = Math.max(textWidth('10/10'), ...cells.map(markCell).map(textWidth)) + 4 * GAP;

  const shapes = rows.flatMap(({ label, cells: own }, row): Shape[] => {
    const y = row * ROW_HEIGHT;
    const columnX = left + (row + 0.5) * cellWidth;
    return [
      { kind: 'text', role: 'text', x: left - 3 * GAP, y: y + TEXT_BASELINE, anchor: 'end', text: label },
      ...own.flatMap((cell, column) => (cell === null ? [] : drawCell(cell, left + column * cellWidth, y, cellWidth))),
      {
        kind: 'text',
        role: 'muted',
        x: columnX,
        y: rows.length * ROW_HEIGHT + TEXT_BASELINE,
        anchor: 'middle',
        text: `(${row + 1})`,
      },
    ];
  });

  const plot = {
    width: left + rows.length * cellWidth,
    height: (rows.length + 1) * ROW_HEIGHT,
    shapes,
    points: [],
    overlay: [],
  };
  const legend = MARK_LEGEND.map(({ mark, meaning }) => `${mark}: ${meaning}.`).join(' ');
  return formatSvg({
    title: map.name,
    notes: [describeHeadline(map, cells), describeOtherCells(map, cells), describeCaveat(map)],
    panels: [{ title: describeLayout(map), note: `${legend} ${HOW_TO_READ}`, plot }],
  });
}

function drawCell(cell: MapCell, x: number, y: number, width: number): Shape[] {
  const d = `M${x} ${y}h${width - GAP}v${ROW_HEIGHT - GAP}h${GAP - width}z`;
  const isBad = defeatsMajority(cell);
  const outlines: Shape[] = isBad
    ? [
        { kind: 'path', role: 'shade', d },
        { kind: 'marker', marker: 'cross', d },
      ]
    : [{ kind: 'path', role: 'grid', d }];

  const role = isBad ? 'strong' : 'muted';
  return [
    ...outlines,
    { kind: 'text', role, x: x + width / 2, y: y + TEXT_BASELINE, anchor: 'middle', text: markCell(cell) },
  ];
}
