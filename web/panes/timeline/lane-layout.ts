/** Places the timeline's lanes, and finds what the pointer is on. */
import { groupByKey } from '../../../src/view/logs/collapse.ts';
import type { AxisRange } from '../../../src/view/timeline/axis.ts';
import { makeStepAxis, type StepAxis, type Stop } from '../../../src/view/timeline/step-axis.ts';
import type { TimelineLane, TimelineViewModel } from '../../../src/view/timeline/view-model.ts';
import * as words from '../../text/timeline.ts';
import type { ApplicationLane } from '../../../src/view/timeline/application-lanes.ts';
import { APPLICATION_TEXT, spanLabels } from '../../text/application.ts';

export interface PlacedLane extends TimelineLane {
  /** Names of the servers that share the lane. */
  readonly names: readonly string[];
  /** Whether there's room for its name. */
  readonly isNamed: boolean;
  readonly top: number;
}

/** Positions and sizes of the lanes, in pixels. */
export interface LaneLayout {
  readonly viewModel: TimelineViewModel;
  readonly lanes: readonly PlacedLane[];
  /** These take the place of the servers' lanes and the lane of requests. */
  readonly application: readonly (ApplicationLane & { readonly top: number })[];
  /** Left edge and width of the plot. The servers' names are to its left. */
  readonly left: number;
  readonly width: number;
  readonly height: number;
  /** Height of the axis above the lanes; 0 in the strip, which has none. */
  readonly axis: number;
  /** Height of the fault lane; 0 if there's no room for it. */
  readonly faults: number;
  /** The lane of requests. Its height is 0 if there are none, or there's no room for it. */
  readonly clients: { readonly top: number; readonly height: number };
  /** Distance from one lane to the next, and the height of a bar. */
  readonly pitch: number;
  readonly bar: number;
  /** Position of a virtual time. Times out of view are at the edges. */
  readonly x: (at: number) => number;
  /** Set in a script's strip, whose time isn't linear. */
  readonly stepAxis?: StepAxis;
}

const AXIS_HEIGHT = 17;
const STRIP = { pitch: 15, bar: 13, margin: 10 } as const;
/** A lane needs `named` pixels for its name. Thinner lanes are a last resort, to keep every server in view. */
const PITCH = { least: 3, named: 11, labeled: 15, most: 28 } as const;
/**
 * Larger ensembles merge the lanes of servers that went through the same roles. Smaller ones do so only if they lack
 * the room.
 */
const SEPARATE_LANES_MAX = 9;
const CLIENTS_HEIGHT = { least: 20, most: 90 } as const;
/** The request lane's scale is logarithmic between these latencies. */
const LATENCY_US = { low: 2000, high: 10_000_000 } as const;

/** Approximate width of an 11 px label. */
export const textWidth = (text: string): number => text.length * 6.1 + 4;

export const isInView = ({ from, to }: AxisRange, at: number): boolean => at >= from && at <= to;

const fractionOf = ({ from, to }: AxisRange, at: number): number => Math.max(0, Math.min(1, (at - from) / (to - from)));

export function latencyY({ clients: { top, height } }: LaneLayout, latencyUs: number): number {
  const share = Math.log(latencyUs / LATENCY_US.low) / Math.log(LATENCY_US.high / LATENCY_US.low);
  return top + height - 5 - Math.max(0, Math.min(1, share)) * (height - 10);
}

/**
 * `separate` lists the servers that keep their own lane. With 'all', no lane is merged or thinned, so the lanes may
 * scroll.
 */
