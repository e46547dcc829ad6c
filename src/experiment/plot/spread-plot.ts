/** Lays out one measurement over the seeds: a row for each setting, with a dot for each run and a bar at the median. */

import { isUnrepresentative } from '../../measurements/limits.ts';
import { invariantLabel } from '../../properties/names.ts';
import { describeMeasurement, formatAmount, formatMeasurement } from '../../text/measurements.ts';
import { describeRun, settingAt, type ExpectedLimit } from '../experiment.ts';
import type { RunOutcome } from '../outcome.ts';
import {
  computeSpread,
  describeSpreadBasis,
  findUnit,
  formatRange,
  isOpenEnded,
  type Figure,
  type Spread,
  type Summary,
} from '../summary.ts';
import { linearTicks } from './axis.ts';
import { boxShape, fitText, layOutLegend, lineShape, markerPath, roundPx, textShape, textWidth } from './shapes.ts';
import type { Marker, Plot, Point, Shape } from './shapes.ts';

/** Dots are ordered by setting, and within a setting from left to right. */
export interface SpreadDot extends Point {
  readonly run: RunOutcome;
}

export interface SpreadOptions {
  readonly width: number;
  /** Height of each row in pixels. Default: 40. */
  readonly rowHeight?: number;
  /** Leaves out the header, the axis, the ranges, and the legend, as for a thumbnail. */
  readonly isCompact?: boolean;
  readonly circled?: RunOutcome | null;
}

interface Frame {
  readonly summary: Summary;
  readonly name: string;
  readonly spreads: readonly (Spread | null)[];
  /** Where each variable's column starts and ends. Empty if the settings are written above their rows. */
  readonly columns: readonly (readonly [number, number])[];
  /** Edges of the area with the dots. */
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly rowHeight: number;
  /** Height of the line above each row that names its setting; 0 if there are columns. */
  readonly captionHeight: number;
  readonly xOf: (value: number) => number;
}

const RADIUS = 3;
const PITCH = 2 * RADIUS + 0.5;
const GAP = 14;
const MEDIAN_WIDTH_MIN = 76;
/** Room for the number of runs beside a pile of dots. */
const COUNT_WIDTH = 36;
/** Room at the right end of the axis for runs without a value. */
const NO_VALUE_WIDTH = 60;
/** In a row with more runs than this, dots that would be completely hidden aren't drawn. */
const ROW_DOTS_MAX = 200;

export function layOutSpread(summary: Summary, name: string, options: SpreadOptions): Plot<SpreadDot> {
  const { width, isCompact = false, circled = null } = options;
  const unit = findUnit(summary, name);
  const spreads = summary.rows.map((runs) => computeSpread(runs, name));
  const thresholds = findSharedThresholds(summary, name);
  const ranges = spreads.map((spread) => (spread === null || isCompact || width < 700 ? '' : formatRange(spread)));
  const medians = spreads.map((spread) => (spread === null ? [] : describeMedian(spread, isCompact)));
  const medianWidth = Math.max(MEDIAN_WIDTH_MIN, ...medians.flat().map((text) => textWidth(text) + GAP));
  const rangeWidth = ranges.some((range) => range !== '') ? Math.max(130, ...ranges.map(textWidth)) + GAP : 0;
  const columns = width < 520 && !isCompact ? [] : layOutColumns(summary, width * (isCompact ? 0.44 : 0.38), isCompact);
  const captionHeight = columns.length === 0 && summary.experiment.variables.length > 0 ? 16 : 0;
  const rowHeight = (options.rowHeight ?? 40) + captionHeight;
  const lacksValues = spreads.some((spread) => spread?.highest.value === Infinity);
  const [left, right, top] = [(columns.at(-1)?.[1] ?? 0) + GAP, width - medianWidth - rangeWidth, isCompact ? 0 : 22];
  const axisEnd = right - (lacksValues ? NO_VALUE_WIDTH : 0);
  const highest = spreads.map((spread) => spread?.figures.findLast(({ value }) => value < Infinity)?.value ?? 0);
  const ticks = linearTicks(
    unit,
    Math.max(...highest, ...thresholds.map(({ limit }) => limit)),
    Math.floor((axisEnd - left) / 75),
  );

  const max = ticks.at(-1)?.value ?? 1;
  const xOf = (value: number): number =>
    value === Infinity ? right - RADIUS : left + ((axisEnd - left) * value) / max;
  const bottom = top + rowHeight * spreads.length;
  const frame: Frame = { summary, name, spreads, columns, left, right, top, bottom, rowHeight, captionHeight, xOf };
  const points = spreads.flatMap((spread, row) => (spread === null ? [] : layOutDots(frame, spread, row)));
  const rows = medians.flatMap((lines, row) => {
    const y = centerOf(frame, row) + 4;
    return [
      ...labelRow(frame, row, isCompact),
      ...lines.map((text, i) =>
        textShape(i === 0 ? 'strong' : 'muted', right + medianWidth, y + 14 * i - 7 * (lines.length - 1), text, 'end'),
      ),
      textShape('muted', width, y, ranges[row] ?? '', 'end'),
    ];
  });

  const axis = lineShape('axis', left, top, left, bottom);
  if (isCompact) return { width, height: bottom, shapes: [axis, ...rows], points, overlay: [] };

  const legend = layOutLegend(listMarkers(points), left, bottom + 26, width);
  const shapes: Shape[] = [
    ...ticks.flatMap(({ value, text }) => [
      lineShape('grid', xOf(value), top, xOf(value), bottom),
      textShape('muted', xOf(value), bottom + 16, text, 'middle'),
    ]),
    ...thresholds.flatMap((threshold, i) => drawThreshold(frame, threshold, i === 0)),
    ...(lacksValues ? [textShape('muted', right + 12, bottom + 16, 'no value', 'end')] : []),
    ...columns.map(([from, to], i) =>
      textShape('muted', from, top - 8, fitText(summary.experiment.variables[i]?.name ?? '', to - from)),
    ),
    textShape('muted', right + medianWidth, top - 8, summary.experiment.seeds.length > 1 ? 'Median' : 'Value', 'end'),
    textShape('muted', width, top - 8, rangeWidth === 0 ? '' : 'Range', 'end'),
    ...spreads.flatMap((_, row) =>
      startsGroup(frame, row) ? [lineShape('grid', 0, top + row * rowHeight, width, top + row * rowHeight)] : [],
    ),
    axis,
    lineShape('axis', 0, bottom, width, bottom),
    ...rows,
    ...spreads.flatMap((spread, row) => (spread === null ? [] : countPiles(frame, spread, row))),
    ...legend.shapes,
  ];

  return {
    width,
    height: bottom + 26 + legend.height,
    shapes,
    points,
    overlay: drawOverlay(
      frame,
      points.find(({ run }) => run === circled),
    ),
  };
}

