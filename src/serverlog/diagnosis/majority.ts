/** Explains a lost quorum by what happened to the servers that had been holding it up. */

import { joinWithAnd, pluralize } from '../../base/english.ts';
import { syncLimitMs } from '../states.ts';
import { between, formatLogSecond, type LoggedServer, type LogTimeline } from '../timeline.ts';
import {
  adviseOnDropouts,
  costsQuorum,
  describeDismissed,
  isEarlier,
  limitSettings,
  listDropouts,
  type DiagnosedLogs,
  type Dropout,
  type EarlierDropouts,
} from './dropouts.ts';
import { TRANSIENT_MS_MAX, type Fault } from './episodes.ts';
import { freezeText, inTimeOrder, stopAdvice, type Evidence, type Finding } from './finding.ts';
import type { Onset } from './leader-loss.ts';
import { ELECTION_START_MS } from './stops.ts';

export interface LostMajority {
  /** It's about the last servers to drop out, which began the outage. */
  readonly finding: Finding;
  readonly earlier: EarlierDropouts;
  /** When the quorum stopped working, which is before anybody noticed. */
  readonly sinceMs: number;
  readonly began?: Onset;
}

/** The servers whose dropping out left no quorum. */
interface LastDropouts {
  readonly dropouts: readonly Dropout[];
  /** The timeouts of the followers that the logs don't name. */
  readonly unnamed: readonly Fault[];
  readonly missedMs: number;
}

type Explanation = Pick<Finding, 'id' | 'weight' | 'title' | 'summary' | 'steps' | 'scenario' | 'explains'>;

/** A server retries its peers at least once a minute during an election. */
const RETRY_MS_MAX = TRANSIENT_MS_MAX + ELECTION_START_MS;

/**
 * Returns what happened to the server's peers, if so many were out when it left its role that no quorum was left.
 * `stepDown` is the entry in which it says so, if it was the leader and logs INFO lines.
 */
export function findLostMajority(
  server: LoggedServer,
  atMs: number,
  logs: DiagnosedLogs,
  stepDown?: Fault,
): LostMajority | null {
  const { timeline } = logs;
  const all = listDropouts(server, atMs, logs);
  const last = findLastDropouts(server, atMs, all, logs);
  const earlier = all.filter((each) => isEarlier(each, last.missedMs));
  if (!costsQuorum(earlier.length + countOut(last), timeline)) return null;

  const usedUpSpares = !costsQuorum(countOut(last), timeline);
  const explanation = explainLastDropouts(server, last, usedUpSpares, timeline);
  const stepsDown: Evidence[] =
    stepDown === undefined
      ? []
      : [{ server: server.name, text: `${server.name} steps down without a quorum.`, quotes: [stepDown.quote] }];
  const evidence = inTimeOrder([...stepsDown, ...listEvidence(server, last)]);
  const finding = { ...explanation, evidence, bug: null, count: 1, isOver: false, atMs: last.missedMs };

  return { finding, earlier: { dropouts: earlier, usedUpSpares }, ...onsetOf(server, last, timeline) };
}

function findLastDropouts(
  server: LoggedServer,
  atMs: number,
  all: readonly Dropout[],
  { timeline, faults }: DiagnosedLogs,
): LastDropouts {
  const timeouts = timeoutsAround(server, atMs, faults);
  if (timeouts.length === 0) {
    const missedMs = all.length === 0 ? atMs : Math.max(...all.map((each) => each.missedMs ?? atMs));
    return { dropouts: all.filter((each) => !isEarlier(each, missedMs)), unnamed: [], missedMs };
  }

  // A process that ends closes its connections. After a timeout, a refused connection may be a firewall's instead.
  const silent = timeouts.filter(({ match }) => match.rule.id === 'follower-silent');
  const missedMs = Math.min(atMs, ...silent.map(({ quote }) => quote.atMs));
  const recent = all.filter((each) => !isEarlier(each, missedMs));
  const named = recent.filter(({ hasTimedOut }) => hasTimedOut);
  if (named.length >= countTimeouts(silent)) return { dropouts: named, unnamed: [], missedMs };

  // Older releases don't name a follower that times out, so the names are known only if all remaining ones did.
  const isOut = (name: string): boolean => all.some((each) => each.name === name && isEarlier(each, missedMs));
  const remaining = timeline.members.filter((name) => name !== server.name && !isOut(name));
  if (remaining.length !== countTimeouts(silent)) return { dropouts: [], unnamed: silent, missedMs };

  const dropouts = remaining.map((name, i) =>
    describeDismissed(name, server, missedMs, silent[i] ?? silent[0], timeline),
  );
  return { dropouts, unnamed: [], missedMs };
}

