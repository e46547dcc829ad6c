/**
 * Draws a problem's figure as an HTML table, and as SVG. Both carry their own styles, because an LMS drops a
 * stylesheet.
 */

import stringWidth from 'string-width';
import type { Cell, Grid, GridRow } from '../../../practice/grid.ts';
import { element, tag, XML_DECLARATION, type Markup } from './markup.ts';

const CELL_STYLES: Readonly<Record<Cell['look'], string>> = {
  plain: '',
  box: 'border: 1px solid #000;',
  strong: 'border: 3px solid #000; font-weight: bold;',
};

const PADDING = 'padding: 1px 6px;';

/** In pixels. A character's width is generous, because the font is the viewer's. */
const SVG = { character: 8.4, padding: 16, gap: 4, row: 30, font: 14 };

/** Cells inherit what they can from the table, and blank ones have no style, because an LMS limits a question's length. */
export function drawTable({ caption, head, rows }: Grid): Markup {
  const spanOf = (span: number): { colspan?: number } => (span === 1 ? {} : { colspan: span });
  const heading = (text: string, scope: string, span = 1): Markup => {
    const style = scope === 'col' ? `${PADDING} border-bottom: 1px solid #888;` : PADDING;
    return element('th', { scope, ...spanOf(span), style }, text);
  };
  const data = ({ text, span, look }: Cell): Markup => {
    const style = text === '' ? {} : { style: `${PADDING} ${CELL_STYLES[look]}`.trim() };
    return element('td', { ...spanOf(span), ...style }, text);
  };

  return element(
    'table',
    { style: 'border-collapse: separate; border-spacing: 3px; text-align: center; white-space: nowrap;' },
    tag('caption', caption),
    tag(
      'thead',
      tag('tr', heading(head.name, 'col'), ...head.cells.map(({ text, span }) => heading(text, 'col', span))),
    ),
    tag(
      'tbody',
      rows.map(({ name, cells }) => tag('tr', heading(name, 'row'), ...cells.map(data))),
    ),
  );
}

export function drawSvg({ caption, head, rows }: Grid): string {
  const lines = [head, ...rows].map(placeCells);
  const widths: number[] = [];
  for (const { text, span, column } of lines.flat()) {
    const needed = Math.ceil((stringWidth(text) * SVG.character + SVG.padding) / span);
    for (let i = column; i < column + span; i++) widths[i] = Math.max(widths[i] ?? 0, needed);
  }

  const xOf = (column: number): number => widths.slice(0, column).reduce((x, width) => x + width + SVG.gap, SVG.gap);
  const shapes = lines.flatMap((cells, row) =>
    cells.flatMap((each) => drawCell(each, row, xOf(each.column), xOf(each.column + each.span) - SVG.gap)),
  );

  const [width, height] = [xOf(widths.length), lines.length * SVG.row + SVG.gap];
  const svg = element(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      width,
      height,
      viewBox: `0 0 ${width} ${height}`,
      'font-family': 'Helvetica, Arial, sans-serif',
      'font-size': SVG.font,
      'text-anchor': 'middle',
    },
    tag('title', caption),
    element('rect', { width, height, fill: '#fff' }),
    shapes,
  );
  return `${XML_DECLARATION}${svg.source}\n`;
}

/** Returns the row's name and cells, each with its first column. */
function placeCells({ name, cells }: GridRow): (Cell & { readonly column: number })[] {
  const all: readonly Cell[] = [{ text: name, span: 1, look: 'plain' }, ...cells];
  return all.map((each, i) => ({ ...each, column: all.slice(0, i).reduce((sum, { span }) => sum + span, 0) }));
}

function drawCell({ text, look }: Cell, row: number, left: number, right: number): Markup[] {
  if (text === '') return [];

  const [top, bottom] = [row * SVG.row + SVG.gap, (row + 1) * SVG.row];
  const label = element('text', { x: (left + right) / 2, y: bottom - 8 }, text);
  if (row === 0) return [element('path', { d: `M${left} ${bottom}H${right}`, stroke: '#888' }), label];
  if (look === 'plain') return [label];

  const outline = { fill: 'none', stroke: '#000', 'stroke-width': look === 'strong' ? 3 : 1 };
  return [element('rect', { x: left, y: top, width: right - left, height: bottom - top, rx: 4, ...outline }), label];
}