/** The median, and below a latency, the share of requests that it leaves out. */
function describeMedian(spread: Spread, isCompact: boolean): string[] {
  const { measured } = spread.median;
  if (isCompact) return [formatMeasurement(measured).replace(/^(?:at least|not within)/, '>')];
  const basis = measured.kind === 'latency' && measured.value !== null ? describeSpreadBasis(spread) : '';
  return [formatMeasurement(measured), ...(basis === '' ? [] : [basis])];
}

function countLanes({ rowHeight, captionHeight }: Frame): number {
  return 1 + 2 * Math.max(0, Math.floor(((rowHeight - captionHeight) / 2 - RADIUS - 2) / PITCH));
}

/** Writes the number of runs beside each cluster in which some dots hide others. */
function countPiles(frame: Frame, { figures }: Spread, row: number): Shape[] {
  const clusters: number[][] = [];
  for (const x of figures.map(({ value }) => frame.xOf(value))) {
    if (x - (clusters.at(-1)?.at(-1) ?? -Infinity) > COUNT_WIDTH) clusters.push([]);
    clusters.at(-1)?.push(x);
  }
  const [lanes, y] = [countLanes(frame), centerOf(frame, row) + 4];
  return clusters
    .filter((xs) => xs.some((x, i) => (xs[i + lanes] ?? Infinity) - x < RADIUS))
    .map((xs) => {
      const [first = 0, last = 0, text] = [xs[0], xs.at(-1), `×${xs.length}`];
      return last + COUNT_WIDTH <= frame.right
        ? textShape('muted', last + 10, y, text)
        : textShape('muted', first - 10, y, text, 'end');
    });
}

function markerOf(figure: Figure, isMet: boolean): Marker {
  if (figure.run.violated.length > 0) return 'square';
  if (figure.measured.atLeast !== undefined) return 'arrow';
  if (isOpenEnded(figure) || isUnrepresentative(figure.measured)) return 'cross';
  return isMet ? 'filled' : 'hollow';
}

/** Only a limit that all settings share can be drawn as one line. */
function findSharedThresholds({ experiment }: Summary, name: string): ExpectedLimit[] {
  return settingAt(experiment, 0).thresholds.filter(
    (each) => each.name === name && experiment.settings.every(({ expectations }) => expectations.includes(each.text)),
  );
}

function layOutColumns(
  { experiment: { variables } }: Summary,
  room: number,
  isCompact: boolean,
): (readonly [number, number])[] {
  const widths = variables.map(({ name, values }) =>
    Math.max(isCompact ? 0 : textWidth(name), ...values.map(textWidth)),
  );
  const total = widths.reduce((sum, each) => sum + each, 0);
  const scale = Math.max(0, Math.min(1, (room - GAP * widths.length) / Math.max(1, total)));
  let from = 0;
  return widths.map((each) => {
    const column = [from, from + each * scale] as const;
    from = column[1] + GAP;
    return column;
  });
}

