/** Groups the entries that rules matched into episodes, and leaves out those that belong to a normal start or election. */

import type { LoggedFactKind } from '../log-patterns.ts';
import { joinBursts, type RuleMatches } from '../rule-matches.ts';
import type { RuleMatch } from '../rules/match.ts';
import { isStandalone, type TimeSpan, type Writable } from '../source.ts';
import { between, correctClockSkew, lastIndexAtOrBefore, periodAt, type LoggedServer } from '../timeline.ts';
import { rejoinTimes } from './quorum-times.ts';

/** A burst of entries of one server or client that match one rule. The times are corrected for clock skew. */
export interface Fault extends Readonly<RuleMatches> {
  readonly server: LoggedServer;
  /** The session that the quoted entry names; null if it names none. */
  readonly session: string | null;
  /** The quoted stall, together with those that directly precede and follow it; null if the entry isn't about a stall. */
  readonly stall: TimeSpan | null;
  /** Whether a server that has just started is calling its peers, before a first quorum that the logs show. */
  readonly isStartupRetry: boolean;
  /**
   * The times at which it worked, in order. If the entries are about a peer, the times at which it had contact with
   * that peer.
   */
  readonly recoveries: readonly number[];
}

/** The bursts between two recoveries. */
export interface Episode extends Readonly<RuleMatches>, Pick<Fault, 'server' | 'recoveries'> {
  readonly bursts: readonly Fault[];
}

/** A problem that clears up within this time is part of a normal start or election. */
export const TRANSIENT_MS_MAX = 60_000;
/** For a log that names no timeout. It's tickTime × syncLimit in the sample configuration. */
export const DEFAULT_TIMEOUT_MS = 10_000;
/** A client retries within this time, so an entry that follows a problem so closely is part of it. */
const RETRY_MS = 5000;
/** A stall that begins this soon after another leaves no time to catch up. */
const CATCH_UP_MS = 250;
/** A leader closes a follower's socket within this time of giving up on it. */
const DISMISSAL_MS = 100;
const SIGNS_OF_WORK: readonly LoggedFactKind[] = ['established', 'syncs', 'follows', 'serves', 'opens'];
const ELECTION_WAIT_IDS = ['election-stuck', 'election-stalled'];
const SESSION = /session ?(?:id)?[ =]*(0x[1-9a-f][\da-f]*)/i;

/** Returns one list of episodes for each source, rule, and peer. */
export function findEpisodes(servers: readonly LoggedServer[]): Episode[][] {
  const recoveries = recoveryTimes(servers);
  const firstQuorumMs = Math.min(...servers.map((server) => rejoinTimes(server)[0] ?? Infinity));
  return servers.flatMap((server) => {
    const matches = server.sources.flatMap((source) => [...source.sightings.values()]);
    const history = {
      times: recoveries,
      stalls: addUpStalls(matches, server),
      partings: partingTimes(matches, server),
      startupEndMs: firstQuorumMs < Infinity && beginsWithStart(server) ? firstQuorumMs + RETRY_MS : -Infinity,
    };

    const sightings = matches.map((bursts) => listEpisodes(bursts, server, history));
    const all = sightings.flat();
    const causes = all.filter(({ match }) => match.rule.explains !== undefined);

    // A server expires the session of any client that exits, whatever else is going on.
    const sessionEnds = server.role === 'server' ? [] : all.filter(({ match }) => match.rule.ends === 'session');
    const matters = (episode: Episode): boolean =>
      !causes.some((other) => explains(other, episode)) &&
      (!isTransient(episode) || sessionEnds.some((end) => costsSession(episode, end)));
    return sightings.map((episodes) => episodes.filter(matters));
  });
}

/** Returns when the server or client first worked after the entries, or Infinity if it never did. */
export function recoveryMs({ recoveries, lastMs }: Fault | Episode): number {
  return recoveries[lastIndexAtOrBefore(recoveries, (time) => time, lastMs) + 1] ?? Infinity;
}

export function isOver(fault: Fault | Episode): boolean {
  return recoveryMs(fault) < Infinity;
}

export function lengthMs({ firstMs, lastMs }: Episode): number {
  return lastMs - firstMs;
}