function countTimeouts(timeouts: readonly Fault[]): number {
  return timeouts.reduce((sum, each) => sum + (each.lastMs - each.firstMs < ELECTION_START_MS ? each.count : 1), 0);
}

function countOut({ dropouts, unnamed }: LastDropouts): number {
  return dropouts.length + countTimeouts(unnamed);
}

function hasTimeout({ dropouts, unnamed }: LastDropouts): boolean {
  return unnamed.length > 0 || dropouts.some(({ hasTimedOut }) => hasTimedOut);
}

function nameLastDropouts({ dropouts, unnamed }: LastDropouts): string {
  return unnamed.length > 0
    ? pluralize(countTimeouts(unnamed), 'follower')
    : joinWithAnd(dropouts.map(({ name }) => name));
}

function listEvidence({ name }: LoggedServer, last: LastDropouts): Evidence[] {
  if (last.unnamed.length === 0) return last.dropouts.flatMap(({ evidence }) => evidence);

  const text = `${name} times out waiting for ${nameLastDropouts(last)}.`;
  return [{ server: name, text, quotes: last.unnamed.map(({ quote }) => quote) }];
}

/** A leader misses a silent follower only after a whole syncLimit. */
function onsetOf(
  server: LoggedServer,
  last: LastDropouts,
  { servers }: LogTimeline,
): Pick<LostMajority, 'sinceMs' | 'began'> {
  if (!hasTimeout(last)) return { sinceMs: last.missedMs };

  const limitMs = syncLimitMs(limitSettings(server, servers));
  return limitMs === null ? { sinceMs: last.missedMs, began: 'earlier' } : { sinceMs: last.missedMs - limitMs };
}

