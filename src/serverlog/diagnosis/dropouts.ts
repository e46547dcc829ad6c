/** Finds the servers that were out of a leader's quorum at some moment, and how and when each dropped out. */

import { joinWithAnd } from '../../base/english.ts';
import type { LoggedFact } from '../facts.ts';
import { fillTemplate } from '../rules/match.ts';
import type { LogEvent } from '../source.ts';
import { syncLimitMs } from '../states.ts';
import {
  between,
  firstAfter,
  formatLogSecond,
  lastIndexAtOrBefore,
  periodAt,
  type LoggedServer,
  type LogTimeline,
} from '../timeline.ts';
import { CLOSING_MS } from './departures.ts';
import { logsInfo, type Fault } from './episodes.ts';
import { inTimeOrder, toQuote, type Evidence, type Finding } from './finding.ts';
import { downEvidence, ELECTION_START_MS, EXIT_MS, findFatalError } from './stops.ts';

/**
 * What the logs show about a server that's out:
 *
 * - `stopped`: its process wasn't running.
 * - `frozen`: the leader timed out waiting for it, and it noticed that only much later.
 * - `silent`: the leader timed out waiting for it, and its own log doesn't go on.
 * - `cut off`: it was running, and saw the connection fail too.
 * - `gone`: its connection closed, and the logs don't show why.
 */
export type DropoutKind = 'stopped' | 'frozen' | 'silent' | 'cut off' | 'gone';

export interface Dropout {
  readonly name: string;
  readonly kind: DropoutKind;
  /** When another server first missed it; null if the logs show only that it was out by then. */
  readonly missedMs: number | null;
  /** Whether it took a timeout to miss it, so that it had dropped out before `missedMs`. */
  readonly hasTimedOut: boolean;
  /** When a frozen server ran again. */
  readonly resumedMs?: number;
  /** Set if the evidence includes the error that took it out. */
  readonly isExplained?: boolean;
  readonly evidence: readonly Evidence[];
}

/** The servers that were out before an outage began. */
export interface EarlierDropouts {
  readonly dropouts: readonly Dropout[];
  /** Whether there would have been a quorum with them. */
  readonly usedUpSpares: boolean;
}

export const NO_DROPOUTS: EarlierDropouts = { dropouts: [], usedUpSpares: false };

/** The logs that dropouts are read from. `faults` are in the order of their quotes. */
export interface DiagnosedLogs {
  readonly timeline: LogTimeline;
  readonly faults: readonly Fault[];
}

/** A follower reports one of these when its connection to the leader ends. */
export const LOSS_REPORT_RULE_IDS = ['leader-silent', 'leader-closed', 'leader-reset'];

/** Returns the server's peers that the logs show to be out at this time. */
export function listDropouts(server: LoggedServer, atMs: number, logs: DiagnosedLogs): Dropout[] {
  return logs.timeline.members
    .flatMap((name) => (name === server.name ? [] : (findDropout(name, server, atMs, logs) ?? [])))
    .map((dropout) => withFatalError(dropout, atMs, logs.faults));
}

function withFatalError(dropout: Dropout, atMs: number, faults: readonly Fault[]): Dropout {
  const { name, missedMs, evidence } = dropout;
  const error = findFatalError(name, missedMs ?? atMs, faults);
  if (error === undefined) return dropout;

  const text = `${fillTemplate(error.match.rule.title, error.match.groups, name)}.`;
  return { ...dropout, isExplained: true, evidence: [{ server: name, text, quotes: [error.quote] }, ...evidence] };
}

/** Returns the step to take about these servers. It asks why only of those whose logs don't say. */
export function adviseOnDropouts(dropouts: readonly Dropout[]): string {
  const unexplained = dropouts.filter(({ isExplained }) => isExplained !== true);
  if (unexplained.length === 0) return 'Alert on each server that leaves the quorum.';

  const subject = `${joinWithAnd(unexplained.map(({ name }) => name))} ${unexplained.length === 1 ? 'was' : 'were'}`;
  return `Find out why ${subject} ${describeState(unexplained)}, and alert on each server that leaves the quorum.`;
}

/** Whether the server was missed so long before this time that its fault was a separate one. */
export function isEarlier({ missedMs }: Dropout, atMs: number): boolean {
  return missedMs !== null && missedMs < atMs - ELECTION_START_MS;
}

/** Whether the servers that are left without this many are too few for a quorum. */
export function costsQuorum(outCount: number, { members }: LogTimeline): boolean {
  return outCount >= Math.max(2, members.length / 2);
}

/** The settings of the first server whose log gives its sync limit. */
export function limitSettings(preferred: LoggedServer, servers: readonly LoggedServer[]): ReadonlyMap<string, number> {
  const all = [preferred, ...servers].flatMap(({ sources }) => sources.map((source) => source.settings));
  return all.find((each) => syncLimitMs(each) !== null) ?? new Map();
}

