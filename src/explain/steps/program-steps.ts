/** Steps for a program's replies and calls, and the ones on which the failing process acted. */

import { truncateText } from '../../base/text.ts';
import type { SourceLine } from '../../programs/program.ts';
import { describeNote } from '../../text/narration/narrate.ts';
import { sourceLineText } from '../../text/narration/programs.ts';
import { errorOf } from '../../zookeeper/client/sequence.ts';
import { isWrite } from '../../zookeeper/server/protocol.ts';
import { programCallStep, SLOW_US } from './call-steps.ts';
import { stepPosition, STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import { isNotified } from './data-flow.ts';
import type { ViolationEvidence } from './evidence.ts';
import { latestNote, notesOfType, type RecordedNote, type RecordedNoteOf } from './history.ts';
import { callsUpTo, jsonFields, listProgramCalls } from './program-calls.ts';

/** The last two things that the failing process learned, or only the last if the data has been traced. */
export function culpritSteps(evidence: ViolationEvidence, isTraced: boolean): StepCandidate[] {
  const { history, clients, violation } = evidence;
  const failure = { node: clients[0] ?? -1, event: violation.event };
  const lastReplies = lastTwo(evidence, notesOfType(history, 'client-returned'), failure);
  const replies = lastReplies.filter((reply) => reply === lastReplies.at(-1) || !isNotified(evidence, reply, failure));

  // A call that came in long ago was merely the last.
  const isPrompted = violation.at - (latestNote(history, 'call-received', failure.node)?.at ?? -Infinity) < SLOW_US;
  const calls = lastTwo(
    evidence,
    [...(isPrompted ? notesOfType(history, 'call-received') : []), ...notesOfType(history, 'call-ended')],
    failure,
  );

  const latest = lastTwo<RecordedNote>(evidence, [...replies, ...calls], failure);
  const clash = clashingCalls(evidence, latest.at(-1));
  if (clash.length > 0) return clash.flatMap((call) => callSteps(evidence, call));

  // An assertion on a reply usually compares it with the one before, whatever the process's other tasks did in between.
  const shown = (latest.at(-1) === replies.at(-1) ? replies : latest).slice(isTraced ? -1 : 0);
  const isShown = ({ event }: RecordedNote): boolean => shown.some((each) => each.event === event);
  const isInput = ({ at, note }: (typeof replies)[number]): boolean =>
    !isWrite(note.operation) || at === violation.at || errorOf(note) !== 'OK';
  return [
    ...earlierCallSteps(evidence, latest.at(-1)),
    ...replies
      .filter((reply) => isShown(reply) && isInput(reply))
      .map((reply) => replyStep(evidence, reply, STEP_WEIGHTS.direct + 1)),
    ...calls.filter(isShown).flatMap((call) => callSteps(evidence, call).slice(0, isTraced ? 1 : undefined)),
  ];
}

/**
 * If a call fails an assertion whose message quotes it, returns the latest earlier call with the same quoted values,
 * and the call itself. Without a quote, it takes the call's only duplicate.
 */
function clashingCalls(
  evidence: ViolationEvidence,
  cause: RecordedNote | undefined,
): RecordedNoteOf<'call-received'>[] {
  if (cause?.note.type !== 'call-received') return [];
  const { history } = evidence;
  const quoted = quotedFields(evidence, cause.note.message);
  if (quoted.length === 0) {
    const { message } = cause.note;
    const copies = notesOfType(history, 'call-received').filter(
      ({ node, note }) => node === cause.node && note.message === message,
    );
    return copies.length === 2 ? copies : [];
  }

  const matches = notesOfType(history, 'call-received').filter(({ note }) =>
    quoted.every(({ key, value }) => jsonFields(note.message).some((each) => each.key === key && each.value === value)),
  );
  const pair = lastTwo({ history }, matches, cause);
  return pair.length === 2 ? pair : [];
}

/**
 * If an assertion fails on a call's result, the last other call that gave that process the quoted value, and the reply
 * that led to it.
 */
function earlierCallSteps(evidence: ViolationEvidence, cause: RecordedNote | undefined): StepCandidate[] {
  const { history } = evidence;
  const ended = cause?.note;
  const sent = notesOfType(history, 'call-sent');
  const call = ended?.type === 'call-ended' ? sent.findLast(({ note }) => note.call === ended.call) : undefined;
  if (call === undefined) return [];

  const quoted = quotedFields(evidence, call.note.message).map(({ value }) => value);
  const earlier = sent.findLast(
    ({ event, note: { peer, message } }) =>
      event < call.event &&
      peer === call.note.peer &&
      message !== call.note.message &&
      jsonFields(message).some(({ value }) => quoted.includes(value)),
  );
  if (earlier === undefined) return [];

  const reason = lastTwo(evidence, notesOfType(history, 'client-returned'), earlier).slice(-1);
  return [
    ...listProgramCalls(evidence).flatMap((each) =>
      each.id === earlier.note.call ? programCallStep(evidence, each, STEP_WEIGHTS.direct + 3) : [],
    ),
    ...reason.map((reply) => replyStep(evidence, reply, STEP_WEIGHTS.direct + 3)),
  ];
}

/** The values in a message that the failed assertion mentions. */
function quotedFields({ violation }: ViolationEvidence, message: string): ReturnType<typeof jsonFields> {
  if (violation.property !== 'I-APP' || violation.kind !== 'assertion') return [];
  const words = new Set(violation.operands.message.match(/\w+/g));
  return jsonFields(message).filter(({ value }) => value.match(/\w+/g)?.every((word) => words.has(word)));
}

/** Returns the last two of these notes that a process had before an event. */
function lastTwo<T extends RecordedNote>(
  { history }: Pick<ViolationEvidence, 'history'>,
  notes: readonly T[],
  { node, event }: Pick<RecordedNote, 'node' | 'event'>,
): T[] {
  const started = latestNote(history, 'node-down', node, event)?.event ?? 0;
  const own = notes.filter((each) => each.node === node && each.event > started && each.event <= event);
  return own.sort((a, b) => a.event - b.event).slice(-2);
}

/** A call that was received comes with the replies on which its caller acted, if there's room. */
function callSteps(
  evidence: ViolationEvidence,
  { note }: RecordedNoteOf<'call-received' | 'call-ended'>,
): StepCandidate[] {
  const call = listProgramCalls(evidence).findLast(({ id }) => id === note.call);
  if (call === undefined) return [];

  const step = programCallStep(evidence, call, STEP_WEIGHTS.direct + 1);
  if (note.type === 'call-ended') return [step];

  const earlier = callsUpTo(evidence, call.node, call.sent.event - 1).slice(-2);
  const reasons = earlier.slice(earlier.findLastIndex(({ kind }) => kind === 'peer') + 1);
  return [step, ...reasons.map((each) => programCallStep(evidence, each, STEP_WEIGHTS.related))];
}

/** A script's request has no program's call, and keeps its zkCli command. */
export function replyStep(
  evidence: ViolationEvidence,
  reply: RecordedNoteOf<'client-returned'>,
  weight: number,
): StepCandidate {
  const call = listProgramCalls(evidence).findLast(
    (each) => each.kind === 'request' && each.reply?.note === reply.note,
  );
  return call === undefined ? noteStep(evidence, reply, null, weight) : programCallStep(evidence, call, weight);
}

export function noteStep(
  { names }: ViolationEvidence,
  recorded: RecordedNote,
  place: SourceLine | null,
  weight: number,
): StepCandidate {
  const { node, note } = recorded;
  const words = `${names.node(node)}${note.type === 'client-returned' ? ':' : ''} ${truncateText(describeNote(note, names), 160)}`;
  const title = place === null ? words : `${words} (${sourceLineText(place)})`;
  return { ...stepPosition(recorded), kind: 'request', weight, title, sentences: [], clients: [node], place };
}
