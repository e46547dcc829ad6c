/**
 * Finds servers whose process ended. A process that's killed logs nothing, so only its next start, or its closed port,
 * shows that.
 */

import { isContactWith, type LoggedFact } from '../facts.ts';
import type { LogEvent, TimeSpan } from '../source.ts';
import {
  between,
  correctClockSkew,
  formatLogSecond,
  lastIndexAtOrBefore,
  periodAt,
  type LoggedServer,
  type LogTimeline,
} from '../timeline.ts';
import { findLeaderTerms } from '../two-leaders.ts';
import { takesServerOut } from './causes.ts';
import { ABSENCE_MS_MIN, CLOSING_MS } from './departures.ts';
import { logsInfo, recoveryMs, TRANSIENT_MS_MAX, type Fault } from './episodes.ts';
import { roughDurationText, stopAdvice, toQuote, type Evidence, type Finding } from './finding.ts';

/** The time from a process's last entry until the next one starts. */
interface Restart extends TimeSpan {
  readonly server: LoggedServer;
  readonly wasLeader: boolean;
}

export interface DiagnosedRestart extends Restart {
  readonly finding: Finding;
}

/** Within this time of losing its leader or its quorum, a server starts an election and tries to reach all the others. */
export const ELECTION_START_MS = 3000;
/** A process that's exiting can still log for this long after its connections close. */
export const EXIT_MS = 100;

/** Returns the restarts of leaders, and those that may have kept a follower away for a while. */
export function findRestarts(timeline: LogTimeline, faults: readonly Fault[]): DiagnosedRestart[] {
  return timeline.servers
    .flatMap((server) => listRestarts(server, timeline))
    .filter(({ wasLeader, fromMs, toMs }) => wasLeader || toMs - fromMs >= ABSENCE_MS_MIN)
    .flatMap((restart) => diagnoseRestart(restart, timeline, faults) ?? []);
}

/**
 * Returns the error in the server's own log that took it out at about this time. `faults` are in the order of their
 * quotes.
 */
export function findFatalError(name: string, outMs: number, faults: readonly Fault[]): Fault | undefined {
  const near = between(faults, ({ quote }) => quote.atMs, outMs - TRANSIENT_MS_MAX, outMs + EXIT_MS);
  const errors = near.filter(({ server, match }) => server.name === name && match.rule.weight === 'fatal');
  return errors.find((error) => takesServerOut(error) && recoveryMs(error) > outMs);
}

function diagnoseRestart(restart: Restart, timeline: LogTimeline, faults: readonly Fault[]): DiagnosedRestart | null {
  const evidence = restartEvidence(restart.server.name, restart, timeline.events);
  if (evidence.length === 0) return null;

  const { server, wasLeader, fromMs, toMs } = restart;
  const when = `between ${formatLogSecond(fromMs, timeline)} and ${formatLogSecond(toMs, timeline)}`;
  const finding: Finding = {
    id: wasLeader ? 'leader-stopped' : 'server-stopped',
    weight: wasLeader ? 'likely' : 'symptom',
    title: `${wasLeader ? `The leader, ${server.name},` : server.name} stopped or was killed`,
    summary: `Its process ended sometime ${when}, and a new one started.`,
    evidence,
    steps: findFatalError(server.name, fromMs, faults) === undefined ? [stopAdvice(server.name, when)] : [],
    scenario: wasLeader ? 'failures/leader-crash' : 'failures/follower-crash',
    bug: null,
    count: 1,
    atMs: toMs,
    isOver: true,
  };

  return { ...restart, finding };
}

/** Returns the entries that show that the server wasn't running at this time, or null if the logs don't show that. */
export function downEvidence(name: string, atMs: number, { servers, events }: LogTimeline): Evidence[] | null {
  const near = between(events, (event) => event.atMs, atMs - ELECTION_START_MS, atMs + ELECTION_START_MS);
  const server = servers.find((each) => each.name === name);
  const refusal = findRefusal(name, atMs, near);
  const refused =
    refusal === undefined
      ? null
      : [{ server: refusal.server, text: `Nothing listens on ${name}'s election port.`, quotes: [toQuote(refusal)] }];

  const last = server?.sources.at(-1)?.last;
  if (server === undefined || last === undefined) return refused ?? missedEvidence(name, atMs, servers, events);
  if (refusal !== undefined && refusal.atMs < server.firstMs) return refused;

  const absence = server.absences[lastIndexAtOrBefore(server.absences, ({ fromMs }) => fromMs, atMs + EXIT_MS)];
  const restarts = absence !== undefined && atMs < absence.toMs && Number.isFinite(absence.toMs - absence.fromMs);
  if (restarts) return [...(refused ?? []), ...restartEvidence(name, absence, events)];

  // A log can also end because it was copied before the incident.
  if (refused === null) return null;
  if (server.lastMs > atMs + EXIT_MS) {
    // Without INFO lines, a log shows no restart. But a running server would have warned about its broken connections.
    const isSilent = !logsInfo(server) && !near.some((event) => event.server === name && event.atMs > atMs - EXIT_MS);
    return isSilent ? refused : null;
  }

  return [{ server: name, text: `${name}'s log ends.`, quotes: [correctClockSkew(last, server.aheadMs)] }, ...refused];
}