/** Whether the log has the INFO lines that would show a recovery. */
export function logsInfo({ sources }: LoggedServer): boolean {
  return sources.some(({ hasInfo }) => hasInfo);
}

/** What else a server's log shows. */
interface History {
  readonly times: ReadonlyMap<string, number[]>;
  readonly stalls: ReadonlyMap<RuleMatches, TimeSpan>;
  readonly partings: readonly number[];
  /** When its calls from before the first quorum have all failed; -Infinity if the logs don't show that time. */
  readonly startupEndMs: number;
}

/** A log that begins in the middle of an election may follow a lost quorum. */
function beginsWithStart({ absences: [absence], periods: [period] }: LoggedServer): boolean {
  return absence !== undefined && period !== undefined && absence.toMs <= period.fromMs;
}

/** Maps each stall to the run of consecutive stalls that it's part of. */
function addUpStalls(matches: readonly RuleMatches[][], { aheadMs }: LoggedServer): Map<RuleMatches, TimeSpan> {
  const stalls = matches
    .filter(([first]) => first?.match.rule.isStall === true)
    .flat()
    .map((burst) => ({
      burst,
      fromMs: burst.quote.atMs - aheadMs - Number(burst.match.groups['ms']),
      toMs: burst.quote.atMs - aheadMs,
    }));

  const runs = new Map<RuleMatches, TimeSpan>();
  let run: Writable<TimeSpan> | null = null;
  for (const { burst, fromMs, toMs } of stalls.sort((a, b) => a.fromMs - b.fromMs)) {
    if (run === null || fromMs > run.toMs + CATCH_UP_MS) run = { fromMs, toMs };
    run.toMs = Math.max(run.toMs, toMs);
    runs.set(burst, run);
  }

  return runs;
}

/** Without INFO lines, only the loss of a leader or a follower shows that the server had one until then. */
function partingTimes(matches: readonly RuleMatches[][], server: LoggedServer): number[] {
  if (logsInfo(server)) return [];
  const partings = matches.filter(
    ([first]) => first?.match.rule.ends === 'following' || first?.match.rule.id === 'follower-lost',
  );
  return partings.flat().map(({ firstMs }) => firstMs - server.aheadMs - 1);
}

/**
 * A recovery ends an episode of a problem that keeps a process from working. Other problems, such as a slow fsync, go
 * on while it works.
 */
function listEpisodes(
  uncorrected: readonly RuleMatches[],
  server: LoggedServer,
  { times, stalls, partings, startupEndMs }: History,
): Episode[] {
  const [first] = uncorrected;
  if (first === undefined) return [];

  const { rule, groups } = first.match;
  const { name, aheadMs } = server;

  // A server can recover without its peer. That ends an episode too, but only contact with the peer shows that the
  // problem is over.
  const peer = rule.canPass === true ? groups['sid'] : undefined;
  const isCall = peer !== undefined || ELECTION_WAIT_IDS.includes(rule.id);
  const timesOf = (key: string): readonly number[] => {
    const logged = times.get(key) ?? [];
    return rule.canPass === true && partings.length > 0 ? [...logged, ...partings].sort((a, b) => a - b) : logged;
  };

  const own = timesOf(name);
  const recoveries = peer === undefined ? own : timesOf(`${name} s${peer}`);
  const isBreak = (fromMs: number, toMs: number): boolean =>
    [own, recoveries].some((each) => {
      const latestMs = each[lastIndexAtOrBefore(each, (time) => time, toMs)] ?? -Infinity;
      // A problem that keeps coming back at once hasn't passed.
      return latestMs > fromMs && (toMs - fromMs >= TRANSIENT_MS_MAX || latestMs === each.at(-1));
    });

  // The fields are copied one by one, because spreading `burst` would be several times slower.
  const bursts = uncorrected.map((burst) => ({
    match: rule.id === 'follower-silent' ? withFollower(burst, server) : burst.match,
    text: burst.text,
    countsByText: burst.countsByText,
    count: burst.count,
    stateKey: burst.stateKey,
    quote: correctClockSkew(burst.quote, aheadMs),
    firstMs: burst.firstMs - aheadMs,
    lastMs: burst.lastMs - aheadMs,
    session: SESSION.exec(burst.quote.message)?.[1] ?? null,
    stall: stalls.get(burst) ?? null,
    isStartupRetry: isCall && burst.lastMs - aheadMs <= startupEndMs,
    server,
    recoveries,
  }));

  bursts.sort((a, b) => a.firstMs - b.firstMs);
  return joinBursts(bursts, rule.canPass === true || rule.weight === 'fatal' ? isBreak : () => false).map(
    (episode) => ({
      ...episode,
      server,
      recoveries,
      bursts: between(bursts, ({ firstMs }) => firstMs, episode.firstMs, episode.lastMs),
    }),
  );
}

