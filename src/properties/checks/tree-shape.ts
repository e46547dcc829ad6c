/**
 * I-TREE: the tree is consistent. Every znode has a parent that lists it, and every listed name is a znode. No znode
 * with children is deleted. A sequential create never finds its name taken, unless a client has created a znode with a
 * future number (TREE-28).
 *
 * Checked when a server delivers a transaction that creates or deletes znodes. This covers the committed history and,
 * once the server's tree is complete (DIG-05), these znodes in that tree. A tree that was loaded or received is checked
 * as a whole. Exercised by the creation of a znode.
 */

import type { EventNote } from '../../actions/note.ts';
import { unreachable } from '../../base/assert.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import type { ZnodeChange } from '../../ensemble/txn-view.ts';
import type { Operation } from '../../zookeeper/server/protocol.ts';
import type { CheckState } from '../check-state.ts';
import type { TreeInconsistency, NoteOf, WorldReader, NoteOrigin } from '../fact.ts';
import { committedTree, type GhostState, type ServerGhost } from '../ghost/ghost.ts';
import { forEachCommittedChange, maySequentialNameBeTaken } from '../ghost/tree-ghost.ts';
import { defineInvariant } from '../property.ts';

type Finding =
  | {
      readonly property: 'I-TREE';
      readonly kind: TreeInconsistency;
      readonly operands: { readonly sid: number; readonly path: string };
    }
  /** The history deletes `path`, which has children. */
  | {
      readonly property: 'I-TREE';
      readonly kind: 'orphaned';
      readonly operands: { readonly path: string; readonly zxid: Zxid };
    }
  /** A sequential create of `path` was refused because a znode already had the name. */
  | {
      readonly property: 'I-TREE';
      readonly kind: 'number-taken';
      readonly operands: { readonly sid: number; readonly path: string; readonly zxid: Zxid };
    };

export const treeShapeInvariant = defineInvariant({
  id: 'I-TREE',
  statement: 'every znode is listed by its parent, and sequence numbers are never reused',
  exercisedBy: 'a znode is created',
  memory: null,
  types: ['delivered', 'recovered', 'snapshot-installed', 'replied'],
  onNote: checkNote,
  sentence,
});

function checkNote(check: CheckState, note: EventNote, where: NoteOrigin): Finding | null {
  const server = check.ghost.servers[where.node];
  if (server === undefined) return null;
  if (note.type === 'delivered') return note.via === 'recovery' ? null : checkDelivery(check, server, note);
  if (note.type === 'replied') return note.error === 'NODEEXISTS' ? checkName(check, server, note) : null;

  server.isUnread = true;
  return checkLoaded(check.ghost, server);
}

function checkDelivery(check: CheckState, server: ServerGhost, { txn, zxid }: NoteOf<'delivered'>): Finding | null {
  const { ghost } = check;
  if (txn.body.type === 'setData') return checkLoaded(ghost, server); // the most common txn; it never changes the shape

  const tree = committedTree(ghost);
  if (tree.orphaned !== null) return { property: 'I-TREE', kind: 'orphaned', operands: tree.orphaned };

  const places: PlacementCheck = { reader: ghost.reader, server, made: 0, found: null };
  if (server.digestZxid === zxid) forEachCommittedChange(tree, txn, places, checkZnodePlacement);
  check.counts['I-TREE'] += places.made;
  return places.found ?? checkLoaded(ghost, server);
}

interface PlacementCheck {
  readonly reader: WorldReader | null;
  readonly server: ServerGhost;
  made: number;
  found: Finding | null;
}

function checkZnodePlacement(places: PlacementCheck, change: ZnodeChange, path: string): void {
  if (change === 'setData') return;
  if (change !== 'delete') places.made += 1;
  places.found ??= misplaced(places.reader, places.server, path);
}

function misplaced(reader: WorldReader | null, { sid, node }: ServerGhost, path: string): Finding | null {
  const kind = reader?.misplaced(node, path) ?? null;
  return kind === null ? null : { property: 'I-TREE', kind, operands: { sid, path } };
}

/** Checks a whole tree that was loaded or received, as soon as it is no longer fuzzy. */
function checkLoaded({ reader }: GhostState, server: ServerGhost): Finding | null {
  if (!server.isUnread || reader === null || reader.treeDigest(server.node) === null) return null;
  server.isUnread = false;
  const path = reader.firstMisplaced(server.node);
  return path === null ? null : misplaced(reader, server, path);
}

function checkName(
  { ghost }: CheckState,
  { sid }: ServerGhost,
  { operation, txnZxid: zxid }: NoteOf<'replied'>,
): Finding | null {
  if (!isSequential(operation) || maySequentialNameBeTaken(committedTree(ghost), operation.path)) return null;
  return { property: 'I-TREE', kind: 'number-taken', operands: { sid, path: operation.path, zxid } };
}

function isSequential(
  operation: Operation,
): operation is Extract<Operation, { readonly mode: unknown; readonly path: string }> {
  return 'acl' in operation && 'mode' in operation && operation.mode.includes('SEQUENTIAL');
}

function sentence(f: Finding, w: NameLookup): string {
  const { path } = f.operands;
  switch (f.kind) {
    case 'no-parent':
      return `${w.server(f.operands.sid)} has ${path} but not its parent`;
    case 'unlisted':
      return `${w.server(f.operands.sid)} has ${path}, but its parent doesn't list it as a child`;
    case 'no-node':
      return `${w.server(f.operands.sid)} lists ${path} as a child, but that znode doesn't exist`;
    case 'orphaned':
      return `${path} was deleted at zxid ${w.zxid(f.operands.zxid)} while it still had children`;
    case 'number-taken':
      return `${w.server(f.operands.sid)} rejected a sequential create of ${path} (${w.zxid(f.operands.zxid)}) because the sequence number was already in use`;
    default:
      return unreachable(f);
  }
}
