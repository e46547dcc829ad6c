/** Measures the outages in the logs: what was out, from when, and for how long. It doesn't ask why. */

import type { LoggedFact } from '../facts.ts';
import type { RuleMatch } from '../rules/match.ts';
import type { TimeSpan } from '../source.ts';
import { syncLimitMs } from '../states.ts';
import { between, periodAt, serversEndMs, type LoggedServer, type LogTimeline } from '../timeline.ts';
import { findLeaderTerms } from '../two-leaders.ts';
import { keepsServerDown, takesServerOut } from './causes.ts';
import { ABSENCE_MS_MIN, findDepartures, isSeenAfter } from './departures.ts';
import { limitSettings, type DiagnosedLogs } from './dropouts.ts';
import { logsInfo, recoveryMs, type Fault } from './episodes.ts';
import type { Finding } from './finding.ts';
import { findLeaderLosses, type DiagnosedLoss, type Onset } from './leader-loss.ts';
import { findLostMajority, isTimeout, refusedUntilMs, timeoutsAround, type LostMajority } from './majority.ts';
import { factsOf, factTimes, nextTime, rejoinTimes } from './quorum-times.ts';
import { ELECTION_START_MS, EXIT_MS, findRestarts, type DiagnosedRestart } from './stops.ts';

export const OUTAGE_KINDS = ['data', 'leader', 'server', 'session'] as const;
/**
 * An outage lasts at least until `toMs`. If it's `open`, the logs end during it, and if its end is `unknown`, they
 * don't show a recovery.
 */
export const OUTAGE_ENDS = ['recovered', 'open', 'unknown'] as const;
export const LENGTH_BOUNDS = ['exact', 'at least', 'at most'] as const;

export interface Outage extends TimeSpan {
  readonly kind: (typeof OUTAGE_KINDS)[number];
  readonly end: (typeof OUTAGE_ENDS)[number];
  /**
   * Who was out. Null stands for the whole ensemble if the leader was lost, and otherwise for a follower that the logs
   * don't name.
   */
  readonly server: string | null;
  readonly began?: Onset | undefined;
  /** Whether it's an election in a log that wouldn't show a quick end. */
  readonly mayBeBrief?: boolean | undefined;
  /** Set if it happened several times within its span. `betweenMs` is the time in which all was well. */
  readonly repeats?: { readonly times: number; readonly betweenMs: number } | undefined;
}

/** An outage, and what in the logs shows it. */
export interface Sign extends Outage {
  readonly fault?: Fault;
  readonly loss?: DiagnosedLoss;
  readonly restart?: DiagnosedRestart;
  readonly departure?: Finding;
  readonly majority?: LostMajority;
  /** When a server that was frozen can tell its side of the story. */
  readonly resumesMs?: number | undefined;
}

type TimesByServer = ReadonlyMap<LoggedServer, readonly number[]>;
/** When followers connected to each leader. */
type Arrivals = ReadonlyMap<LoggedServer, readonly LoggedFact[]>;
type Extent = Pick<Outage, 'fromMs' | 'toMs' | 'end'>;

/** The time that was lost, over all repeats. */
export function outageMs({ fromMs, toMs, repeats }: Outage): number {
  return toMs - fromMs - (repeats?.betweenMs ?? 0);
}

/** How the outage's true length compares with `outageMs`. */
export function lengthBound({ end, began }: Outage): (typeof LENGTH_BOUNDS)[number] {
  if (end !== 'recovered' || began === 'earlier' || began === 'unknown') return 'at least';
  return began === 'later' ? 'at most' : 'exact';
}