/** A timeout's entry doesn't name the follower, but the next one does. If several are dropped at once, it stays unnamed. */
function withFollower({ match, firstMs }: RuleMatches, { facts, aheadMs }: LoggedServer): RuleMatch {
  const next = between(facts, ({ atMs }) => atMs + aheadMs, firstMs, firstMs + DISMISSAL_MS);
  const [dismissal, ...others] = next.filter(({ shows }) => shows === 'dismisses');
  return dismissal === undefined || others.length > 0
    ? match
    : { ...match, groups: { ...match.groups, follower: dismissal.about } };
}

function isTransient(episode: Episode): boolean {
  if (episode.match.rule.followsWait === true) return false;

  const hasPassed = isOver(episode) || stopsRetrying(episode) || isRoutineCallback(episode);
  return hasPassed && episode.match.rule.canPass === true && lengthMs(episode) < TRANSIENT_MS_MAX;
}

/**
 * A working server drops its connection to each peer with a higher ID that joins. That's a problem only if it keeps
 * happening.
 */
function isRoutineCallback(episode: Episode): boolean {
  const { match, server, recoveries, firstMs } = episode;
  const isWorking = (recoveries[0] ?? Infinity) < firstMs && periodAt(server, firstMs)?.state !== 'looking';
  return match.rule.id === 'waits-for-callback' && isWorking && lengthMs(episode) < RETRY_MS;
}

/**
 * Without INFO lines, a recovery shows only as the end of the retries while the log goes on. That proves nothing about
 * a peer, which a server stops calling once it has a quorum.
 */
function stopsRetrying({ server, match, lastMs }: Episode): boolean {
  const isOwnRetry = server.role === 'server' && match.rule.weight === 'weak' && match.groups['sid'] === undefined;
  return isOwnRetry && !logsInfo(server) && server.lastMs - lastMs > DEFAULT_TIMEOUT_MS;
}

function explains({ match, firstMs, lastMs }: RuleMatches, other: RuleMatches): boolean {
  const isNear = other.firstMs >= firstMs - TRANSIENT_MS_MAX && other.lastMs <= lastMs + TRANSIENT_MS_MAX;
  return isNear && match.rule.explains?.includes(other.match.rule.id) === true;
}

/** However short a problem is, it matters if a session ends during it. */
function costsSession(problem: RuleMatches, { firstMs, lastMs }: RuleMatches): boolean {
  return [firstMs, lastMs].some((atMs) => atMs >= problem.firstMs && atMs <= problem.lastMs + RETRY_MS);
}

/**
 * Maps each server or client to the times when it started working, in order. A key such as "s1 s2" holds the times when
 * s1 had contact with s2.
 */
function recoveryTimes(servers: readonly LoggedServer[]): Map<string, number[]> {
  const times = new Map<string, number[]>();
  const note = (key: string, atMs: number): void => {
    const known = times.get(key) ?? [];
    known.push(atMs);
    times.set(key, known);
  };
  for (const { name, facts, sources, aheadMs } of servers) {
    for (const atMs of sources.flatMap(({ connections }) => connections)) note(name, atMs - aheadMs);
    const isAlone = sources.some(isStandalone);
    for (const { shows, about, atMs } of facts) {
      if (isAlone && (shows === 'loads' || shows === 'expires')) note(name, atMs);
      // A server can be FOLLOWING without ever reaching its leader, so only an entry about being in sync counts.
      if (SIGNS_OF_WORK.includes(shows)) note(name, atMs);
      if (shows === 'hears' || shows === 'follower') {
        for (const key of [`${name} ${about}`, `${about} ${name}`]) note(key, atMs);
      }
    }
  }

  for (const each of times.values()) each.sort((a, b) => a - b);
  return times;
}
