/** Who leads when, for the playback bar's strip and an application's ZooKeeper lane. */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { listTerms } from '../facts/processes.ts';
import type { EventLog } from '../record/event-log.ts';
import type { ApplicationSpan, LaneWindow } from './application-lanes.ts';

/**
 * Returns the terms in view, at most one for each slot. A term ends when its leader leaves that role, or when the next
 * leader is established.
 */
export function leaderSpans({ processes }: EventLog, { world }: Ensemble, window: LaneWindow): ApplicationSpan[] {
  const spans = new Map<number, ApplicationSpan>();
  const terms = listTerms(processes, window.length);
  for (const [i, { at: from, endsAt, node, epoch }] of terms.entries()) {
    const to = Math.min(endsAt, terms[i + 1]?.at ?? Infinity);
    if (to < window.from || from > window.to) continue;
    spans.set(Math.floor(from / window.slotUs), { from, to, kind: 'leader', name: nodeOf(world, node).name, epoch });
  }
  return [...spans.values()];
}
