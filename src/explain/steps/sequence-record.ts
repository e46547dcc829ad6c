/** Records when each recipe got its answers. With them, a user's function can be repeated to see what it did. */

import { notesOf } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { clientRefAt } from '../../ensemble/memory.ts';
import type { Held } from '../../zookeeper/client/client-state.ts';
import type { FunctionTracer } from '../../zookeeper/client/function-trace.ts';
import { beginSequence, type RunningSequence, type SequenceOutcome } from '../../zookeeper/client/sequence.ts';

export interface Moment {
  readonly event: number;
  readonly at: number;
}

export interface RecordedSequence {
  readonly node: number;
  /** Its latest state. */
  state: RunningSequence;
  /** Its start, and then each answer. */
  readonly turns: [Moment, ...Moment[]];
  end: (Moment & SequenceOutcome) | null;
}

export interface SequenceRecord {
  readonly trace: FunctionTracer;
  readonly sequences: RecordedSequence[];
  /** What each client held before the latest event. A release that makes no request has already dropped it afterward. */
  readonly held: Map<number, readonly Held[]>;
}

export function recordSequences({ sequences, held }: SequenceRecord, { world, clients }: Ensemble): void {
  const { id: event, at, node } = world.record;
  const name = clients.find((each) => each.node === node)?.name;
  if (name === undefined) return;

  const find = (call: number): RecordedSequence | undefined =>
    sequences.findLast((each) => each.node === node && each.state.call === call);

  for (const note of notesOf(world.record)) {
    if (note.type === 'client-sequence') {
      const own = held.get(node)?.find(({ path }) => path === note.command.path)?.node ?? null;
      sequences.push({
        node,
        state: beginSequence(note.command, note.call, name, own),
        turns: [{ event, at }],
        end: null,
      });
    } else if (note.type === 'client-sequence-done') {
      const ended = find(note.call);
      if (ended !== undefined) ended.end = { event, at, error: note.error, output: note.output };
    }
  }

  const client = peek(world.parts, clientRefAt(world, node));
  held.set(node, client.held);
  for (const state of client.sequences) {
    const running = find(state.call);
    if (running === undefined) continue;
    running.state = state;
    while (running.turns.length <= state.answers.length) running.turns.push({ event, at });
  }
}
