/**
 * I-BOOT: a server that crashed at any point can start from its own disk. A record that a user corrupted while the
 * server was stopped isn't crash damage, so the server may refuse to load it until its disk is wiped. Checked whenever
 * a server cannot load its disk. Exercised by a load after a process has ended.
 */

import { damagesDisk } from '../../actions/catalog.ts';
import type { EventNote } from '../../actions/note.ts';
import { describeStartupRefusal } from '../../text/narration/zab.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOrigin } from '../fact.ts';
import { sidOfNode } from '../ghost/ghost.ts';
import { defineInvariant } from '../property.ts';

/** Nodes whose process has ended at least once, and nodes with a damaged record. */
interface BootMemory {
  crashed: readonly number[];
  damaged: readonly number[];
}

interface StartupRefusal {
  readonly property: 'I-BOOT';
  readonly kind: 'refused';
  readonly operands: { readonly sid: number; readonly why: string; readonly numbers: readonly number[] };
}

export const restartInvariant = defineInvariant({
  id: 'I-BOOT',
  statement: 'a server can always restart after a crash, unless its disk was damaged',
  exercisedBy: 'a server restarts after a crash',
  memory: {
    make: (): BootMemory => ({ crashed: [], damaged: [] }),
    copy: ({ crashed, damaged }) => ({ crashed, damaged }),
    key: ({ crashed, damaged }) => [crashed, damaged],
  },
  types: ['refused-to-start', 'recovered', 'acted', 'node-down', 'disk-wiped'],
  onNote: check,
  sentence: ({ operands: { sid, why, numbers } }, w) => `${w.server(sid)} ${describeStartupRefusal(why, numbers, w)}`,
});

const OVERSIZED: readonly string[] = ['oversized-record', 'oversized-snapshot'];

function check(
  { ghost, counts }: CheckState,
  note: EventNote,
  { node }: NoteOrigin,
  memory: BootMemory,
): StartupRefusal | null {
  switch (note.type) {
    case 'node-down':
      if (!memory.crashed.includes(node)) memory.crashed = [...memory.crashed, node];
      return null;
    case 'recovered':
      if (memory.crashed.includes(node)) counts['I-BOOT'] += 1;
      return null;
    case 'acted':
      if (note.applied && damagesDisk(note.action) && 'node' in note.action) {
        memory.damaged = [...memory.damaged, note.action.node];
      }
      return null;
    case 'disk-wiped':
      memory.damaged = memory.damaged.filter((each) => each !== node);
      return null;
    case 'refused-to-start':
      counts['I-BOOT'] += 1;
      if (memory.damaged.includes(node)) return null;
      if (OVERSIZED.includes(note.why) && ghost.reader?.hasSmallerBuffer(node) === true) return null;
      if (ghost.servers[node]?.hasInitialData === true) {
        memory.damaged = [...memory.damaged, node];
        return null;
      }
      return {
        property: 'I-BOOT',
        kind: 'refused',
        operands: { sid: sidOfNode(ghost, node), why: note.why, numbers: note.operands },
      };
    default:
      return null;
  }
}
