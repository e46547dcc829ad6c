/** Names the servers and clients in the logs, and merges their events onto one clock. */

import { firstIndexBeyond } from '../base/binary-search.ts';
import { estimateClockSkews, type VoteArrivalTimes } from './clock-skew.ts';
import type { LoggedFact } from './facts.ts';
import type { ParsedLogs } from './log-reader.ts';
import { formatDate, formatTimeOfDay, hasDate } from './read/timestamp.ts';
import type { LogEvent, StatePeriod, LogQuote, LogSilence, LogSource, TimeSpan } from './source.ts';

/** One server or client. All times are corrected for its clock skew. */
export interface LoggedServer {
  readonly name: string;
  /** How the report refers to it: by name, or as "the server" if its only name is a file name. */
  readonly subject: string;
  readonly role: LogSource['role'];
  readonly sid: string | null;
  readonly release: string | null;
  readonly files: readonly string[];
  readonly lines: number;
  /** Milliseconds by which its clock is ahead of the first server's, as far as the votes prove it. */
  readonly aheadMs: number;
  readonly periods: readonly StatePeriod[];
  /** Times without a running process. */
  readonly absences: readonly TimeSpan[];
  readonly silences: readonly LogSilence[];
  readonly facts: readonly LoggedFact[];
  readonly firstMs: number;
  readonly lastMs: number;
  /** What it wrote to each file, sorted by time. These times aren't corrected for clock skew. */
  readonly sources: readonly LogSource[];
}

export interface LogTimeline {
  readonly events: readonly LogEvent[];
  readonly servers: readonly LoggedServer[];
  /** All servers with an ID that the logs come from or mention. */
  readonly members: readonly string[];
  /** What the other servers logged about their contact with each member, in order. */
  readonly contacts: ReadonlyMap<string, readonly LoggedFact[]>;
  /** Whether the logs cover more than one date. */
  readonly spansDays: boolean;
}

export function buildLogTimeline({ sources, counts, eventsMax }: ParsedLogs): LogTimeline {
  const groups = groupSourcesByServer(sources);
  const ahead = estimateClockSkews(new Map([...groups].map(([name, parts]) => [name, earliestVoteArrivals(parts)])));

  // With some session entries missing, the rest would put clients on servers that they have left.
  const hasSessions = counts.routine < eventsMax / 2;
  const servers = [...groups].map(([name, parts]) =>
    mergeSources(name, parts, ahead.get(name) ?? 0, hasSessions, groups.size === 1),
  );
  const events = servers.flatMap(({ name, aheadMs, sources: parts }) =>
    parts.flatMap((part) =>
      part.events.map((event) => Object.assign(event, { server: name, atMs: event.atMs - aheadMs })),
    ),
  );

  const dates = new Set(servers.flatMap(({ firstMs, lastMs }) => [firstMs, lastMs].filter(hasDate).map(formatDate)));
  const members = serverNames(servers);
  return {
    servers,
    events: dropSharedDuplicates(events.sort((a, b) => a.atMs - b.atMs)),
    members,
    contacts: listContacts(members, servers),
    spansDays: dates.size > 1,
  };
}

/** The time of day, after the date if the logs span several days. */
export function formatLogTime(atMs: number, { spansDays }: Pick<LogTimeline, 'spansDays'>): string {
  return spansDays && hasDate(atMs) ? `${formatDate(atMs)} ${formatTimeOfDay(atMs)}` : formatTimeOfDay(atMs);
}

/** The same, without milliseconds. */
export function formatLogSecond(atMs: number, timeline: Pick<LogTimeline, 'spansDays'>): string {
  return formatLogTime(atMs, timeline).slice(0, -4);
}

/** When the last server's log ends. */
export function serversEndMs(servers: readonly LoggedServer[]): number {
  return Math.max(...servers.filter(({ role }) => role !== 'client').map(({ lastMs }) => lastMs));
}