/**
 * Returns the last sign of a server whose log is missing, if that's a refusal or its end of a connection closing at
 * `atMs`. A running server would have voted since, but only a log that shows votes can tell.
 */
function missedEvidence(
  name: string,
  atMs: number,
  servers: readonly LoggedServer[],
  events: readonly LogEvent[],
): Evidence[] | null {
  const witnesses = servers.filter(({ sources }) => sources.some(({ voteArrivals }) => voteArrivals.size > 0));
  const signs = witnesses.flatMap(({ facts }) => findLastSign(name, facts, atMs + ELECTION_START_MS) ?? []);
  const [latest] = signs.sort((a, b) => b.atMs - a.atMs);
  if (latest?.shows !== 'loses') return null;

  const near = between(events, (event) => event.atMs, latest.atMs, latest.atMs + CLOSING_MS);
  const own = near.filter(({ match }) => `s${match?.groups['sid']}` === name);
  const refusal = own.find(({ match }) => match?.rule.id === 'peer-refuses');
  const closing = own.find(
    (event) => atMs - CLOSING_MS < event.atMs && event.atMs <= atMs && event.exception?.includes('EOF') === true,
  );
  const sign = refusal ?? closing;
  const what =
    refusal === undefined ? `${name} closes its election connection` : `Nothing listens on ${name}'s election port`;
  return sign === undefined
    ? null
    : [{ server: sign.server, text: `${what}, and no vote from ${name} follows.`, quotes: [toQuote(sign)] }];
}

/** The last contact with the server, or loss of contact, up to this time. */
function findLastSign(name: string, facts: readonly LoggedFact[], untilMs: number): LoggedFact | undefined {
  for (let i = lastIndexAtOrBefore(facts, ({ atMs }) => atMs, untilMs); i >= 0; i--) {
    const fact = facts[i];
    if (fact?.about === name && fact.shows !== 'dismisses') return fact;
  }
  return undefined;
}

/**
 * Returns a refusal at the server's election port that shows it down at `atMs`. One from before its last entry shows an
 * earlier absence.
 */
function findRefusal(name: string, atMs: number, near: readonly LogEvent[]): LogEvent | undefined {
  const aliveMs = near.findLast((event) => event.server === name && event.atMs < atMs)?.atMs ?? -Infinity;
  const refusals = near.filter(({ match }) => match?.rule.id === 'peer-refuses' && `s${match.groups['sid']}` === name);
  return refusals.find((event) => event.atMs >= atMs - EXIT_MS) ?? refusals.find((event) => event.atMs > aliveMs);
}

/**
 * Lists the times when a server in a role was replaced by a process that reached an election. One that didn't may be a
 * second copy.
 */
function listRestarts(server: LoggedServer, timeline: LogTimeline): Restart[] {
  const { absences, periods } = server;
  const termEnds = new Set(findLeaderTerms(server).map(({ toMs }) => toMs));
  return absences.flatMap(({ fromMs, toMs }, i) => {
    const before = periodAt(server, fromMs);
    const runsAgain = fromMs <= toMs && toMs <= (periods.at(-1)?.fromMs ?? -Infinity);
    if (!runsAgain) return [];

    // A log may begin too late to show the role, or even the old process. Then its peers have to show that it was
    // running.
    if (before === undefined) {
      const lostMs = i === 0 ? lastDisconnectMs(server, { fromMs, toMs }, timeline) : null;
      return lostMs === null
        ? []
        : [{ server, fromMs: fromMs === -Infinity ? lostMs : fromMs, toMs, wasLeader: false }];
    }

    if (before.state === 'looking' || before.fromMs < (absences[i - 1]?.toMs ?? -Infinity)) return [];

    const ledFromTheStart = before.state === 'leading' && before.fromMs === server.firstMs;
    return [{ server, fromMs, toMs, wasLeader: ledFromTheStart || termEnds.has(before.toMs) }];
  });
}

/** When a peer's connection to the server broke during this span, with no contact afterward; null if none did. */
function lastDisconnectMs(
  { name }: LoggedServer,
  { fromMs, toMs }: TimeSpan,
  { events, servers }: LogTimeline,
): number | null {
  const broken = between(events, ({ atMs }) => atMs, fromMs - EXIT_MS, toMs).findLast(
    ({ match }) => match?.rule.id === 'election-link-lost' && `s${match.groups['sid']}` === name,
  );
  if (broken === undefined) return null;

  const later = servers.flatMap(({ facts }) => between(facts, ({ atMs }) => atMs, broken.atMs, toMs));
  return later.some((fact) => isContactWith(name, fact)) ? null : broken.atMs;
}

function restartEvidence(name: string, { fromMs, toMs }: TimeSpan, events: readonly LogEvent[]): Evidence[] {
  const startup = between(events, ({ atMs }) => atMs, toMs, toMs + TRANSIENT_MS_MAX);
  const start = startup.find(({ server, pattern }) => server === name && pattern?.state === 'started');
  const text = `${name} logs nothing for ${roughDurationText(toMs - fromMs)}, and then starts again.`;
  return start === undefined ? [] : [{ server: name, text, quotes: [toQuote(start)] }];
}
