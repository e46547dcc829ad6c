/** The incident report that the terminal and the browser both show. */

import { joinWithAnd, pluralize } from '../base/english.ts';
import { describeAssumedReleases } from '../mutations/releases.ts';
import { diagnose, type Diagnosis } from './diagnosis/diagnose.ts';
import { roughDurationText } from './diagnosis/finding.ts';
import type { Outage } from './diagnosis/outages.ts';
import type { LogFileSummary, ParsedLogs } from './log-reader.ts';
import { fillTemplate } from './rules/match.ts';
import { isStandalone, type LogEvent, type LogQuote } from './source.ts';
import { correctClockSkew, buildLogTimeline, formatLogSecond, formatLogTime, type LogTimeline } from './timeline.ts';
import { longestSpan, findLeaderOverlaps, type LeaderOverlap } from './two-leaders.ts';

export interface UnrecognizedWarning extends LogQuote {
  readonly server: string;
  readonly level: string;
  readonly count: number;
}

export interface IncidentReport extends LogTimeline, Diagnosis {
  readonly files: readonly Readonly<LogFileSummary>[];
  readonly twoLeaders: readonly LeaderOverlap[];
  /** Warnings and errors that no rule knows, grouped by wording. Errors come first, then the most frequent. */
  readonly unrecognized: readonly UnrecognizedWarning[];
  readonly warnings: { readonly total: number; readonly unrecognized: number };
  /** Number of events that the timeline had no room for. */
  readonly omitted: number;
  /** Sentences about input that was missing, unreadable, or corrected. */
  readonly caveats: readonly string[];
}

export function buildIncidentReport(logs: ParsedLogs): IncidentReport {
  const timeline = buildLogTimeline(logs);
  const { files, counts } = logs;
  const owners = new Map(
    timeline.servers.flatMap((server) => server.sources.map((source) => [source, server] as const)),
  );
  const unrecognized = [...logs.unrecognized.values()].map(({ quote, source, level, count }) => {
    const { name = '', aheadMs = 0 } = owners.get(source) ?? {};
    return { ...correctClockSkew(quote, aheadMs), server: name, level, count };
  });

  return {
    ...timeline,
    ...diagnose(timeline),
    files,
    twoLeaders: findLeaderOverlaps(timeline.servers),
    unrecognized: unrecognized.sort(
      (a, b) => Number(a.level === 'WARN') - Number(b.level === 'WARN') || b.count - a.count,
    ),
    warnings: { total: counts.warnings, unrecognized: counts.unrecognized },
    omitted: counts.omitted,
    caveats: [...files.flatMap(fileCaveats), ...caveatsOf(timeline, counts.omitted)],
  };
}

function fileCaveats({ name, lines, unread, firstUnread, isTruncated, isLog }: LogFileSummary): string[] {
  const example = `${unread === 1 ? "It's" : 'The first is'} line ${firstUnread?.line}: "${firstUnread?.text}"`;
  return [
    ...(isTruncated
      ? [`${name} is a truncated or damaged gzip file. Only its first ${pluralize(lines, 'line')} could be read.`]
      : []),
    ...(unread === 0 || !isLog
      ? []
      : [`Couldn't read ${pluralize(unread, 'line')} of ${lines} in ${name}. ${example}`]),
  ];
}

function caveatsOf({ servers }: LogTimeline, omitted: number): string[] {
  const clocks = servers.filter(({ aheadMs }) => aheadMs !== 0);
  return [
    ...describeAssumedReleases(servers.flatMap(({ release }) => release ?? [])).map((note) => `${note}.`),
    ...clocks.map(
      ({ name, aheadMs }) =>
        `${name}'s clock is ${roughDurationText(Math.abs(aheadMs))} ${aheadMs > 0 ? 'ahead' : 'behind'}. Its times are corrected here.`,
    ),
    ...(omitted === 0
      ? []
      : [
          `The timeline leaves out ${pluralize(omitted, 'event')} to save memory. Their log entries are still diagnosed individually.`,
        ]),
  ];
}

export const NO_ROOT_CAUSE = 'No root cause found';
const NO_INCIDENT = 'These logs show no incident';
const HARM_TEXTS: Readonly<Record<Outage['kind'], string>> = {
  data: 'data was lost or had diverged',
  leader: 'the servers lost their leader',
  server: 'a server or client lost its connection',
  session: 'a session ended',
};

const MISSING_LOG_ADVICE: Readonly<Record<Outage['kind'], string>> = {
  data: "Add every server's whole log.",
  leader: "The old leader's log would tell, and so would the exception lines below each warning.",
  server: "Its own log and the leader's would tell, with the exception lines below each warning.",
  session: "The client's log would tell.",
};

/** Returns the heading of the findings that aren't the root cause, nor harmless. */
export function otherFindingsHeading({ rootCause }: { readonly rootCause: object | null }): string {
  return rootCause === null ? 'Worth a look' : 'Also in these logs';
}

