/**
 * I-LOG: the zxids in a server's log increase, without a gap within an epoch. Where a new epoch begins, no transaction
 * is missing or extra between the end of its initial history and its first transaction. Transactions that a complete
 * snapshot covers may be missing from the log (SYNC-51) or wrong (SYNC-54), because recovery starts after them.
 *
 * Checked at each append against the previous record. Recovery and truncation report where a log really ends, so
 * records lost in a power loss do not count. Exercised by a server's second append.
 */

import type { EventNote } from '../../actions/note.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOrigin } from '../fact.ts';
import { checkLogSuccession, precedingZxid } from '../ghost/predecessor.ts';
import { defineInvariant } from '../property.ts';

/**
 * hole: `expected` is missing before `zxid`, in the log and in snapshots.
 * extra: the log contains `last` between `expected` and `zxid`, where it does not belong.
 */
interface Finding {
  readonly property: 'I-LOG';
  readonly kind: 'not-increasing' | 'hole' | 'extra';
  readonly operands: { readonly sid: number; readonly zxid: Zxid; readonly last: Zxid; readonly expected: Zxid };
}

export const logContinuityInvariant = defineInvariant({
  id: 'I-LOG',
  statement: 'the zxids in a log increase, with no gaps or stray records',
  exercisedBy: 'a server logs a second transaction',
  memory: null,
  types: ['logged'],
  onNote: checkNote,
  sentence,
});

function checkNote({ ghost, counts }: CheckState, note: EventNote, where: NoteOrigin): Finding | null {
  const server = ghost.servers[where.node];
  if (server === undefined || note.type !== 'logged') return null;

  const { sid, lastLogged: last, snapshot } = server;
  const { zxid } = note;
  if (last > 0) counts['I-LOG'] += 1;
  if (zxid === last + 1) return null;

  const kind = zxid <= last ? 'not-increasing' : checkLogSuccession(ghost, zxid, last, snapshot);
  return kind === 'ok'
    ? null
    : { property: 'I-LOG', kind, operands: { sid, zxid, last, expected: precedingZxid(ghost, zxid) } };
}

function sentence({ kind, operands: { sid, zxid, last, expected } }: Finding, w: NameLookup): string {
  if (kind === 'not-increasing') return `${w.server(sid)} logged ${w.zxid(zxid)} after ${w.zxid(last)}`;
  if (kind === 'hole') return `${w.server(sid)} logged ${w.zxid(zxid)} but skipped ${w.zxid(expected)}`;
  return `${w.server(sid)}'s log has a stray transaction, ${w.zxid(last)}, between ${w.zxid(expected)} and ${w.zxid(zxid)}`;
}
