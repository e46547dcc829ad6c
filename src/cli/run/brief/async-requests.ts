/** A request is narrated when it returns. The script doesn't wait for one with `async`, so its start gets a line too. */

import { notesOf } from '../../../actions/note.ts';
import { peek } from '../../../base/parts.ts';
import type { Ensemble } from '../../../ensemble/ensemble.ts';
import { clientRefAt } from '../../../ensemble/memory.ts';
import type { LineObserver } from '../../../simulation/line-observer.ts';
import { operationText } from '../../../text/narration/operations.ts';
import { isSequence } from '../../../zookeeper/client/sequence.ts';
import type { NarratedLine } from '../narrated-line.ts';
import { AT_ONCE_US } from './fold-lines.ts';

export function narrateAsyncRequests({ world }: Ensemble, { calls }: LineObserver): NarratedLine[] {
  const { id: event, at, node } = world.record;
  return notesOf(world.record).flatMap((note) => {
    if (note.type !== 'client-invoked') return [];
    const line = calls.get(note.call);
    if (line?.verb !== 'operation' || line.async !== true || isSequence(line.operation)) return [];

    const verb = peek(world.parts, clientRefAt(world, node)).state === 'CONNECTED' ? 'sends' : 'queues';
    return { event, at, subject: line.client, note, text: `${verb} ${operationText(note.operation)}`, reasons: [] };
  });
}

/** A request that's answered at once needs only its reply's line. */
export function withoutPromptRequests(
  lines: readonly NarratedLine[],
  { calls, progress }: LineObserver,
): NarratedLine[] {
  return lines.filter(({ note }) => {
    const line = note?.type === 'client-invoked' ? calls.get(note.call) : undefined;
    const own = line && progress.get(line);
    return (
      own === undefined || own.status === 'waiting' || own.status === 'unknown' || own.at - own.startedAt > AT_ONCE_US
    );
  });
}