/** Returns the signs in the order in which they begin. Several may show the same outage. */
export function findOutages(logs: DiagnosedLogs): Sign[] {
  const { timeline, faults } = logs;
  const { servers } = timeline;
  const endMs = serversEndMs(servers);
  const rejoins = new Map(servers.map((server) => [server, rejoinTimes(server)]));
  const losses = findLeaderLosses(logs);
  const gaps = leaderGaps(logs, losses, rejoins);

  const departures = findDepartures(timeline, faults).map(({ name, finding }): Sign => ({
    kind: 'server',
    server: name,
    fromMs: finding.atMs,
    toMs: endMs,
    end: 'open',
    departure: finding,
  }));

  const oldLeaders = losses.flatMap(({ leader, atMs, finding }): Sign | [] => {
    const isGone =
      finding.id === 'leader-stopped' &&
      endMs - atMs >= ABSENCE_MS_MIN &&
      !isSeenAfter(leader.name, atMs + EXIT_MS, servers);

    // Only its own log would show when it rejoined.
    if (!isGone && leader.sources.length === 0) return [];

    return {
      kind: 'server',
      server: leader.name,
      ...extent(atMs, nextTime(rejoins.get(leader), atMs), isGone ? endMs : null),
    };
  });

  const restarts = findRestarts(timeline, faults).flatMap((restart) =>
    restartSigns(restart, servers, gaps, faults, rejoins),
  );
  const arrivals = new Map(servers.map((server) => [server, factsOf(server, ['follower'])]));
  const reported = faults.flatMap((fault) =>
    fault.match.rule.ends === 'following' ? [partingSign(fault, servers, rejoins, arrivals)] : faultSigns(fault, endMs),
  );
  const signs = [
    ...gaps,
    ...departures,
    ...oldLeaders,
    ...restarts,
    ...reported,
    ...unexplainedPartings(timeline, rejoins),
  ].sort((a, b) => a.fromMs - b.fromMs);

  // A server that was frozen notices its outage only afterward, so it takes the other logs to show when that began.
  return hasQuorumOfLogs(timeline) ? signs : signs.map((sign) => ({ ...sign, began: sign.began ?? 'unknown' }));
}

function quorumSize({ members }: LogTimeline): number {
  return Math.floor(Math.max(3, members.length) / 2) + 1;
}

function hasQuorumOfLogs(timeline: LogTimeline): boolean {
  return timeline.servers.filter(({ periods }) => periods.length > 0).length >= quorumSize(timeline);
}

/** `openUntilMs` is the last time at which the logs show that it lasted, or null if they don't show that. */
function extent(fromMs: number, recoveredMs: number, openUntilMs: number | null): Extent {
  if (recoveredMs < Infinity) return { fromMs, toMs: recoveredMs, end: 'recovered' };
  return openUntilMs === null
    ? { fromMs, toMs: fromMs, end: 'unknown' }
    : { fromMs, toMs: Math.max(fromMs, openUntilMs), end: 'open' };
}

/**
 * The times in which the ensemble served nobody. One begins when the leader stops working, or when the server drops out
 * without which it has no quorum. A leader that hasn't noticed either doesn't count as serving.
 */
function leaderGaps(logs: DiagnosedLogs, losses: readonly DiagnosedLoss[], rejoins: TimesByServer): Sign[] {
  const { timeline, faults } = logs;
  const { servers, members } = timeline;
  const quorum = quorumSize(timeline);
  const terms = servers.flatMap(findLeaderTerms).sort((a, b) => a.fromMs - b.fromMs);
  const recoveries = [...rejoins.values()].flat().sort((a, b) => a - b);
  const isWholeEnsemble = hasQuorumOfLogs(timeline);
  const seekers = servers.filter(({ periods }) => periods.at(-1)?.state === 'looking');

  const gapAt = (atMs: number, witness: LoggedServer): Sign => {
    const openUntilMs = Math.max(...seekers.map(({ lastMs }) => lastMs));
    const span = extent(atMs, nextTime(recoveries, atMs), openUntilMs >= atMs ? openUntilMs : null);
    // The servers whose logs are missing may have had a leader.
    return { kind: 'leader', server: isWholeEnsemble ? null : witness.subject, ...span };
  };

  const stepDowns = faults
    .filter(({ match }) => match.rule.ends === 'quorum')
    .map((fault): Sign => {
      const { server, firstMs } = fault;
      const leadsSinceMs = periodAt(server, firstMs)?.fromMs ?? firstMs;
      const isDeposed = between(terms, ({ fromMs }) => fromMs, leadsSinceMs, firstMs).some(
        ({ name }) => name !== server.name,
      );
      const majority = findLostMajority(server, firstMs, logs, fault);
      if (isDeposed) return { ...ownOutage(server, firstMs, rejoins), fault, ...(majority !== null && { majority }) };

      const gap = { ...gapAt(firstMs, server), fault };
      return majority === null ? gap : fromLostMajority(gap, majority);
    });

  const starts = new Map(servers.map((server) => [server, electionTimes(server, rejoins)]));
  const isLooking = (server: LoggedServer, atMs: number): boolean => {
    if (!logsInfo(server)) return nextTime(starts.get(server), atMs - ELECTION_START_MS) <= atMs;
    const period = periodAt(server, atMs);
    return period?.state === 'looking' && period.toMs >= atMs;
  };

  // Without INFO lines, only the retries show that an election went on, and the logs may not mention every server.
  const unmeasuredGapAt = (atMs: number, witness: LoggedServer): Sign => {
    const hasAllLogs = servers.filter(({ role }) => role === 'server').length >= Math.max(3, members.length);
    const toMs = refusedUntilMs(witness, atMs, nextTime(starts.get(witness), atMs));
    return {
      kind: 'leader',
      server: hasAllLogs ? null : witness.subject,
      fromMs: atMs,
      toMs,
      end: 'unknown',
      mayBeBrief: true,
    };
  };

  const electionGaps = (server: LoggedServer, atMs: number): Sign[] => {
    const timedOut = timeoutsAround(server, atMs, faults).length > 0;
    const began = timedOut ? 'earlier' : undefined;
    const gap = logsInfo(server) ? gapAt(atMs, server) : unmeasuredGapAt(atMs, server);
    if (servers.filter((each) => isLooking(each, atMs)).length >= quorum) return [{ ...gap, began }];

    // If the election ends at once, the servers that were down weren't a majority, and the logs just don't mention the
    // rest.
    const lasts = gap.end === 'open' || gap.toMs - atMs > ELECTION_START_MS;
    const majority = timedOut || lasts ? findLostMajority(server, atMs, logs) : null;
    return majority === null ? [] : [{ ...gap, began, majority }];
  };

  const elections = [...starts].flatMap(([server, times]) => times.flatMap((atMs) => electionGaps(server, atMs)));

  const lost = losses.map((loss): Sign => {
    const { leader, atMs, witness, sinceMs, began, finding } = loss;
    const gap = gapAt(atMs, witness);

    // One follower's log misses the worst of the ensemble's trouble, so a quick failover mustn't outrank its own outages.
    const isQuick = gap.end === 'recovered' && gap.toMs - atMs < ELECTION_START_MS;
    const kind = isQuick && !isWholeEnsemble && leader.sources.length === 0 ? 'server' : 'leader';
    return { ...gap, kind, fromMs: sinceMs, began, resumesMs: finding.silence?.toMs, loss };
  });

  return [...lost, ...stepDowns, ...elections].sort((a, b) => a.fromMs - b.fromMs);
}

