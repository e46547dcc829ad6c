/**
 * I-DIG: servers that have applied the same history have the same tree, and its digest is the one that the leader
 * predicted. The digest covers the content and metadata of all znodes, including the owners of ephemeral ones (DIG-02).
 * It does not cover the session table, which I-SESS checks.
 *
 * Checked when a server delivers a commit or a transaction of its synchronization, and reports the digest of its whole
 * tree. That digest must equal the one in the transaction (DIG-04). A server reports none while it replays transactions
 * onto a fuzzy snapshot (DIG-05). Exercised by the first digest.
 */

import type { EventNote } from '../../actions/note.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOrigin } from '../fact.ts';
import { defineInvariant } from '../property.ts';

/** The tree after `zxid` differs from the digest that its leader computed. */
interface Finding {
  readonly property: 'I-DIG';
  readonly kind: 'digest';
  readonly operands: { readonly sid: number; readonly zxid: Zxid };
}

export const digestEqualityInvariant = defineInvariant({
  id: 'I-DIG',
  statement: "servers at the same zxid have the same data tree, and it matches the leader's digest",
  exercisedBy: 'a server applies a transaction',
  memory: null,
  types: ['delivered'],
  onNote: checkNote,
  sentence: (f, w) =>
    `${w.server(f.operands.sid)}'s data tree at zxid ${w.zxid(f.operands.zxid)} doesn't match the leader's digest`,
});

function checkNote({ ghost, counts }: CheckState, note: EventNote, where: NoteOrigin): Finding | null {
  const server = ghost.servers[where.node];
  if (server === undefined || note.type !== 'delivered' || server.digestZxid !== note.zxid) return null;
  if (note.via !== 'commit' && note.via !== 'sync') return null;

  // Data imported from outside the simulation may have no digests.
  counts['I-DIG'] += 1;
  if (note.txn.digest === '' || note.txn.digest === server.digest) return null;
  return { property: 'I-DIG', kind: 'digest', operands: { sid: server.sid, zxid: note.zxid } };
}
