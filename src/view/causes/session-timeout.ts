/** The one account of a session's timeout. The narration, the cards, Inspect, and Why? all read it. */

import type { EventNote } from '../../actions/note.ts';
import { sessionRecordOf } from '../../actions/script-memory.ts';
import { findSession } from '../../actions/session-record.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { SESSION_EXPIRY_TEXT } from '../../text/session-expiry.ts';
import { entriesUpTo } from '../record/binary-search.ts';
import { lastHeard, type SessionContact } from '../record/session-contacts.ts';
import { negotiatedTimeoutMs } from '../stage/real-client.ts';
import type { CausalStep, CauseEvidence, EvidenceEntry } from './evidence.ts';

/** The start of a leader's epoch, or of a standalone server, whose epoch is 0. */
export interface Takeover extends Omit<EvidenceEntry, 'notes'> {
  readonly epoch: number;
}

export interface SessionTimeout {
  /** The timeout in force; null if it's unknown. */
  readonly timeoutMs: number | null;
  /**
   * At most one of these is set: the one that last started the timeout. Otherwise it has run since the session was
   * created.
   */
  readonly contact: SessionContact | null;
  readonly takeover: Takeover | null;
  /** The event in which the client gave the session up by its own clock; null if it hadn't. */
  readonly givenUp: number | null;
}

/**
 * Returns a session's timeout as `tracker` saw it at an event. By default, that's the latest leader. Each contact
 * brings the timeout of its own connection, but a new leader starts over with the one that the session was created with
 * (SESS-32).
 */
export function findSessionTimeout(
  ensemble: Ensemble,
  { entries, hearings }: CauseEvidence,
  session: string,
  event = ensemble.world.events,
  tracker?: number,
): SessionTimeout {
  const past = entriesUpTo(entries, event);
  const latest = findTakeover(past, tracker);
  const heard = lastHeard(hearings, event, tracker ?? latest?.node ?? -1, session);
  const contact = heard !== null && heard.event > (latest?.event ?? 0) ? heard : null;

  const opened = past.find(({ notes }) => notes.some((note) => findGrantedTimeout(note, session) !== null));
  const isInherited = opened !== undefined && latest !== null && opened.event < latest.event;
  const [firstMs = null] = opened?.notes.flatMap((note) => findGrantedTimeout(note, session) ?? []) ?? [];
  const touch = contact?.touches.find((each) => each.session === session && each.timeoutMs > 0);

  const { givenUp = null } = findSession(sessionRecordOf(ensemble.world), session) ?? {};
  return {
    timeoutMs: touch?.timeoutMs ?? negotiatedTimeoutMs(ensemble, session) ?? firstMs,
    contact,
    takeover: contact === null && isInherited ? latest : null,
    givenUp: givenUp?.by === 'client' && givenUp.event <= event ? givenUp.event : null,
  };
}

/** Returns the timeout with which this note tells a client that it has the session; null for any other note. */
export function findGrantedTimeout(note: EventNote, session: string): number | null {
  if (note.type === 'client-session') return note.session === session ? note.timeoutMs : null;
  return note.type === 'outside-heard' && note.packet.type === 'CONNECTED' && note.packet.session === session
    ? note.packet.timeoutMs
    : null;
}

export function takeoverStep({ event, at, node, epoch }: Takeover, names: NameLookup): CausalStep {
  return { event, at, subject: names.node(node), text: SESSION_EXPIRY_TEXT.restartsTimeouts(epoch), isDecisive: true };
}

function findTakeover(entries: readonly EvidenceEntry[], server: number | undefined): Takeover | null {
  for (const { event, at, node, notes } of entries.toReversed()) {
    const established = notes.find((note) => note.type === 'established');
    if (established !== undefined && node === (server ?? node)) return { event, at, node, epoch: established.epoch };
  }
  return null;
}
