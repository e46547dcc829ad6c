/** The grid of the Logs pane. It's one tab stop, and the arrow keys move within it. */
// oxlint-disable jsx-a11y/prefer-tag-over-role -- hatching and remarks span rows and columns, which needs a CSS grid instead of a table
import { useState, type KeyboardEvent, type ReactElement } from 'react';
import { zxidText } from '../../../src/base/zxid.ts';
import { groupByKey, type ZxidRange } from '../../../src/view/logs/collapse.ts';
import type { LogColumn, LogViewModel } from '../../../src/view/logs/view-model.ts';
import { orderSides } from '../../../src/view/stage/side-order.ts';
import { setSelection } from '../../run/select.ts';
import { stepFocus, useHighlight, type Highlight } from '../../run/highlight.ts';
import { visibleMarks, countLabeledSteps } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { listText } from '../../text/lists.ts';
import { columnTitle, describeColumn, epochTitle, LOGS_TEXT, zxidRangeText } from '../../text/logs.ts';
import { gridStyle } from './grid-style.ts';
import { LogLine, LogRowStatus } from './LogLine.tsx';
import { divergedCellRanges, buildLogGridRows, hasLongRemark, type LogGridRow } from './rows.ts';
import { TOUCH_QUERY, useMediaQuery } from '../../browser/use-media.ts';

interface Props {
  readonly logs: LogViewModel;
  readonly width: number;
  readonly isNarrow: boolean;
  readonly onUnfold: (range: ZxidRange) => void;
}

export function LogGrid({ logs, width, isNarrow, onUnfold }: Props): ReactElement {
  const { columns, repair } = logs;
  const chosen = useHighlight();
  const highlight = { ...chosen, zxid: useStore((state) => stepFocus(state)?.zxid) ?? chosen.zxid };
  const marks = useStore(visibleMarks);
  const steps = useStore((state) => state.explanation?.steps) ?? [];
  const reached = useStore(countLabeledSteps);
  const [isMerged, setMerged] = useState(true);
  const sides = orderSides(useStore((state) => state.stage)).map(({ servers }) => servers);
  const rows = buildLogGridRows(logs, steps.slice(0, reached), marks, (node) => !isMerged || highlight.nodes.includes(node), sides);
  const isWide = (width - 400) / columns.length >= 104;
  const rowMin = useMediaQuery(TOUCH_QUERY) ? 28 : 18;
  const style = gridStyle(logs, rows, { width, isNarrow, rowMin, marks });
  const selection = columns.map((column) => isSelected(column, highlight));
  const bad = columns.map(({ from }) => marks.some((mark) => mark.on === 'record' && mark.zxid === from));
  return (
    <>
      <div
        className="log-grid"
        role="grid"
        tabIndex={-1}
        aria-label={LOGS_TEXT.table}
        style={style}
        data-narrow={isNarrow || undefined}
        onKeyDown={moveFocus}
      >
        <Epochs logs={logs} />
        <div role="row">
          <div role="columnheader" className="log-who" style={{ gridArea: '1 / 1 / 3' }}>
            <span className="hidden">{LOGS_TEXT.server}</span>
          </div>
          {columns.map((column, i) => (
            <div key={column.from} role="columnheader" style={{ gridArea: `2 / ${i + 2}` }}>
              <Heading
                column={column}
                isWide={isWide}
                hasData={repair === null}
                isSelected={selection[i] === true}
                isBad={bad[i] === true}
                onUnfold={onUnfold}
              />
            </div>
          ))}
        </div>
        <Backdrop columns={columns} rows={rows} highlight={highlight} />
        {repair !== null && repair.agreed > 0 && repair.agreed < repair.columns && <AgreementLine {...repair} />}
        {rows.map((row, i) => (
          <LogLine
            key={row.node}
            row={row}
            index={i}
            columns={columns}
            hasRemark={!isNarrow}
            isRepairing={repair !== null}
            isSelected={highlight.nodes.includes(row.node)}
            onUnfold={onUnfold}
            onSplit={() => setMerged(false)}
          />
        ))}
      </div>
      {isNarrow && <RemarksBelow rows={rows} isPartitioned={sides.length > 0} />}
    </>
  );
}

