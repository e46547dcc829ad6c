/** The steps on a script's strip, and the idle time that's folded between them. */
import type { ReactElement } from 'react';
import type { StepAxis } from '../../../src/view/timeline/step-axis.ts';
import { idleLabels } from '../../text/timeline.ts';
import { textWidth, type LaneLayout } from './lane-layout.ts';

const IDLE_US = 100_000;
/** Room for the badges at both ends of a label. */
const BADGES_WIDTH = 20;

export function StepMarks({
  layout,
  stepAxis,
}: {
  readonly layout: LaneLayout;
  readonly stepAxis: StepAxis;
}): ReactElement {
  const { width, pitch, bar, application } = layout;
  const { stops } = stepAxis;
  const middle = pitch + bar / 2;
  const room = stepAxis.pitch * width;
  const [clients] = application;

  const labels = stops.flatMap(({ at, place }, i) => {
    const since = stops[i - 1]?.at ?? 0;
    const isStalled = clients?.spans.some(({ from, to }) => from < at && to > since) === true;
    const text = idleLabels(at - since).find((each) => textWidth(each) + BADGES_WIDTH <= room);
    return at - since < IDLE_US || isStalled || text === undefined ? [] : { text, x: place * width - room / 2 };
  });

  return (
    <g className="strip-steps">
      {stops.map(({ place }) => (
        <circle key={place} cx={place * width} cy={middle} r={Math.min(2.5, room / 4)} />
      ))}
      {labels.map(({ text, x }) => (
        <text key={x} x={x} y={middle + 4}>
          {text}
        </text>
      ))}
    </g>
  );
}
