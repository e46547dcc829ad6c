/** Draws the messages that Story is about, with its numbered steps. The keyboard reaches the same steps in Story. */
import { useRef, type ReactElement } from 'react';
import { truncateText } from '../../../src/base/text.ts';
import { formatJsonValue } from '../../../src/lab/trace/payloads.ts';
import { useSize } from '../../browser/use-size.ts';
import type { TracedRun } from '../../run/lab-trace/indexed-trace.ts';
import { goTo, showLine, traceViewerStore } from '../../run/lab-trace/store.ts';
import { isBadStep, listRows, presentRow, shownLevel, withPresent } from '../../run/lab-trace/story-level.ts';
import { TRACE_TEXT } from '../../text/trace.ts';
import type { Size } from './label-placement.ts';
import { LANE_START_PX, layOutStory, nearbyRows, type StoryArrow } from './story-layout.ts';
import './story-diagram.css';

export function StoryDiagram({ run }: { readonly run: TracedRun }): ReactElement {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  return (
    <div className="story-diagram" ref={box}>
      {size.width > 0 && <Drawing run={run} size={size} />}
    </div>
  );
}

function Drawing({ run, size }: { readonly run: TracedRun; readonly size: Size }): ReactElement {
  const viewer = traceViewerStore.use();
  const present = presentRow(run, viewer);
  const all = withPresent(listRows(run, viewer.level), present);
  const rows = shownLevel(run, viewer.level) === 'violation' ? all : nearbyRows(all, present, size.width);
  const { lanes, marks, arrows } = layOutStory(run, rows, present.event, size);

  const toneOf = (event: number): string => {
    if (event === present.event) return isBadStep(run, event) ? 'bad' : 'present';
    return event < present.event ? 'past' : 'future';
  };

  return (
    <svg width={size.width} height={size.height} aria-label={TRACE_TEXT.storyDiagram}>
      {lanes.map(({ name, y, spans }) => (
        <g key={name} className="story-lane" transform={`translate(0 ${y})`}>
          <text x={16}>{name}</text>
          <line x1={LANE_START_PX} x2={size.width - 14} />
          {spans.map(({ kind, from, to }) => (
            <line key={`${kind} ${from}`} data-span={kind} x1={from} x2={to}>
              <title>{TRACE_TEXT.spans[kind]}</title>
            </line>
          ))}
        </g>
      ))}
      {arrows.toReversed().map((arrow) => (
        <Arrow key={arrow.received} arrow={arrow} tone={toneOf(arrow.row)} />
      ))}
      {arrows.map(
        (arrow) =>
          arrow.label !== null && (
            <text
              key={arrow.received}
              data-tone={toneOf(arrow.row)}
              x={arrow.label.x}
              y={arrow.label.y}
              onClick={() => follow(arrow)}
            >
              {arrow.text}
            </text>
          ),
      )}
      {marks.map(({ row: { event, step, text }, at, badge }) => (
        <g key={event} data-tone={toneOf(event)} onClick={() => goTo(event)}>
          <title>{text.replaceAll('`', '')}</title>
          <circle cx={at.x} cy={at.y} r={event === present.event ? 5.5 : 3.5} />
          {badge !== null && (
            <g
              className="story-badge"
              data-bad={isBadStep(run, event) || undefined}
              transform={`translate(${badge.x} ${badge.y})`}
            >
              <circle r={badge.width / 2} />
              <text>{step}</text>
            </g>
          )}
        </g>
      ))}
    </svg>
  );
}

function Arrow({ arrow, tone }: { readonly arrow: StoryArrow; readonly tone: string }): ReactElement {
  const { from, to, action, text } = arrow;
  const path = `M${from.x} ${from.y}L${to.x} ${to.y}`;
  return (
    <g className="story-arrow" data-tone={tone} onClick={() => follow(arrow)}>
      <title>{action.do === 'send' ? truncateText(formatJsonValue(action.message), 300) : text}</title>
      <path d={path} />
      <path d={path} className="story-arrow-target" />
      <circle cx={to.x} cy={to.y} r={2.5} />
    </g>
  );
}

function follow({ received, action }: StoryArrow): void {
  goTo(received);
  showLine(action);
}
