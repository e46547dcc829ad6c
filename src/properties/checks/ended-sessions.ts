/**
 * The part of I-SESS that says an ended session does nothing. No write follows its session's close in the committed
 * history, and no reconnection succeeds if it began after that close committed. A deposed leader and its learners can't
 * know about a later epoch's close.
 */

import type { EventNote } from '../../actions/note.ts';
import { epochOf, type Zxid } from '../../base/zxid.ts';
import { classifyTxn, isSessionWrite } from '../../ensemble/txn-view.ts';
import type { NoteOf, NoteOrigin, Txn } from '../fact.ts';
import { latestBroadcastBy } from '../ghost/broadcast-index.ts';
import { lastCommittedZxid, sidOfNode, type GhostState, type ServerGhost } from '../ghost/ghost.ts';
import type { PropertyMemory } from '../memory.ts';
import { findCreatedEphemeral } from './ephemerals.ts';

export type EndedSessionFinding =
  | {
      readonly property: 'I-SESS';
      readonly kind: 'write-after-close';
      readonly operands: { readonly sid: number; readonly session: string; readonly zxid: Zxid; readonly closed: Zxid };
    }
  | {
      readonly property: 'I-SESS';
      readonly kind: 'revived';
      readonly operands: { readonly sid: number; readonly session: string; readonly closed: Zxid };
    };

/** The clients, by node, whose latest attempt to connect began too late to resume their session. */
export type LateClients = Set<number>;

export const lateClientsMemory: PropertyMemory<LateClients> = {
  make: () => new Set(),
  copy: (late) => new Set(late),
  key: (late) => [...late].sort((a, b) => a - b),
  learning: { types: ['client-dials', 'client-session'], learn },
};

export function checkEndedSessions(
  ghost: GhostState,
  note: EventNote,
  { node }: NoteOrigin,
  late: LateClients,
): EndedSessionFinding | null {
  if (note.type === 'client-state') return late.has(node) ? checkReconnection(ghost, note) : null;

  const server = ghost.servers[node];
  if (server === undefined) return null;

  // A new leader commits its whole history (SYNC-57).
  if (note.type === 'established') return checkCommits(ghost, server, server.line.tail);

  const proposal = note.type === 'committed' ? latestBroadcastBy(ghost.book, note.zxid, node) : null;
  if (proposal === null || findClose(ghost, proposal.txn.session) === null) return null;

  // I-EPH reports this very commit if it creates an ephemeral znode.
  return findCreatedEphemeral(proposal.txn) === null ? checkCommits(ghost, server, [proposal.txn]) : null;
}

function checkCommits(ghost: GhostState, { sid }: ServerGhost, txns: readonly Txn[]): EndedSessionFinding | null {
  const closes = txns.filter((txn) => classifyTxn(txn) === 'closes-session');
  for (const txn of txns) {
    const { session, zxid } = txn;
    if (zxid <= lastCommittedZxid(ghost) || !isSessionWrite(txn)) continue;

    const closed = findClose(ghost, session) ?? closes.find((close) => close.session === session)?.zxid;
    if (closed !== undefined && closed < zxid) {
      return { property: 'I-SESS', kind: 'write-after-close', operands: { sid, session, zxid, closed } };
    }
  }
  return null;
}

function checkReconnection(
  ghost: GhostState,
  { state, session, server }: NoteOf<'client-state'>,
): EndedSessionFinding | null {
  const closed = findClose(ghost, session);
  if (state !== 'CONNECTED' || server === null || closed === null) return null;
  return { property: 'I-SESS', kind: 'revived', operands: { sid: sidOfNode(ghost, server), session, closed } };
}

function learn(late: LateClients, ghost: GhostState, note: EventNote, { node }: NoteOrigin): void {
  if (note.type === 'client-session' && note.how === 'created') late.delete(node);
  if (note.type !== 'client-dials') return;

  if (isTooLate(ghost, node, note.server)) late.add(node);
  else late.delete(node);
}

/** Whether the client's session is closed, and the server's leader must know that. */
function isTooLate(ghost: GhostState, clientNode: number, serverNode: number): boolean {
  const client = ghost.clients[clientNode];
  const server = ghost.servers[serverNode];
  if (client === undefined || server === undefined) return false;

  const closed = findClose(ghost, client.session);
  const isStandalone = server.ledEpoch === 0;
  return closed !== null && (isStandalone || server.currentEpoch >= epochOf(closed));
}

/** Returns the zxid of the session's committed close, or null. */
function findClose({ sessions }: GhostState, session: string): Zxid | null {
  const known = sessions.get(session);
  return known === undefined || known.closed === Infinity ? null : known.closedZxid;
}
