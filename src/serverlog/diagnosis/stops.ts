/** Finds servers whose process ended. A process that's killed logs nothing, so only its next start, or its closed port, shows that. */
import { joinWithAnd } from '../../base/english.ts';
import { formatTimeOfDay } from '../read/timestamp.ts';
import type { LogEvent, TimeSpan } from '../source.ts';
import { correctClockSkew, periodAt, serverNames, type LoggedServer, type LogTimeline } from '../timeline.ts';
import { findLeaderTerms } from '../two-leaders.ts';
import { ABSENCE_MS_MIN } from './departures.ts';
import type { Fault } from './episodes.ts';
import { inTimeOrder, roughDurationText, stopAdvice, toQuote, type Evidence, type Finding } from './finding.ts';

/** The time from a process's last entry until the next one starts. */
interface Restart extends TimeSpan {
  readonly server: LoggedServer;
  readonly wasLeader: boolean;
}

export interface DiagnosedRestart extends Restart {
  readonly finding: Finding;
}

/** Within this time of losing its leader or its quorum, a server starts an election and tries to reach all the others. */
const ELECTION_START_MS = 3000;
/** A process that's exiting can still log for this long after its connections close. */
const EXIT_MS = 100;

/** Returns the latest restart of a leader, or else the latest one that may have kept a follower away for a while. */
export function findRestart({ servers, events }: LogTimeline): DiagnosedRestart | null {
  const restarts = servers.flatMap(listRestarts).sort((a, b) => a.toMs - b.toMs);
  const restart =
    restarts.findLast(({ wasLeader }) => wasLeader) ?? restarts.findLast(({ fromMs, toMs }) => toMs - fromMs >= ABSENCE_MS_MIN);
  if (restart === undefined) return null;
  const evidence = restartEvidence(restart.server.name, restart, events);
  if (evidence.length === 0) return null;

  const { server, wasLeader, fromMs, toMs } = restart;
  const when = `between ${formatTimeOfDay(fromMs).slice(0, 8)} and ${formatTimeOfDay(toMs).slice(0, 8)}`;
  const finding: Finding = {
    id: wasLeader ? 'leader-stopped' : 'server-stopped',
    weight: wasLeader ? 'likely' : 'symptom',
    title: `${wasLeader ? `The leader, ${server.name},` : server.name} stopped or was killed`,
    summary: `Its process ended ${when}, and a new one started.`,
    evidence,
    steps: [stopAdvice(server.name, when)],
    scenario: wasLeader ? 'failures/leader-crash' : 'failures/follower-crash',
    bug: null,
    count: 1,
    atMs: toMs,
    isOver: true,
  };
  return { ...restart, finding };
}

/** Returns a finding if so many servers were down at the latest step-down that no quorum was left. */
export function findStoppedMajority(timeline: LogTimeline, faults: readonly Fault[]): Finding | null {
  const [stepDown] = faults.filter(({ match }) => match.rule.ends === 'quorum').sort((a, b) => b.quote.atMs - a.quote.atMs);
  if (stepDown === undefined) return null;
  const { server: leader, quote } = stepDown;

  // A process that ends closes its connections. One that timed out may have been frozen or behind a firewall instead.
  const timeouts = faults.filter(({ match: { rule } }) => rule.ends === 'following' && rule.weight !== 'symptom');
  if (timeouts.some(({ firstMs, lastMs }) => firstMs - ELECTION_START_MS < quote.atMs && quote.atMs < lastMs + ELECTION_START_MS))
    return null;

  const members = serverNames(timeline.servers);
  const down = members.flatMap((name) => {
    const evidence = name === leader.name ? null : downEvidence(name, quote.atMs, timeline);
    return evidence === null ? [] : [{ name, evidence }];
  });
  if (down.length < Math.max(2, members.length / 2)) return null;

  const names = joinWithAnd(down.map(({ name }) => name));
  const stepsDown = { server: leader.name, text: `${leader.name} steps down without a quorum.`, quotes: [quote] };
  return {
    id: 'majority-stopped',
    weight: 'likely',
    title: `${names} were down, so ${leader.name} lost its quorum`,
    summary: 'An ensemble serves clients only while a majority of its servers is running.',
    evidence: inTimeOrder([stepsDown, ...down.flatMap(({ evidence }) => evidence)]),
    steps: [stopAdvice(names, `up to ${formatTimeOfDay(quote.atMs).slice(0, 8)}`)],
    scenario: 'failures/follower-crash',
    bug: null,
    count: 1,
    atMs: quote.atMs,
    isOver: false,
    explains: ['peer-refuses', 'follower-lost', 'election-link-lost', 'server-stopped', 'follower-gone'],
  };
}

/** Returns the entries that show that the server wasn't running at this time, or null if the logs don't show that. */
export function downEvidence(name: string, atMs: number, { servers, events }: LogTimeline): Evidence[] | null {
  const refusal = events.find(
    ({ match, atMs: refusedMs }) =>
      match?.rule.id === 'peer-refuses' && `s${match.groups['sid']}` === name && Math.abs(refusedMs - atMs) < ELECTION_START_MS,
  );
  const refused =
    refusal === undefined
      ? null
      : [{ server: refusal.server, text: `Nothing listens on ${name}'s election port.`, quotes: [toQuote(refusal)] }];
  const server = servers.find((each) => each.name === name);
  const last = server?.sources.at(-1)?.last;
  if (server === undefined || last === undefined) return refused;

  const absence = server.absences.find(({ fromMs, toMs }) => fromMs <= atMs + EXIT_MS && atMs < toMs && Number.isFinite(toMs - fromMs));
  if (absence !== undefined) return [...(refused ?? []), ...restartEvidence(name, absence, events)];

  // A log can also end because it was copied before the incident.
  if (refused === null || server.lastMs > atMs + EXIT_MS) return null;
  return [{ server: name, text: `${name}'s log ends.`, quotes: [correctClockSkew(last, server.aheadMs)] }, ...refused];
}

/** Lists the times when a server in a role was replaced by a process that reached an election. One that didn't may be a second copy. */
function listRestarts(server: LoggedServer): Restart[] {
  const { absences, periods } = server;
  const termEnds = new Set(findLeaderTerms(server).map(({ toMs }) => toMs));
  return absences.flatMap(({ fromMs, toMs }, i) => {
    const before = periodAt(server, fromMs);
    const hadRole = before !== undefined && before.state !== 'looking' && before.fromMs >= (absences[i - 1]?.toMs ?? -Infinity);
    const runsAgain = fromMs <= toMs && toMs <= (periods.at(-1)?.fromMs ?? -Infinity);
    return hadRole && runsAgain ? [{ server, fromMs, toMs, wasLeader: termEnds.has(before.toMs) }] : [];
  });
}

function restartEvidence(name: string, { fromMs, toMs }: TimeSpan, events: readonly LogEvent[]): Evidence[] {
  const start = events.find(({ server, pattern, atMs }) => server === name && pattern?.state === 'started' && atMs >= toMs);
  const text = `${name} logs nothing for ${roughDurationText(toMs - fromMs)}, and then starts again.`;
  return start === undefined ? [] : [{ server: name, text, quotes: [toQuote(start)] }];
}
