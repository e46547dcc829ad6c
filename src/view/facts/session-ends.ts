/**
 * How and when sessions ended, according to the run's session record. An isolated leader's attempt to expire one isn't
 * an end.
 */

import { notesOf } from '../../actions/note.ts';
import { sessionRecordOf } from '../../actions/script-memory.ts';
import { findSession, type KnownSession } from '../../actions/session-record.ts';
import { assert } from '../../base/assert.ts';
import type { World } from '../../kernel/world.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import type { EventLog } from '../record/event-log.ts';

export interface Expiry {
  readonly event: number;
  readonly at: number;
  readonly session: string;
  /** Its client; null for a real one. */
  readonly node: number | null;
  readonly isLocal: boolean;
  readonly deleted: readonly string[];
}

export type ClientExpiry = Expiry & { readonly node: number };

/** Returns the record of a session that has expired, or that a simulated client has opened. */
export function knownSession(world: World, session: string): KnownSession {
  const known = findSession(sessionRecordOf(world), session);
  assert(known !== undefined, () => `session ${session} has no record`);
  return known;
}

/**
 * Records the latest event. It adds at most one expiry, because each becomes a step, and a step needs an event of its
 * own.
 */
export function recordExpiry({ expiries, commits }: EventLog, world: World): void {
  const counted = sessionRecordOf(world).expiries;
  if (counted.length === expiries.length || notesOf(world.record).some(({ type }) => type === 'established')) return;

  const recorded = new Set(expiries.map(({ session }) => session));
  const next = counted.find(({ session }) => !recorded.has(session) && knownSession(world, session).end === 'expired');
  if (next === undefined) return;

  const { id: event, at } = world.record;
  const { session, client, home } = knownSession(world, next.session);
  expiries.push({
    event,
    at,
    session,
    node: client,
    isLocal: home !== null,
    deleted: listDeleted(commits, world, session),
  });
}

export function ofSimulatedClients(expiries: readonly Expiry[]): ClientExpiry[] {
  return expiries.flatMap(({ node, ...expiry }) => (node === null ? [] : { ...expiry, node }));
}

export function isExpired(world: World, session: string): boolean {
  return findSession(sessionRecordOf(world), session)?.end === 'expired';
}

function listDeleted({ txns }: EventLog['commits'], { record }: World, session: string): readonly string[] {
  for (const note of notesOf(record)) {
    if (note.type === 'session-closed' && note.session === session) return note.deleted;
  }

  // A new leader commits its predecessor's expiry without applying it again.
  const bodies = txns.flatMap(({ txn }) => (txn.session === session ? bodyOf(txn) : []));
  return bodies.find((body) => body.type === 'closeSession')?.paths2Delete ?? [];
}
