/** The map as a table: a row for each fault, and a cell for each earlier one. Arrow keys move between the cells. */
import type { KeyboardEvent, ReactElement } from 'react';
import { describeCell } from '../../../../src/experiment/outages/answer.ts';
import type { MapCell } from '../../../../src/experiment/outages/cells.ts';
import { arrangeGrid, lookOf, MARK_LEGEND, markCell } from '../../../../src/experiment/outages/grid.ts';
import { describeFaults } from '../../../../src/experiment/outages/labels.ts';
import { MAP_TEXT as TEXT } from '../../../text/outages.ts';
import type { DrawnMap } from './run-map.ts';

interface Props {
  readonly drawn: DrawnMap;
  readonly selected: number;
  readonly onSelect: (index: number) => void;
}

const STEPS: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

export function MapGrid({ drawn: { map, cells }, selected, onSelect }: Props): ReactElement {
  const rows = arrangeGrid(map, cells);
  const kinds = [...Map.groupBy(map.faults, ({ kind }) => kind)];

  const move = (event: KeyboardEvent<HTMLElement>, row: number, column: number): void => {
    const step = STEPS[event.key];
    if (step === undefined) return;

    event.preventDefault();
    const ahead = rows.map((_, i) => rows[row + step[0] * (i + 1)]?.cells[column + step[1] * (i + 1)]);
    const next = ahead.find((cell) => cell !== null);
    if (next === undefined) return;

    const index = cells.indexOf(next);
    onSelect(index);
    event.currentTarget.closest('table')?.querySelector<HTMLElement>(`[data-cell="${index}"]`)?.focus();
  };

  const drawCell = (cell: MapCell, row: number, column: number): ReactElement => {
    const index = cells.indexOf(cell);
    return (
      <button
        type="button"
        className="outage-mark"
        data-cell={index}
        data-look={lookOf(cell)}
        aria-label={TEXT.cellName(describeFaults(map, cell.faults), describeCell(map, cell))}
        aria-pressed={index === selected}
        tabIndex={index === selected ? 0 : -1}
        onClick={() => onSelect(index)}
        onKeyDown={(event) => move(event, row, column)}
      >
        {markCell(cell)}
      </button>
    );
  };

  return (
    <div className="outage-grid">
      <div className="outage-scroll">
        <table aria-label={TEXT.grid}>
          <tbody>
            {rows.map(({ label, cells: own }, row) => (
              <tr key={label}>
                <th scope="row">{label}</th>
                {own.map((cell, column) => (
                  <td key={map.faults[column]?.id}>
                    {cell === null ? <abbr title={TEXT.sameFault}>·</abbr> : drawCell(cell, row, column)}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
          <tfoot>
            <tr>
              <td rowSpan={2} aria-hidden="true" />
              {map.faults.map(({ id, subject }) => (
                <th key={id} scope="col">
                  {subject}
                </th>
              ))}
            </tr>
            <tr>
              {kinds.map(([kind, { length }]) => (
                <th key={kind} scope="col" colSpan={length}>
                  {TEXT.kinds[kind]}
                </th>
              ))}
            </tr>
          </tfoot>
        </table>
      </div>
      <ul className="outage-legend">
        {MARK_LEGEND.map(({ look, mark, meaning }) => (
          <li key={look}>
            <span className="outage-mark" data-look={look}>
              {mark}
            </span>
            {meaning}
          </li>
        ))}
      </ul>
    </div>
  );
}
