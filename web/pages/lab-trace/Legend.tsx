/** Explains the marks in a trace's diagram. */
import type { ReactElement } from 'react';
import { TRACE_MARK_LABELS, TRACE_TEXT } from '../../text/trace.ts';
import { markShape } from '../../panes/messages/draw.ts';

/** The center of each mark, relative to its event. */
const CENTERS = {
  timeout: [0, 0],
  persist: [10.5, 8.5],
  committed: [0, -13],
  output: [11, -10],
  crash: [0, 0],
} as const;

export function Legend(): ReactElement {
  return (
    <ul className="trace-legend" aria-label={TRACE_TEXT.legend}>
      {TRACE_MARK_LABELS.map(([kind, label]) => (
        <li key={kind}>
          <svg viewBox={`${CENTERS[kind][0] - 7} ${CENTERS[kind][1] - 7} 14 14`} aria-hidden="true">
            <path d={markShape(kind)?.[0]} fill={markShape(kind)?.[1].fill === 'ink' ? 'currentColor' : 'none'} />
          </svg>
          {label}
        </li>
      ))}
      <li>
        <span className="trace-legend-leader" /> {TRACE_TEXT.leader}
      </li>
      <li>
        <span className="trace-legend-partition" /> {TRACE_TEXT.partition}
      </li>
    </ul>
  );
}
