/**
 * I-LEAD: at most one leader is established in each epoch. A leader is established when a quorum has acknowledged
 * NEWLEADER. A server that restarts and is established in the same epoch again counts as a second leader, because it
 * would assign the same zxids again.
 *
 * A standalone server's epoch 0 is exempt, because it begins again at each start, after the end of the log.
 *
 * Checked when a leader is established; exercised by the first one. Source: the bug catalog, and the assumption of the
 * Zab paper (DSN'11) that each epoch has one primary.
 */

import type { EventNote } from '../../actions/note.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOrigin } from '../fact.ts';
import { sidOfNode } from '../ghost/ghost.ts';
import { defineInvariant } from '../property.ts';

type Finding =
  /** Two servers, or one server twice, had a quorum of NEWLEADER acks for the epoch. */
  | {
      readonly property: 'I-LEAD';
      readonly kind: 'two-leaders';
      readonly operands: { readonly epoch: number; readonly first: number; readonly second: number };
    }
  | {
      readonly property: 'I-LEAD';
      readonly kind: 'led-twice';
      readonly operands: { readonly epoch: number; readonly sid: number };
    };

export const oneLeaderPerEpochInvariant = defineInvariant({
  id: 'I-LEAD',
  statement: 'each epoch has at most one established leader',
  exercisedBy: 'a leader is established',
  memory: null,
  types: ['established'],
  onNote: checkNote,
  sentence: (f, w) =>
    f.kind === 'two-leaders'
      ? `${w.server(f.operands.first)} and ${w.server(f.operands.second)} both became the leader of epoch ${f.operands.epoch}`
      : `${w.server(f.operands.sid)} became the leader of epoch ${f.operands.epoch} twice`,
});

function checkNote({ ghost, counts }: CheckState, note: EventNote, where: NoteOrigin): Finding | null {
  if (note.type !== 'established' || (note.epoch === 0 && ghost.reader?.isStandalone(where.node) !== false)) {
    return null;
  }

  counts['I-LEAD'] += 1;
  const { epoch } = note;
  const known = ghost.epochs.get(epoch);
  if (known === undefined) return null;

  const second = sidOfNode(ghost, where.node);
  if (known.leader === where.node) return { property: 'I-LEAD', kind: 'led-twice', operands: { epoch, sid: second } };
  return {
    property: 'I-LEAD',
    kind: 'two-leaders',
    operands: { epoch, first: sidOfNode(ghost, known.leader), second },
  };
}
