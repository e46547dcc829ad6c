/**
 * I-EPH: every server that has applied the close of a session has deleted the session's ephemeral znodes, and no other
 * znodes. No ephemeral znode is created for a closed session.
 *
 * The deletions are checked when a server applies a closeSession. The session's znodes are taken from the committed
 * history, not from the list in the transaction. When a server starts to serve clients, its ephemeral znodes are also
 * searched for those of closed sessions. Creations are checked at each commit, in the order of the committed history.
 * Exercised by a close that deletes a znode, and by a commit that creates an ephemeral znode.
 */

import type { EventNote } from '../../actions/note.ts';
import { unreachable } from '../../base/assert.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { classifyTxn, forEachZnodeChange, type ZnodeChange } from '../../ensemble/txn-view.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOf, NoteOrigin, Txn } from '../fact.ts';
import { isCommitted, absorbCommittedTail } from '../ghost/applied-history.ts';
import { firstBroadcastAt, latestBroadcastBy } from '../ghost/broadcast-index.ts';
import { committedTree, type GhostState, type ServerGhost } from '../ghost/ghost.ts';
import { ephemeralsDeletedAt } from '../ghost/tree-ghost.ts';
import { defineInvariant } from '../property.ts';

type Finding =
  | {
      readonly property: 'I-EPH';
      readonly kind: 'survives';
      /**
       * `isOnlyIndexed`: the session's znode is gone from the tree, but not from the index of ephemeral znodes
       * (DataTree.ephemerals).
       */
      readonly operands: {
        readonly sid: number;
        readonly session: string;
        readonly path: string;
        readonly isOnlyIndexed?: true;
      };
    }
  /** A server deleted `path` with the session, although the znode belonged to another one. */
  | {
      readonly property: 'I-EPH';
      readonly kind: 'taken-along';
      readonly operands: { readonly sid: number; readonly session: string; readonly path: string; readonly zxid: Zxid };
    }
  | {
      readonly property: 'I-EPH';
      readonly kind: 'created-after-close';
      readonly operands: {
        readonly session: string;
        readonly path: string;
        readonly zxid: Zxid;
        readonly closed: Zxid;
      };
    };

export const ephemeralsInvariant = defineInvariant({
  id: 'I-EPH',
  statement: "every server deletes a session's ephemeral znodes when the session ends",
  exercisedBy: 'an ephemeral znode is created',
  memory: null,
  types: ['session-closed', 'serving', 'committed'],
  onNote: checkNote,
  sentence,
});

function checkNote(check: CheckState, note: EventNote, where: NoteOrigin): Finding | null {
  const server = check.ghost.servers[where.node];
  if (server === undefined) return null;
  if (note.type === 'committed') return checkCommit(check, server, note.zxid);
  if (note.type === 'session-closed') return checkClose(check, server, note);
  return note.type === 'serving' && note.serving ? checkServingStart(check.ghost, server) : null;
}

function checkClose(
  { ghost, counts }: CheckState,
  server: ServerGhost,
  note: NoteOf<'session-closed'>,
): Finding | null {
  const { session, zxid, deleted } = note;
  if (deleted.length > 0) counts['I-EPH'] += 1;
  const { sid, node } = server;
  const txn = firstBroadcastAt(ghost.book, zxid)?.txn;

  // A deposed leader may apply uncommitted transactions from its log. The committed history does not tell who owned
  // their znodes.
  if (txn !== undefined && isCommitted(ghost.committed, txn)) {
    const own = ephemeralsDeletedAt(committedTree(ghost), zxid);
    const other = deleted.find((path) => !own.includes(path));
    if (other !== undefined) {
      return { property: 'I-EPH', kind: 'taken-along', operands: { sid, session, path: other, zxid } };
    }

    const left = own.find((path) => ghost.reader?.ownerOf(node, path) === session);
    if (left !== undefined) return { property: 'I-EPH', kind: 'survives', operands: { sid, session, path: left } };
  }

  return findSurvivingEphemeral(ghost, server, session);
}

function findSurvivingEphemeral({ reader }: GhostState, { sid, node }: ServerGhost, session: string): Finding | null {
  const path = reader?.ephemeralsOf(node, session)[0];
  if (path === undefined) return null;

  const isOnlyIndexed = reader?.ownerOf(node, path) !== session;
  return {
    property: 'I-EPH',
    kind: 'survives',
    operands: { sid, session, path, ...(isOnlyIndexed && { isOnlyIndexed }) },
  };
}

function checkServingStart(ghost: GhostState, server: ServerGhost): Finding | null {
  if (ghost.reader === null) return null;
  absorbCommittedTail(server.line, ghost.committed);
  for (const session of ghost.reader.ephemeralOwners(server.node)) {
    const closed = ghost.sessions.get(session)?.closed ?? Infinity;
    if (closed < server.line.agree) return findSurvivingEphemeral(ghost, server, session);
  }
  return null;
}

function checkCommit({ ghost, counts }: CheckState, { node }: ServerGhost, zxid: number): Finding | null {
  const txn = latestBroadcastBy(ghost.book, zxid, node)?.txn;
  if (txn === undefined || classifyTxn(txn) !== 'changes-nodes') return null;

  const path = findCreatedEphemeral(txn);
  if (path === null) return null;

  counts['I-EPH'] += 1;
  const { session } = txn;
  const known = ghost.sessions.get(session);
  if (known === undefined || known.closed === Infinity || isCommitted(ghost.committed, txn)) return null;
  return {
    property: 'I-EPH',
    kind: 'created-after-close',
    operands: { session, path, zxid, closed: known.closedZxid },
  };
}

/** Returns the path of the first ephemeral znode that the transaction creates, or null. */
export function findCreatedEphemeral(txn: Txn): string | null {
  const first: FirstEphemeral = { path: '' };
  forEachZnodeChange(txn, first, rememberEphemeral);
  return first.path === '' ? null : first.path;
}

interface FirstEphemeral {
  path: string;
}

function rememberEphemeral(first: FirstEphemeral, change: ZnodeChange, path: string): void {
  if (change === 'create-ephemeral' && first.path === '') first.path = path;
}

function sentence(f: Finding, w: NameLookup): string {
  const session = w.session(f.operands.session);
  const { path } = f.operands;
  switch (f.kind) {
    case 'survives':
      if (f.operands.isOnlyIndexed === true) {
        return `${w.server(f.operands.sid)}'s index of ephemeral znodes still lists ${path} even though its session, ${session}, has ended`;
      }
      return `${path} still exists on ${w.server(f.operands.sid)} even though its session, ${session}, has ended`;
    case 'taken-along':
      return `${w.server(f.operands.sid)} deleted ${path} when session ${session} closed (${w.zxid(f.operands.zxid)}), but that session didn't own it`;
    case 'created-after-close':
      return `session ${session} created ${path} at zxid ${w.zxid(f.operands.zxid)} after being closed at zxid ${w.zxid(f.operands.closed)}`;
    default:
      return unreachable(f);
  }
}