function groupSourcesByServer(sources: readonly LogSource[]): Map<string, LogSource[]> {
  const groups = new Map<string, LogSource[]>();
  const identified = sources.filter(({ sid }) => sid !== null);
  const shared = new Set(
    identified.filter((one) => identified.some((other) => haveConflictingIds(one, other))).map(({ sid }) => sid),
  );
  for (const source of sources) {
    const { file, origin, role } = source;
    const neighbors = sources.filter((other) => other.file === file && other.origin === origin && other !== source);
    const ids = new Set(neighbors.flatMap(({ sid }) => sid ?? []));

    // An excerpt without an ID belongs to the only server in its file.
    const sid = source.sid ?? (role !== 'client' && ids.size === 1 ? ([...ids][0] ?? null) : null);
    const place = origin ?? file;
    const client =
      origin === null && sources.every((other) => other.role !== 'client' || other.file === file)
        ? 'client'
        : `${place} (client)`;

    const name =
      role === 'client'
        ? client
        : sid === null
          ? place
          : shared.has(sid)
            ? `s${sid} (${sourceHostName(source) ?? place})`
            : `s${sid}`;

    groups.set(name, [...(groups.get(name) ?? []), source]);
  }

  return groups;
}

export function sourceHostName({ origin, host }: LogSource): string | null {
  return origin !== null && !/\.(?:log|out|txt)\b/.test(origin) ? origin : host;
}

/** Containers of one Compose project start within this time of each other. */
export const SIMULTANEOUS_START_MS = 10_000;

/**
 * Whether two hosts use the same ID at the same time. A container that replaces another has a new name too, but runs
 * later.
 */
function haveConflictingIds(one: LogSource, other: LogSource): boolean {
  const a = sourceHostName(one);
  const b = sourceHostName(other);
  if (
    one.sid !== other.sid ||
    a === null ||
    b === null ||
    a === b ||
    (one.origin === null) !== (other.origin === null)
  ) {
    return false;
  }

  const service = (host: string): string => host.replace(/\.\w{12,}@.*$|-\w{8,10}-\w{5}$/, '');
  const overlaps = one.firstMs < other.last.atMs && other.firstMs < one.last.atMs;
  return (
    overlaps ||
    (one.origin !== null && service(a) !== service(b) && Math.abs(one.firstMs - other.firstMs) < SIMULTANEOUS_START_MS)
  );
}

/** Joins the parts of one server's log, which rotation may have spread over several files. */
function mergeSources(
  name: string,
  unsorted: readonly LogSource[],
  aheadMs: number,
  hasSessions: boolean,
  isAlone: boolean,
): LoggedServer {
  const parts = unsorted.toSorted((a, b) => a.firstMs - b.firstMs);
  const earlier = <T extends TimeSpan>(span: T): T =>
    aheadMs === 0 ? span : { ...span, fromMs: span.fromMs - aheadMs, toMs: span.toMs - aheadMs };
  const role = parts.find((part) => part.role !== null)?.role ?? null;
  const isFile = parts.some(({ file }) => file === name);
  return {
    name,
    subject:
      name === 'client' ? 'the client' : !isFile ? name : `the ${role ?? 'process'}${isAlone ? '' : ` in ${name}`}`,
    role,
    sid: parts.find(({ sid }) => sid !== null)?.sid ?? null,
    release: parts.findLast(({ release }) => release !== null)?.release ?? null,
    files: [...new Set(parts.map(({ file }) => file))],
    lines: parts.reduce((sum, { lines }) => sum + lines, 0),
    aheadMs,
    periods: parts.flatMap(({ periods }) => periods.map(earlier)).sort((a, b) => a.fromMs - b.fromMs),
    absences: parts.flatMap(({ absences }, i) =>
      absences.map(({ fromMs, toMs }) => {
        const [before = -Infinity, after = Infinity] = [parts[i - 1]?.last.atMs, parts[i + 1]?.firstMs];
        return earlier({ fromMs: Math.max(fromMs, before), toMs: Math.min(toMs, after) });
      }),
    ),
    silences: parts.flatMap(({ silences }) =>
      silences.map(({ before, after }) => ({
        before: correctClockSkew(before, aheadMs),
        after: correctClockSkew(after, aheadMs),
      })),
    ),
    facts: parts
      .flatMap(({ facts }) =>
        facts
          .filter(({ about }) => hasSessions || !about.startsWith('0x'))
          .map((fact) => correctClockSkew(fact, aheadMs)),
      )
      .sort((a, b) => a.atMs - b.atMs),
    firstMs: Math.min(...parts.map(({ firstMs }) => firstMs)) - aheadMs,
    lastMs: Math.max(...parts.map(({ last }) => last.atMs)) - aheadMs,
    sources: parts,
  };
}

