/** Turns the answers to the commands that the user typed into `expect` keys. */
import { notesOf } from '../../../src/actions/note.ts';
import {
  adviseOnExpectedResult,
  choicesIfImpossibleResult,
  describeResult,
  describeSequenceResult,
  matchesResult,
} from '../../../src/scenario/result-match.ts';
import type { ReplyNote } from '../../../src/simulation/line-observer.ts';
import { checkpointsOf } from '../../../src/simulation/simulation.ts';
import { replayTo, seek } from '../../../src/simulation/timeline.ts';
import { isSequence } from '../../../src/zookeeper/client/sequence.ts';
import type { Branch } from '../session.ts';

export interface Answer {
  readonly at: number;
  /** The value of `expect` that it meets. */
  readonly expect: string;
}

/** Returns the answers that came between two events, each under the event that submitted its command. */
export function findAnswers({ simulation }: Branch, after: number, last: number): Map<number, Answer> {
  const past = checkpointsOf(simulation);
  const state = seek(past, after);
  const calls = new Map<number, { readonly event: number; readonly endsWith: ReplyNote['type'] }>();
  const answers = new Map<number, Answer>();

  for (let event = after + 1; event <= last; event++) {
    replayTo(past, state, event);
    const { record } = state.ensemble.world;

    for (const note of notesOf(record)) {
      if (note.type === 'acted' && note.action.type === 'invoke' && record.actor === 'input') {
        calls.set(note.action.call, {
          event,
          endsWith: isSequence(note.action.operation) ? 'client-sequence-done' : 'client-returned',
        });
      } else if (note.type === 'client-returned' || note.type === 'client-sequence-done') {
        const call = calls.get(note.call);
        if (call?.endsWith === note.type) answers.set(call.event, { at: record.at, expect: writeExpected(note) });
      }
    }
  }

  return answers;
}

/** Settles for `ok` if the result can't be written down, such as padded data or data that reads like an error. */
function writeExpected(reply: ReplyNote): string {
  if (reply.type === 'client-sequence-done') {
    const output = describeSequenceResult(reply);
    return choicesIfImpossibleResult(reply.command, output) === null ? output : 'ok';
  }

  const text = describeResult(reply);
  return matchesResult(text, reply) && adviseOnExpectedResult(text) === null ? text : 'ok';
}
