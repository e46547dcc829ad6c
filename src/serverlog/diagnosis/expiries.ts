/** Finds out what became of each expired session's client, and excuses the expiries that hurt nobody. */

import type { LoggedFact } from '../facts.ts';
import type { LoggedFactKind } from '../log-patterns.ts';
import type { LogRule } from '../rules/rule.ts';
import { isStandalone } from '../source.ts';
import { between, firstAfter, type LoggedServer } from '../timeline.ts';
import { tickMsOf } from './causes.ts';
import { CLOSING_MS } from './departures.ts';
import { logsInfo, type Fault } from './episodes.ts';

/** Maps each expired session to what any server logged about it, in order. */
export type Expiries = ReadonlyMap<string, readonly LoggedFact[]>;

export interface Expiry {
  readonly fact: LoggedFact;
  /** The latest sign of its client within about two timeouts before. */
  readonly lastSign: LoggedFact | undefined;
  /** When its client asked for the session in vain. A new session from the same address may be another process's. */
  readonly comeback: LoggedFact | undefined;
}

const SIGNS_OF_RETURN: readonly LoggedFactKind[] = ['asks', 'serves', 'rejects'];

const CLIENT_LEFT: LogRule = {
  id: 'client-left',
  weight: 'harmless',
  when: /Expiring session/,
  title: '{who} expires a session whose connection had closed',
  why: "These logs don't show its client again. That's normal if the client exited, but a proxy or a firewall can close a connection too.",
};

const SESSION_BEFORE_RESTART: LogRule = {
  id: 'session-before-restart',
  weight: 'harmless',
  when: /Expiring session/,
  title: "{who} expires a session that it hasn't logged since it started",
  why: "A server gives each stored session a whole timeout, and these logs don't show this one's client.",
};

export function listExpiries(servers: readonly LoggedServer[]): Expiries {
  const histories = new Map<string, LoggedFact[]>();
  for (const { facts } of servers) {
    for (const { shows, about } of facts) if (shows === 'expires') histories.set(about, []);
  }

  for (const { facts } of servers) {
    for (const fact of facts) histories.get(fact.about)?.push(fact);
  }

  for (const history of histories.values()) history.sort((a, b) => a.atMs - b.atMs);
  return histories;
}

/** Returns the expiries that the entries report. A very long log keeps none. */
export function expiriesOf({ match, server, firstMs, lastMs, count }: Fault, expiries: Expiries): Expiry[] {
  if (match.rule.id !== 'session-timed-out') return [];

  const timeoutMs = Number(match.groups['ms']);
  const lookBackMs = Math.max(2 * timeoutMs, longestWaitMs(timeoutMs, server));
  const isOwn = ({ shows, about }: LoggedFact): boolean =>
    shows === 'expires' && (count > 1 || about === match.groups['session']);
  const facts = between(server.facts, ({ atMs }) => atMs, firstMs, lastMs).filter(isOwn);

  return facts.map((fact) => {
    const history = expiries.get(fact.about) ?? [];

    // The expiry itself closes the connection too, and servers' clocks differ a little.
    const aroundMs = fact.atMs - CLOSING_MS;
    const lastSign = between(history, ({ atMs }) => atMs, fact.atMs - lookBackMs, aroundMs).at(-1);
    const returns = history.filter(({ atMs, shows }) => atMs > aroundMs && SIGNS_OF_RETURN.includes(shows));
    return { fact, lastSign, comeback: returns.find(({ shows }) => shows === 'rejects') ?? returns[0] };
  });
}

/**
 * Returns a harmless version of expiries whose sessions had no client; null if any may have had one, or if they aren't
 * expiries.
 */
export function excuseExpiries(fault: Fault, expiries: Expiries): Fault | null {
  const { match, count } = fault;
  const own = expiriesOf(fault, expiries);
  const excuses = own.map((expiry) => findExcuse(expiry, fault));
  if (excuses.length < count || excuses.includes(null)) return null;

  const rule = excuses[own.findIndex(({ fact }) => fact.about === match.groups['session'])] ?? CLIENT_LEFT;
  return { ...fault, match: { ...match, rule }, text: rule.title, countsByText: null };
}

function findExcuse({ fact: { atMs }, lastSign, comeback }: Expiry, fault: Fault): LogRule | null {
  if (comeback !== undefined) return null;
  if (lastSign?.shows === 'drops') return CLIENT_LEFT;

  const startMs = fault.server.absences.findLast(({ toMs }) => toMs <= atMs)?.toMs;
  if (startMs === undefined) return null;

  const workedMs = firstAfter(fault.recoveries, (time) => time, startMs) ?? Infinity;
  const hasWorked = workedMs < atMs;
  const servingMs = hasWorked ? workedMs : startMs;
  if (lastSign !== undefined && lastSign.atMs >= servingMs) return null;

  // However long it took to load its data, such a server has had no client yet.
  if (!hasWorked && logsEveryConnection(fault.server)) return SESSION_BEFORE_RESTART;

  const waitMs = longestWaitMs(Number(fault.match.groups['ms']), fault.server);
  return atMs - servingMs <= waitMs ? SESSION_BEFORE_RESTART : null;
}

/** Returns how long an unused session can last. A server checks its sessions once per tick. */
function longestWaitMs(timeoutMs: number, server: LoggedServer): number {
  return timeoutMs + tickMsOf(server) + CLOSING_MS;
}

/** Whether the log would name every session that has a client. Only old releases log that at the level INFO. */
function logsEveryConnection(server: LoggedServer): boolean {
  const { release, facts, sources } = server;
  const isOld = release?.startsWith('3.4.') === true || facts.some(({ timeoutMs }) => timeoutMs !== undefined);
  return isOld && logsInfo(server) && sources.some(isStandalone);
}
