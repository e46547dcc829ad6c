/**
 * I-UNC: clients see only committed transactions. A reply or watch event reveals the tree that it comes from. Every
 * transaction in that tree must therefore be committed at that moment: by a leader's decision, or as part of an
 * established leader's history (SYNC-57). A tree that a server has only loaded from its disk is invisible until the
 * server serves clients.
 *
 * Checked when a server queues a reply or an event. Pings are exempt, because they reveal nothing about the tree. When
 * a write is answered, its own transaction is already in the tree. Exercised by the first reply or event.
 */

import type { EventNote } from '../../actions/note.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOrigin } from '../fact.ts';
import { findExposedTxns, showsTree } from '../ghost/exposed-txns.ts';
import type { ServerGhost } from '../ghost/ghost.ts';
import { defineInvariant } from '../property.ts';

/** A server sent a reply or a watch event while its tree contained `uncommitted`. */
interface Finding {
  readonly property: 'I-UNC';
  readonly kind: 'replied' | 'fired';
  readonly operands: { readonly sid: number; readonly session: string; readonly uncommitted: Zxid };
}

export const noUncommittedReadsInvariant = defineInvariant({
  id: 'I-UNC',
  statement: 'clients see only committed data',
  exercisedBy: 'a client receives a reply',
  memory: null,
  types: ['replied', 'watch-fired'],
  onNote: checkNote,
  sentence,
});

function checkNote(check: CheckState, note: EventNote, where: NoteOrigin): Finding | null {
  const server = check.ghost.servers[where.node];
  if (server === undefined) return null;
  if (note.type === 'watch-fired') return checkExposedHistory(check, server, 'fired', note.session);
  if (note.type !== 'replied' || !showsTree(check.ghost, server, note)) return null;
  return checkExposedHistory(check, server, 'replied', note.session);
}

function checkExposedHistory(
  { ghost, counts }: CheckState,
  server: ServerGhost,
  kind: 'replied' | 'fired',
  session: string,
): Finding | null {
  counts['I-UNC'] += 1;
  const [first] = findExposedTxns(ghost, server);
  return first === undefined
    ? null
    : { property: 'I-UNC', kind, operands: { sid: server.sid, session, uncommitted: first.zxid } };
}

function sentence({ kind, operands: { sid, session, uncommitted } }: Finding, w: NameLookup): string {
  const verb = kind === 'replied' ? 'answered' : 'sent a watch event to';
  return `${w.server(sid)} ${verb} session ${w.session(session)} using data that includes uncommitted transaction ${w.zxid(uncommitted)}`;
}