/** Moves the start of a gap back to when the quorum stopped working. */
function fromLostMajority(gap: Sign, majority: LostMajority): Sign {
  const { sinceMs, began } = majority;
  return { ...gap, fromMs: Math.min(gap.fromMs, sinceMs), began, majority };
}

/** A follower that loses its leader is out of the quorum, even if the log lacks the exception that says why. */
function unexplainedPartings({ servers, events }: LogTimeline, rejoins: TimesByServer): Sign[] {
  return servers.flatMap((server) => {
    const losses = factsOf(server, ['loses']).filter(({ about }) => about === '');
    const isUnexplained = ({ atMs }: LoggedFact): boolean =>
      between(events, (event) => event.atMs, atMs, atMs).some(
        (event) => event.server === server.name && event.pattern?.shows === 'loses' && event.match === null,
      );
    return losses.filter(isUnexplained).map(({ atMs }) => ownOutage(server, atMs, rejoins));
  });
}

/** When the server gave up a role in which it had worked. */
function electionTimes(server: LoggedServer, rejoins: TimesByServer): number[] {
  if (!logsInfo(server)) return factTimes(server, ['leaves']);
  return server.periods.flatMap(({ state, fromMs }, i) => {
    const before = server.periods[i - 1];
    if (state !== 'looking' || before === undefined || before.state === 'looking' || before.toMs < fromMs) return [];
    return before.fromMs === server.firstMs || nextTime(rejoins.get(server), before.fromMs - 1) <= fromMs
      ? [fromMs]
      : [];
  });
}

/** The time from when a running server leaves the quorum until it's back. */
function ownOutage(server: LoggedServer, atMs: number, rejoins: TimesByServer): Outage {
  const openUntilMs = server.periods.at(-1)?.state === 'looking' ? server.lastMs : null;
  return { kind: 'server', server: server.subject, ...extent(atMs, nextTime(rejoins.get(server), atMs), openUntilMs) };
}

/**
 * An idle server logs nothing, so its last entry doesn't say when it stopped. A fatal error does, and so do the other
 * servers.
 */
