/** Warns about chaos whose faults all end before ZooKeeper notices them. */

import type { Action } from '../../actions/action.ts';
import { FAULT_DURATION_FRACTION } from '../../actions/chaos-faults.ts';
import type { EventNote } from '../../actions/note.ts';
import type { ChaosState } from '../../actions/verbs/chaos.ts';
import { formatDuration } from '../../base/duration.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { serverContextOf } from '../../ensemble/views.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import type { RunWarning } from './warning.ts';

/** Only a timeout detects these. */
const SILENT_KINDS: ChaosState['kinds'] = ['partition', 'pause', 'cut-off'];
/** These test delays even without a timeout, so they get no warning on their own. */
const SLOWING_KINDS: ChaosState['kinds'] = ['loss', 'disk'];

/** Returns the warning that the line gets unless a timeout follows after all (see `isTimeoutSign`). */
export function shortChaosWarning(ensemble: Ensemble, line: ScriptLine, action: Action): RunWarning | null {
  const [server] = ensemble.servers;
  // Real clients choose their own timeouts.
  if (action.type !== 'chaos' || server === undefined || ensemble.outside !== null) return null;

  const kinds = action.kinds.filter((kind) => !SLOWING_KINDS.includes(kind));
  if (kinds.length === 0 || !kinds.every((kind) => SILENT_KINDS.includes(kind))) return null;

  const { syncLimit, tickUs } = serverContextOf(ensemble, server.node).config;
  const timeoutsUs = [
    syncLimit * tickUs,
    ...ensemble.spec.clients.map(({ sessionTimeoutMs }) => sessionTimeoutMs * 1000),
  ];

  const lastsUs = Math.floor(action.everyUs * FAULT_DURATION_FRACTION);
  if (lastsUs >= Math.min(...timeoutsUs)) return null;

  const advice = `To outlast syncLimit and the session timeouts, use "every: ${formatDuration(2 * Math.max(...timeoutsUs))}"`;
  const text = `"${line.text}" caused no timeout, because each fault lasts only ${formatDuration(lastsUs)}. ${advice}`;
  return { kind: 'no-effect', text, place: line.place };
}

/** A fault that's shorter than a timeout can still trigger it, because it adds to the silence before and after it. */
export function isTimeoutSign(note: EventNote): boolean {
  if (note.type === 'client-state') return note.why === 'read-timeout';
  if (note.type === 'left-role') return note.why !== 'stopped';
  return note.type === 'session-expired' || note.type === 'client-expired';
}
