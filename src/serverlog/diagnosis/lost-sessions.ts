/** Explains sessions that several clients lost at once. */

import { pluralize } from '../../base/english.ts';
import { hostOf, isLoopback, type LoggedFact } from '../facts.ts';
import { between, findEntry, formatLogSecond, type LoggedServer, type LogTimeline } from '../timeline.ts';
import { CLOSING_MS } from './departures.ts';
import type { Fault } from './episodes.ts';
import { excuseExpiries, expiriesOf, type Expiries, type Expiry } from './expiries.ts';
import { roughDurationText, toQuote, type Evidence, type Finding } from './finding.ts';
import { ADD_LOGS_ADVICE, lacksLogs } from './rule-findings.ts';

interface ReportedExpiry extends Expiry {
  readonly fault: Fault;
}

/** An expiry whose client came back. */
interface LostSession extends ReportedExpiry {
  readonly comeback: LoggedFact;
}

/** What the lost sessions share. */
interface Suspect extends Pick<Finding, 'summary' | 'steps'> {
  readonly name: string;
}

/** Sessions that fall silent at once expire within this time, because their last heartbeats differ. */
const TOGETHER_MS = 5000;
/** A client that's already trying to connect gets through within this time. */
const RECONNECT_MS = 2000;

const PATH_ADVICE = 'Check every proxy, load balancer, and firewall between the clients and ZooKeeper.';

/** Returns a finding if several sessions expired together, and their clients came back or had vanished at once. */
export function findSharedExpiry(faults: readonly Fault[], expiries: Expiries, timeline: LogTimeline): Finding[] {
  const reported = listReportedExpiries(faults, expiries);
  const withReturns = explainLostSessions(reported, timeline);
  if (withReturns.length > 0) return withReturns;

  // An expiry that certainly had a client says more.
  const mayAllHaveExited = faults.every((fault) => excuseExpiries(fault, expiries) !== null);
  return mayAllHaveExited ? explainDroppedSessions(reported, timeline) : [];
}

/** Names what the sessions share, if their clients came back. */
function explainLostSessions(reported: readonly ReportedExpiry[], timeline: LogTimeline): Finding[] {
  const returned = reported.flatMap(({ comeback, ...expiry }) =>
    comeback === undefined ? [] : { ...expiry, comeback },
  );
  const lost = largestCluster(returned, ({ fact }) => fact.atMs, TOGETHER_MS);
  const [first, second] = lost;
  if (first === undefined || second === undefined) return [];

  const { name, summary, steps } = findSuspect(lost, first.fault.server);
  const needsLogs = first.fault.server.periods.length > 0 && lacksLogs(timeline);
  return [
    {
      id: 'sessions-expired-together',
      weight: 'likely',
      title: `${lost.length} sessions expired together, which points to ${name}`,
      summary: `Their clients came back for them, so they hadn't exited. ${summary}`,
      evidence: listEvidence(lost, first.fault.server, timeline),
      steps: needsLogs ? [ADD_LOGS_ADVICE, ...steps] : steps,
      scenario: 'basics/session-expiry',
      bug: null,
      count: lost.length,
      atMs: first.fact.atMs,
      isOver: true,
      explains: ['session-timed-out', 'client-closed'],
    },
  ];
}

/** Curator, and ZooKeeper's Java client since 3.9.3, give a session up themselves, so no server sees them come back. */
function explainDroppedSessions(reported: readonly ReportedExpiry[], timeline: LogTimeline): Finding[] {
  const closed = reported.flatMap((expiry) =>
    expiry.lastSign?.shows === 'drops' ? { ...expiry, dropMs: expiry.lastSign.atMs } : [],
  );
  const closedTogether = largestCluster(closed, ({ dropMs }) => dropMs, CLOSING_MS);
  const dropped = largestCluster(closedTogether, ({ fact }) => fact.atMs, TOGETHER_MS);
  const [first, second] = dropped;
  if (first === undefined || second === undefined) return [];

  return [
    {
      id: 'sessions-dropped-together',
      weight: 'symptom',
      title: `${dropped.length} sessions lost their connections and expired together`,
      summary:
        "These logs can't tell clients that exited from clients that were cut off, because a client may give up its session and open a new one.",
      evidence: listEvidence(dropped, first.fault.server, timeline),
      steps: ["Add a client's log. It shows whether the client kept running.", PATH_ADVICE],
      scenario: 'basics/session-expiry',
      bug: null,
      count: dropped.length,
      atMs: first.fact.atMs,
      isOver: true,
      explains: ['session-timed-out', 'client-closed'],
    },
  ];
}