function findDropout(name: string, server: LoggedServer, atMs: number, logs: DiagnosedLogs): Dropout | null {
  const { timeline } = logs;
  const dismissedMs = findDismissalMs(name, server, atMs);
  const timeout = dismissedMs === null ? undefined : findTimeout(server, dismissedMs, logs.faults);

  // A port that refuses connections after a timeout may be a firewall's.
  const down = timeout === undefined ? downEvidence(name, atMs, timeline) : null;
  if (down !== null) {
    return { name, kind: 'stopped', missedMs: firstMissedMs(name, atMs, timeline), hasTimedOut: false, evidence: down };
  }

  if (dismissedMs === null) return findSleepingLeader(name, server, atMs, timeline);
  return describeDismissed(name, server, dismissedMs, timeout, timeline);
}

/** Returns a former leader that has logged nothing since before this server took over from it. */
function findSleepingLeader(name: string, leader: LoggedServer, atMs: number, timeline: LogTimeline): Dropout | null {
  const term = periodAt(leader, atMs - 1);
  const former = timeline.servers.find((each) => each.name === name);
  if (term?.state !== 'leading' || former === undefined || periodAt(former, atMs)?.state !== 'leading') return null;

  const silence = former.silences.find(({ before, after }) => before.atMs < term.fromMs && atMs < after.atMs);
  if (silence === undefined && former.lastMs >= term.fromMs) return null;

  const kind = silence === undefined ? 'silent' : 'frozen';
  return { name, kind, missedMs: term.fromMs, hasTimedOut: true, evidence: [] };
}

/** Returns when the follower's connection ended while the server was leading; null if it lasted, or isn't logged. */
function findDismissalMs(name: string, leader: LoggedServer, atMs: number): number | null {
  const latest = listTermFacts(name, leader, atMs).at(-1);
  return latest?.shows === 'dismisses' ? latest.atMs : null;
}

/** Lists the follower's arrivals and departures in the leader's term. Stepping down ends the remaining connections. */
function listTermFacts(name: string, leader: LoggedServer, beforeMs: number): LoggedFact[] {
  const term = periodAt(leader, beforeMs - 1);
  if (term?.state !== 'leading') return [];

  const facts = between(leader.facts, ({ atMs }) => atMs, term.fromMs, beforeMs);
  const end = facts.findIndex(({ shows }) => shows === 'resigns');
  return (end === -1 ? facts : facts.slice(0, end)).filter(
    ({ about, shows }) => about === name && (shows === 'follower' || shows === 'dismisses'),
  );
}

function findTimeout(leader: LoggedServer, dismissedMs: number, faults: readonly Fault[]): Fault | undefined {
  const near = between(faults, ({ quote }) => quote.atMs, dismissedMs - CLOSING_MS, dismissedMs);
  return near.findLast(({ server, match }) => server === leader && match.rule.id === 'follower-silent');
}

/** Compares the end of a connection in the leader's log with the follower's own log. */
export function describeDismissed(
  name: string,
  leader: LoggedServer,
  missedMs: number,
  timeout: Fault | undefined,
  timeline: LogTimeline,
): Dropout {
  const common = { name, missedMs, hasTimedOut: timeout !== undefined };
  const waits: Evidence[] =
    timeout === undefined
      ? []
      : [{ server: leader.name, text: `${leader.name} times out waiting for ${name}.`, quotes: [timeout.quote] }];

  const arrival = listTermFacts(name, leader, missedMs).findLast(({ shows }) => shows === 'follower');
  const report = findLossReport(name, arrival?.atMs ?? missedMs - ELECTION_START_MS, timeline);
  const reports = (text: string, event: LogEvent): Evidence[] => [
    ...waits,
    { server: name, text, quotes: [toQuote(event)] },
  ];

  if (report !== undefined && Math.abs(report.atMs - missedMs) < ELECTION_START_MS) {
    return { ...common, kind: 'cut off', evidence: reports(`${name} is running, and loses its leader.`, report) };
  }

  const hadLeft = report !== undefined && report.atMs < missedMs;
  if (timeout === undefined || hadLeft) {
    return { ...common, kind: 'gone', evidence: closingEvidence(name, leader, missedMs, timeline) };
  }

  if (report === undefined) return { ...common, kind: 'silent', evidence: waits };

  const evidence = reports(`${name} notices only when it resumes.`, report);
  return { ...common, kind: 'frozen', resumedMs: report.atMs, evidence };
}

