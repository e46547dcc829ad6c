/**
 * Draws a run as a space-time diagram in SVG. Time runs downward, nodes are vertical lines, and messages are arrows
 * colored by family. The width of a server's line shows its role, and a leader is labeled with its epoch. Long gaps are
 * compressed. For a long run, only the last messages before the violation are drawn.
 */

import { unreachable } from '../../base/assert.ts';
import { escapeXml, svgText } from '../../base/xml.ts';
import { invariantLabel } from '../../properties/names.ts';
import { REPORT_TEXT as WORDS } from '../../text/report.ts';
import { shortTimeText } from '../../text/time.ts';
import type { RoleChange } from '../../view/facts/processes.ts';
import { isHeartbeat } from '../../view/space-time/arrows.ts';
import type { ReportMessage, RunReportData } from './collect.ts';
import { inBothSchemes } from './svg-style.ts';

const MESSAGES_MAX = 260;
const COLUMN_WIDTH = 118;
const LEFT = 84;
const TOP = 124;
const TEXT_WIDTH = 470;
const TEXT_MAX = 78;
const ROW_HEIGHT = 15;

const MESSAGE_FAMILIES = ['election', 'discovery', 'sync', 'broadcast', 'client'] as const;

const STYLE = inBothSchemes(
  ({ paper, ink, muted, line, bad, wash, ...families }) => `
  text { font: 11px ui-sans-serif, system-ui, "Segoe UI", Helvetica, Arial, sans-serif; fill: ${ink}; }
  .paper { fill: ${paper}; } .title { font-size: 19px; font-weight: 650; } .sub { font-size: 12px; fill: ${muted}; }
  .name { font-size: 13px; font-weight: 650; text-anchor: middle; } .time { fill: ${muted}; text-anchor: end; font-variant-numeric: tabular-nums; }
  .life { stroke: ${line}; stroke-width: 1; } .off { stroke: ${muted}; stroke-width: 1; stroke-dasharray: 1 5; }
  .arrow { fill: none; stroke-width: 1.1; opacity: .78; } .who { font-weight: 650; } .rule { stroke: ${line}; stroke-width: .5; }
  .epoch { font-size: 10px; fill: ${muted}; paint-order: stroke; stroke: ${paper}; stroke-width: 3px; }
  .cross { stroke: ${bad}; stroke-width: 2.4; stroke-linecap: round; } .bad { fill: ${bad}; font-weight: 650; } .wash { fill: ${wash}; }
  .violation { stroke: ${bad}; stroke-width: 1.5; } .fill-muted { fill: ${muted}; } .fill-ink { fill: ${ink}; }
  ${MESSAGE_FAMILIES.map((name) => `.fill-${name} { fill: ${families[name]}; } .stroke-${name} { stroke: ${families[name]}; }`).join(' ')}
`,
);

/** Input of the diagram. It comes from a simulated ZooKeeper run or from a run of a student's own replicated log. */
export interface SpaceTimeDiagramInput extends Pick<RunReportData, 'nodes' | 'roles' | 'explanation'> {
  readonly title: string;
  /** Names of the message families that occur, for the legend. */
  readonly legend: Readonly<Partial<Record<(typeof MESSAGE_FAMILIES)[number], string>>>;
  readonly lines: readonly Omit<RunReportData['lines'][number], 'note'>[];
  readonly messages: readonly Omit<ReportMessage, 'sentAt' | 'receivedAt'>[];
  readonly events: readonly Pick<RunReportData['events'][number], 'id' | 'at'>[];
  readonly violation: { readonly property: string; readonly event: number } | null;
}

export function spaceTimeSvg(report: RunReportData): string {
  return drawSpaceTime({ ...report, title: report.run.scenario.document.name, legend: WORDS.legend });
}

