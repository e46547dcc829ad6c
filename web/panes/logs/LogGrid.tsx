/** The grid of the Logs pane. It's one tab stop, and the arrow keys move within it. */
// oxlint-disable jsx-a11y/prefer-tag-over-role -- hatching and remarks span rows and columns, which needs a CSS grid instead of a table
import { useState, type KeyboardEvent, type ReactElement } from 'react';
import type { LogColumn, LogViewModel } from '../../../src/view/logs/view-model.ts';
import { orderSides } from '../../../src/view/stage/side-order.ts';
import type { Highlight } from '../../run/highlight.ts';
import { columnTitle, describeColumn, epochTitles, LOGS_TEXT, zxidRangeText } from '../../text/logs.ts';
import { CommitLine } from './CommitLine.tsx';
import { columnWidths, gridStyle, hasCommitLine, LETTER_WIDTH, type GridRoom } from './grid-style.ts';
import type { GridHost } from './host.ts';
import { Laggards, LatestRecords, RemarksBelow } from './LogWords.tsx';
import { LogLine } from './LogLine.tsx';
import { divergedCellRanges, buildLogGridRows, type LogGridRow } from './rows.ts';

interface Props {
  readonly logs: LogViewModel;
  readonly room: GridRoom;
  readonly host: GridHost;
}

export function LogGrid({ logs, room, host }: Props): ReactElement {
  const { columns, repair, size } = logs;
  const { isNarrow, marks } = room;
  const { highlight, steps, stage } = host;
  const [isMerged, setMerged] = useState(true);
  const sides = orderSides(stage).map(({ servers }) => servers);
  const rows = buildLogGridRows(logs, steps, marks, (node) => !isMerged || highlight.nodes.includes(node), sides);

  const widths = columnWidths(logs, room);
  const selection = columns.map((column) => isSelected(column, highlight));
  const isLagUntold = ({ remark }: LogGridRow): boolean =>
    remark?.kind !== 'gap' && (isNarrow || (size !== 'wide' && remark?.kind !== 'behind'));

  return (
    <>
      <div
        className="log-grid"
        role="grid"
        tabIndex={-1}
        aria-label={LOGS_TEXT.table}
        style={gridStyle(logs, rows, room)}
        data-cells={size}
        data-narrow={isNarrow || undefined}
        onKeyDown={moveFocus}
      >
        <Epochs logs={logs} widths={widths} />
        {size === 'wide' && <Headings logs={logs} room={room} selection={selection} host={host} />}
        {hasCommitLine(logs) && <CommitLine columns={columns} widths={widths} />}
        <Backdrop columns={columns} rows={rows} highlight={highlight} />
        {repair !== null && repair.agreed > 0 && repair.agreed < repair.columns && <AgreementLine {...repair} />}
        {rows.map((row, i) => (
          <LogLine
            key={row.node}
            row={row}
            index={i}
            columns={columns}
            isWide={size === 'wide'}
            hasRemark={!isNarrow}
            isRepairing={repair !== null}
            isSelected={highlight.nodes.includes(row.node)}
            host={host}
            onSplit={() => setMerged(false)}
          />
        ))}
      </div>
      <Laggards rows={rows.filter(isLagUntold)} />
      {isNarrow && <RemarksBelow stage={stage} rows={rows} isPartitioned={sides.length > 0} />}
      {size !== 'wide' && <LatestRecords host={host} logs={logs} selection={selection} />}
    </>
  );
}

/**
 * Marks where a rejoining server's log stops agreeing with the leader's. The cells' labels say the same to a screen
 * reader.
 */
function AgreementLine({ agreed, isOver }: NonNullable<LogViewModel['repair']>): ReactElement {
  return (
    <i
      className="log-agreed"
      aria-hidden="true"
      data-over={isOver || undefined}
      style={{ gridArea: `3 / ${agreed + 1} / -2` }}
    >
      <span>{LOGS_TEXT.agreed(isOver)}</span>
    </i>
  );
}

interface BackdropProps extends Pick<LogViewModel, 'columns'> {
  readonly rows: readonly LogGridRow[];
  readonly highlight: Highlight;
}

