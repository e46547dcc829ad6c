/** Draws the timeline's axis, its fault lane, and a lane for each server. It changes only when a new view model arrives. */
import { memo, useId, type ReactElement } from 'react';
import type { Countdown } from '../../../src/view/live/countdowns.ts';
import type { LaneMark } from '../../../src/view/record/lane-history.ts';
import * as words from '../../text/timeline.ts';
import { isInView, placeLabel, textWidth, type Interval, type LaneLayout, type PlacedLane } from './lane-layout.ts';
import { RequestLane } from './RequestLane.tsx';
import { ApplicationLanes } from './ApplicationLanes.tsx';
import { StepMarks } from './StepMarks.tsx';
import { placeFaultLabels } from './fault-labels.ts';

interface Props {
  readonly layout: LaneLayout;
  readonly nameOf: (node: number) => string;
  /** The selected zxid, whose write is outlined. */
  readonly zxid: number | null;
  /** Steps of an explanation, which labels must keep clear of. */
  readonly steps: readonly { readonly node: number; readonly at: number }[];
  /** The timeouts that are running out at the end of the known run. */
  readonly countdowns: readonly Countdown[];
}

export const TimelinePlot = memo((props: Props): ReactElement => {
  const { viewModel, lanes, left, width, height, axis, faults, x } = props.layout;
  const hatch = useId();
  return (
    <svg className="lanes-plot" style={{ left }} width={width} height={height} aria-hidden="true">
      <pattern id={hatch} width="4" height="4" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <path className="lanes-hatch" d="M1 0v4" />
      </pattern>
      {axis > 0 && <Axis layout={props.layout} />}
      {faults > 0 && <FaultLane {...props} hatch={hatch} />}
      {props.layout.clients.height > 0 && <RequestLane layout={props.layout} zxid={props.zxid} />}
      {props.layout.stepAxis !== undefined && <StepMarks layout={props.layout} stepAxis={props.layout.stepAxis} />}
      <ApplicationLanes layout={props.layout} steps={props.steps} />
      {lanes.map((lane) => (
        <ServerLane key={lane.node} {...props} lane={lane} hatch={hatch} />
      ))}
      {viewModel.violations.map(
        ({ id, at }) =>
          isInView(viewModel, at) && <path key={id} className="lanes-violation" d={`M${x(at)} ${axis}V${height}`} />,
      )}
    </svg>
  );
});

function Axis({ layout: { viewModel, width, height, x } }: Pick<Props, 'layout'>): ReactElement {
  const { ticks } = viewModel;
  const [first = 0, second = Infinity] = ticks;
  const labels = ticks.map((at) => ({ at, text: words.tickText(at, second - first >= 1000 ? 3 : 6) }));
  return (
    <g className="lanes-axis">
      <path d={ticks.map((at) => `M${Math.round(x(at)) + 0.5} 2V${height}`).join('')} />
      {labels.map(
        ({ at, text }) =>
          x(at) + textWidth(text) <= width + 8 && (
            <text key={at} x={x(at) + 4} y={11}>
              {text}
            </text>
          ),
      )}
    </g>
  );
}

interface LaneProps extends Props {
  readonly hatch: string;
}

function FaultLane({ layout, nameOf, hatch }: LaneProps): ReactElement {
  const { viewModel, axis, faults, x } = layout;
  const bar = faults - 3;
  const middle = axis + bar / 2;
  const places = viewModel.faultEvents.map((group) => x(group[0]?.at ?? 0));
  const { ofBars, ofMarks } = placeFaultLabels(layout, nameOf);
  return (
    <g className="lanes-faults">
      {viewModel.network.map(({ from, to }) => (
        <rect
          key={from}
          className="lanes-fault"
          fill={`url(#${hatch})`}
          x={x(from)}
          y={axis}
          width={Math.max(3, x(to) - x(from))}
          height={bar}
          rx={3}
        />
      ))}
      <path d={places.map((at) => `M${at} ${middle - 5}l5 5l-5 5l-5 -5z`).join('')} />
      {[...ofBars, ...ofMarks].map(
        (label) =>
          label !== null && (
            <text key={label.at} className="lanes-halo" x={label.at} y={middle + 4}>
              {label.text}
            </text>
          ),
      )}
    </g>
  );
}

/** SVG path of each kind of mark, centered on the origin. */
const MARK_PATHS: Readonly<Record<LaneMark['kind'], string>> = {
  drop: 'm-3.5 -3.5l7 7m0 -7l-7 7',
  retransmit: 'm3 -2a3.6 3.6 0 1 0 0.4 3m0 -5.5v3h-3',
  reset: 'm1.5 -5l-4.5 5.5h2.8l-1 4.5l4.5 -5.5h-2.8z',
  truncate: 'm-3 -4.5v9m7 -4.5h-6m2.5 -2.5l-2.5 2.5l2.5 2.5',
};