function restartSigns(
  restart: DiagnosedRestart,
  servers: readonly LoggedServer[],
  gaps: readonly Sign[],
  faults: readonly Fault[],
  rejoins: TimesByServer,
): Sign[] {
  const { server, wasLeader, fromMs, toMs } = restart;
  const noticed = servers.map(({ facts }) => between(facts, ({ atMs }) => atMs, fromMs - EXIT_MS, toMs));
  const lastWords = between(faults, ({ quote }) => quote.atMs, fromMs - ABSENCE_MS_MIN, fromMs);
  const stoppedMs = Math.min(
    ...noticed.map(
      (facts) => facts.find(({ shows, about }) => shows === 'loses' && about === server.name)?.atMs ?? Infinity,
    ),
    between(gaps, (gap) => gap.fromMs, fromMs - EXIT_MS, toMs)[0]?.fromMs ?? Infinity,
    lastWords.some((fault) => fault.server === server && fault.match.rule.weight === 'fatal') ? fromMs : Infinity,
  );

  const back = ownOutage(server, toMs, rejoins);
  const span =
    stoppedMs === Infinity || back.end === 'unknown'
      ? extent(Math.min(stoppedMs, toMs), Infinity, null)
      : { fromMs: stoppedMs };

  const own: Sign = { ...back, ...span, restart };
  // By the time that it starts again, the others may long have had a new leader.
  return wasLeader && stoppedMs < Infinity
    ? [own, { kind: 'leader', server: null, ...extent(stoppedMs, Infinity, null) }]
    : [own];
}

function faultSigns(fault: Fault, endMs: number): Sign[] {
  const { match, server, firstMs, lastMs } = fault;
  const { rule } = match;
  const instant = extent(firstMs, Infinity, null);
  if (rule.losesData === true) return [{ kind: 'data', server: server.subject, ...instant, fault }];
  if (rule.ends === 'session') return [{ kind: 'session', server: server.subject, ...instant, fault }];
  if (rule.weight === 'symptom' || rule.weight === 'harmless' || !takesServerOut(fault)) return [];

  if (fault.isStartupRetry) return [];
  if (rule.followsWait === true) return [{ kind: 'server', server: server.subject, ...instant, fault }];

  // A refusal at startup is kept only because the same problem came back soon afterward.
  if (rule.canPass === true && recoveryMs(fault) - firstMs < ABSENCE_MS_MIN) return [];

  const peer = peerOf(match);
  const isDown = keepsServerDown(fault);
  const isStuck =
    rule.weight !== 'fatal' && logsInfo(server) && (peer !== null || server.periods.at(-1)?.state !== 'following');

  // Without INFO lines, a server's log shows that it recovered, but not when.
  const recoveredMs = server.role === 'client' || logsInfo(server) ? recoveryMs(fault) : Infinity;
  const span = extent(firstMs, recoveredMs, isDown ? endMs : isStuck ? lastMs : null);
  const own: Sign = { kind: 'server', server: peer ?? server.subject, ...span, fault };
  const wasLeader = isDown && periodAt(server, firstMs)?.state === 'leading';
  return wasLeader ? [own, { kind: 'leader', server: null, ...instant }] : [own];
}

/** The other server, if the entry says that it can't be reached. */
function peerOf({ rule, groups }: RuleMatch): string | null {
  return rule.canPass === true && groups['sid'] !== undefined ? `s${groups['sid']}` : null;
}

/** The outage of the follower that parts from its leader, as either of them reports it. */
function partingSign(fault: Fault, servers: readonly LoggedServer[], rejoins: TimesByServer, arrivals: Arrivals): Sign {
  const { server, match, firstMs } = fault;
  const own = match.rule.id.startsWith('leader-')
    ? ownOutage(server, firstMs, rejoins)
    : dismissalSign(fault, arrivals);
  if (!isTimeout(fault)) return { ...own, fault };

  // A server times out only after a whole syncLimit of silence.
  const limitMs = syncLimitMs(limitSettings(server, servers));
  const onset = limitMs === null ? { began: 'earlier' as const } : { fromMs: firstMs - limitMs };
  return { resumesMs: firstMs, ...own, ...onset, fault };
}

/** It lasts until the follower connects again. If the leader doesn't say which one it dropped, any follower counts. */
function dismissalSign({ server, match, firstMs }: Fault, arrivals: Arrivals): Sign {
  const term = periodAt(server, firstMs);
  const name = match.groups['follower'] ?? null;
  const later = between(arrivals.get(server) ?? [], ({ atMs }) => atMs, firstMs + 1, term?.toMs ?? firstMs);
  const arrival = later.find(({ about }) => name === null || about === name);

  const keepsLeading = term?.state === 'leading' && term.toMs >= server.lastMs && term.toMs - firstMs >= ABSENCE_MS_MIN;
  const span = extent(firstMs, arrival?.atMs ?? Infinity, keepsLeading && logsInfo(server) ? server.lastMs : null);
  return { kind: 'server', server: name, ...span, resumesMs: arrival?.atMs ?? firstMs };
}