function centerOf({ top, rowHeight, captionHeight }: Frame, row: number): number {
  return top + row * rowHeight + (rowHeight + captionHeight) / 2;
}

/** Whether the first variable has a new value in this row. */
function startsGroup({ summary: { experiment } }: Frame, row: number): boolean {
  return row === 0 || settingAt(experiment, row).values[0] !== settingAt(experiment, row - 1).values[0];
}

function labelRow(frame: Frame, row: number, isCompact: boolean): Shape[] {
  const { summary, columns, left, right, top, rowHeight, captionHeight } = frame;
  const { variables } = summary.experiment;
  const { values } = settingAt(summary.experiment, row);
  const y = centerOf(frame, row);
  if (captionHeight > 0) {
    const caption = values.map((value, i) => `${variables[i]?.name} ${value}`).join(', ');
    return [
      textShape('strong', left + 6, top + row * rowHeight + 14, fitText(caption, right + MEDIAN_WIDTH_MIN - left - 6)),
    ];
  }

  const labels = columns.flatMap(([from, to], i) =>
    i === 0 && !startsGroup(frame, row)
      ? []
      : [textShape(i === 0 && !isCompact ? 'strong' : 'text', from, y + 4, fitText(values[i] ?? '', to - from))],
  );

  return isCompact ? [...labels, lineShape('grid', left, y, right, y)] : labels;
}

/**
 * Places each dot as near to the row's center line as it can without touching another. If no lane is free, it uses the
 * emptiest.
 */
function layOutDots(frame: Frame, { figures }: Spread, row: number): SpreadDot[] {
  const { summary, name, xOf } = frame;
  const lastX = Array.from({ length: countLanes(frame) }, () => -Infinity);
  const limits = settingAt(summary.experiment, row).thresholds.filter((each) => each.name === name);
  return figures.flatMap((figure, i) => {
    const { value, measured, run } = figure;
    const x = roundPx(xOf(value));
    const free = lastX.findIndex((each) => x - each >= PITCH);
    const lane = free === -1 ? lastX.indexOf(Math.min(...lastX)) : free;
    const isKeyFigure = i === figures.length - 1 || i === Math.floor(figures.length / 2);
    if (figures.length > ROW_DOTS_MAX && x - (lastX[lane] ?? 0) < 1 && !isKeyFigure) return [];

    lastX[lane] = x;
    const y = roundPx(centerOf(frame, row) + (lane % 2 === 0 ? lane / 2 : -(lane + 1) / 2) * PITCH);
    const unmet = limits.filter(({ text }) => run.unmet.includes(text)).map(({ text }) => `not met: ${text}`);
    const marker = markerOf(figure, unmet.length === 0);
    const facts = [
      `${name} ${describeMeasurement(measured)}`,
      ...unmet,
      ...run.violated.map((id) => `${invariantLabel(id)} violated`),
    ];

    return [
      {
        x,
        y,
        marker,
        d: markerPath(marker, x, y, RADIUS),
        label: `${describeRun(summary.experiment, run)}: ${facts.join(', ')}`,
        run,
      },
    ];
  });
}

const MARKER_MEANINGS: readonly (readonly [Marker, string])[] = [
  ['hollow', 'Expectation not met'],
  ['arrow', 'Unfinished'],
  ['cross', 'Not served'],
  ['square', 'Invariant violated'],
];

function listMarkers(dots: readonly SpreadDot[]): (readonly [Marker, string])[] {
  return MARKER_MEANINGS.filter(([marker]) => dots.some((dot) => dot.marker === marker));
}

/** Draws the medians and the ring around the selected dot above the dots, which would otherwise hide them. */
function drawOverlay(frame: Frame, circled: SpreadDot | undefined): Shape[] {
  const half = (frame.rowHeight - frame.captionHeight) * 0.45;
  const medians = frame.spreads.flatMap((spread, row) => {
    if (spread === null || spread.figures.length === 1) return [];
    const [x, y] = [frame.xOf(spread.median.value), centerOf(frame, row)];
    return [lineShape('median', x, y - half, x, y + half)];
  });
  return circled === undefined
    ? medians
    : [...medians, { kind: 'path', role: 'ring', d: markerPath('hollow', circled.x, circled.y, RADIUS + 4) }];
}

function drawThreshold(
  { summary, name, left, right, top, bottom, xOf }: Frame,
  { than, limit }: ExpectedLimit,
  isLabeled: boolean,
): Shape[] {
  const x = xOf(limit);
  const text = `Expected: ${than} ${formatAmount(findUnit(summary, name), limit)}`;
  const isAfter = x + 6 + textWidth(text) <= right + 20;
  return [
    than === 'below' ? boxShape('shade', x, top, right, bottom) : boxShape('shade', left, top, x, bottom),
    lineShape('dashed', x, top - 18, x, bottom),
    ...(isLabeled
      ? [isAfter ? textShape('text', x + 6, top - 8, text) : textShape('text', x - 6, top - 8, text, 'end')]
      : []),
  ];
}