export function drawSpaceTime(report: SpaceTimeDiagramInput): string {
  const { messages, first } = selectVisibleRange(report);
  const y = makeTimeScale(report, messages, first);
  const { nodes, violation, title, legend, explanation } = report;
  const width = LEFT + nodes.length * COLUMN_WIDTH + TEXT_WIDTH;
  const height = Math.ceil(y.end + 36);
  const cut = first <= 1 ? [] : [WORDS.windowed(shortTimeText(report.events[first - 1]?.at ?? 0))];
  const subtitle = [
    ...(violation === null ? [] : [`${invariantLabel(violation.property)} violated: ${explanation}`]),
    ...cut,
  ].join(' · ');

  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img" data-zablab="space-time">`,
    `<title>${escapeXml(title)}</title><style>${STYLE}</style>`,
    `<defs>${MESSAGE_FAMILIES.map(arrowheadSvg).join('')}</defs>`,
    `<rect class="paper" width="${width}" height="${height}"/>`,
    svgText(24, 36, 'title', title),
    svgText(24, 58, 'sub', clipText(subtitle, 150)),
    ...MESSAGE_FAMILIES.filter((family) => legend[family] !== undefined).map((family, i) =>
      legendEntrySvg(family, legend[family] ?? '', 24 + i * 142),
    ),
    ...violationBand(report, y, width),
    ...nodes.flatMap((name, node) => [svgText(xOf(node), TOP - 18, 'name', name), ...lifeline(report, node, first, y)]),
    ...messages.map((message) => arrowSvg(message, y)),
    ...narrationMarks(report, first, y, width),
    '</svg>',
    '',
  ].join('\n');
}

interface VisibleRange {
  readonly messages: SpaceTimeDiagramInput['messages'];
  /** Number of the first event drawn. */
  readonly first: number;
}

/** Selects the messages to draw: all of a short run, or the last MESSAGES_MAX before the violation. */
function selectVisibleRange({ messages, violation, events }: SpaceTimeDiagramInput): VisibleRange {
  const last = violation?.event ?? events.length;
  const before = messages.filter((message) => !isHeartbeat(message) && message.received <= last);
  const shown = before.slice(-MESSAGES_MAX);
  return { messages: shown, first: shown.length === before.length ? 1 : Math.min(...shown.map(({ sent }) => sent)) };
}

interface Scale {
  readonly of: (event: number) => number;
  readonly end: number;
}

/**
 * Assigns a vertical position to each drawn event. The distance grows with the elapsed time and leaves room for the
 * text.
 */
function makeTimeScale(
  { lines, events, violation }: SpaceTimeDiagramInput,
  messages: SpaceTimeDiagramInput['messages'],
  first: number,
): Scale {
  const last = violation?.event ?? events.length;
  const labeled = new Set(lines.map(({ event }) => event));
  const drawn = new Set([...messages.flatMap(({ sent, received }) => [sent, received]), ...labeled]);
  const places = new Map<number, number>();
  let y = TOP;
  let at = events[first - 1]?.at ?? 0;
  let textEnd = TOP - ROW_HEIGHT;
  for (const event of events) {
    if (event.id < first || event.id > last || (!drawn.has(event.id) && event.id !== last)) continue;
    y += 2 + (24 * (event.at - at)) / (event.at - at + 20_000);
    at = event.at;
    if (labeled.has(event.id) || event.id === last) {
      y = Math.max(y, textEnd + ROW_HEIGHT);
      textEnd = y + (lines.filter((line) => line.event === event.id).length - 1) * ROW_HEIGHT;
    }

    places.set(event.id, y);
  }

  return { of: (event) => Math.round((places.get(event) ?? TOP) * 10) / 10, end: Math.max(y, textEnd) + ROW_HEIGHT };
}

function xOf(node: number): number {
  return LEFT + node * COLUMN_WIDTH + COLUMN_WIDTH / 2;
}

function clipText(words: string, max: number): string {
  return words.length <= max
    ? words
    : `${Array.from(words)
        .slice(0, max - 1)
        .join('')}…`;
}

function arrowheadSvg(family: (typeof MESSAGE_FAMILIES)[number]): string {
  return `<marker id="to-${family}" viewBox="0 0 8 8" refX="7.5" refY="4" markerWidth="7" markerHeight="7" orient="auto"><path d="M0 .8 8 4 0 7.2 1.8 4z" class="fill-${family}"/></marker>`;
}

function legendEntrySvg(family: (typeof MESSAGE_FAMILIES)[number], text: string, x: number): string {
  return `<path d="M${x} 78h22" class="stroke-${family}" stroke-width="2" marker-end="url(#to-${family})"/>${svgText(x + 30, 82, 'sub', text)}`;
}

