/**
 * Draws an SVG chart of when a bug takes effect. The x axis shows the run's events. The y axis shows the share of runs
 * that still fail when they're reseeded after that event. The events at the steepest rise are listed below the chart.
 */

import { escapeXml, svgText } from '../../base/xml.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { invariantLabel } from '../../properties/names.ts';
import { needsSubject, isNarrated, describeNote } from '../../text/narration/narrate.ts';
import { REPORT_TEXT as WORDS } from '../../text/report.ts';
import { shortTimeText } from '../../text/time.ts';
import { steepestRise, type OnsetAnalysisProgress, type OnsetPoint, type FailureRateRise } from '../onset.ts';
import type { RunReportData } from './collect.ts';
import { inBothSchemes } from './svg-style.ts';

const WIDTH = 860;
const LEFT = 76;
const RIGHT = WIDTH - 40;
const TOP = 96;
const BOTTOM = 316;
const ROW_HEIGHT = 17;
const LINES_MAX = 8;

const STYLE = inBothSchemes(
  ({ paper, ink, muted, line, bad, wash, broadcast: blue }) => `
  text { font: 12px ui-sans-serif, system-ui, "Segoe UI", Helvetica, Arial, sans-serif; fill: ${ink}; }
  .paper { fill: ${paper}; } .title { font-size: 19px; font-weight: 650; } .sub { fill: ${muted}; }
  .scale { font-size: 11px; fill: ${muted}; font-variant-numeric: tabular-nums; } .right { text-anchor: end; } .middle { text-anchor: middle; }
  .rule { stroke: ${line}; stroke-width: 1; } .curve { fill: none; stroke: ${blue}; stroke-width: 2; stroke-linejoin: round; }
  .area { fill: ${blue}; opacity: .12; } .dot { fill: ${paper}; stroke: ${blue}; stroke-width: 1.8; }
  .rise { fill: ${wash}; } .edge { stroke: ${bad}; stroke-width: 1.5; stroke-dasharray: 4 3; } .bad { fill: ${bad}; font-weight: 650; }
  .strong { font-weight: 650; } .who { font-weight: 650; } .time { fill: ${muted}; text-anchor: end; font-variant-numeric: tabular-nums; }
`,
);

/** The steepest rise in the failure rate, and the events within it. */
export interface OnsetSummary {
  readonly rise: FailureRateRise | null;
  readonly words: string;
  readonly lines: readonly OnsetLine[];
}

export function summarizeOnset({ points }: OnsetAnalysisProgress, report: RunReportData): OnsetSummary {
  const rise = steepestRise(points);
  if (rise === null) return { rise, words: WORDS.onsetFlat, lines: [] };
  return { rise, words: riseWords(rise), lines: linesBetween(report, rise) };
}

export function onsetSvg(onset: OnsetAnalysisProgress, report: RunReportData): string {
  const { points, violation } = onset;
  const x = (event: number): number => rounded(LEFT + ((RIGHT - LEFT) * event) / violation.event);
  const { rise, words, lines } = summarizeOnset(onset, report);
  const height = BOTTOM + 96 + lines.length * ROW_HEIGHT;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${height}" width="${WIDTH}" height="${height}" role="img" data-zablab="onset">`,
    `<title>${escapeXml(WORDS.onsetTitle(report.run.scenario.document.name))}</title><style>${STYLE}</style>`,
    `<rect class="paper" width="${WIDTH}" height="${height}"/>`,
    svgText(24, 36, 'title', WORDS.onset),
    svgText(24, 58, 'sub', WORDS.onsetAbout(invariantLabel(violation.property), points[0]?.runs ?? 0)),
    ...(rise === null ? [] : riseBand(rise, x)),
    ...[0, 25, 50, 75, 100].flatMap(gridLine),
    ...(points.length === 0 ? [] : curve(points, x)),
    ...axis(onset, report, x),
    svgText(24, BOTTOM + 72, 'strong', words),
    ...lines.flatMap((line, i) => svgLine(line, BOTTOM + 72 + (i + 1) * ROW_HEIGHT)),
    '</svg>',
    '',
  ].join('\n');
}