/** The title leaves room for any earlier dropouts. */
function explainLastDropouts(
  server: LoggedServer,
  last: LastDropouts,
  hasEarlier: boolean,
  timeline: LogTimeline,
): Explanation {
  const { dropouts } = last;
  const { sinceMs } = onsetOf(server, last, timeline);
  const names = nameLastDropouts(last);
  const when = formatLogSecond(sinceMs, timeline);
  const isOne = countOut(last) === 1;
  const areAll = (kind: Dropout['kind']): boolean =>
    dropouts.length > 0 && dropouts.every((each) => each.kind === kind);
  const tell = (what: string, why: string): Pick<Finding, 'title' | 'summary'> =>
    hasEarlier
      ? { title: what, summary: `${why} ${server.name} was left without a quorum.` }
      : { title: `${what}, so ${server.name} lost its quorum`, summary: why };

  if (areAll('stopped')) {
    const unexplained = dropouts.filter(({ isExplained }) => isExplained !== true).map(({ name }) => name);
    return {
      id: 'majority-stopped',
      weight: 'likely',
      ...tell(
        `${names} ${isOne ? 'stopped or was killed' : 'were down'}`,
        'An ensemble serves clients only while a majority of its servers is running.',
      ),
      steps: [
        unexplained.length === 0 ? adviseOnDropouts(dropouts) : stopAdvice(joinWithAnd(unexplained), `up to ${when}`),
      ],
      scenario: 'failures/follower-crash',
      explains: ['peer-refuses', 'follower-lost', 'election-link-lost', 'server-stopped', 'follower-gone'],
    };
  }

  if (areAll('cut off')) {
    return {
      id: 'majority-cut-off',
      weight: 'weak',
      ...tell(
        `The leader, ${server.name}, lost contact with ${names}`,
        'Both ends kept running, and both saw the connection fail.',
      ),
      steps: [
        `Check the network between ${server.name} and ${names}. Look at firewall rules and any proxy at ${when}.`,
      ],
      scenario: 'failures/leader-in-minority',
      explains: ['follower-silent', 'follower-lost', 'leader-silent', 'leader-closed', 'leader-reset'],
    };
  }

  if (!hasTimeout(last) || areAll('gone')) {
    return {
      id: 'majority-disconnected',
      weight: 'weak',
      ...tell(
        `The leader, ${server.name}, lost its ${isOne ? 'connection' : 'connections'} to ${names}`,
        "These logs don't show why.",
      ),
      steps: [
        `Read the ${isOne ? 'log' : 'logs'} of ${names} up to ${when}. A follower's log tells whether it stopped, or gave up on its leader.`,
        `Check ${server.name} and its network. A leader that resumes after a pause finds its connections closed.`,
      ],
      scenario: 'failures/follower-crash',
      explains: ['follower-lost'],
    };
  }

  const silent = { id: 'majority-silent', weight: 'weak', scenario: 'failures/leader-in-minority' } as const;
  const checks = `Check ${names}. Look at ${isOne ? 'its GC log, disk' : 'their GC logs, disks'}, and VM pauses around ${when}`;
  if (areAll('frozen')) {
    const resumedMs = Math.min(...dropouts.map((each) => each.resumedMs ?? Infinity));
    return {
      ...silent,
      ...tell(
        `${names} ${freezeText(resumedMs - sinceMs)}`,
        `${isOne ? 'It' : 'They'} noticed the lost connection only long after the leader had timed out.`,
      ),
      steps: [`${checks}.`],
      explains: ['follower-silent', 'leader-closed', 'leader-reset'],
    };
  }

  return {
    ...silent,
    ...tell(
      `${names} stopped responding`,
      isOne
        ? 'It was paused or overloaded, or the network dropped its packets.'
        : 'They were paused or overloaded, or the network dropped their packets.',
    ),
    steps: [`${checks}, and at the network to ${server.name}.`],
    explains: ['follower-silent'],
  };
}

/** Whether a server gives up waiting for its leader or a follower. */
export function isTimeout({ match: { rule } }: Fault): boolean {
  return rule.id === 'follower-silent' || rule.id === 'leader-silent';
}

/** Returns the server's timeouts at about this time. `faults` are in the order of their quotes. */
export function timeoutsAround(server: LoggedServer, atMs: number, faults: readonly Fault[]): Fault[] {
  const near = between(faults, ({ quote }) => quote.atMs, atMs - ELECTION_START_MS, atMs + ELECTION_START_MS);
  return near.filter((fault) => fault.server === server && isTimeout(fault));
}

/**
 * Returns the last time before `untilMs` at which two peers were still refusing the server's connections, as they had
 * since `fromMs`.
 */
export function refusedUntilMs({ sources, aheadMs }: LoggedServer, fromMs: number, untilMs: number): number {
  const refusals = sources
    .flatMap(({ sightings }) => [...sightings.values()])
    .filter(([first]) => first?.match.rule.id === 'peer-refuses');
  const ends = refusals.map((bursts) => {
    let endMs = fromMs;
    for (const { firstMs, lastMs } of between(bursts, (burst) => burst.firstMs - aheadMs, fromMs, untilMs)) {
      if (firstMs - aheadMs - endMs < RETRY_MS_MAX && lastMs - aheadMs < untilMs) endMs = lastMs - aheadMs;
    }
    return endMs;
  });
  return ends.sort((a, b) => b - a)[1] ?? fromMs;
}
