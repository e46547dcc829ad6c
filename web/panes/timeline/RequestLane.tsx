/**
 * The timeline's lane of client requests. A mark's height is its request's latency. A line leads to a write that was
 * confirmed after a stall.
 */
import type { ReactElement } from 'react';
import type { RequestMark } from '../../../src/view/timeline/request-marks.ts';
import { OUTCOME_PATHS } from '../../browser/ui/OutcomeMark.tsx';
import { LATENCY_LABELS, stallLabels } from '../../text/timeline.ts';
import { latencyY, textWidth, type LaneLayout } from './lane-layout.ts';

/** Keeps a mark clear of the stall that it ended. */
const MARK_RADIUS = 3;
const OUTCOMES: readonly RequestMark['outcome'][] = ['waiting', 'failed', 'unknown', 'confirmed', 'lost'];

/** Draws the lane of requests. The write with the selected `zxid` is outlined. */
export function RequestLane({
  layout,
  zxid,
}: {
  readonly layout: LaneLayout;
  readonly zxid: number | null;
}): ReactElement {
  const { viewModel, clients, width, x } = layout;
  const requests = viewModel.requests ?? [];
  const bottom = clients.top + clients.height;
  const xOf = ({ at, shownAt }: RequestMark): number => x(shownAt) + (shownAt > at ? MARK_RADIUS : 0);
  const placeOf = (mark: RequestMark): string =>
    `M${xOf(mark).toFixed(1)} ${latencyY(layout, mark.latencyUs).toFixed(1)}`;
  const waits = requests
    .map((mark) => (mark.shownAt > mark.at ? `${placeOf(mark)}H${x(mark.at).toFixed(1)}` : ''))
    .join('');
  const pathOf = (outcome: RequestMark['outcome'], isWrite: boolean): string =>
    requests
      .map((mark) =>
        mark.outcome === outcome && mark.isWrite === isWrite ? placeOf(mark) + OUTCOME_PATHS[outcome] : '',
      )
      .join('');

  const chosen = requests.find((mark) => mark.zxid === zxid);
  return (
    <g className="lanes-requests">
      {viewModel.stalls.map(({ from, to }) => (
        <rect key={from} x={x(from)} y={clients.top} width={x(to) - x(from)} height={clients.height} />
      ))}
      <path className="lanes-wait" d={waits} />
      <path className="lanes-floor" d={`M0 ${bottom + 0.5}H${width}`} />
      {clients.height >= 28 && width > 600 && x(viewModel.length) < width - 36 && (
        <g className="lanes-scale">
          <text x={width} y={clients.top + 9}>
            {LATENCY_LABELS.high}
          </text>
          <text x={width} y={bottom - 2}>
            {LATENCY_LABELS.low}
          </text>
        </g>
      )}
      {OUTCOMES.flatMap((outcome) =>
        [false, true].map((isWrite) => (
          <path
            key={`${outcome} ${isWrite}`}
            className="outcome"
            data-outcome={outcome}
            data-read={!isWrite || undefined}
            d={pathOf(outcome, isWrite)}
          />
        )),
      )}
      {(clients.height < 28 ? [] : viewModel.stalls).map((stall) => (
        <text key={stall.from} className="lanes-stall" x={(x(stall.from) + x(stall.to)) / 2} y={bottom - 4}>
          {stallLabels(stall).find((each) => textWidth(each) <= x(stall.to) - x(stall.from))}
        </text>
      ))}
      {chosen !== undefined && (
        <circle className="lanes-chosen" cx={xOf(chosen)} cy={latencyY(layout, chosen.latencyUs)} r={6} />
      )}
    </g>
  );
}
