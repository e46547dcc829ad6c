/** Turns an incident report into plain, bounded data for the browser. */

import type { LogIncident } from '../serverlog/diagnosis/diagnose.ts';
import type { Finding } from '../serverlog/diagnosis/finding.ts';
import { describeWorstIncident, listIncidents, type IncidentLine } from '../serverlog/incident-lines.ts';
import type { ServerState } from '../serverlog/log-patterns.ts';
import { formatReportAsMarkdown } from '../serverlog/markdown.ts';
import {
  formatLogEvent,
  explainMissingRootCause,
  describeLeaderOverlap,
  type IncidentReport,
} from '../serverlog/report.ts';
import type { LogEvent, TimeSpan } from '../serverlog/source.ts';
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
  /**
   * `epoch` is empty unless the server is the established leader. A process ends at an unknown time while it's `absent`
   * from the log.
   */
  readonly bars: readonly (TimeSpan & { readonly state: ServerState | 'absent'; readonly epoch: string })[];
}

/** What the page shows about one incident. */
export interface IncidentDetails {
  readonly rootCause: Finding | null;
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
}

export interface IncidentChoice extends Omit<IncidentLine, 'incident'> {
  readonly details: IncidentDetails;
}

/** The whole report, with the details of the worst incident. */
export interface Incident
  extends IncidentDetails, Pick<IncidentReport, 'others' | 'unrecognized' | 'warnings' | 'caveats' | 'spansDays'> {
  /** Worst first. Empty unless there are several incidents. */
  readonly choices: readonly IncidentChoice[];
  readonly markdown: string;
}

const EVENTS_MAX = 20_000;
const OTHER_EVENTS_MAX = 2000;
const LANES_MAX = 15;
const BARS_MAX = 300;
const FULL_WINDOW_MAX_MS = 300_000;
const MARGIN_MS = 30_000;

export function incidentViewModel(report: IncidentReport): Incident {
  const { others, unrecognized, warnings, caveats, spansDays } = report;
  const events = report.events.filter(({ pattern }) => pattern?.isDetail !== true);
  const worst = detailsOf(report, report.incidents[0], events, EVENTS_MAX);
  const choices = listIncidents(report).map(({ incident, ...line }, i) => ({
    ...line,
    details: i === 0 ? worst : detailsOf(report, incident, events, OTHER_EVENTS_MAX),
  }));

  return {
    ...worst,
    others,
    unrecognized,
    warnings,
    caveats,
    spansDays,
    choices,
    markdown: formatReportAsMarkdown(report),
  };
}

function detailsOf(
  report: IncidentReport,
  incident: LogIncident | undefined,
  events: readonly LogEvent[],
  eventsMax: number,
): IncidentDetails {
  const { others, servers } = report;
  const rootCause = incident === undefined ? report.rootCause : incident.cause;
  const window = windowOf(servers, rootCause, incident);
  const focus = Math.max(
    0,
    events.findIndex(({ atMs }) => atMs >= (rootCause?.atMs ?? incident?.outages[0].fromMs ?? others[0]?.atMs ?? 0)),
  );

  const first = Math.max(0, Math.min(focus - eventsMax / 2, events.length - eventsMax));
  const overlaps = report.twoLeaders.filter((span) => isWithin(span, window));

  // With several incidents, their list gives each one's length.
  const length = report.incidents.length === 1 ? describeWorstIncident(report) : null;
  const sentences = [
    rootCause?.summary ?? explainMissingRootCause(report),
    length,
    describeLeaderOverlap(report, incident),
  ];

  return {
    rootCause,
    window,
    summary: sentences
      .filter((sentence) => sentence !== null)
      .join(' ')
      .trim(),
    lanes: servers
      .filter(({ periods }) => periods.length > 0)
      .slice(0, LANES_MAX)
      .map((server) => laneOf(server, window)),
    twoLeaders: longestSpan(overlaps.map(({ fromMs, toMs }) => ({ fromMs, toMs }))),
    events: events.slice(first, first + eventsMax).map((event) => ({
      atMs: event.atMs,
      server: event.server,
      text: formatLogEvent(event),
      file: event.file,
      line: event.line,
    })),
    eventCount: events.length,
    focus: focus - first,
  };
}

function windowOf(
  servers: readonly LoggedServer[],
  cause: Finding | null,
  incident: LogIncident | undefined,
): TimeSpan {
  const starts = servers.map(({ periods, firstMs }) => periods[0]?.fromMs ?? firstMs);
  const quoted = (cause?.evidence ?? []).flatMap(({ quotes }) => quotes.map(({ atMs }) => atMs));
  const worst = incident?.outages[0];
  const times =
    worst === undefined ? quoted : [...quoted, worst.fromMs, worst.end === 'recovered' ? worst.toMs : worst.fromMs];
  const fromMs = Math.min(...starts, ...times);
  const toMs = Math.max(...servers.map(({ lastMs }) => lastMs));
  if (toMs - fromMs <= FULL_WINDOW_MAX_MS || times.length === 0) return { fromMs, toMs: Math.max(toMs, fromMs + 1) };
  return {
    fromMs: Math.max(fromMs, Math.min(...times) - MARGIN_MS),
    toMs: Math.min(toMs, Math.max(...times) + MARGIN_MS),
  };
}

function isWithin({ fromMs, toMs }: TimeSpan, window: TimeSpan): boolean {
  return fromMs < window.toMs && toMs > window.fromMs;
}

function laneOf(server: LoggedServer, window: TimeSpan): IncidentLane {
  const terms = findLeaderTerms(server).filter((term) => term.fromMs < window.toMs && term.toMs >= window.fromMs);
  const absences = server.absences
    .filter(({ fromMs }) => fromMs > -Infinity)
    .map((span) => ({ ...span, state: 'absent' as const }));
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
