/**
 * I-SESS: the session table of every server matches the history, a session has one owner, and an ended one does nothing
 * (ended-sessions.ts).
 *
 * When a server starts to serve clients, its table must contain exactly the sessions that its history has opened and
 * not closed (SESS-08). I-UNC and I-AGR check trees with uncommitted transactions. At each commit, no session id may be
 * opened twice. At each expiry, the server must be the leader (SESS-14). The session tracker of a leader that has just
 * stepped down may finish its current expiry bucket, because its close requests are no longer processed.
 *
 * At each reply to a write, the write must have come through the server to which the client was connected when the
 * write was broadcast. A write that was broadcast before the client moved may be answered on the old connection
 * (SESS-38). A closeSession may come from any server (SESS-23), and a new leader accepts the first server that reports
 * the session (SESS-32). Exercised by the creation of a session.
 */

import type { EventNote } from '../../actions/note.ts';
import { unreachable } from '../../base/assert.ts';
import { epochOf, type Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { classifyTxn, isSessionWrite } from '../../ensemble/txn-view.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOf, NoteOrigin } from '../fact.ts';
import { isCommitted, absorbCommittedTail } from '../ghost/applied-history.ts';
import { firstBroadcastAt, latestBroadcastBy } from '../ghost/broadcast-index.ts';
import { sidOfNode, type GhostState, type ServerGhost } from '../ghost/ghost.ts';
import { defineInvariant } from '../property.ts';
import { checkEndedSessions, lateClientsMemory, type EndedSessionFinding, type LateClients } from './ended-sessions.ts';

type Finding =
  | EndedSessionFinding
  /** The session is in the history but not in this server's table, or vice versa. */
  | {
      readonly property: 'I-SESS';
      readonly kind: 'missing' | 'unknown';
      readonly operands: { readonly sid: number; readonly session: string };
    }
  | {
      readonly property: 'I-SESS';
      readonly kind: 'reused';
      readonly operands: { readonly session: string; readonly zxid: Zxid; readonly opened: Zxid };
    }
  /** A server other than the leader expired the session. */
  | {
      readonly property: 'I-SESS';
      readonly kind: 'expired-elsewhere';
      readonly operands: { readonly sid: number; readonly session: string };
    }
  /** A write through `sid` took effect after the session had moved to `owner`. */
  | {
      readonly property: 'I-SESS';
      readonly kind: 'stale-owner';
      readonly operands: {
        readonly sid: number;
        readonly session: string;
        readonly owner: number;
        readonly zxid: Zxid;
      };
    };

export const sessionAgreementInvariant = defineInvariant({
  id: 'I-SESS',
  statement: 'all servers agree on the open sessions, each session has one owner, and an ended session does nothing',
  exercisedBy: 'a session is created',
  memory: lateClientsMemory,
  types: ['serving', 'committed', 'session-expired', 'replied', 'established', 'client-state'],
  onNote: checkNote,
  sentence,
});

function checkNote(check: CheckState, note: EventNote, where: NoteOrigin, late: LateClients): Finding | null {
  return checkServerNote(check, note, where) ?? checkEndedSessions(check.ghost, note, where, late);
}

function checkServerNote(check: CheckState, note: EventNote, where: NoteOrigin): Finding | null {
  const server = check.ghost.servers[where.node];
  if (server === undefined) return null;
  switch (note.type) {
    case 'serving':
      return note.serving ? checkTable(check.ghost, server) : null;
    case 'committed':
      return checkCommit(check, server, note.zxid);
    case 'session-expired':
      return server.state === 'LEADING' || (note.isLate === true && server.ledEpoch !== -1)
        ? null
        : { property: 'I-SESS', kind: 'expired-elsewhere', operands: { sid: server.sid, session: note.session } };
    case 'replied':
      return checkOwner(check.ghost, server, note);
    default:
      return null;
  }
}

function checkTable(ghost: GhostState, { sid, node, line }: ServerGhost): Finding | null {
  if (ghost.reader === null) return null;
  absorbCommittedTail(line, ghost.committed);
  if (line.tail.length > 0) return null;

  const table = new Set(ghost.reader.sessions(node));
  // A fuzzy snapshot may already show a committed change that an observer hadn't logged yet, and gets only after it has
  // begun to serve.
  const isFuzzy = ghost.reader.treeDigest(node) === null;
  for (const [session, { opened, closed }] of ghost.sessions) {
    const isOpen = opened < line.agree && closed >= line.agree;
    const isListed = table.delete(session);
    const mayBeAhead = isFuzzy && (isOpen ? closed !== Infinity : opened >= line.agree && opened !== Infinity);
    if (isOpen !== isListed && !mayBeAhead) {
      return { property: 'I-SESS', kind: isOpen ? 'missing' : 'unknown', operands: { sid, session } };
    }
  }

  for (const session of table) return { property: 'I-SESS', kind: 'unknown', operands: { sid, session } };
  return null;
}

function checkCommit({ ghost, counts }: CheckState, { node }: ServerGhost, zxid: number): Finding | null {
  const txn = latestBroadcastBy(ghost.book, zxid, node)?.txn;
  if (txn === undefined || classifyTxn(txn) !== 'opens-session') return null;

  counts['I-SESS'] += 1;
  const { session } = txn;
  const opened = ghost.sessions.get(session)?.openedZxid ?? -1;
  if (opened === -1 || isCommitted(ghost.committed, txn)) return null;
  return { property: 'I-SESS', kind: 'reused', operands: { session, zxid, opened } };
}

function checkOwner(ghost: GhostState, { sid, node }: ServerGhost, note: NoteOf<'replied'>): Finding | null {
  const { session, txnZxid, error, operation } = note;
  if (txnZxid === -1 || error !== 'OK' || operation.op === 'closeSession') return null;

  const known = ghost.sessions.get(session);
  if (known === undefined || known.owner === -1 || known.owner === node || known.ownerEpoch !== epochOf(txnZxid)) {
    return null;
  }

  const entry = firstBroadcastAt(ghost.book, txnZxid);
  if (entry === null || entry.event <= known.ownerEvent || !isSessionWrite(entry.txn)) return null;

  // PrepRequestProcessor checks the owner when it stamps the transaction, and the client may move before it proposes.
  if (1000 * entry.txn.timeMs < (ghost.clients[known.client]?.connectedAt ?? -Infinity)) return null;
  return {
    property: 'I-SESS',
    kind: 'stale-owner',
    operands: { sid, session, owner: sidOfNode(ghost, known.owner), zxid: txnZxid },
  };
}

function sentence(f: Finding, w: NameLookup): string {
  const session = w.session(f.operands.session);
  switch (f.kind) {
    case 'missing':
      return `${w.server(f.operands.sid)} has no record of open session ${session}`;
    case 'unknown':
      return `${w.server(f.operands.sid)} is tracking session ${session}, which isn't open`;
    case 'reused':
      return `session ${session} was opened at zxid ${w.zxid(f.operands.opened)} and again at zxid ${w.zxid(f.operands.zxid)}`;
    case 'expired-elsewhere':
      return `${w.server(f.operands.sid)} expired session ${session} even though it isn't the leader`;
    case 'stale-owner':
      return `${w.server(f.operands.sid)} accepted a write (${w.zxid(f.operands.zxid)}) from session ${session} after the session had moved to ${w.server(f.operands.owner)}`;
    case 'write-after-close':
      return `${w.server(f.operands.sid)} committed a write (${w.zxid(f.operands.zxid)}) from session ${session}, which had ended at zxid ${w.zxid(f.operands.closed)}`;
    case 'revived':
      return `${w.server(f.operands.sid)} resumed session ${session}, which had ended at zxid ${w.zxid(f.operands.closed)}`;
    default:
      return unreachable(f);
  }
}
