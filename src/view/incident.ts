/** Turns an incident report into plain, bounded data for the browser. */
import type { Finding } from '../serverlog/diagnosis/finding.ts';
import type { ServerState } from '../serverlog/log-patterns.ts';
import { formatReportAsMarkdown } from '../serverlog/markdown.ts';
import { formatLogEvent, explainMissingRootCause, describeLeaderOverlap, type IncidentReport } from '../serverlog/report.ts';
import type { TimeSpan } from '../serverlog/source.ts';
import type { LoggedServer } from '../serverlog/timeline.ts';
import { longestSpan, findLeaderTerms } from '../serverlog/two-leaders.ts';

export interface IncidentEvent {
  readonly atMs: number;
  readonly server: string;
  readonly text: string;
  readonly file: string;
  readonly line: number;
}

export interface IncidentLane {
  readonly name: string;
  /** `epoch` is empty unless the server is the established leader. A process ends at an unknown time while it's `absent` from the log. */
  readonly bars: readonly (TimeSpan & { readonly state: ServerState | 'absent'; readonly epoch: string })[];
}

export interface Incident extends Pick<IncidentReport, 'rootCause' | 'others' | 'unrecognized' | 'warnings' | 'caveats'> {
  readonly summary: string;
  /** The time that the lanes cover. In a long log, that's only the time around the evidence. */
  readonly window: TimeSpan;
  readonly lanes: readonly IncidentLane[];
  readonly twoLeaders: TimeSpan | null;
  /** The events nearest to the root cause. */
  readonly events: readonly IncidentEvent[];
  readonly eventCount: number;
  /** Index of the first event that's part of the evidence. */
  readonly focus: number;
  readonly markdown: string;
}

const EVENTS_MAX = 20_000;
const LANES_MAX = 15;
const BARS_MAX = 300;
const FULL_WINDOW_MAX_MS = 300_000;
const MARGIN_MS = 30_000;

export function incidentViewModel(report: IncidentReport): Incident {
  const { rootCause, others, unrecognized, warnings, caveats, servers } = report;
  const events = report.events.filter(({ pattern }) => pattern?.isDetail !== true);
  const window = windowOf(servers, rootCause);
  const focus = Math.max(
    0,
    events.findIndex(({ atMs }) => atMs >= (rootCause?.atMs ?? others[0]?.atMs ?? 0)),
  );
  const first = Math.max(0, Math.min(focus - EVENTS_MAX / 2, events.length - EVENTS_MAX));
  const overlaps = report.twoLeaders.filter((span) => isWithin(span, window));
  return {
    rootCause,
    others,
    unrecognized,
    warnings,
    caveats,
    window,
    summary: [rootCause?.summary ?? explainMissingRootCause(report), describeLeaderOverlap(report.twoLeaders) ?? ''].join(' ').trim(),
    lanes: servers
      .filter(({ periods }) => periods.length > 0)
      .slice(0, LANES_MAX)
      .map((server) => laneOf(server, window)),
    twoLeaders: longestSpan(overlaps.map(({ fromMs, toMs }) => ({ fromMs, toMs }))),
    events: events
      .slice(first, first + EVENTS_MAX)
      .map((event) => ({ atMs: event.atMs, server: event.server, text: formatLogEvent(event), file: event.file, line: event.line })),
    eventCount: events.length,
    focus: focus - first,
    markdown: formatReportAsMarkdown(report),
  };
}

function windowOf(servers: readonly LoggedServer[], cause: Finding | null): TimeSpan {
  const starts = servers.map(({ periods, firstMs }) => periods[0]?.fromMs ?? firstMs);
  const times = (cause?.evidence ?? []).flatMap(({ quotes }) => quotes.map(({ atMs }) => atMs));
  const fromMs = Math.min(...starts, ...times);
  const toMs = Math.max(...servers.map(({ lastMs }) => lastMs));
  if (toMs - fromMs <= FULL_WINDOW_MAX_MS || times.length === 0) return { fromMs, toMs: Math.max(toMs, fromMs + 1) };
  return { fromMs: Math.max(fromMs, Math.min(...times) - MARGIN_MS), toMs: Math.min(toMs, Math.max(...times) + MARGIN_MS) };
}

function isWithin({ fromMs, toMs }: TimeSpan, window: TimeSpan): boolean {
  return fromMs < window.toMs && toMs > window.fromMs;
}

function laneOf(server: LoggedServer, window: TimeSpan): IncidentLane {
  const terms = findLeaderTerms(server).filter((term) => term.fromMs < window.toMs && term.toMs >= window.fromMs);
  const absences = server.absences.filter(({ fromMs }) => fromMs > -Infinity).map((span) => ({ ...span, state: 'absent' as const }));
  const longest = [...server.periods, ...absences]
    .filter((span) => isWithin(span, window))
    .sort((a, b) => Math.min(b.toMs, window.toMs) - b.fromMs - (Math.min(a.toMs, window.toMs) - a.fromMs));
  const bars = longest.slice(0, BARS_MAX).map(({ state, fromMs, toMs }) => ({
    state,
    fromMs: Math.max(fromMs, window.fromMs),
    toMs: Math.min(toMs, window.toMs),
    epoch: state === 'leading' ? (terms.find((term) => term.fromMs >= fromMs && term.fromMs <= toMs)?.epoch ?? '') : '',
  }));
  return { name: server.name, bars: bars.sort((a, b) => a.fromMs - b.fromMs) };
}
