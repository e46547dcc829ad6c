/** Updates the checker's shared history (the ghost state) from what a client reports. */

import type { EventNote } from '../../actions/note.ts';
import type { NoteOf, NoteOrigin } from '../fact.ts';
import { isCommitted } from './applied-history.ts';
import type { ClientGhost, GhostState } from './ghost.ts';
import { getOrCreateSessionGhost } from './ghost.ts';

export function updateGhostFromClient(ghost: GhostState, note: EventNote, where: NoteOrigin): void {
  const client = ghost.clients[where.node];
  if (client === undefined) return;
  switch (note.type) {
    case 'client-invoked':
      client.calls.set(note.call, where.at);
      return;
    case 'client-returned':
      return onReturned(ghost, client, note);
    case 'client-session':
      if (client.session !== note.session) {
        client.session = note.session;
        client.lastXid = 0;
      }
      getOrCreateSessionGhost(ghost, note.session).client = client.node;
      return;
    case 'client-state':
      return onState(ghost, client, note, where);
    case 'node-down':
      client.calls.clear();
      client.server = -1;
      break;
    default:
  }
}

function onReturned(
  ghost: GhostState,
  client: ClientGhost,
  { call, xid, zxid, session }: NoteOf<'client-returned'>,
): void {
  client.calls.delete(call);
  if (zxid === -1 || session !== client.session) return;

  client.lastXid = Math.max(client.lastXid, xid);
  if (ghost.uncommittedReplies.length === 0) return;

  for (const reply of ghost.uncommittedReplies) {
    if (reply.session === session && reply.xid === xid) {
      ghost.seen = [...ghost.seen, ...reply.txns.filter((txn) => !isCommitted(ghost.committed, txn))];
    }
  }

  ghost.uncommittedReplies = ghost.uncommittedReplies.filter((reply) => reply.session !== session || reply.xid > xid);
}

function onState(
  ghost: GhostState,
  client: ClientGhost,
  { state, session, server }: NoteOf<'client-state'>,
  where: NoteOrigin,
): void {
  client.server = state === 'CONNECTED' && server !== null ? server : -1;
  if (state !== 'CONNECTED' || server === null) return;

  client.connectedAt = where.at;
  const known = getOrCreateSessionGhost(ghost, session);
  known.owner = server;
  known.ownerEvent = where.event;
  known.ownerEpoch = hasDeposedLeader(ghost, server) ? -1 : ghost.maxEstablished;
}

/** Such a server revalidates a session with its old leader, so the newest one never hears of the move. */
function hasDeposedLeader({ servers, maxEstablished }: GhostState, node: number): boolean {
  const epoch = servers[node]?.currentEpoch ?? -1;
  return epoch > 0 && epoch < maxEstablished;
}