/** Returns a finding if clients were told that their sessions had expired, but no log shows those expiries. */
export function findUnexplainedRejections(expiries: Expiries, timeline: LogTimeline): Finding[] {
  return timeline.servers.flatMap(({ name, subject, facts }): Finding[] => {
    const rejections = facts.filter(({ shows, about }) => shows === 'rejects' && !expiries.has(about));
    const [first] = rejections;
    if (first === undefined) return [];

    return [
      {
        id: 'session-rejected',
        weight: 'symptom',
        title: `A client learns from ${subject} that its session has expired`,
        summary: "The client was running, but these logs don't show the expiry.",
        evidence: [toEvidence('', first, name, timeline)],
        steps: [
          "Add the earlier lines. In an ensemble, add the leader's log, because only the leader expires sessions.",
        ],
        scenario: 'basics/session-expiry',
        bug: null,
        count: rejections.length,
        atMs: first.atMs,
        isOver: true,
      },
    ];
  });
}

function listReportedExpiries(faults: readonly Fault[], expiries: Expiries): ReportedExpiry[] {
  const reported = new Map<string, ReportedExpiry>();

  // Merged entries also report the other expiries of the same millisecond.
  for (const fault of faults) {
    for (const expiry of expiriesOf(fault, expiries)) reported.set(expiry.fact.about, { ...expiry, fault });
  }
  return [...reported.values()];
}

/** Returns the most items whose times lie within one window, in the order of those times. */
function largestCluster<T>(items: readonly T[], timeOf: (item: T) => number, windowMs: number): T[] {
  const sorted = items.toSorted((a, b) => timeOf(a) - timeOf(b));
  let largest: T[] = [];
  for (const fromMs of new Set(sorted.map(timeOf))) {
    const cluster = between(sorted, timeOf, fromMs, fromMs + windowMs);
    if (cluster.length > largest.length) largest = cluster;
  }
  return largest;
}

function findSuspect(lost: readonly LostSession[], { subject }: LoggedServer): Suspect {
  const host = commonHost(lost);
  const machine = `${subject}'s machine`;
  const pauseAdvice = `Check ${machine} for a pause. Look at its GC log, swap activity, CPU throttling, and VM suspensions.`;
  const clientAdvice = `Check the clients or the proxy at ${host} for a pause or a network failure.`;
  const holdsForMost = (claim: (session: LostSession) => boolean): boolean =>
    2 * lost.filter(claim).length > lost.length;

  if (holdsForMost(({ lastSign }) => lastSign?.shows === 'drops')) {
    return {
      name: `the path to ${subject}`,
      summary: 'Something between the clients and the servers may have closed their connections.',
      steps: host === null ? [PATH_ADVICE] : [PATH_ADVICE, clientAdvice],
    };
  }

  // A server that resumes expires the sessions, and then at once finds their clients waiting.
  const wereWaiting = holdsForMost(({ fact, comeback }) => comeback.atMs - fact.atMs <= RECONNECT_MS);
  if (wereWaiting && (host === null || isLoopback(host))) {
    return {
      name: machine,
      summary: 'A server that resumes after a pause expires sessions at once, and their clients are back right away.',
      steps: [pauseAdvice, PATH_ADVICE],
    };
  }

  if (host !== null) {
    return {
      name: `the clients' machine, ${host}`,
      summary: "They all have that one address, which may also be a proxy's.",
      steps: wereWaiting ? [clientAdvice, pauseAdvice] : [clientAdvice],
    };
  }

  return {
    name: `the path to ${subject}`,
    summary: "They weren't all back right away, as they would be after a pause of the server.",
    steps: [PATH_ADVICE, 'Check what else the clients share, such as a host or a job that pauses them all.'],
  };
}

/** Returns the address from which all the clients came back; null if they have several, or if one is unknown. */
function commonHost(lost: readonly LostSession[]): string | null {
  const hosts = new Set(lost.map(({ comeback: { address } }) => (address === null ? null : hostOf(address))));
  const [host = null] = hosts;
  return hosts.size === 1 ? host : null;
}

function listEvidence(lost: readonly Expiry[], { name }: LoggedServer, timeline: LogTimeline): Evidence[] {
  const drops = lost.flatMap(({ lastSign }) => (lastSign?.shows === 'drops' ? [lastSign] : []));
  const expiries = lost.map(({ fact }) => fact);
  const comebacks = lost.flatMap(({ comeback }) => comeback ?? []);
  const stages: [what: string, facts: LoggedFact[]][] = [
    [`The connections of ${pluralize(drops.length, 'client')} close`, drops],
    [`${lost.length} sessions expire`, expiries],
    ['Their clients come back for them', comebacks],
  ];

  return stages.flatMap(([what, facts]) => {
    const sorted = facts.toSorted((a, b) => a.atMs - b.atMs);
    const [first, last] = [sorted[0], sorted.at(-1)];
    if (first === undefined || last === undefined) return [];

    const time = formatLogSecond(first.atMs, timeline);
    const spanMs = last.atMs - first.atMs;
    const when = spanMs === 0 ? `at ${time}` : `within ${roughDurationText(spanMs)}, starting at ${time}`;
    return [toEvidence(`${what} ${when}.`, first, name, timeline)];
  });
}

function toEvidence(text: string, fact: LoggedFact, server: string, timeline: LogTimeline): Evidence {
  const entry = findEntry(fact, timeline);
  return { server: entry?.server ?? server, text, quotes: entry === undefined ? [] : [toQuote(entry)] };
}
