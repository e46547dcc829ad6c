/**
 * I-CODE: no server reaches a state that its own code considers impossible: an ack, proposal or commit that matches
 * nothing, a null pointer, or an invalid state (I-11 to I-14 of Remix). In addition, no follower serves clients before
 * its tree contains the whole initial history of its leader (ZOOKEEPER-3023), because the leader takes the follower's
 * ack as proof of that. Observers are exempt (SYNC-50). So are followers whose leader is not established; I-UNC checks
 * what those show to clients.
 *
 * Checked at each 'bad' note, and when a server starts to serve clients. Exercised by the first such start.
 */

import type { EventNote } from '../../actions/note.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { describeImpossibleState } from '../../text/narration/zab.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOrigin } from '../fact.ts';
import { absorbCommittedTail } from '../ghost/applied-history.ts';
import { itemAt } from '../ghost/chunked-list.ts';
import type { ServerGhost } from '../ghost/ghost.ts';
import { defineInvariant } from '../property.ts';

type Finding =
  | {
      readonly property: 'I-CODE';
      readonly kind: 'bad-state' | 'bad-ack' | 'bad-proposal' | 'bad-commit';
      readonly operands: { readonly sid: number; readonly zxid: Zxid; readonly expected: Zxid; readonly why: string };
    }
  /** A follower accepts clients before it has delivered `missing` of the leader's initial history. */
  | {
      readonly property: 'I-CODE';
      readonly kind: 'served-before-history';
      readonly operands: { readonly sid: number; readonly epoch: number; readonly missing: Zxid };
    };

export const noImpossibleStateInvariant = defineInvariant({
  id: 'I-CODE',
  statement: "no server reaches a state that ZooKeeper's own code treats as impossible",
  exercisedBy: 'a server starts serving clients',
  memory: null,
  types: ['bad', 'serving'],
  onNote: checkNote,
  sentence,
});

function checkNote(check: CheckState, note: EventNote, where: NoteOrigin): Finding | null {
  const server = check.ghost.servers[where.node];
  if (server === undefined) return null;
  if (note.type === 'serving' && note.serving) return checkServingStart(check, server);
  if (note.type !== 'bad') return null;

  const { what, zxid, expected, why } = note;
  return { property: 'I-CODE', kind: `bad-${what}`, operands: { sid: server.sid, zxid, expected, why } };
}

function checkServingStart({ ghost, counts }: CheckState, server: ServerGhost): Finding | null {
  counts['I-CODE'] += 1;
  const { line, sid, ackedEpoch: epoch } = server;
  const known = ghost.epochs.get(epoch);
  if (!server.isVoter || server.state !== 'FOLLOWING' || known === undefined) return null;

  absorbCommittedTail(line, ghost.committed);
  if (line.tail.length > 0 || line.agree >= known.length) return null;
  return {
    property: 'I-CODE',
    kind: 'served-before-history',
    operands: { sid, epoch, missing: itemAt(ghost.committed, line.agree)?.zxid ?? -1 },
  };
}

function sentence(f: Finding, w: NameLookup): string {
  const { sid } = f.operands;
  if (f.kind === 'served-before-history') {
    return `${w.server(sid)} started serving clients in epoch ${f.operands.epoch} before applying ${w.zxid(f.operands.missing)} from its leader's history`;
  }
  const { zxid, expected, why } = f.operands;
  return `${w.server(sid)} ${describeImpossibleState({ what: f.kind.replace('bad-', ''), zxid, expected, why }, w, 'hit')}`;
}
