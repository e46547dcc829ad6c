/** Recognizes the moments at which faults strike, from what a program does rather than from what its messages say. */

import { diskSpaceFreedBy } from './invariants.ts';
import type { FaultPoint } from './plan.ts';
import type { ProgramAction } from './protocol.ts';
import type { LogNote } from './server.ts';
import type { RunEntry, LogRun } from './state.ts';

/** A response that frees this many characters has dropped several log entries. */
const COMPACTION_MIN = 150;

/**
 * Returns the fault points that a server reaches with this note. Call it before the note is checked, because checking
 * records its effects.
 */
export function detectFaultPoints(run: LogRun, note: LogNote): readonly FaultPoint[] {
  const entry = run.entries[note.entry];
  if (entry === undefined) return [];
  if (note.type === 'answered') return ['answer'];
  if (note.type === 'did') return faultPointsOfAction(run, entry, note.action);
  return [
    'write',
    ...when(entry.line['event'] === 'request', 'request'),
    ...when(run.compactions.has(entry), 'compact'),
  ];
}

const when = (isReached: boolean, moment: FaultPoint): FaultPoint[] => (isReached ? [moment] : []);

function faultPointsOfAction(
  { book: ledger, compactions, plan }: LogRun,
  entry: RunEntry,
  action: ProgramAction,
): readonly FaultPoint[] {
  const writes = (entry.printed ?? []).flatMap((each) => (each.do === 'persist' ? [each.values] : []));
  switch (action.do) {
    case 'persist':
      if (plan.script !== null && diskSpaceFreedBy(ledger, entry.server, writes) >= COMPACTION_MIN) {
        compactions.add(entry);
      }
      return [];
    case 'apply':
      return action.entry === null ? ['snapshot'] : when(ledger.log[action.index] === undefined, 'commit');
    case 'lead':
      return when(action.epoch !== null && !ledger.epochs.has(action.epoch), 'lead');
    case 'send':
      return ['send', ...when(entry.line['event'] === 'timer', 'timeout'), ...when(writes.length > 0, 'ack')];
    default:
      return when(action.do === 'reply', 'send');
  }
}