/** Returns a server that only the others' logs mention. */
export function serverWithoutLog(name: string): LoggedServer {
  return mergeSources(name, [], 0, false, false);
}

export function correctClockSkew<T extends Pick<LogQuote, 'atMs'>>(item: T, aheadMs: number): T {
  return aheadMs === 0 ? item : { ...item, atMs: item.atMs - aheadMs };
}

/** Keeps only the first of the events that all servers log for one transaction. */
function dropSharedDuplicates(events: readonly LogEvent[]): LogEvent[] {
  const known = new Set<string>();
  return events.filter(
    ({ pattern, text }) => pattern?.isShared !== true || (!known.has(text) && known.add(text).has(text)),
  );
}

function earliestVoteArrivals(parts: readonly LogSource[]): VoteArrivalTimes {
  const voteArrivals: VoteArrivalTimes = new Map();
  for (const part of parts) {
    for (const [vote, at] of part.voteArrivals) {
      voteArrivals.set(vote, Math.min(at, voteArrivals.get(vote) ?? Infinity));
    }
  }
  return voteArrivals;
}

/** Index of the last item that begins at or before `atMs`, in a list sorted by that time; -1 if there is none. */
export function lastIndexAtOrBefore<T>(items: readonly T[], timeOf: (item: T) => number, atMs: number): number {
  return firstIndexBeyond(items.length, (i) => items[i] === undefined || timeOf(items[i]) > atMs) - 1;
}

/** The first item after `atMs`, in a list sorted by that time. */
export function firstAfter<T>(items: readonly T[], timeOf: (item: T) => number, atMs: number): T | undefined {
  return items[lastIndexAtOrBefore(items, timeOf, atMs) + 1];
}

/** The items from `fromMs` through `toMs`, in a list sorted by that time. Logs count whole milliseconds. */
export function between<T>(items: readonly T[], timeOf: (item: T) => number, fromMs: number, toMs: number): T[] {
  return items.slice(
    lastIndexAtOrBefore(items, timeOf, fromMs - 0.5) + 1,
    lastIndexAtOrBefore(items, timeOf, toMs) + 1,
  );
}

/** Returns the event that states a fact about a session; undefined if the timeline leaves it out. */
export function findEntry({ atMs, shows, about }: LoggedFact, { events }: LogTimeline): LogEvent | undefined {
  return between(events, (event) => event.atMs, atMs, atMs).find(
    ({ pattern, message, exception }) => (pattern?.shows === shows ? message : exception)?.includes(about) === true,
  );
}

function serverNames(servers: readonly LoggedServer[]): string[] {
  const names = new Set(servers.flatMap(({ sid }) => (sid === null ? [] : [`s${sid}`])));
  for (const { facts } of servers) {
    // A leader calls a port probe "learner 0".
    for (const { about, shows } of facts) if (about.startsWith('s') && shows !== 'dismisses') names.add(about);
  }
  return [...names].sort((a, b) => Number(a.slice(1)) - Number(b.slice(1)));
}

function listContacts(members: readonly string[], servers: readonly LoggedServer[]): Map<string, LoggedFact[]> {
  const contacts = new Map(members.map((name): [string, LoggedFact[]] => [name, []]));
  for (const { name, facts } of servers) {
    for (const fact of facts) if (fact.about !== name) contacts.get(fact.about)?.push(fact);
  }

  for (const facts of contacts.values()) facts.sort((a, b) => a.atMs - b.atMs);
  return contacts;
}

export function periodAt({ periods }: LoggedServer, atMs: number): StatePeriod | undefined {
  return periods[lastIndexAtOrBefore(periods, ({ fromMs }) => fromMs, atMs)];
}
