/**
 * The one record of how each session ended, which conditions, measurements, and explanations all read. The invariants
 * keep their own. A session counts as expired when the servers end it for a timeout or its client gives it up,
 * whichever comes first.
 */

import { peek } from '../base/parts.ts';
import type { Zxid } from '../base/zxid.ts';
import { serverRefsAt } from '../ensemble/memory.ts';
import type { World } from '../kernel/world.ts';
import { NO_SESSION } from '../zookeeper/server/protocol.ts';
import { hasSession } from '../zookeeper/server/session-table.ts';
import type { EventNote } from './note.ts';

/** A server's decision to expire a session. A leader's has no effect unless it's committed. */
export interface ExpiryDecision {
  readonly event: number;
  readonly at: number;
  readonly node: number;
  readonly isForced: boolean;
}

export interface KnownSession {
  readonly session: string;
  /** Node of the simulated client that opened it; null for any other. */
  readonly client: number | null;
  /** Node of the only server that knows a local session; null for a global one. */
  readonly home: number | null;
  readonly decision: ExpiryDecision | null;
  /** The proposal of its client's own request to close it. */
  readonly closeZxid: Zxid | null;
  /**
   * How the servers ended it; null while they have it. It's `dropped` if neither a timeout nor its client asked for
   * that.
   */
  readonly end: 'closed' | 'expired' | 'dropped' | null;
  /** When its client concluded that it had expired: because a server said so, or by its own clock. */
  readonly givenUp: { readonly event: number; readonly by: 'server' | 'client' } | null;
}

/** The moment from which a session counts as expired. */
export interface Expiry extends Pick<KnownSession, 'session' | 'client'> {
  readonly event: number;
  readonly at: number;
}

/** Immutable. Both lists have the oldest first. */
export interface SessionRecord {
  readonly known: readonly KnownSession[];
  readonly expiries: readonly Expiry[];
}

const UNTOUCHED = { client: null, home: null, decision: null, closeZxid: null, end: null, givenUp: null };

export function findSession({ known }: SessionRecord, session: string): KnownSession | undefined {
  return known.findLast((each) => each.session === session);
}

export function findLatestSession({ known }: SessionRecord, client: number): KnownSession | undefined {
  return known.findLast((each) => each.client === client);
}

export function hasExpired({ expiries }: SessionRecord, session: string): boolean {
  return expiries.some((each) => each.session === session);
}

export function isExpiryProposed(record: SessionRecord, session: string): boolean {
  const { decision, end, givenUp } = findSession(record, session) ?? UNTOUCHED;
  return decision !== null && end === null && givenUp === null;
}

/** Returns the record after a note of the latest event. It's the same object if nothing changed. */
export function recordSessionNote(record: SessionRecord, world: World, note: EventNote): SessionRecord {
  switch (note.type) {
    case 'client-session':
      return update(record, world, note.session, { client: world.record.node });
    case 'client-expired':
      return update(record, world, note.session, { givenUp: { event: world.record.id, by: note.by } });
    case 'session-expired':
      return onDecision(record, world, note.session, note.isForced === true);
    case 'broadcast':
      return onProposal(record, world, note);
    case 'session-closed':
      return onCloseApplied(record, world, note);
    case 'local-session':
      return onLocalSession(record, world, note);
    case 'node-down':
    case 'node-up':
    case 'left-role':
      return dropLocalSessions(record, world);
    case 'established':
      return onNewLeader(record, world);
    default:
      return record;
  }
}

function onDecision(record: SessionRecord, world: World, session: string, isForced: boolean): SessionRecord {
  // A deposed leader still times out the sessions that its successor has ended.
  const { end } = findSession(record, session) ?? UNTOUCHED;
  if (end !== null) return record;

  const { id: event, at, node } = world.record;
  return update(record, world, session, { decision: { event, at, node, isForced } });
}

function onProposal(
  record: SessionRecord,
  world: World,
  { txn }: Extract<EventNote, { type: 'broadcast' }>,
): SessionRecord {
  // Only a client's own request has a cxid.
  const isOwnClose = txn.body.type === 'closeSession' && txn.cxid !== 0;
  if (!isOwnClose || findSession(record, txn.session) === undefined) return record;

  return update(record, world, txn.session, { closeZxid: txn.zxid });
}

function onCloseApplied(
  record: SessionRecord,
  world: World,
  note: Extract<EventNote, { type: 'session-closed' }>,
): SessionRecord {
  // A server that isn't serving may be replaying a log that it will truncate.
  const { serving } = peek(world.parts, serverRefsAt(world, world.record.node).peer);
  const known = findSession(record, note.session);
  if (!serving || known?.end !== null) return record;

  if (note.zxid === known.closeZxid) return update(record, world, note.session, { end: 'closed' });
  return update(record, world, note.session, { end: known.decision === null ? 'dropped' : 'expired' });
}

/** Only one server knows a local session, so its end needs no commit. */
function onLocalSession(
  record: SessionRecord,
  world: World,
  note: Extract<EventNote, { type: 'local-session' }>,
): SessionRecord {
  if (note.what === 'opened') return update(record, world, note.session, { home: world.record.node });
  if (note.what === 'upgraded') return update(record, world, note.session, { home: null });
  if (note.what === 'expired') return onDecision(record, world, note.session, false);

  const known = findSession(record, note.session);
  if (known?.end !== null) return record;
  return update(record, world, note.session, { end: known.decision === null ? 'closed' : 'expired' });
}

/** A server forgets its local sessions with its role. */
function dropLocalSessions(record: SessionRecord, world: World): SessionRecord {
  const lost = record.known.filter(({ home, end }) => home === world.record.node && end === null);
  return lost.reduce((sofar, { session }) => update(sofar, world, session, { end: 'dropped' }), record);
}

/**
 * A new leader commits its whole log, which settles every end that was proposed. If data was lost, it may even bring a
 * session back.
 */
function onNewLeader(record: SessionRecord, world: World): SessionRecord {
  const { sessions } = serverRefsAt(world, world.record.node);

  let settled = record;
  for (const { session, decision, closeZxid, end } of record.known) {
    if (decision === null && closeZxid === null) continue;

    if (hasSession(world.parts, sessions, session)) {
      settled = update(settled, world, session, { decision: null, closeZxid: null, end: null });
    } else if (end === null) {
      settled = update(settled, world, session, { end: decision === null ? 'closed' : 'expired' });
    }
  }
  return settled;
}

function update(record: SessionRecord, world: World, session: string, change: Partial<KnownSession>): SessionRecord {
  // A client also gives up on a session that it never got.
  if (session === NO_SESSION) return record;

  const before = findSession(record, session);
  const after = { session, ...UNTOUCHED, ...before, ...change };
  const known =
    before === undefined ? [...record.known, after] : record.known.with(record.known.lastIndexOf(before), after);

  const isExpired = after.end === 'expired' || (after.end !== 'closed' && after.givenUp !== null);
  if (!isExpired || hasExpired(record, session)) return { ...record, known };

  const { id: event, at } = world.record;
  return { known, expiries: [...record.expiries, { session, client: after.client, event, at }] };
}