export function layOutLanes(
  viewModel: TimelineViewModel,
  room: { readonly width: number; readonly height: number },
  separate: readonly number[] | 'all',
): LaneLayout {
  const spare =
    room.height - AXIS_HEIGHT - 22 - Math.min(viewModel.lanes.length, 5) * (room.width < 600 ? PITCH.named : 16);
  const hasRequests =
    viewModel.requests !== null &&
    room.height >= 62 + Math.max(10, PITCH.least * groupLanes(viewModel, separate, 0).length);
  const clientsHeight = hasRequests ? Math.max(CLIENTS_HEIGHT.least, Math.min(CLIENTS_HEIGHT.most, spare - 4)) : 0;
  const taken = hasRequests ? clientsHeight + 4 : 0;
  const size = { width: room.width, height: room.height - taken };
  const hasFaults = viewModel.network.length + viewModel.faultEvents.length > 0;
  const fitting = (size.height - AXIS_HEIGHT - (hasFaults || hasRequests ? 14 : 0) - 4) / PITCH.named;
  const isSmall = viewModel.lanes.length <= Math.min(SEPARATE_LANES_MAX, Math.max(3, fitting));
  const groupBy = (slices: number): LaneGroup[] => groupLanes(viewModel, isSmall ? 'all' : separate, slices);

  // Servers merge if they changed roles at about the same times. If that leaves too many lanes, the same order of roles
  // is enough.
  const similar = groupBy(12);
  const groups = similar.length <= fitting ? similar : groupBy(0);
  const isRoomy = size.height - AXIS_HEIGHT - 8 >= 18 + groups.length * 14;
  const faults = isRoomy ? 18 : hasFaults || hasRequests ? 14 : 0;
  const share = Math.floor((size.height - AXIS_HEIGHT - faults - 4) / Math.max(1, groups.length));
  const pitch = Math.max(separate === 'all' ? PITCH.named : PITCH.least, Math.min(PITCH.most, share));
  const named = namedLanes(
    groups.map(([lane]) => lane),
    pitch,
    separate === 'all' ? [] : separate,
  );

  const left = groups.some((group) => group.length > 1) ? 84 : 64;
  const width = Math.max(1, size.width - left - 16);
  return {
    viewModel,
    application: [],
    lanes: groups.map((group, i) => ({
      ...group[0],
      names: group.map(({ name }) => name),
      isNamed: named.includes(i),
      top: AXIS_HEIGHT + faults + taken + i * pitch,
    })),
    left,
    width,
    clients: { top: AXIS_HEIGHT + faults, height: clientsHeight },
    height: AXIS_HEIGHT + faults + taken + groups.length * pitch + 2,
    axis: AXIS_HEIGHT,
    faults,
    pitch,
    bar: pitch - (pitch < 8 ? 1 : pitch < 17 ? 2 : 4),
    x: (at) => fractionOf(viewModel, at) * width,
  };
}

type LaneGroup = readonly [TimelineLane, ...TimelineLane[]];

/** Groups the lanes whose roles began in the same of `slices` parts of the time in view. */
function groupLanes(viewModel: TimelineViewModel, separate: readonly number[] | 'all', slices: number): LaneGroup[] {
  return groupByKey(viewModel.lanes, ({ node, phases, marks, faults }) =>
    separate === 'all' ||
    separate.includes(node) ||
    marks.length + faults.length > 0 ||
    phases.some(({ role }) => role === 'leader')
      ? null
      : phases.map(({ role, from }) => `${role} ${Math.round(fractionOf(viewModel, from) * slices)}`).join(),
  );
}

/** Every lane keeps its name, so they scroll if there's too little room. */
export function layOutApplicationLanes(
  viewModel: TimelineViewModel,
  { lanes }: NonNullable<TimelineViewModel['application']>,
  room: { readonly width: number; readonly height: number },
): LaneLayout {
  const pitch = Math.max(
    PITCH.labeled,
    Math.min(PITCH.most, Math.floor((room.height - AXIS_HEIGHT - 5) / (lanes.length + 1))),
  );

  const top = AXIS_HEIGHT + Math.max(14, pitch);
  const left = 88;
  const width = Math.max(1, room.width - left - 16);
  return {
    viewModel: { ...viewModel, network: viewModel.allFaults },
    lanes: [],
    application: lanes.map((lane, i) => ({ ...lane, top: top + i * pitch })),
    left,
    width,
    height: top + lanes.length * pitch + 2,
    axis: AXIS_HEIGHT,
    faults: top - AXIS_HEIGHT,
    clients: { top, height: 0 },
    pitch,
    bar: pitch - (pitch < 17 ? 1 : 4),
    x: (at) => fractionOf(viewModel, at) * width,
  };
}