function ServerLane({
  layout,
  lane,
  hatch,
  steps,
  countdowns,
}: LaneProps & { readonly lane: PlacedLane }): ReactElement {
  const { bar, x } = layout;
  const { node, top, phases, marks, faults } = lane;
  const middle = top + bar / 2;
  const hasText = bar >= 12;
  const signs = marks.map(({ kind, at }) => ({ kind, at: x(at) }));
  const countdown = countdowns.find((each) => each.node === node);
  const taken = [
    ...signs.map(({ at }): Interval => [at - 5, at + 5]),
    ...steps.flatMap((step): Interval[] => (step.node === node ? [[x(step.at) - 11, x(step.at) + 12]] : [])),
  ];

  const markAt = (at: number, kind: keyof typeof MARK_PATHS): string => `M${at} ${middle}${MARK_PATHS[kind]}`;
  const roleAt = (at: number): string | undefined => phases.findLast(({ from }) => x(from) <= at)?.role;
  const labels = (hasText ? phases : []).map((phase) =>
    phase.role === 'down' ? null : placeLabel(words.phaseLabels(phase), x(phase.from) + 6, x(phase.to), taken),
  );
  const notes = (hasText ? faults : []).map((fault) =>
    placeLabel(words.faultLabels([fault]), x(fault.from) + 6, x(fault.to), taken),
  );
  for (const { kind, at } of hasText
    ? signs.filter((sign, i) => signs.findIndex((other) => other.kind === sign.kind) === i)
    : []) {
    const text = words.MARK_LABELS[kind];
    const from = at - 6 - textWidth(text);
    if (text !== '' && roleAt(from) === roleAt(at - 6)) {
      notes.push(placeLabel([text], Math.max(0, from), at - 5, taken));
    }
  }

  return (
    <g data-lane={lane.name}>
      <Roles layout={layout} lane={lane} />
      {faults.map(({ from, to }) => (
        <rect
          key={from}
          className="lanes-fault"
          fill={`url(#${hatch})`}
          x={x(from)}
          y={top}
          width={Math.max(3, x(to) - x(from))}
          height={bar}
          rx={3}
        />
      ))}
      {countdown !== undefined && <Ahead layout={layout} countdown={countdown} middle={middle} />}
      {signs.map(({ kind, at }) => (
        <path key={`${kind} ${at}`} className="lanes-sign" data-mark={kind} data-on={roleAt(at)} d={markAt(at, kind)} />
      ))}
      {[...labels, ...notes].map(
        (label) =>
          label !== null && (
            <text key={label.at} data-on={roleAt(label.at)} x={label.at} y={middle + 4}>
              {label.text}
            </text>
          ),
      )}
    </g>
  );
}

/** Draws a server's roles as bars. Very short ones are widened to stay visible, so they're drawn last, on top. */
function Roles({
  layout: { bar, x },
  lane: { phases, top },
}: Pick<Props, 'layout'> & { readonly lane: PlacedLane }): ReactElement[] {
  const middle = top + bar / 2;
  return phases
    .toSorted((a, b) => b.to - b.from - (a.to - a.from))
    .map(({ from, to, role }) =>
      role === 'down' ? (
        <g key={`${from} ${role}`} data-role={role}>
          <path d={`M${x(from)} ${middle}H${x(to)}`} />
          {x(to) - x(from) > 8 && <path className="lanes-sign" d={`M${x(from) + 4} ${middle}${MARK_PATHS.drop}`} />}
        </g>
      ) : (
        <rect
          key={`${from} ${role}`}
          data-role={role}
          x={x(from)}
          y={top}
          width={Math.max(3, x(to) - x(from) - 1)}
          height={bar}
          rx={3}
        />
      ),
    );
}

/** A dashed line to the moment at which a server's timeout will run out. */
function Ahead({
  layout,
  countdown,
  middle,
}: Pick<Props, 'layout'> & { readonly countdown: Countdown; readonly middle: number }): ReactElement {
  const { viewModel, bar, width, x } = layout;
  const text = words.AHEAD_LABELS[countdown.kind] ?? '';
  const end = x(countdown.endsAt);
  return (
    <g className="lanes-ahead">
      <path d={`M${x(viewModel.length)} ${middle}H${end}`} strokeDasharray="2 3" />
      {isInView(viewModel, countdown.endsAt) && <path d={`M${end} ${middle - bar / 3}v${(2 * bar) / 3}`} />}
      {bar >= 12 && end + 6 + textWidth(text) <= width && (
        <text x={end + 6} y={middle + 4}>
          {text}
        </text>
      )}
    </g>
  );
}
