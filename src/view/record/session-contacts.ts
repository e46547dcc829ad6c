/**
 * Records each contact between a session and a server: a packet from the client itself, a learner's ping that lists
 * active sessions (SESS-18), or its request to revalidate one (SESS-13). Contacts are stored in event order, so any
 * past moment can be reconstructed.
 */

import { peek } from '../../base/parts.ts';
import { keyOf, kindOf } from '../../base/step.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { isSimulatedClient } from '../../ensemble/memory.ts';
import { isServer, findServer } from '../../ensemble/views.ts';
import { linkOf } from '../../kernel/link-index.ts';
import type { EventRecord } from '../../kernel/world.ts';
import { isClientPacket, NO_SESSION } from '../../zookeeper/server/protocol.ts';
import { CLIENT_READER } from '../../zookeeper/server/thread-kinds.ts';
import type { Connection } from '../../zookeeper/server/thread-state.ts';
import { isQuorumPacket, type Touch } from '../../zookeeper/zab/packet.ts';
import { QUORUM_PEER } from '../../zookeeper/zab/thread-kinds.ts';
import { packetReadByEvent } from '../space-time/arrows.ts';
import { packetTitle } from '../stage/messages.ts';
import { countUpToEvent } from './binary-search.ts';

export interface SessionContact {
  readonly event: number;
  readonly at: number;
  /** Node of the server that received the packet. */
  readonly node: number;
  /** Node of the learner that reported the sessions; -1 if the packet came from the client. */
  readonly learner: number;
  /** Each with the timeout that its connection was granted. */
  readonly touches: readonly Touch[];
  /** Title of the client's packet, or the type of the learner's. */
  readonly word: string;
  /** Set for a client's attempt to resume its session, which the server may refuse. */
  readonly isAttempt?: boolean;
}

/** Records the latest event. */
export function recordSessionContacts(hearings: SessionContact[], ensemble: Ensemble): void {
  const { record } = ensemble.world;
  if (!isServer(ensemble, record.node)) return;

  const packet = packetReadByEvent(record);
  if (packet === null) return;

  const { id: event, at, node } = record;

  if (isClientPacket(packet)) {
    const { session: own = NO_SESSION, timeoutMs = 0 } = findReadConnection(ensemble) ?? {};
    const session = packet.type === 'CONNECT' ? packet.session : own;
    if (session !== NO_SESSION && session !== '') {
      const said = { word: packetTitle(packet), isAttempt: packet.type === 'CONNECT' };
      hearings.push({ event, at, node, learner: -1, touches: [{ session, timeoutMs }], ...said });
    }
    return;
  }

  if (!isQuorumPacket(packet)) return;
  // A learner reads the same type of packet, as the leader's reply.
  const isRevalidation = packet.type === 'REVALIDATE' && kindOf(record.thread) !== QUORUM_PEER;
  const touches = packet.type === 'PING' ? packet.touches : isRevalidation ? [packet] : [];
  if (touches.length === 0) return;

  const learner = linkOf(ensemble.world, linkRead(record))?.ends.find((end) => end.node !== node)?.node ?? -1;
  hearings.push({ event, at, node, learner, touches, word: packet.type });
}

/**
 * Returns the session that a server has begun to open in the latest event, and the client that asked for it. That
 * client may never learn of it.
 */
export function findRequestedSession(ensemble: Ensemble): { session: string; node: number } | null {
  const { world } = ensemble;
  const packet = packetReadByEvent(world.record);
  const isForNewSession =
    packet !== null && isClientPacket(packet) && packet.type === 'CONNECT' && packet.session === NO_SESSION;
  if (!isForNewSession) return null;

  const session = findReadConnection(ensemble)?.session ?? NO_SESSION;
  const node = linkOf(world, linkRead(world.record))?.ends[0].node;
  return session !== NO_SESSION && node !== undefined && isSimulatedClient(world, node) ? { session, node } : null;
}

export function isAbout({ touches }: SessionContact, session: string): boolean {
  return touches.some((each) => each.session === session);
}

export type ContactsBySession = Map<string, SessionContact[]>;

export function indexContact(index: ContactsBySession, contact: SessionContact): ContactsBySession {
  for (const { session } of contact.touches) {
    const own = index.get(session) ?? [];
    own.push(contact);
    index.set(session, own);
  }
  return index;
}

/** Returns the contacts since the client's own last one up to event `id`, newest first. */
export function latestContacts(index: ContactsBySession, session: string, id: number): SessionContact[] {
  const own = index.get(session) ?? [];
  const end = countUpToEvent(own, id);
  let first = Math.max(0, end - 1);
  while (first > 0 && own[first]?.learner !== -1) first--;
  return own.slice(first, end).toReversed();
}

/** Returns the server's latest contact with the session up to event `id`; null for none. */
export function lastHeard(
  hearings: readonly SessionContact[],
  id: number,
  node: number,
  session: string,
): SessionContact | null {
  for (let i = countUpToEvent(hearings, id) - 1; i >= 0; i--) {
    const contacts = hearings[i];
    if (contacts !== undefined && contacts.node === node && isAbout(contacts, session)) return contacts;
  }
  return null;
}

/** Returns the connection that the current thread reads; null for none. */
function findReadConnection(ensemble: Ensemble): Readonly<Connection> | null {
  const { world } = ensemble;
  const { node, thread } = world.record;
  const refs = findServer(ensemble, node)?.refs;
  if (refs === undefined || kindOf(thread) !== CLIENT_READER) return null;
  return peek(world.parts, refs.connections).slots[keyOf(thread)] ?? null;
}

function linkRead({ input }: EventRecord): number {
  return input !== null && 'link' in input && typeof input.link === 'number' ? input.link : -1;
}