/** The folded lanes: one for the faults, one for the writes, and one for the leaders. */
export function layOutStrip(viewModel: TimelineViewModel, room: { readonly width: number }): LaneLayout {
  const { pitch, bar, margin } = STRIP;
  const faults = bar + 3;
  const width = Math.max(1, room.width - 2 * margin);
  return {
    viewModel: { ...viewModel, network: viewModel.allFaults },
    lanes: [],
    application: viewModel.strip.map((lane, i) => ({ ...lane, top: faults - 1 + i * pitch })),
    left: margin,
    width,
    height: faults + viewModel.strip.length * pitch - 2,
    axis: 0,
    faults,
    clients: { top: faults, height: 0 },
    pitch,
    bar,
    x: (at) => fractionOf(viewModel, at) * width,
  };
}

/** A script's strip. Its steps take the place of the writes. */
export function layOutStepStrip(
  viewModel: TimelineViewModel,
  room: { readonly width: number },
  steps: readonly Stop[],
): LaneLayout {
  const strip = layOutStrip(viewModel, room);
  const stepAxis = makeStepAxis(steps, viewModel.length);
  const x = (at: number): number => stepAxis.placeOf(at) * strip.width;
  const faultEvents = groupByKey(viewModel.faultEvents.flat(), ({ at }) =>
    String(Math.round(x(at) / (2 * SNAP_DISTANCE))),
  );
  const application = strip.application.map((lane) => ({ ...lane, requests: [] }));
  return { ...strip, viewModel: { ...strip.viewModel, faultEvents }, application, stepAxis, x };
}

/** Indexes of the lanes whose names don't overlap. Selected servers come first, then leaders. */
function namedLanes(lanes: readonly TimelineLane[], pitch: number, selected: readonly number[]): number[] {
  const rankOf = ({ node, phases }: TimelineLane): number =>
    selected.includes(node) ? 0 : phases.some(({ role }) => role === 'leader') ? 1 : 2;
  const named: number[] = [];
  for (const [i] of [...lanes.entries()].sort(([, a], [, b]) => rankOf(a) - rankOf(b))) {
    if (named.every((other) => Math.abs(other - i) * pitch >= PITCH.named - 1)) named.push(i);
  }
  return named;
}

const BADGE = { width: 24, height: 20 } as const;

/**
 * Places the badges of an explanation's steps. If two would overlap, the earlier one moves left, or at the plot's edge,
 * the later one right.
 */
export function placeSteps<Step extends { readonly node: number; readonly at: number; readonly event?: number }>(
  { viewModel, lanes, application, axis, pitch, left, width, bar, x, stepAxis }: LaneLayout,
  steps: readonly Step[],
): { readonly step: Step; readonly left: number; readonly top: number }[] {
  // A step without a lane goes among the faults, or in the strip's middle.
  const otherTop = axis === 0 ? pitch : axis - 2;
  if (stepAxis?.stops.length === steps.length && steps.every(({ event }, i) => event === stepAxis.stops[i]?.event)) {
    return steps.map((step, i) => ({ step, left: left + (i + 1) * stepAxis.pitch * width, top: otherTop + bar / 2 }));
  }

  const placed = steps
    .filter(({ at }) => isInView(viewModel, at))
    .map((step) => ({
      step,
      left: left + x(step.at),
      top: ([...lanes, ...application].find(({ node }) => node === step.node)?.top ?? otherTop) + bar / 2,
    }));

  const beside = (others: typeof placed, top: number, shift: number): number[] =>
    others.filter((other) => Math.abs(other.top - top) < BADGE.height).map((other) => other.left + shift);
  for (const [i, badge] of [...placed.entries()].reverse()) {
    badge.left = Math.min(badge.left, ...beside(placed.slice(i + 1), badge.top, -BADGE.width));
  }

  for (const [i, badge] of placed.entries()) {
    badge.left = Math.max(left, badge.left, ...beside(placed.slice(0, i), badge.top, BADGE.width));
  }

  return placed;
}

export interface PointerTarget {
  readonly at: number;
  /** The event of a mark; null between marks. */
  readonly event: number | null;
  readonly text: string;
  readonly isRequest?: true;
}

/** The pointer snaps to a mark within this many pixels. */
const SNAP_DISTANCE = 5;

