/** A sequence chart's rows, as a tree with one tab stop. Going to a row moves the cursor. */
import { memo, useEffect, useId, useRef, useState, type KeyboardEvent, type ReactElement } from 'react';
import type { ChartRow, SequenceChart } from '../../../src/view/sequence/view-model.ts';
import { routeText, SEQUENCE_TEXT } from '../../text/messages.ts';
import { RowDrawing } from './RowDrawing.tsx';
import { useFit } from './use-fit.ts';
import type { SequenceLayout } from '../../../src/view/sequence/layout.ts';

interface Props {
  readonly chart: SequenceChart;
  readonly layout: SequenceLayout;
  readonly surroundings: string;
  /** Whether a sentence beside the chart can stand in for it. */
  readonly mayHide: boolean;
  readonly onGo: (event: number) => void;
  readonly onToggle: (key: string) => void;
}

const canFold = ({ fold }: ChartRow): boolean => fold === 'folded' || fold === 'unfolded';

export function SequenceRows({ chart, layout, surroundings, mayHide, onGo, onToggle }: Props): ReactElement {
  const id = useId();
  const list = useRef<HTMLDivElement>(null);
  const { lines, event } = chart;
  const { level, rows, squeeze, folded, isHidden } = useFit(list, chart, `${layout.width} ${surroundings}`, mayHide);

  // Rows can share an event, so the cursor alone doesn't say which one the keyboard is on.
  const [chosen, setChosen] = useState<string | null>(null);
  const current = rows.findIndex(({ tense }) => tense === 'current');
  const chosenIndex = rows.findIndex(({ key }) => key === chosen);
  const active = chosenIndex === -1 ? Math.max(0, current) : chosenIndex;

  // Another exchange needs scrolling too, even if its current row has the same index.
  useEffect(() => reveal(list.current, Math.max(0, current)), [current, event, level]); // oxlint-disable-line react/exhaustive-effect-dependencies

  const go = (row: ChartRow): void => {
    setChosen(row.key);
    reveal(list.current, rows.indexOf(row));
    onGo(row.event);
  };

  const onKeyDown = (press: KeyboardEvent): void => {
    const row = rows[active];
    const targets: Record<string, number> = {
      ArrowUp: active - 1,
      ArrowDown: active + 1,
      Home: 0,
      End: rows.length - 1,
      Enter: active,
    };

    const target = rows[targets[press.key] ?? -1];
    if (target !== undefined) go(target);
    else if (row !== undefined && canFold(row) && press.key === (row.fold === 'folded' ? 'ArrowRight' : 'ArrowLeft')) {
      onToggle(row.key);
    } else return setChosen(null);

    press.preventDefault();
  };

  return (
    <div
      className="sequence-rows"
      ref={list}
      role="tree"
      tabIndex={0}
      aria-label={SEQUENCE_TEXT.rows}
      aria-activedescendant={rows.length === 0 ? undefined : `${id}-${active}`}
      data-tight={level > 0 || undefined}
      data-squeeze={squeeze || undefined}
      data-unfit={isHidden || undefined}
      onKeyDown={onKeyDown}
      onBlur={() => setChosen(null)}
    >
      {rows !== chart.rows && <WholeSheet chart={chart} layout={layout} />}
      <div className="sequence-sheet">
        {rows.map((row, i) => (
          <RowItem
            key={row.key}
            id={`${id}-${i}`}
            row={row}
            isActive={i === active}
            isHidden={folded.some(({ from, to }) => from < i && i < to)}
            gist={folded.find(({ from }) => from === i)?.gist}
            onGo={go}
            onToggle={onToggle}
            route={routeText(row, lines)}
          >
            <RowDrawing row={row} above={(rows[i - 1] ?? row).lines} layout={layout} />
          </RowItem>
        ))}
      </div>
    </div>
  );
}

/** A picture for a slide is a copy of the page's elements, and has every row even if the screen has a shorter form. */
const WholeSheet = memo(({ chart: { rows }, layout }: Pick<Props, 'chart' | 'layout'>): ReactElement => (
  <div className="sequence-sheet" data-hidden>
    {rows.map((row, i) => (
      <div key={row.key} className="sequence-row" data-row={row.kind} data-hidden>
        <RowDrawing row={row} above={(rows[i - 1] ?? row).lines} layout={layout} />
        <RowWords row={row} />
      </div>
    ))}
  </div>
));

interface RowProps extends Pick<Props, 'onToggle'> {
  readonly id: string;
  readonly row: ChartRow;
  readonly route: string;
  readonly isActive: boolean;
  readonly isHidden: boolean;
  /** Set for the heading of a folded phase. */
  readonly gist: string | undefined;
  readonly onGo: (row: ChartRow) => void;
  readonly children: ReactElement;
}

function RowItem({ id, row, route, isActive, isHidden, gist, onGo, onToggle, children }: RowProps): ReactElement {
  const { key, kind, tense, fold } = row;
  return (
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/interactive-supports-focus -- The tree has the focus and the keys.
    <div
      id={id}
      className="sequence-row"
      role="treeitem"
      title={route}
      aria-level={fold === 'part' ? 2 : 1}
      aria-selected={tense === 'current'}
      aria-expanded={canFold(row) ? fold === 'unfolded' : undefined}
      data-hidden={isHidden || undefined}
      data-row={kind}
      data-summary={fold === 'summary' || undefined}
      data-tense={tense}
      data-active={isActive || undefined}
      onClick={({ target }) =>
        canFold(row) && target instanceof Element && target.closest('b') !== null ? onToggle(key) : onGo(row)
      }
    >
      {children}
      <RowWords row={row} gist={gist} />
    </div>
  );
}

function RowWords({ row, gist }: { readonly row: ChartRow; readonly gist?: string | undefined }): ReactElement {
  const { fold, name, detail, trouble, absent, took } = row;
  return (
    <>
      <span className="sequence-words">
        <b>
          {name}
          {(canFold(row) || fold === 'summary') && <i aria-hidden="true">›</i>}
        </b>{' '}
        {gist !== undefined && <span className="sequence-gist">› {gist} </span>}
        <span>{detail}</span> {trouble !== '' && <em>{trouble}</em>}
        {absent !== '' && <span className="sequence-absent">{absent}</span>}
      </span>
      {took !== '' && <small className="sequence-took"> {took}</small>}
    </>
  );
}

/** Scrolls only the list. `scrollIntoView` would also move a page that embeds it. */
function reveal(list: HTMLElement | null, index: number): void {
  const row = list?.lastElementChild?.children[index];
  if (list === null || !(row instanceof HTMLElement)) return;

  const lowest = row.offsetTop + 2 * row.offsetHeight - list.clientHeight;
  list.scrollTop = Math.max(lowest, Math.min(list.scrollTop, row.offsetTop - row.offsetHeight));
}
