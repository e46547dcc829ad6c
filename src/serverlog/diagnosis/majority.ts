/** Explains a lost quorum by what happened to a majority of the servers. */

import { joinWithAnd, pluralize } from '../../base/english.ts';
import { between, formatLogSecond, type LoggedServer, type LogTimeline } from '../timeline.ts';
import { TRANSIENT_MS_MAX, type Fault } from './episodes.ts';
import { inTimeOrder, stopAdvice, type Evidence, type Finding } from './finding.ts';
import { ELECTION_START_MS, findDownServers } from './stops.ts';

/** A server retries its peers at least once a minute during an election. */
const RETRY_MS_MAX = TRANSIENT_MS_MAX + ELECTION_START_MS;

/**
 * Returns a finding if so many of the server's peers were down or silent when it left its role that no quorum was left.
 * `stepDown` is the entry in which it says so, if it was the leader and logs INFO lines.
 */
export function findLostMajority(
  timeline: LogTimeline,
  server: LoggedServer,
  atMs: number,
  faults: readonly Fault[],
  stepDown?: Fault,
): Finding | null {
  const needed = Math.max(2, timeline.members.length / 2);
  const when = formatLogSecond(atMs, timeline);
  const stepsDown: Evidence[] =
    stepDown === undefined
      ? []
      : [{ server: server.name, text: `${server.name} steps down without a quorum.`, quotes: [stepDown.quote] }];

  const common = { bug: null, count: 1, isOver: false };

  // A process that ends closes its connections. One that timed out may have been frozen or behind a firewall instead.
  const timeouts = timeoutsAround(server, atMs, faults);
  if (timeouts.length > 0) {
    const silent = timeouts.filter(({ match }) => match.rule.id === 'follower-silent');
    const count = silent.reduce(
      (sum, each) => sum + (each.lastMs - each.firstMs < ELECTION_START_MS ? each.count : 1),
      0,
    );
    if (count < needed) return null;

    // These entries name no follower, so the names are known only if all of them timed out.
    const peers = timeline.members.filter((name) => name !== server.name);
    const names = count === peers.length ? joinWithAnd(peers) : pluralize(count, 'follower');
    const reports = {
      server: server.name,
      text: `${server.name} times out waiting for ${names}.`,
      quotes: silent.map(({ quote }) => quote),
    };

    return {
      ...common,
      id: 'majority-silent',
      weight: 'weak',
      title: `${names} stopped responding, so ${server.name} lost its quorum`,
      summary: 'They were paused or overloaded, or the network dropped their packets.',
      evidence: inTimeOrder([reports, ...stepsDown]),
      steps: [
        `Check their GC logs, disks, and VM pauses up to ${when}, and the network between them and ${server.name}.`,
      ],
      scenario: 'failures/leader-in-minority',
      atMs: Math.min(atMs, ...silent.map(({ quote }) => quote.atMs)),
      explains: ['follower-silent'],
    };
  }

  const down = findDownServers(server, atMs, timeline);
  if (down.length < needed) return null;

  const names = joinWithAnd(down.map(({ name }) => name));
  return {
    ...common,
    id: 'majority-stopped',
    weight: 'likely',
    title: `${names} were down, so ${server.name} lost its quorum`,
    summary: 'An ensemble serves clients only while a majority of its servers is running.',
    evidence: inTimeOrder([...stepsDown, ...down.flatMap(({ evidence }) => evidence)]),
    steps: [stopAdvice(names, `up to ${when}`)],
    scenario: 'failures/follower-crash',
    atMs,
    explains: ['peer-refuses', 'follower-lost', 'election-link-lost', 'server-stopped', 'follower-gone'],
  };
}

/** Whether a server gives up waiting for its leader or a follower. */
export function isTimeout({ match: { rule } }: Fault): boolean {
  return rule.id === 'follower-silent' || rule.id === 'leader-silent';
}

/** Returns the server's timeouts at about this time. */
export function timeoutsAround(server: LoggedServer, atMs: number, faults: readonly Fault[]): Fault[] {
  return faults.filter(
    (fault) =>
      fault.server === server &&
      isTimeout(fault) &&
      fault.firstMs - ELECTION_START_MS < atMs &&
      atMs < fault.lastMs + ELECTION_START_MS,
  );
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
