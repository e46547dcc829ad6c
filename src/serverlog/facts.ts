/**
 * Reads from log messages who leads which epoch, which servers are in contact, and to which server each client is
 * connected.
 */

import { epochOf, parseZxid } from '../base/zxid.ts';
import type { ServerState, LoggedFactKind } from './log-patterns.ts';
import type { PatternMatch } from './match-patterns.ts';

export interface LoggedFact {
  readonly atMs: number;
  readonly shows: LoggedFactKind;
  /** Name of the other server, id of the session, or number of the epoch; '' if the message names none. */
  readonly about: string;
  /** Address of the client or the other server; null if the message names none. */
  readonly address: string | null;
  /** The session's timeout, if the message gives it. */
  readonly timeoutMs?: number;
}

/** Returns what the message shows. */
export function extractFacts({ pattern: { shows }, values }: PatternMatch, atMs: number): LoggedFact[] {
  if (shows === undefined) return [];
  const session = values.get('session');
  const sid = values.get('sid') ?? values.get('from');
  if (sid !== undefined && !isServerId(sid)) return [];

  const address = values.get('address')?.replace(/^\//, '') ?? null;
  if (session !== undefined && values.has('ms')) {
    return [{ atMs, shows, about: session, address, timeoutMs: Number(values.get('ms')) }];
  }

  if (shows !== 'established') {
    return [{ atMs, shows, about: session ?? (sid === undefined ? '' : `s${sid}`), address }];
  }

  const zxid = parseZxid(values.get('zxid') ?? '');
  const supporters = new Set(values.get('sids')?.match(/\d+/g));
  return [
    { atMs, shows, about: zxid === null ? '' : String(epochOf(zxid)), address },
    ...[...supporters].map((each): LoggedFact => ({ atMs, shows: 'follower', about: `s${each}`, address })),
  ];
}

/**
 * Returns the contact that a call to the election port shows; none unless exactly one unreachable server has the
 * caller's host.
 */
export function identifyCaller(caller: string, atMs: number, contacts: ReadonlyMap<string, LoggedFact>): LoggedFact[] {
  const host = hostOf(caller);
  if (isLoopback(host)) return [];

  const peers = [...contacts.values()].filter(({ address }) => address !== null && hostOf(address) === host);
  return peers.length === 1 ? peers.map((peer) => ({ ...peer, atMs, shows: 'hears' })) : [];
}

/** Returns the IP address in a socket's address, such as zk2/192.0.2.2:3888. */
export function hostOf(address: string): string {
  return address.replace(/^.*\/|:\d+$/g, '');
}

export function isLoopback(host: string): boolean {
  return /^127\.|^\[?(?:0:0:0:0:0:0:0:|::)1\]?$/.test(host);
}

/** Whether the fact shows that this server was running and in reach. */
export function isContactWith(name: string, { shows, about }: LoggedFact): boolean {
  return about === name && (shows === 'hears' || shows === 'follower');
}

const STATES: Readonly<Record<string, ServerState>> = {
  LOOKING: 'looking',
  LEADING: 'leading',
  FOLLOWING: 'following',
  OBSERVING: 'following',
};

/** State that a server must have had to log this message; null if any state is possible. */
export function impliedServerState({ pattern: { shows }, values }: PatternMatch, context: string): ServerState | null {
  // In quiet times, only the name of the logger tells the roles apart.
  if (shows === 'opens' && context.includes('LeaderSessionTracker')) return 'leading';
  if (shows === 'opens' && context.includes('LearnerSessionTracker')) return 'following';
  if (shows === 'follower' || shows === 'resigns') return 'leading';
  if (shows === 'loses' && !values.has('sid')) return 'following';
  return STATES[values.get('mine') ?? ''] ?? null;
}

/**
 * Contact with the same server is recorded again only after this many milliseconds, because servers exchange messages
 * constantly during an election.
 */
const CONTACT_REPEAT_MS = 1000;

/**
 * Whether the fact adds to what the same log showed before. `contacts` holds the latest fact about each of the other
 * servers.
 */
export function isNewFact(fact: LoggedFact, contacts: Map<string, LoggedFact>): boolean {
  const { shows, about, atMs } = fact;
  if (shows !== 'hears' && shows !== 'loses') return true;

  const before = contacts.get(about);
  if (before?.shows === shows && atMs - before.atMs < CONTACT_REPEAT_MS) return false;

  contacts.set(about, fact);
  return true;
}

/** A server reads the first eight bytes on its election port as an ID, regardless of the sender. Real IDs are small. */
export function isServerId(text: string): boolean {
  return /^\d{1,10}$/.test(text) && Number(text) < 0x1_0000_0000;
}
