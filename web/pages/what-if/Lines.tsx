/** Each line of an experiment with its result in each setting. A result that went wrong opens one of its runs. */
import type { ReactElement } from 'react';
import { describeSeeds, describeSetting } from '../../../src/experiment/describe-runs.ts';
import type { Experiment } from '../../../src/experiment/experiment.ts';
import {
  groupCells,
  isAlike,
  SETTING_COLUMNS_MAX,
  type LineCell,
  type LineRow,
  type LineTable,
} from '../../../src/experiment/line-table.ts';
import { Icon } from '../../browser/icons.tsx';
import { EXPERIMENT_TEXT as TEXT } from '../../text/what-if.ts';
import { openExperimentRun } from './run-experiment.ts';

interface Props {
  readonly experiment: Experiment;
}

const MARK_ICONS = { passed: 'ok', warning: 'warning', failed: 'bad' } as const;
/** Pixels that the lines, and each setting's column, need. */
const COLUMN_WIDTH = 150;

export function Lines({
  experiment,
  table,
  width,
}: Props & { readonly table: LineTable; readonly width: number }): ReactElement {
  const { settings } = experiment;
  const isStacked = settings.length > 1 && settings.length > Math.min(SETTING_COLUMNS_MAX, width / COLUMN_WIDTH - 1);
  const titles = isStacked ? [''] : settings.map((_, i) => describeSetting(experiment, i));
  return (
    <table className="experiment-lines">
      <thead>
        <tr>
          <th scope="col">{TEXT.lines(table.isAbridged, describeSeeds(experiment))}</th>
          {titles.map((title) => (
            <th key={title} scope="col">
              {title || TEXT.result}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {table.rows.map((row) => (
          <tr key={row.key}>
            <LineHeader row={row} />
            {isStacked ? (
              <StackedCells experiment={experiment} row={row} />
            ) : (
              row.cells.map((cell, i) => (
                <td key={titles[i]}>
                  <Result experiment={experiment} cell={cell} />
                </td>
              ))
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function LineHeader({ row: { mark, depth, text } }: { readonly row: LineRow }): ReactElement {
  return (
    <th scope="row" data-mark={mark}>
      {mark !== 'none' && <Icon name={MARK_ICONS[mark]} size={14} />}
      <code style={{ marginLeft: `${2 * depth}ch` }}>{text}</code>
    </th>
  );
}

function StackedCells({ experiment, row }: Props & { readonly row: LineRow }): ReactElement {
  return (
    <td>
      {groupCells(experiment, row).map((cell) => (
        <p key={cell.settings}>
          {!isAlike(row) && <span className="muted">{cell.settings}: </span>}
          <Result experiment={experiment} cell={cell} />
        </p>
      ))}
    </td>
  );
}

function Result({ experiment, cell: { text, mark, example } }: Props & { readonly cell: LineCell }): ReactElement {
  if (example === null) return <span>{text}</span>;
  return (
    <button
      type="button"
      className="link"
      data-mark={mark}
      title={TEXT.openSeed(example.seed)}
      onClick={() => void openExperimentRun(experiment, example)}
    >
      {text}
    </button>
  );
}
