/**
 * Lays out the requests of one run: a mark for each at the time it was due, with its latency on a log scale. Faults are
 * shaded.
 */

import { formatAmount } from '../../text/measurements.ts';
import type { Rates } from '../../view/live/request-totals.ts';
import { decadeTicks, linearTicks, log10, timeTicks, type Tick } from './axis.ts';
import type { LatencyData, PlottedRequest } from './latency-data.ts';
import { boxShape, fitText, layOutLegend, lineShape, markerPath, roundPx, textShape } from './shapes.ts';
import type { Marker, Plot, Point, Shape } from './shapes.ts';

/** Marks are ordered from left to right. */
export interface RequestMark extends Point {
  readonly request: PlottedRequest;
}

export interface LatencyOptions {
  readonly width: number;
  /** Height without the legend. */
  readonly height: number;
  /** Grid size in pixels (default: 3). In each grid cell, only the slowest request of each outcome is drawn. */
  readonly cell?: number;
  /** Radius of a request's mark, in pixels. */
  readonly radius?: number;
  readonly hasLegend?: boolean;
  /** Title in the top left corner, shortened to fit before the first fault. */
  readonly title?: string;
  /** A time to mark with a line. */
  readonly cursor?: number;
}

const OUTCOMES: Readonly<Record<PlottedRequest['outcome'], readonly [Marker, string]>> = {
  confirmed: ['filled', 'Confirmed'],
  failed: ['cross', 'Failed'],
  unknown: ['triangle', 'Unknown'],
  lost: ['square', 'Lost'],
  waiting: ['dash', 'Waiting'],
};

const LEFT = 56;
const LABEL_WIDTH_MIN = 60;
/** Top margin in pixels, with room for two lines of labels: faults and new leaders. */
const TOP = 38;
/** Height in pixels of the throughput chart below the latencies, including its title. */
const STRIP = 100;
/** A request that fails at once has no place on a log scale, so anything faster sits on the axis. */
const LATENCY_MIN_US = 100;

type Scale = (value: number) => number;

export function layOutLatencies(data: LatencyData, options: LatencyOptions): Plot<RequestMark> {
  const { width, height, cell = 3, radius = 2.2, hasLegend = true, title, cursor } = options;
  const { requests, faults, from, to } = data;
  const rates = data.rates !== null && data.rates.values.length > 1 ? data.rates : null;
  const [right, bottom] = [width - 16, height - 22];
  const floor = rates === null ? bottom : bottom - STRIP;
  const xOf: Scale = (at) =>
    LEFT + ((right - LEFT) * (Math.min(Math.max(at, from), to) - from)) / Math.max(1, to - from);
  const fastest = requests.reduce(
    (least, each) => (each.outcome === 'confirmed' ? Math.min(least, each.latencyUs) : least),
    Infinity,
  );

  const slowest = requests.reduce((most, each) => Math.max(most, each.latencyUs), 0);
  const decades = decadeTicks(fastest === Infinity ? 1000 : Math.max(LATENCY_MIN_US, fastest), slowest);
  const [low, high] = [log10(decades[0]?.value ?? 1), log10(decades.at(-1)?.value ?? 10)];
  const yOf: Scale = (us) => floor - ((floor - TOP) * Math.max(0, log10(us) - low)) / (high - low);
  const points = layOutMarks(requests, xOf, yOf, cell, radius);
  const used = Object.values(OUTCOMES).filter(([marker]) => points.some((point) => point.marker === marker));
  const legend = layOutLegend(hasLegend ? used : [], LEFT, height + 4, width);
  const shapes = [
    ...drawFaults(data, xOf, right, bottom),
    ...(title === undefined ? [] : [textShape('strong', 0, 13, fitText(title, xOf(faults[0]?.from ?? to)))]),
    ...drawLevels(decades, yOf, right),
    ...(rates === null ? [] : drawRates(rates, xOf, right, bottom)),
    ...timeTicks(from, to, (right - LEFT) / 80).flatMap(({ value, text }) => [
      lineShape('axis', xOf(value), bottom, xOf(value), bottom + 4),
      textShape('muted', xOf(value), bottom + 17, text, 'middle'),
    ]),
    ...drawLeaders(data, xOf, right, floor),
    ...legend.shapes,
  ];

  const overlay = cursor === undefined ? [] : [lineShape('ring', xOf(cursor), TOP - 4, xOf(cursor), bottom)];
  return { width, height: hasLegend ? height + 4 + legend.height : height, shapes, points, overlay };
}