/** Returns the text to show when no root cause was found. */
export function explainMissingRootCause(report: IncidentReport): string {
  const { incidents, others, warnings, servers, files } = report;
  const showsFailure = others.some(
    ({ weight, lacksHarm }) => weight === 'symptom' && (lacksHarm !== true || incidents.length > 0),
  );
  if (showsFailure) return 'The logs show that something failed, but not why. What they do show is listed below.';

  const worst = incidents[0]?.outages[0];
  if (worst !== undefined) {
    return `The logs show that ${HARM_TEXTS[worst.kind]}, but not why. ${MISSING_LOG_ADVICE[worst.kind]}`;
  }

  const downtime = describeDowntime(report);
  if (downtime !== null) return downtime;
  if (warnings.unrecognized > 0) return 'Zablab has no rule for some of the warnings and errors, so read those first.';

  if (others.length === 0 && servers.every(({ role }) => role === null)) {
    return 'None of these lines seems to come from a ZooKeeper server or client.';
  }

  const incomplete = files
    .filter(({ unread, isLog, isTruncated }) => isLog && (unread > 0 || isTruncated))
    .map(({ name }) => name);
  if (incomplete.length > 0) {
    return `Zablab could read only part of ${joinWithAnd(incomplete)}, and found no failure there. Check the lines that it couldn't read.`;
  }

  if (others.some(({ weight }) => weight !== 'harmless')) {
    return `${NO_INCIDENT}: no outage, no lost data, and no refused client.`;
  }

  if (warnings.total > 0) {
    return `${NO_INCIDENT}, and have only warnings that healthy servers also log. If something failed, add the logs of the other servers and the clients.`;
  }

  return `${NO_INCIDENT}. If there was one, add the logs of the other servers or a longer time span.`;
}

/**
 * Returns a sentence on a standalone server's longest downtime; null if none has restarted. Such a server logs the same
 * after a crash as after a planned restart, and no other served meanwhile.
 */
function describeDowntime(report: IncidentReport): string | null {
  const standalone = report.servers.filter(({ sources }) => sources.some(isStandalone));
  const gaps = standalone.flatMap(({ subject, absences }) =>
    absences.map(({ fromMs, toMs }) => ({ subject, toMs, lengthMs: toMs - fromMs })),
  );
  const [longest] = gaps.filter(({ lengthMs }) => Number.isFinite(lengthMs)).sort((a, b) => b.lengthMs - a.lengthMs);
  if (longest === undefined) return null;

  const { subject, toMs, lengthMs } = longest;
  const gap = `for up to ${roughDurationText(lengthMs)}, until ${formatLogSecond(toMs, report)}`;
  return `The logs show that ${subject} was down ${gap}, but not why. Unless you restarted it, check for a crash or a kill.`;
}

/** Returns the exception without its package. */
export function shortExceptionText({ exception }: Pick<LogQuote, 'exception'>): string | null {
  return exception?.replace(/^(?:[a-z]\w*\.)+/, '') ?? null;
}

export function formatLogEvent(event: LogEvent): string {
  const { text, repeated, match } = event;
  const cause = match?.rule.weight === 'harmless' ? null : shortExceptionText(event);
  return `${text}${cause === null ? '' : ` [${cause}]`}${repeated === 0 ? '' : ` (${repeated + 1} times)`}`;
}

/** The explanation and the suggested steps from the event's rule; empty if it has none. */
export function adviceForEvent({ match, server }: LogEvent): string {
  return match === null
    ? ''
    : fillTemplate([match.rule.why ?? '', ...(match.rule.steps ?? [])].join(' ').trim(), match.groups, server);
}

const NAMED_MAX = 4;

/** Describes the longest time with two leaders during the incident, by default the worst one; null if there was none. */
export function describeLeaderOverlap(report: IncidentReport, incident = report.incidents[0]): string | null {
  const isOwn = ({ fromMs }: LeaderOverlap): boolean =>
    incident === undefined || (incident.lines.fromMs < fromMs && fromMs < incident.lines.toMs);
  const longest = longestSpan(report.twoLeaders.filter(isOwn));
  if (longest === null) return null;

  const { old, next, fromMs, toMs, clients } = longest;
  const both = `After ${next} took over, ${old} still considered itself the leader from ${formatLogTime(fromMs, report)} to ${formatLogTime(toMs, report)}.`;
  if (clients.length === 0) return both;

  const names = clients.slice(0, NAMED_MAX).map(({ address, session }) => address ?? `session ${session}`);
  const named = `${names.join(', ')}${clients.length > NAMED_MAX ? ', …' : ''}`;
  return `${both} At least ${pluralize(clients.length, 'client')} ${clients.length === 1 ? 'was' : 'were'} connected to ${old} and may have read stale data (${named}).`;
}
