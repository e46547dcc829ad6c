/** A root cause needs harm. This decides which entries show some, and which expired sessions nobody was using. */

import { pluralize } from '../../base/english.ts';
import type { LoggedFact } from '../facts.ts';
import type { LogRule } from '../rules/rule.ts';
import { between, lastIndexAtOrBefore, type LoggedServer, type LogTimeline } from '../timeline.ts';
import { takesServerOut, tickMsOf } from './causes.ts';
import { CLOSING_MS } from './departures.ts';
import { DEFAULT_TIMEOUT_MS, type Fault } from './episodes.ts';
import { toQuote, type Evidence } from './finding.ts';

interface DisconnectingStall {
  readonly fault: Fault;
  readonly evidence: Evidence;
}

const CLIENT_LEFT: LogRule = {
  id: 'client-left',
  weight: 'harmless',
  when: /Expiring session/,
  title: '{who} expires a session whose client had left',
  why: "The client closed its socket without closing its session, and didn't connect again. That's what an exiting process does.",
};

const SESSION_BEFORE_RESTART: LogRule = {
  id: 'session-before-restart',
  weight: 'harmless',
  when: /Expiring session/,
  title: '{who} expires a session that dates from before its restart',
  why: 'It expired one timeout after the server had loaded it from disk, so its client never came back.',
};

/** Whether the entries themselves show a refused caller, a failed request, or a server that stopped working. */
export function showsHarm(fault: Fault): boolean {
  const { rule, groups, reach } = fault.match;
  if (rule.weight === 'harmless' || rule.isHarm?.(groups) === false) return false;
  if (rule.weight === 'fatal' || rule.losesData === true || fault.server.role === 'client') return true;
  if (reach === 'request' || reach === 'connection') return true;
  if (rule.weight === 'symptom' || rule.isStall === true) return false;

  // An excerpt that ends with the error can't show whether the server outlived it.
  return takesServerOut(fault) || fault.server.lastMs - fault.lastMs < CLOSING_MS;
}

/**
 * Returns the longest stall during which clients gave up their connections, and after which they resumed their
 * sessions; null if none did.
 */
export function findDisconnectingStall(
  faults: readonly Fault[],
  { servers, events }: LogTimeline,
): DisconnectingStall | null {
  const lengthOf = ({ match }: Fault): number => Number(match.groups['ms']);
  const stalls = faults.filter(({ stall, server }) => stall !== null && server.role === 'server');

  for (const fault of stalls.sort((a, b) => lengthOf(b) - lengthOf(a))) {
    const returns = listReturns(fault, servers);
    const [first] = returns;
    if (first === undefined) continue;

    const entries = between(events, ({ atMs }) => atMs, first.atMs, first.atMs).filter(
      ({ pattern }) => pattern?.shows === 'serves',
    );
    const count = new Set(returns.map(({ about }) => about)).size;
    const text = `Meanwhile, ${pluralize(count, 'client')} disconnected, and then resumed ${count === 1 ? 'its session' : 'their sessions'}.`;
    return {
      fault,
      evidence: { server: entries[0]?.server ?? fault.server.name, text, quotes: entries.slice(0, 1).map(toQuote) },
    };
  }
  return null;
}

/** When the clients that the stall may have driven away were served again. A client that exits doesn't come back. */
function listReturns({ stall, server }: Fault, servers: readonly LoggedServer[]): LoggedFact[] {
  if (stall === null) return [];

  // A paused server notices a closed connection only when it resumes.
  const during = between(server.facts, ({ atMs }) => atMs, stall.fromMs, stall.toMs + CLOSING_MS);
  const dropsMs = new Map(during.filter(({ shows }) => shows === 'drops').map(({ about, atMs }) => [about, atMs]));
  const later = servers.flatMap(({ facts }) =>
    between(facts, ({ atMs }) => atMs, stall.fromMs, stall.toMs + DEFAULT_TIMEOUT_MS),
  );
  return later.filter(({ shows, about, atMs, timeoutMs = 2 * tickMsOf(server) }) => {
    const dropMs = dropsMs.get(about) ?? Infinity;
    // A client gives up after two thirds of its timeout, of which one third may have passed since its last ping.
    return shows === 'serves' && dropMs <= atMs && dropMs - stall.fromMs >= timeoutMs / 3;
  });
}

/**
 * Returns a harmless version of expiries whose sessions had no client; null if any may have had one, or if they aren't
 * expiries.
 */
export function excuseExpiries(fault: Fault, servers: readonly LoggedServer[]): Fault | null {
  const { match, server, firstMs, lastMs, count } = fault;
  if (match.rule.id !== 'session-timed-out') return null;

  const expiries = between(server.facts, ({ atMs }) => atMs, firstMs, lastMs).filter(
    ({ shows }) => shows === 'expires',
  );
  const excuses = expiries.map((expiry) => findExcuse(expiry, fault, servers));
  if (excuses.length < count || excuses.includes(null)) return null;

  const rule = excuses[expiries.findIndex(({ about }) => about === match.groups['session'])] ?? CLIENT_LEFT;
  return { ...fault, match: { ...match, rule }, text: rule.title, countsByText: null };
}

function findExcuse(
  { atMs, about: session }: LoggedFact,
  fault: Fault,
  servers: readonly LoggedServer[],
): LogRule | null {
  const timeoutMs = Number(fault.match.groups['ms']);
  const latestMs = timeoutMs + tickMsOf(fault.server) + CLOSING_MS;

  // The expiry itself closes the connection too.
  const [fromMs, toMs] = [atMs - Math.max(2 * timeoutMs, latestMs), atMs - CLOSING_MS];
  const latest = servers
    .flatMap(
      ({ facts }) => between(facts, (fact) => fact.atMs, fromMs, toMs).findLast(({ about }) => about === session) ?? [],
    )
    .sort((a, b) => a.atMs - b.atMs)
    .at(-1);
  if (latest?.shows === 'drops') return CLIENT_LEFT;

  // A server that begins to serve gives every stored session a whole timeout, and checks them once per tick.
  const servingMs = firstServingMs(fault, atMs);
  const isUnused = latest === undefined || latest.atMs < servingMs;
  return isUnused && atMs - servingMs <= latestMs ? SESSION_BEFORE_RESTART : null;
}

/**
 * When the server first served after its latest start before `atMs`; the start itself if the log doesn't say, and
 * -Infinity if it has none.
 */
function firstServingMs({ server, recoveries }: Fault, atMs: number): number {
  const startMs = server.absences.findLast(({ toMs }) => toMs <= atMs)?.toMs;
  if (startMs === undefined) return -Infinity;

  const servingMs = recoveries[lastIndexAtOrBefore(recoveries, (time) => time, startMs) + 1] ?? Infinity;
  return servingMs < atMs ? servingMs : startMs;
}