/** Draws a line for each tick of a vertical axis. If they're crowded, only every other one gets a label. */
function drawLevels(ticks: readonly Tick[], yOf: Scale, right: number): Shape[] {
  const isCrowded = yOf(ticks[0]?.value ?? 0) - yOf(ticks[1]?.value ?? 0) < 14;
  return ticks.flatMap(({ value, text }, i) => [
    lineShape(i === 0 ? 'axis' : 'grid', LEFT, yOf(value), right, yOf(value)),
    textShape('muted', LEFT - 8, yOf(value) + 4, isCrowded && i % 2 === 1 ? '' : text, 'end'),
  ]);
}

function drawRates({ stepUs, values }: Rates, xOf: Scale, right: number, bottom: number): Shape[] {
  const ticks = linearTicks('count', Math.max(...values), 2);
  const yOf: Scale = (rate) => bottom - ((STRIP - 38) * rate) / (ticks.at(-1)?.value ?? 1);
  const steps = values.map((rate, i) => `V${roundPx(yOf(rate))}H${roundPx(xOf((i + 1) * stepUs))}`);
  return [
    textShape('strong', 0, bottom - STRIP + 27, 'Confirmed per second'),
    ...drawLevels(ticks, yOf, right),
    { kind: 'path', role: 'area', d: `M${roundPx(xOf(0))} ${bottom}${steps.join('')}V${bottom}` },
  ];
}

function layOutMarks(
  requests: readonly PlottedRequest[],
  xOf: Scale,
  yOf: Scale,
  cell: number,
  radius: number,
): RequestMark[] {
  const slowest = new Map<string, PlottedRequest>();
  for (const request of requests) {
    const key = `${request.outcome} ${Math.floor(xOf(request.dueAt) / cell)} ${Math.floor(yOf(request.latencyUs) / cell)}`;
    if (request.latencyUs > (slowest.get(key)?.latencyUs ?? -1)) slowest.set(key, request);
  }
  return [...slowest.values()]
    .sort((a, b) => a.dueAt - b.dueAt || a.event - b.event)
    .map((request) => {
      const { outcome, client, dueAt, latencyUs, error } = request;
      const [marker, word] = OUTCOMES[outcome];
      const [x, y] = [roundPx(xOf(dueAt)), roundPx(yOf(latencyUs))];
      const result = `${word} ${outcome === 'waiting' ? 'for' : 'after'} ${formatAmount('us', latencyUs)}${error === null ? '' : ` (${error})`}`;
      return {
        x,
        y,
        marker,
        d: markerPath(marker, x, y, radius),
        label: `${result}: ${client}, due at ${formatAmount('us', dueAt)}`,
        request,
      };
    });
}

function drawFaults({ faults }: LatencyData, xOf: Scale, right: number, bottom: number): Shape[] {
  // Faults that begin too close together share a label.
  const labels: { x: number; text: string }[] = [];
  for (const { from, text } of faults) {
    const last = labels.at(-1);
    if (last !== undefined && xOf(from) - last.x < LABEL_WIDTH_MIN) last.text += ` · ${text}`;
    else labels.push({ x: xOf(from), text });
  }
  return [
    ...faults.map(({ from, to }) => boxShape('shade', xOf(from), 0, xOf(to), bottom)),
    ...faults
      .map(({ from }) => xOf(from))
      .map((x) => lineShape('axis', x, labels.some((label) => label.x === x) ? 0 : 18, x, bottom)),
    ...labels.map(({ x, text }, i) =>
      textShape('strong', x + 5, 13, fitText(text, (labels[i + 1]?.x ?? right) - x - 8)),
    ),
  ];
}

function drawLeaders({ leaders }: LatencyData, xOf: Scale, right: number, bottom: number): Shape[] {
  return leaders.flatMap(({ at, name }, i) => {
    const next = leaders[i + 1];
    const room = (next === undefined ? right + 16 : xOf(next.at)) - xOf(at) - 8;
    const text =
      [`${name} becomes the leader`, `${name} leads`, name].find((each) => fitText(each, room) === each) ?? '';
    return [lineShape('dashed', xOf(at), 18, xOf(at), bottom), textShape('text', xOf(at) + 5, 30, text)];
  });
}