/** Returns the followers that noticed only much later that their leader's process had ended at this time. */
export function listLateFollowers(atMs: number, timeline: LogTimeline): Dropout[] {
  const followers = timeline.servers.filter((each) => periodAt(each, atMs - ELECTION_START_MS)?.state === 'following');
  return followers.flatMap(({ name }): Dropout[] => {
    const report = findLossReport(name, atMs - ELECTION_START_MS, timeline);
    if (report === undefined || report.atMs < atMs + ELECTION_START_MS) return [];

    const evidence = [{ server: name, text: `${name} notices only now.`, quotes: [toQuote(report)] }];
    return [{ name, kind: 'silent', missedMs: null, hasTimedOut: false, evidence }];
  });
}

function closingEvidence(name: string, leader: LoggedServer, closedMs: number, { events }: LogTimeline): Evidence[] {
  const near = between(events, ({ atMs }) => atMs, closedMs, closedMs + EXIT_MS);
  const goodbye = near.find(({ server, pattern }) => server === leader.name && pattern?.shows === 'dismisses');
  const text = `${leader.name}'s connection to ${name} ends.`;
  return goodbye === undefined ? [] : [{ server: leader.name, text, quotes: [toQuote(goodbye)] }];
}

/** Returns the entry in which the follower gives up the role that it had at this time, if it lost its leader. */
function findLossReport(name: string, afterMs: number, { servers, events }: LogTimeline): LogEvent | undefined {
  const periods = servers.find((each) => each.name === name)?.periods ?? [];
  const next = firstAfter(periods, ({ fromMs }) => fromMs, afterMs);
  if (next?.state !== 'looking') return undefined;

  return between(events, ({ atMs }) => atMs, next.fromMs - ELECTION_START_MS, next.fromMs).find(
    ({ server, match }) => server === name && LOSS_REPORT_RULE_IDS.includes(match?.rule.id ?? ''),
  );
}

/** Returns the first lost connection after the last sign of the server. Without INFO lines, the logs have no such signs. */
function firstMissedMs(name: string, atMs: number, { servers, contacts }: LogTimeline): number | null {
  if (!servers.some((each) => each.name !== name && logsInfo(each))) return null;

  const own = servers.find((each) => each.name === name);
  const aliveMs = own === undefined ? -Infinity : Math.min(periodAt(own, atMs)?.toMs ?? -Infinity, atMs);
  const isMiss = ({ shows, atMs: factMs }: LoggedFact): boolean =>
    (shows === 'loses' || shows === 'dismisses') && factMs >= aliveMs - EXIT_MS;

  const facts = contacts.get(name) ?? [];
  let missedMs: number | null = null;
  for (let i = lastIndexAtOrBefore(facts, (fact) => fact.atMs, atMs); i >= 0; i--) {
    const fact = facts[i];
    if (fact === undefined || !isMiss(fact)) break;
    missedMs = fact.atMs;
  }
  return missedMs;
}

const STATES: Readonly<Record<DropoutKind, string>> = {
  stopped: 'down',
  frozen: 'frozen',
  silent: 'unresponsive',
  'cut off': 'cut off',
  gone: 'outside the quorum',
};

/** Returns a word such as "down" that's true of all these servers. */
export function describeState(dropouts: readonly Dropout[]): string {
  const [kind = 'gone', another] = new Set(dropouts.map((each) => each.kind));
  return STATES[another === undefined ? kind : 'gone'];
}

/** Returns the cause of an outage, together with the earlier faults. They reach its title if they used up the spares. */
export function withEarlierDropouts(
  cause: Finding,
  { dropouts: earlier, usedUpSpares }: EarlierDropouts,
  timeline: LogTimeline,
): Finding {
  if (earlier.length === 0) return cause;

  const names = joinWithAnd(earlier.map(({ name }) => name));
  const were = earlier.length === 1 ? 'was' : 'were';
  const state = describeState(earlier);
  const histories = earlier.map((each) => `${each.name} had been ${STATES[each.kind]}${sinceText(each, timeline)}`);

  if (!usedUpSpares) return { ...cause, summary: `${cause.summary} ${joinWithAnd(histories)}.`.trimStart() };

  // An entry that's quoted alone needs no text, but in a numbered list, every item does.
  const own = cause.evidence.map((each) => ({ ...each, text: each.text || `${cause.title}.` }));
  return {
    ...cause,
    title: `${cause.title}, and ${names} ${were} already ${state}`,
    summary: `${cause.summary} ${joinWithAnd(histories)}, so the ensemble had too few servers to spare.`.trimStart(),
    evidence: inTimeOrder([...own, ...earlier.flatMap(({ evidence }) => evidence)]),
    steps: [...cause.steps, adviseOnDropouts(earlier)],
  };
}

function sinceText({ missedMs, hasTimedOut }: Dropout, timeline: LogTimeline): string {
  if (missedMs === null) return '';
  return ` since ${hasTimedOut ? 'before ' : ''}${formatLogSecond(missedMs, timeline)}`;
}