/** Draws the selection and the hatching behind the cells. */
function Backdrop({ columns, rows, highlight }: BackdropProps): ReactElement {
  const selection = columns.map((column) => isSelected(column, highlight));
  return (
    <>
      {columns.map(
        ({ from }, i) =>
          selection[i] === true && (
            <i key={from} className="log-chosen" data-column style={{ gridArea: `2 / ${i + 2} / -3` }} />
          ),
      )}
      {rows.map((row) => [
        row.isBelowBarrier && (
          <i
            key={`barrier ${row.node}`}
            className="log-barrier"
            style={{ gridArea: `${row.line - 1} / 1 / auto / -1` }}
          />
        ),
        highlight.nodes.includes(row.node) && (
          <i key={row.node} className="log-chosen" data-row style={{ gridArea: `${row.line} / 1 / auto / -1` }} />
        ),
        ...(row.span === 0 ? [] : divergedCellRanges(row)).map(([from, to]) => (
          <i
            key={`${row.node} ${from}`}
            className="log-diverged"
            style={{ gridArea: `${row.line} / ${from + 2} / span ${row.span} / ${to + 2}` }}
          />
        )),
      ])}
    </>
  );
}

function isSelected({ from, to, txn }: LogColumn, { zxid, path, client }: Highlight): boolean {
  return (
    (zxid !== null && from <= zxid && zxid <= to) ||
    (path !== null && txn?.paths.includes(path) === true) ||
    txn?.client === client
  );
}

function Epochs({ logs, widths }: Pick<Props, 'logs'> & { readonly widths: readonly number[] }): ReactElement {
  return (
    <div role="row">
      <div role="columnheader" className="log-who" style={{ gridArea: '1 / 1 / 3' }}>
        <span className="hidden">{LOGS_TEXT.server}</span>
      </div>
      {logs.epochs.map((span) => {
        const { start, columns } = span;
        const titles = epochTitles(span);
        const width = widths.slice(start, start + columns).reduce((sum, each) => sum + each, 0);
        return (
          <div
            key={start}
            role="columnheader"
            className="log-epoch"
            title={titles[0]}
            style={{ gridArea: `1 / ${start + 2} / auto / span ${columns}` }}
          >
            {titles.find((title) => title.length * LETTER_WIDTH + 5 <= width) ?? titles.at(-1)}
          </div>
        );
      })}
    </div>
  );
}

/** The words above wide cells. */
function Headings({
  logs: { columns, repair },
  room,
  selection,
  host,
}: Props & { readonly selection: readonly boolean[] }): ReactElement {
  return (
    <div role="row">
      <div role="none" style={{ gridArea: '2 / 1' }} />
      {columns.map((column, i) => (
        <div key={column.from} role="columnheader" style={{ gridArea: `2 / ${i + 2}` }}>
          <Heading
            column={column}
            isWide={(room.width - 400) / columns.length >= 104}
            hasData={repair === null}
            isSelected={selection[i] === true}
            isBad={room.marks.some((mark) => mark.on === 'record' && mark.zxid === column.from)}
            host={host}
          />
        </div>
      ))}
    </div>
  );
}

interface HeadingProps extends Pick<Props, 'host'> {
  readonly column: LogColumn;
  readonly isWide: boolean;
  readonly hasData: boolean;
  readonly isSelected: boolean;
  readonly isBad: boolean;
}

function Heading({ column, isWide, hasData, isSelected: isOn, isBad, host }: HeadingProps): ReactElement {
  const { verb, object } = describeColumn(column, isWide && (column.txn?.paths[0]?.length ?? 0) <= 14, hasData);
  return (
    <button
      type="button"
      className="log-zxid"
      tabIndex={-1}
      title={columnTitle(column)}
      data-chosen={isOn || undefined}
      data-bad={isBad || undefined}
      onClick={() => (column.from === column.to ? host.selectZxid(column.from) : host.unfold(column))}
    >
      <span>
        <b>{zxidRangeText(column)}</b> {verb}
      </span>{' '}
      <span>{object}</span>
    </button>
  );
}

const MOVES: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  Home: [0, -Infinity],
  End: [0, Infinity],
};

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const move = MOVES[event.key];
  if (move === undefined) return;

  event.preventDefault();
  event.stopPropagation();
  const rows = [...event.currentTarget.querySelectorAll('[role=row]')].slice(1).map((row) => [...row.children]);
  const hasFocus = (cell: Element): boolean => cell.contains(document.activeElement);
  const here = rows.findIndex((cells) => cells.some(hasFocus));
  const cells = rows[here + move[0]] ?? [];
  const last = cells.findLastIndex((cell) => cell.querySelector('button') !== null);
  const column = (rows[here]?.findIndex(hasFocus) ?? 0) + move[1];
  const buttons = cells
    .slice(Math.max(0, Math.min(last, column)))
    .flatMap((cell) => cell.querySelector('button') ?? []);
  buttons[0]?.focus();
}
