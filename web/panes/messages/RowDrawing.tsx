/**
 * One row's slice of the chart: its piece of each line, and its arrows or signs. It stretches to the height of the
 * row's words.
 */
import type { ReactElement } from 'react';
import type { ChartArrow, ChartRow, LineState } from '../../../src/view/sequence/view-model.ts';
import { SAVE_LETTERS } from '../../text/messages.ts';
import type { SequenceLayout } from '../../../src/view/sequence/layout.ts';

interface Props {
  readonly row: ChartRow;
  /** The lines' states in the row above. */
  readonly above: readonly LineState[];
  readonly layout: SequenceLayout;
}

const BAR = 3.5;
const SAVE_WIDTH = 13;
const isBar = (state: LineState | undefined): boolean => state === 'logged' || state === 'applied';

export function RowDrawing({ row, above, layout }: Props): ReactElement {
  const { kind, lines, arrows, marked, barrier, saves } = row;
  const { x, width } = layout;
  const longestFirst = arrows.toSorted((a, b) => Math.abs(b.to - b.from) - Math.abs(a.to - a.from));
  return (
    <span className="sequence-drawing" style={{ width }} aria-hidden="true">
      {barrier !== -1 && <i className="sequence-barrier" style={{ left: barrierX(layout, barrier) - 3 }} />}
      <svg>
        {lines.map((state, i) => (
          <g key={i} transform={`translate(${x(i)})`}>
            {above[i] !== state && <LinePiece state={above[i] ?? state} from={0} to={50} />}
            <LinePiece state={state} from={above[i] === state ? 0 : 50} to={100} />
          </g>
        ))}
        <svg y="50%">
          {kind === 'quorum' && <path className="sequence-quorum" d={`M0 0H${width - 4}`} />}
          {longestFirst.map((arrow) => (
            <Arrow key={`${arrow.from} ${arrow.to}`} arrow={arrow} row={row} layout={layout} />
          ))}
          {kind !== 'quorum' && marked.map((line) => <Sign key={line} kind={kind} x={x(line)} />)}
        </svg>
      </svg>
      {saves.map((save) => {
        const own = saves.filter(({ line }) => line === save.line);
        const pitch = Math.min(SAVE_WIDTH, (layout.widths[save.line] ?? Infinity) / own.length);
        const left = x(save.line) + (own.indexOf(save) - (own.length - 1) / 2) * pitch - SAVE_WIDTH / 2;
        return (
          <b key={save.event} className="sequence-save" style={{ left }} data-future={save.isFuture || undefined}>
            {SAVE_LETTERS[save.kind]}
          </b>
        );
      })}
    </span>
  );
}

function barrierX({ x }: SequenceLayout, barrier: number): number {
  return (x(barrier - 1) + x(barrier)) / 2;
}

/** `from` and `to` are percentages of the row's height. */
function LinePiece({
  state,
  from,
  to,
}: {
  readonly state: LineState;
  readonly from: number;
  readonly to: number;
}): ReactElement {
  const span = { y1: `${from}%`, y2: `${to}%` };
  if (!isBar(state)) return <line className="sequence-line" data-state={state} {...span} />;

  return (
    <g className="sequence-bar" data-state={state}>
      <rect x={-BAR} y={span.y1} width={2 * BAR} height={`${to - from}%`} />
      <line x1={-BAR} x2={-BAR} {...span} />
      <line x1={BAR} x2={BAR} {...span} />
      {to === 100 && <line className="sequence-bar-end" x1={-BAR} x2={BAR} y1={span.y2} y2={span.y2} />}
      {from > 0 && <line x1={-BAR} x2={BAR} y1={span.y1} y2={span.y1} />}
    </g>
  );
}

/** Only a message that has arrived gets a solid head. One that can't arrive stops short. */
function Arrow({
  arrow: { from, to, state, straggler },
  row,
  layout,
}: Omit<Props, 'above'> & { readonly arrow: ChartArrow }): ReactElement {
  const side = Math.sign(to - from);
  const start = layout.x(from);
  const isStopped = state === 'blocked' || state === 'held' || state === 'lost';
  const hitsBarrier =
    (isStopped || state === 'late') && Math.min(from, to) < row.barrier && row.barrier <= Math.max(from, to);
  const clearance = isBar(row.lines[to]) ? BAR + 1 : 2;
  const tip = hitsBarrier
    ? barrierX(layout, row.barrier) - side * 4
    : layout.x(to) - side * (isStopped ? 11 : clearance);
  const hasHead = !isStopped && !hitsBarrier;

  return (
    <g className="sequence-arrow" data-state={state}>
      <path className="sequence-shaft" d={`M${start} 0H${hasHead ? tip - side * 7 : tip}`} />
      <circle cx={start} r={3} data-hollow={straggler === from || undefined} />
      {hasHead ? (
        <path
          className="sequence-tip"
          data-hollow={straggler === to || undefined}
          d={`M${tip} 0l${-side * 7} -3.5v7z`}
        />
      ) : (
        <path className="sequence-stop" d={state === 'lost' ? `M${tip - 3.5} -3.5l7 7m0 -7l-7 7` : `M${tip} -5.5v11`} />
      )}
    </g>
  );
}

function Sign({ kind, x }: { readonly kind: ChartRow['kind']; readonly x: number }): ReactElement {
  if (kind !== 'wait') return <path className="sequence-mark" d={`M${x} -5l5 5l-5 5l-5 -5z`} />;

  return (
    <g className="sequence-clock">
      <circle cx={x} r={6} />
      <path d={`M${x} -3.5V0h3`} />
    </g>
  );
}