function rounded(n: number): number {
  return Math.round(n * 10) / 10;
}

function yOf({ fails, runs }: OnsetPoint): number {
  return rounded(BOTTOM - ((BOTTOM - TOP) * fails) / runs);
}

function gridLine(percent: number): string[] {
  const y = BOTTOM - ((BOTTOM - TOP) * percent) / 100;
  return [`<path class="rule" d="M${LEFT} ${y}H${RIGHT}"/>`, svgText(LEFT - 10, y + 4, 'scale right', `${percent}%`)];
}

/** Marks the steepest rise with a band at least three units wide, so that it stays visible. */
function riseBand({ from, to }: FailureRateRise, x: (event: number) => number): string[] {
  const left = x(from.event);
  const width = Math.max(3, x(to.event) - left);
  return [`<rect class="rise" x="${left}" y="${TOP}" width="${rounded(width)}" height="${BOTTOM - TOP}"/>`];
}

function curve(points: readonly OnsetPoint[], x: (event: number) => number): string[] {
  const line = points.map((point) => `${x(point.event)} ${yOf(point)}`).join('L');
  const first = points[0]?.event ?? 0;
  const last = points.at(-1)?.event ?? 0;
  return [
    `<path class="area" d="M${x(first)} ${BOTTOM}L${line}L${x(last)} ${BOTTOM}z"/>`,
    `<path class="curve" d="M${line}"/>`,
    ...points.map(
      (point) =>
        `<circle class="dot" cx="${x(point.event)}" cy="${yOf(point)}" r="3.5"><title>${escapeXml(WORDS.onsetPoint(point.event, point.fails, point.runs))}</title></circle>`,
    ),
  ];
}

const AXIS_TICKS = 5;

function axis({ violation }: OnsetAnalysisProgress, { events }: RunReportData, x: (event: number) => number): string[] {
  const out: string[] = [];
  for (let i = 0; i <= AXIS_TICKS; i++) {
    const event = Math.round((i * violation.event) / AXIS_TICKS);
    out.push(
      svgText(x(event), BOTTOM + 20, 'scale middle', String(event)),
      svgText(x(event), BOTTOM + 36, 'scale middle', shortTimeText(events[event - 1]?.at ?? 0)),
    );
  }
  return [
    ...out,
    svgText(LEFT - 10, BOTTOM + 20, 'scale right', WORDS.onsetEvents),
    `<path class="edge" d="M${RIGHT} ${TOP - 12}V${BOTTOM}"/>`,
    svgText(RIGHT, TOP - 18, 'bad right', WORDS.violationMark(violation.property)),
  ];
}

function riseWords({ from, to }: FailureRateRise): string {
  return WORDS.onsetRise(percentOf(from), percentOf(to), from.event + 1, to.event);
}

function percentOf({ fails, runs }: OnsetPoint): number {
  return Math.round((100 * fails) / runs);
}

interface OnsetLine {
  /** Virtual time, in microseconds. */
  readonly at: number;
  readonly who: string;
  readonly words: string;
}

/** Describes the events within the rise in full detail, because the default narration may omit the decisive one. */
function linesBetween({ events, run }: RunReportData, { from, to }: FailureRateRise): OnsetLine[] {
  const names = makeNameLookup(run.ensemble);
  const between = events.filter(({ id }) => id > from.event && id <= to.event);
  const lines = between.flatMap(({ at, node, notes }) =>
    notes
      .filter((note) => isNarrated(note, 'detail'))
      .map((note) => ({ at, who: needsSubject(note) ? names.node(node) : '', words: describeNote(note, names) })),
  );
  return lines.slice(0, LINES_MAX);
}

function svgLine({ at, who, words }: OnsetLine, y: number): string[] {
  const subject = who === '' ? '' : `<tspan class="who">${escapeXml(who)}</tspan> `;
  return [
    svgText(LEFT, y, 'time', shortTimeText(at)),
    `<text x="${LEFT + 14}" y="${y}">${subject}${escapeXml(words)}</text>`,
  ];
}
