/** Groups the entries that rules matched into episodes, and leaves out those that belong to a normal start or election. */
import { joinBursts, type RuleMatches } from '../rule-matches.ts';
import { correctClockSkew, lastIndexAtOrBefore, type LoggedServer } from '../timeline.ts';

/** A burst of entries of one server or client that match one rule. The times are corrected for clock skew. */
export interface Fault extends Readonly<RuleMatches> {
  readonly server: LoggedServer;
  /** The session that the quoted entry names; null if it names none. */
  readonly session: string | null;
  /** The times at which it worked, in order. If the entries are about a peer, the times at which it had contact with that peer. */
  readonly recoveries: readonly number[];
}

/** The bursts between two recoveries. */
export interface Episode extends Readonly<RuleMatches>, Pick<Fault, 'server' | 'recoveries'> {
  readonly bursts: readonly Fault[];
}

/** A problem that clears up within this time is part of a normal start or election. */
export const TRANSIENT_MS_MAX = 60_000;
/** A client retries within this time, so an entry that follows a problem so closely is part of it. */
const RETRY_MS = 5000;
const SESSION = /session ?(?:id)?[ =]*(0x[1-9a-f][\da-f]*)/i;

/** Returns one list of episodes for each source, rule, and peer. */
export function findEpisodes(servers: readonly LoggedServer[]): Episode[][] {
  const recoveries = recoveryTimes(servers);
  return servers.flatMap((server) => {
    const sightings = server.sources.flatMap((source) =>
      [...source.sightings.values()].map((bursts) => listEpisodes(bursts, server, recoveries)),
    );
    const all = sightings.flat();
    const causes = all.filter(({ match }) => match.rule.explains !== undefined);
    // A server expires the session of any client that exits, whatever else is going on.
    const sessionEnds = server.role === 'server' ? [] : all.filter(({ match }) => match.rule.ends === 'session');
    const matters = (episode: Episode): boolean =>
      !causes.some((other) => explains(other, episode)) && (!isTransient(episode) || sessionEnds.some((end) => costsSession(episode, end)));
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

/** A recovery ends an episode of a problem that keeps a process from working. Other problems, such as a slow fsync, go on while it works. */
function listEpisodes(uncorrected: readonly RuleMatches[], server: LoggedServer, times: ReadonlyMap<string, number[]>): Episode[] {
  const [first] = uncorrected;
  if (first === undefined) return [];
  const { rule, groups } = first.match;
  const { name, aheadMs } = server;

  // A server can recover without its peer. That ends an episode too, but only contact with the peer shows that the problem is over.
  const peer = rule.canPass === true ? groups['sid'] : undefined;
  const own = times.get(name) ?? [];
  const recoveries = peer === undefined ? own : (times.get(`${name} s${peer}`) ?? []);
  const isBreak = (fromMs: number, toMs: number): boolean =>
    [own, recoveries].some((each) => {
      const latestMs = each[lastIndexAtOrBefore(each, (time) => time, toMs)] ?? -Infinity;
      // A problem that keeps coming back at once hasn't passed.
      return latestMs > fromMs && (toMs - fromMs >= TRANSIENT_MS_MAX || latestMs === each.at(-1));
    });

  const bursts = uncorrected.map((burst) => ({
    ...burst,
    quote: correctClockSkew(burst.quote, aheadMs),
    firstMs: burst.firstMs - aheadMs,
    lastMs: burst.lastMs - aheadMs,
    session: SESSION.exec(burst.quote.message)?.[1] ?? null,
    server,
    recoveries,
  }));
  return joinBursts(bursts, rule.canPass === true || rule.weight === 'fatal' ? isBreak : () => false).map((episode) => ({
    ...episode,
    server,
    recoveries,
    bursts: bursts.filter(({ firstMs, lastMs }) => firstMs >= episode.firstMs && lastMs <= episode.lastMs),
  }));
}

function isTransient(episode: Episode): boolean {
  return isOver(episode) && episode.match.rule.canPass === true && lengthMs(episode) < TRANSIENT_MS_MAX;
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
 * Maps each server or client to the times when it started working, in order. A key such as "s1 s2" holds the times when s1 had contact
 * with s2.
 */
function recoveryTimes(servers: readonly LoggedServer[]): Map<string, number[]> {
  const times = new Map<string, number[]>();
  const note = (key: string, atMs: number): void => void (times.get(key)?.push(atMs) ?? times.set(key, [atMs]));
  for (const { name, facts, sources, aheadMs } of servers) {
    for (const atMs of sources.flatMap(({ connections }) => connections)) note(name, atMs - aheadMs);
    // A server can be FOLLOWING without ever reaching its leader, so only an entry about being in sync counts.
    for (const { atMs, pattern } of sources.flatMap(({ events }) => events))
      if (pattern?.message.includes('UPTODATE') === true) note(name, atMs);
    for (const { shows, about, atMs } of facts) {
      if (shows === 'established' || shows === 'serves' || shows === 'opens') note(name, atMs);
      if (shows === 'hears' || shows === 'follower') for (const key of [`${name} ${about}`, `${about} ${name}`]) note(key, atMs);
    }
  }
  for (const each of times.values()) each.sort((a, b) => a - b);
  return times;
}