function arrowSvg(
  { family, title, from, to, sent, received }: SpaceTimeDiagramInput['messages'][number],
  y: Scale,
): string {
  const d = `M${xOf(from)} ${y.of(sent)}L${xOf(to) + (from < to ? -6 : 6)} ${y.of(received)}`;
  return `<path class="arrow stroke-${family}" d="${d}" marker-end="url(#to-${family})"><title>${escapeXml(title)}</title></path>`;
}

/** Draws the line of a node in segments: down, looking, following, or leading in an epoch. */
function lifeline(report: SpaceTimeDiagramInput, node: number, first: number, y: Scale): string[] {
  const last = report.violation?.event ?? report.events.length;
  const changes = report.roles.filter((change) => change.node === node && change.event <= last);
  const placeOf = (event: number): number =>
    report.events.slice(first - 1, event).reduce((place, { id }) => Math.max(place, y.of(id)), TOP);

  let life: Life = { role: 'down', epoch: 0 };
  let from = TOP;
  const out: string[] = [];
  for (const change of changes) {
    const place = placeOf(change.event);
    out.push(lifelineSegmentSvg(life, node, from, place));
    if (change.role === 'down' && change.event >= first) out.push(crossSvg(node, place));
    [life, from] = [change, place];
  }

  out.push(lifelineSegmentSvg(life, node, from, y.end));
  return out;
}

type Life = Pick<RoleChange, 'role' | 'epoch'>;

function lifelineSegmentSvg({ role, epoch }: Life, node: number, from: number, to: number): string {
  if (to <= from) return '';
  const x = xOf(node);
  const bar = (width: number, fill: string, opacity: number): string =>
    `<rect x="${x - width / 2}" y="${from}" width="${width}" height="${to - from}" rx="${Math.min(3, width / 2)}" class="fill-${fill}" opacity="${opacity}"><title>${escapeXml(epoch > 0 ? WORDS.epoch(epoch) : role)}</title></rect>`;
  switch (role) {
    case 'down':
      return `<path class="off" d="M${x} ${from}V${to}"/>`;
    case 'looking':
      return bar(3, 'muted', 0.6);
    case 'follower':
    case 'observer':
      return bar(6, 'muted', 1);
    case 'elected':
    case 'leader':
      return (
        bar(11, 'ink', 1) +
        (epoch < 1 || to - from < ROW_HEIGHT ? '' : svgText(x + 11, from + 12, 'epoch', WORDS.epoch(epoch)))
      );
    case 'client':
      return `<path class="life" d="M${x} ${from}V${to}" style="stroke-width:2"/>`;
    default:
      return unreachable(role);
  }
}

function crossSvg(node: number, y: number): string {
  const x = xOf(node);
  return `<path class="cross" d="M${x - 7} ${y - 7}l14 14m0-14l-14 14"/>`;
}

function violationBand({ violation }: SpaceTimeDiagramInput, y: Scale, width: number): string[] {
  if (violation === null) return [];
  const at = y.of(violation.event);
  return [`<rect class="wash" x="0" y="${at - 7}" width="${width}" height="${y.end - at + 8}"/>`];
}

/** Writes times on the left and sentences on the right, at the height of their events. */
function narrationMarks(
  { lines, violation, nodes, events }: SpaceTimeDiagramInput,
  first: number,
  y: Scale,
  width: number,
): string[] {
  const last = violation?.event ?? events.length;
  const x = LEFT + nodes.length * COLUMN_WIDTH + 16;
  const out: string[] = [];
  let before = 0;
  let row = 0;
  for (const { event, at, subject, text: words } of lines) {
    if (event < first || event > last) continue;
    row = event === before ? row + 1 : 0;
    const place = y.of(event) + row * ROW_HEIGHT + 4;
    if (row === 0) out.push(svgText(LEFT - 14, place, 'time', shortTimeText(at)));
    const who = subject === '' ? '' : `<tspan class="who">${escapeXml(subject)}</tspan> `;
    out.push(`<text x="${x}" y="${place}">${who}${escapeXml(clipText(words, TEXT_MAX))}</text>`);
    before = event;
  }

  if (violation !== null) {
    const place = y.of(violation.event);
    out.push(
      `<path d="M0 ${place - 7}H${width}" class="violation"/>`,
      svgText(24, y.end + 20, 'bad', WORDS.violationMark(violation.property)),
    );
  }

  return out;
}