/** Servers with the same remark share a line. Missing acks are routine, except in a partition. */
function RemarksBelow({ rows, isPartitioned }: { readonly rows: readonly LogGridRow[]; readonly isPartitioned: boolean }): ReactElement[] {
  const remarkable = rows.filter((row) => hasLongRemark(row) || (isPartitioned && row.remark?.kind === 'acks'));
  // There may be room for only one line, so a finished repair goes last.
  remarkable.sort((a, b) => Number(a.remark?.kind === 'repaired') - Number(b.remark?.kind === 'repaired'));
  return groupByKey(remarkable, ({ remark, callout }) => (callout === null ? JSON.stringify(remark) : null)).map((group) => {
    const names = group.flatMap((row) => row.names);
    return (
      <p key={group[0].node} className="log-remark log-below">
        <b>{listText(names, 'server')}:</b> <LogRowStatus row={{ ...group[0], vote: '' }} />
      </p>
    );
  });
}

/** Marks where a rejoining server's log stops agreeing with the leader's. The cells' labels say the same to a screen reader. */
function AgreementLine({ agreed, isOver }: NonNullable<LogViewModel['repair']>): ReactElement {
  return (
    <i className="log-agreed" aria-hidden="true" data-over={isOver || undefined} style={{ gridArea: `3 / ${agreed + 1} / -1` }}>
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
        ({ from }, i) => selection[i] === true && <i key={from} className="log-chosen" style={{ gridArea: `2 / ${i + 2} / -1` }} />,
      )}
      {rows.map((row) => [
        row.isBelowBarrier && (
          <i key={`barrier ${row.node}`} className="log-barrier" style={{ gridArea: `${row.line - 1} / 1 / auto / -1` }} />
        ),
        highlight.nodes.includes(row.node) && (
          <i key={row.node} className="log-chosen" style={{ gridArea: `${row.line} / 1 / auto / -1` }} />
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
  return (zxid !== null && from <= zxid && zxid <= to) || (path !== null && txn?.paths.includes(path) === true) || txn?.client === client;
}

function Epochs({ logs: { epochs, columns } }: Pick<Props, 'logs'>): ReactElement {
  return (
    <div role="row">
      {epochs.map(({ epoch, leader, columns: span }) => (
        <div
          key={epoch}
          role="columnheader"
          className="log-epoch"
          title={epochTitle(epoch, leader)}
          style={{ gridArea: `1 / ${columns.findIndex((column) => column.epoch === epoch) + 2} / auto / span ${span}` }}
        >
          {epochTitle(epoch, leader, span === 1 && columns.length > 1)}
        </div>
      ))}
    </div>
  );
}

interface HeadingProps extends Pick<Props, 'onUnfold'> {
  readonly column: LogColumn;
  readonly isWide: boolean;
  readonly hasData: boolean;
  readonly isSelected: boolean;
  readonly isBad: boolean;
}

function Heading({ column, isWide, hasData, isSelected: isOn, isBad, onUnfold }: HeadingProps): ReactElement {
  const { verb, object } = describeColumn(column, isWide && (column.txn?.paths[0]?.length ?? 0) <= 14, hasData);
  return (
    <button
      type="button"
      className="log-zxid"
      tabIndex={-1}
      title={columnTitle(column)}
      data-chosen={isOn || undefined}
      data-bad={isBad || undefined}
      onClick={() => (column.from === column.to ? setSelection({ kind: 'zxid', zxid: zxidText(column.from) }) : onUnfold(column))}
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
  const buttons = cells.slice(Math.max(0, Math.min(last, column))).flatMap((cell) => cell.querySelector('button') ?? []);
  buttons[0]?.focus();
}
