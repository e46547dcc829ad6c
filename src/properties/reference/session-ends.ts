/**
 * Who has asked for the end of each session: its client, or a server that expired it. Nothing else may end one. The
 * checks of an expiry run only when a server reports it, so a close that nobody reports would pass them all.
 */

import type { EventNote } from '../../actions/note.ts';
import { epochOf } from '../../base/zxid.ts';
import { classifyTxn } from '../../ensemble/txn-view.ts';
import { hasRealServer } from '../causes/recent-faults.ts';
import type { NoteOrigin, Txn } from '../fact.ts';
import type { GhostState, ServerGhost } from '../ghost/ghost.ts';

interface Expiry {
  readonly node: number;
  readonly epoch: number;
}

export interface SessionEnds {
  /** Clients whose handle has been asked to close, by node. It may not have its session yet. */
  readonly closingClients: Set<number>;
  readonly closedByClient: Set<string>;
  /** By session. The lists are replaced, never changed. */
  readonly expiries: Map<string, readonly Expiry[]>;
}

export function makeSessionEnds(): SessionEnds {
  return { closingClients: new Set(), closedByClient: new Set(), expiries: new Map() };
}

export function copySessionEnds({ closingClients, closedByClient, expiries }: SessionEnds): SessionEnds {
  return {
    closingClients: new Set(closingClients),
    closedByClient: new Set(closedByClient),
    expiries: new Map(expiries),
  };
}

export function updateSessionEnds(ends: SessionEnds, ghost: GhostState, note: EventNote, { node }: NoteOrigin): void {
  switch (note.type) {
    case 'client-invoked':
      if (note.operation.op !== 'closeSession') return;
      ends.closingClients.add(node);
      ends.closedByClient.add(ghost.clients[node]?.session ?? '');
      return;
    case 'client-session':
      if (ends.closingClients.has(node)) ends.closedByClient.add(note.session);
      return;
    case 'client-state':
      if (note.why === 'opened') ends.closingClients.delete(node);
      return;
    case 'session-expired':
      return recordExpiry(ends, note.session, ghost.servers[node], note.isLate);
    case 'local-session':
      return note.what === 'expired' ? recordExpiry(ends, note.session, ghost.servers[node]) : undefined;
    default:
  }
}

function recordExpiry(
  { expiries }: SessionEnds,
  session: string,
  server: ServerGhost | undefined,
  isLate = false,
): void {
  if (server === undefined) return;

  // A stopped tracker's expiry justifies no close, even if its server leads again.
  const epoch = isLate ? -1 : server.acceptedEpoch;
  expiries.set(session, [...(expiries.get(session) ?? []), { node: server.node, epoch }]);
}

/** Whether the session's client may have closed it, or a server may have expired it. */
export function maySessionBeEnding(
  { closedByClient, expiries }: SessionEnds,
  ghost: GhostState,
  session: string,
): boolean {
  return closedByClient.has(session) || expiries.has(session) || hasUnseenProcesses(ghost);
}

/**
 * Whether the leader's proposal ends a session that its client hasn't closed, and that this leader hasn't expired in
 * its present term.
 */
export function isUnaskedClose(
  { closedByClient, expiries }: SessionEnds,
  ghost: GhostState,
  leader: ServerGhost,
  txn: Txn,
): boolean {
  if (classifyTxn(txn) !== 'closes-session' || closedByClient.has(txn.session) || hasUnseenProcesses(ghost)) {
    return false;
  }

  // A standalone server continues the zxids on its disk, whatever their epoch.
  const term = leader.ledEpoch === 0 ? -Infinity : epochOf(txn.zxid);
  return !(expiries.get(txn.session) ?? []).some(({ node, epoch }) => node === leader.node && epoch >= term);
}

/** A real client doesn't report its close, and a real server doesn't report its expiries. */
function hasUnseenProcesses({ hasOutside, reader }: GhostState): boolean {
  return hasOutside || (reader !== null && hasRealServer(reader.spec));
}
