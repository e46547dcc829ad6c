/** A root cause needs harm. This decides which entries show some. */

import { pluralize } from '../../base/english.ts';
import type { LoggedFact } from '../facts.ts';
import { isStandalone, type TimeSpan } from '../source.ts';
import { between, findEntry, periodAt, type LoggedServer, type LogTimeline } from '../timeline.ts';
import { takesServerOut, tickMsOf } from './causes.ts';
import { CLOSING_MS } from './departures.ts';
import { DEFAULT_TIMEOUT_MS, type Fault } from './episodes.ts';
import { toQuote, type Evidence } from './finding.ts';

interface HarmfulStall {
  readonly fault: Fault;
  readonly evidence: Evidence;
}

/** A longer stall outlasts the usual session timeout. */
const HARMLESS_STALL_MS_MAX = DEFAULT_TIMEOUT_MS;

/** Whether the entries themselves show a refused caller, a failed request, or a server that stopped working. */
export function showsHarm(fault: Fault): boolean {
  const { rule, groups, reach } = fault.match;
  if (rule.weight === 'harmless' || rule.isHarm?.(groups) === false || fault.isStartupRetry) return false;
  if (rule.weight === 'fatal' || rule.losesData === true || fault.server.role === 'client') return true;
  if (reach === 'request' || reach === 'connection') return true;
  if (rule.weight === 'symptom' || rule.isStall === true) return false;

  // An excerpt that ends with the error can't show whether the server outlived it.
  return takesServerOut(fault) || fault.server.lastMs - fault.lastMs < CLOSING_MS;
}

/** Returns the longest stall that did harm although no outage followed it; null if none did. */
export function findHarmfulStall(faults: readonly Fault[], timeline: LogTimeline): HarmfulStall | null {
  const stalls = faults.filter(({ stall, server }) => stall !== null && server.role === 'server');

  for (const fault of stalls.sort((a, b) => stallMs(b) - stallMs(a))) {
    const evidence = describeReturns(fault, timeline) ?? describeLongStall(fault);
    if (evidence !== null) return { fault, evidence };
  }
  return null;
}

function stallMs({ match }: Fault): number {
  return Number(match.groups['ms']);
}

/** Returns why the stall's length alone makes it harm; null if it's short, or held up only an unused follower. */
function describeLongStall(fault: Fault): Evidence | null {
  const { server, quote } = fault;
  if (stallMs(fault) <= HARMLESS_STALL_MS_MAX) return null;

  const saying = (text: string): Evidence => ({ server: server.name, text, quotes: [] });
  const fromMs = quote.atMs - stallMs(fault);
  const left = new Set(listDrops(server, { fromMs, toMs: quote.atMs }).map(({ about }) => about));
  if (left.size > 0) return saying(`Meanwhile, ${pluralize(left.size, 'client')} disconnected.`);
  if (server.sources.some(isStandalone)) return saying('No other server could take over, because it runs standalone.');

  const state = periodAt(server, fromMs)?.state;
  if (state === undefined) return saying("The log doesn't show its role, so it may have been the leader.");
  return state === 'leading' ? saying('It was the leader at the time.') : null;
}

/** Returns evidence that clients gave up during the stall, and then resumed their sessions; null if none did. */
function describeReturns(fault: Fault, timeline: LogTimeline): Evidence | null {
  const returns = listReturns(fault, timeline.servers);
  const [first] = returns;
  if (first === undefined) return null;

  const entry = findEntry(first, timeline);
  const count = new Set(returns.map(({ about }) => about)).size;
  return {
    server: entry?.server ?? fault.server.name,
    text: `Meanwhile, ${pluralize(count, 'client')} disconnected, and then resumed ${count === 1 ? 'its session' : 'their sessions'}.`,
    quotes: entry === undefined ? [] : [toQuote(entry)],
  };
}

/** Returns the clients' connections that closed during a stall. A paused server notices them only when it resumes. */
function listDrops({ facts }: LoggedServer, { fromMs, toMs }: TimeSpan): LoggedFact[] {
  const during = between(facts, ({ atMs }) => atMs, fromMs, toMs + CLOSING_MS);

  // A health check has no session.
  return during.filter(({ shows, about }) => shows === 'drops' && about !== '0x0');
}

/**
 * Returns when the clients that the stall may have driven away were served again. A client that exits doesn't come
 * back.
 */
function listReturns({ stall, server }: Fault, servers: readonly LoggedServer[]): LoggedFact[] {
  if (stall === null) return [];

  const dropsMs = new Map(listDrops(server, stall).map(({ about, atMs }) => [about, atMs]));
  const later = servers.flatMap(({ facts }) =>
    between(facts, ({ atMs }) => atMs, stall.fromMs, stall.toMs + DEFAULT_TIMEOUT_MS),
  );
  return later.filter(({ shows, about, atMs, timeoutMs = 2 * tickMsOf(server) }) => {
    const dropMs = dropsMs.get(about) ?? Infinity;
    // A client gives up after two thirds of its timeout, of which one third may have passed since its last ping.
    return shows === 'serves' && dropMs <= atMs && dropMs - stall.fromMs >= timeoutMs / 3;
  });
}
