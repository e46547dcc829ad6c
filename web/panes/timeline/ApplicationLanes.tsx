/** The timeline's lanes for an application's workloads and roles, and those of the strip. */
import type { ReactElement } from 'react';
import { OUTCOME_PATHS } from '../../browser/ui/OutcomeMark.tsx';
import { APPLICATION_TEXT, spanLabels } from '../../text/application.ts';
import { placeLabel, textWidth, type Interval, type LaneLayout } from './lane-layout.ts';

const OUTCOMES = ['failed', 'unknown', 'confirmed', 'lost'] as const;

interface Props {
  readonly layout: LaneLayout;
  /** Steps of an explanation, which labels must keep clear of. */
  readonly steps: readonly { readonly node: number; readonly at: number }[];
}

export function ApplicationLanes({ layout: { application, axis, bar, x }, steps }: Props): ReactElement[] {
  return application.map(({ name, node, top, spans, requests, expiries }, index) => {
    const middle = top + bar / 2;
    const taken = expiries.map(({ at }): Interval => [x(at) - 6, x(at) + 6]);
    const hasAllSteps = axis === 0 && index === 0;
    for (const step of steps) if (hasAllSteps || step.node === node) taken.push([x(step.at) - 11, x(step.at) + 12]);
    const spanAt = (px: number) => spans.findLast(({ from, to }) => x(from) <= px && px <= x(to));
    const labels = [
      ...spans.map((span) => placeLabel(spanLabels(span), x(span.from) + 6, x(span.to), taken)),
      ...expiries.map(({ at }) =>
        placeLabel(
          [APPLICATION_TEXT.expired],
          x(at) + 8,
          Math.min(x(spanAt(x(at))?.to ?? Infinity), x(at) + 15 + textWidth(APPLICATION_TEXT.expired)),
          taken,
        ),
      ),
    ];

    const marks = requests.filter(({ shownAt }) =>
      taken.every(([from, to]) => x(shownAt) < from - 3 || x(shownAt) > to),
    );
    return (
      <g key={top} className="lanes-application" data-lane={name}>
        {spans.map(({ from, to, kind }, i) => (
          <rect
            key={i}
            data-span={kind}
            x={x(from)}
            y={top}
            width={Math.max(2, x(to) - x(from) - 1)}
            height={bar}
            rx={3}
          />
        ))}
        {marks.length > 0 &&
          OUTCOMES.map((outcome) => (
            <path
              key={outcome}
              className="outcome"
              data-outcome={outcome}
              d={marks
                .map((mark) =>
                  mark.outcome === outcome ? `M${x(mark.shownAt).toFixed(1)} ${middle}${OUTCOME_PATHS[outcome]}` : '',
                )
                .join('')}
            />
          ))}
        {expiries.map(({ event, at }) => (
          <path key={event} data-over={spanAt(x(at))?.kind} d={`M${x(at)} ${middle - 4}l4 4l-4 4l-4 -4z`} />
        ))}
        {labels.map(
          (label) =>
            label !== null && (
              <text key={label.at} data-over={spanAt(label.at)?.kind} x={label.at} y={middle + 4}>
                {label.text}
              </text>
            ),
        )}
      </g>
    );
  });
}