export function findPointerTarget(
  layout: LaneLayout,
  px: number,
  py: number,
  nameOf: (node: number) => string,
): PointerTarget {
  const { viewModel, lanes, axis, faults, pitch, x } = layout;
  const lane = lanes.find(({ top }) => py >= top && py < top + pitch);
  const onLane = (lane?.marks ?? []).map((mark) => ({ ...mark, text: words.markText(mark, lane?.name ?? '') }));
  const own = layout.application.find(({ top }) => py >= top && py < top + pitch);
  const expiries = (own?.expiries ?? []).map((each) => ({
    ...each,
    text: `${own?.name}: ${APPLICATION_TEXT.expired}`,
  }));

  const onFaults = viewModel.faultEvents.flatMap((group) =>
    group.slice(-1).map((last) => ({ ...last, text: words.faultEventsText(group, nameOf) })),
  );
  const violations = viewModel.violations.flatMap((each) =>
    isInView(viewModel, each.at) ? [{ ...each, text: words.violationText(each.id) }] : [],
  );
  const onClients = (layout.clients.height === 0 ? [] : (viewModel.requests ?? []))
    .filter(({ latencyUs }) => Math.abs(latencyY(layout, latencyUs) - py) <= SNAP_DISTANCE + 1)
    .map((mark) => ({
      ...mark,
      at: mark.shownAt,
      text: words.requestText(mark, nameOf(mark.node)),
      isRequest: true as const,
    }));

  const distance = ({ at }: PointerTarget): number => Math.abs(x(at) - px);
  const [nearest] = [...violations, ...(py < axis + faults ? onFaults : [...onLane, ...onClients, ...expiries])]
    .filter((each) => distance(each) <= SNAP_DISTANCE)
    .sort((a, b) => distance(a) - distance(b));
  const snapped = py < axis + faults ? (nearest ?? findNearStop(layout, px)) : (findNearStop(layout, px) ?? nearest);
  if (snapped !== undefined) return snapped;

  const at = Math.round(Math.min(viewModel.length, timeAt(layout, px)));
  const covers = (span: AxisRange): boolean => isInView(span, at);
  const held = own?.spans.findLast(covers);
  if (held !== undefined) return { at, event: null, text: `${own?.name}: ${spanLabels(held)[0]}` };

  if (lane === undefined) {
    return { at, event: null, text: words.faultLabels(viewModel.network.findLast(covers)?.faults ?? [])[0] ?? '' };
  }

  const roles = lane.phases
    .filter(covers)
    .slice(-1)
    .map((phase) => `${lane.names.join(', ')}: ${words.phaseLabels(phase)[0]}`);

  return {
    at,
    event: null,
    text: [...roles, ...lane.faults.filter(covers).map((fault) => words.faultLabels([fault])[0])].join(' · '),
  };
}

/** Where steps are far apart, the time between them stays within reach. */
function findNearStop({ stepAxis, width }: LaneLayout, px: number): PointerTarget | undefined {
  if (stepAxis === undefined) return undefined;

  const { stops, pitch } = stepAxis;
  const step = Math.min(stops.length, Math.round(px / width / pitch));
  const stop = stops[step - 1];
  if (stop === undefined || Math.abs(stop.place * width - px) > BADGE.width / 2) return undefined;
  return { ...stop, text: words.stopText(step, stops.length) };
}

/** The virtual time at a position. */
function timeAt({ viewModel: { from, to }, width, stepAxis }: LaneLayout, px: number): number {
  const place = Math.max(0, Math.min(1, px / width));
  return stepAxis?.timeAt(place) ?? from + place * (to - from);
}

export type Interval = readonly [from: number, to: number];

/**
 * Returns the longest label that fits between `from` and `to` without touching `taken`, and its position. Adds that
 * span to `taken`.
 */
export function placeLabel(
  labels: readonly string[],
  from: number,
  to: number,
  taken: Interval[],
): { readonly text: string; readonly at: number } | null {
  const starts = [from, ...taken.map(([, end]) => end + 2).filter((start) => start > from)].sort((a, b) => a - b);
  for (const text of labels) {
    const length = textWidth(text);
    const at = starts.find(
      (start) => start + length <= to && taken.every(([a, b]) => b <= start || a >= start + length),
    );
    if (at === undefined) continue;

    taken.push([at, at + length]);
    return { text, at };
  }
  return null;
}
