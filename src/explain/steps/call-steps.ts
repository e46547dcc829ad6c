/** Puts one call of a program into words: what it asked, what it got, what became of it, and what the program printed. */

import { joinWithAnd } from '../../base/english.ts';
import { truncateText } from '../../base/text.ts';
import type { SourceLine } from '../../programs/program.ts';
import { clientCallText, clientResultText } from '../../text/narration/client-calls.ts';
import { atLine, describeCallOutcome, sourceLineText } from '../../text/narration/programs.ts';
import { shortTimeText } from '../../text/time.ts';
import { groupByKey } from '../../view/logs/collapse.ts';
import type { Hold } from '../../view/record/requests.ts';
import { isWrite, type Operation } from '../../zookeeper/server/protocol.ts';
import type { StepCandidate } from './candidate.ts';
import type { Write } from './data-flow.ts';
import type { ViolationEvidence } from './evidence.ts';
import { latestNote, notesOfType } from './history.ts';
import { callsAfter, handledIn, isOverlapped, pathsOf, writeOf, type ProgramCall } from './program-calls.ts';

/** With the failure itself, that makes ten. */
export const PROGRAM_STEPS_MAX = 9;
/** A request that takes this long was held up. */
export const SLOW_US = 90_000;
/** After these errors, the caller can't know whether its call had an effect. */
export const DOUBTFUL_ERRORS: readonly (string | null)[] = ['CONNECTIONLOSS', 'SESSIONEXPIRED', 'TIMEOUT'];

const TEXT_MAX = 160;
const PRINTS_MAX = 3;
const REPEATS_MIN = 3;

export function programCallStep(evidence: ViolationEvidence, call: ProgramCall, weight: number): StepCandidate {
  const { node, place, sent, end } = call;
  const write = writeOf(call);
  const { event, at } = momentOf(evidence, call);
  const sentences = [
    ...(at - sent.at >= SLOW_US ? [lateCallSentence(call, at)] : []),
    ...(call.kind === 'request' ? fateSentences(call.operation, call.error, write) : deliverySentences(evidence, call)),
    ...(call.kind === 'request' && end !== null && end.at - at >= SLOW_US
      ? [`${evidence.names.node(node)} only gets this result at ${shortTimeText(end.at)}.`]
      : []),
    ...(call.kind === 'request' && end === null ? [unansweredSentence(call.operation, write)] : []),
    ...reactionSentences(evidence, call),
  ];

  const title = callTitle(evidence.names.node(node), requestText(call), resultText(call), place);
  const paths = write?.changes.map(({ path }) => path) ?? (call.kind === 'request' ? pathsOf(call.operation) : []);
  const zxids = write === undefined ? [] : [write.zxid];
  return {
    kind: 'request',
    event,
    at,
    node,
    weight,
    title,
    sentences,
    clients: [node],
    place,
    paths,
    zxids,
    call: call.id,
  };
}

/** Returns how the network held the call's request or reply, unless that was too brief to make the call slow. */
export function findHold(call: ProgramCall): Hold | undefined {
  const hold = call.kind === 'request' ? call.request.hold : undefined;
  return hold !== undefined && hold.endsAt - hold.at >= SLOW_US ? hold : undefined;
}

/** Whether the call's step says that it was held. A hold explains a step's time only if it came before that. */
export function tellsHold(call: ProgramCall, stepAt: number): boolean {
  return (findHold(call)?.endsAt ?? Infinity) <= stepAt;
}

function lateCallSentence(call: ProgramCall, stepAt: number): string {
  const made = `The call was made at ${shortTimeText(call.sent.at)}`;
  const hold = findHold(call);
  if (hold === undefined || !tellsHold(call, stepAt)) return `${made}.`;

  return `${made}, but the network held ${hold.isReply ? 'its reply' : 'it'} back until ${shortTimeText(hold.endsAt)}.`;
}

/**
 * A lone request that changed nothing is told at its reply. Any other is told when ZooKeeper handles it, since later
 * calls overtake a reply.
 */
function momentOf(evidence: ViolationEvidence, call: ProgramCall): ProgramCall['sent'] {
  if (call.kind === 'peer') return call.sent;

  const { proposal, lastSeen } = call.request;
  const handled = proposal ?? (lastSeen?.isAnswered === true ? lastSeen : undefined);
  const isLone = call.end !== null && !isOverlapped(evidence, call);
  return call.write?.proposal ?? (isLone ? call.end : handled) ?? call.end ?? call.sent;
}

export function requestText(call: ProgramCall): string {
  return call.kind === 'request' ? clientCallText(call.operation) : `call ${call.peer} ${call.message}`.trim();
}

export function resultText(call: ProgramCall): string | null {
  if (call.kind === 'request') {
    return call.reply === undefined ? null : clientResultText(call.operation, call.reply.note);
  }
  if (call.outcome === undefined) return null;
  // ZooKeeper's errors repeat their code in their message.
  return 'code' in call.outcome && call.outcome.message.startsWith(call.outcome.code)
    ? call.outcome.code
    : describeCallOutcome(call.outcome);
}

export function callTitle(actor: string, request: string, result: string | null, place: SourceLine | null): string {
  return withPlace(
    `${actor}: ${truncateText(request, TEXT_MAX)}${result === null ? '' : ` → ${truncateText(result, TEXT_MAX)}`}`,
    place,
  );
}

export function withPlace(text: string, place: SourceLine | null): string {
  return place === null ? text : `${text} (${sourceLineText(place)})`;
}

export function withSentences(step: StepCandidate, ...sentences: readonly string[]): StepCandidate {
  return { ...step, sentences: [...step.sentences, ...sentences] };
}

/** Says what became of a request that failed. */
export function fateSentences(operation: Operation, error: string | null, write: Write | undefined): string[] {
  if (error !== null && 'watch' in operation && operation.watch) return ['The call sets no watch.'];
  if (!DOUBTFUL_ERRORS.includes(error) || !isWrite(operation)) return [];
  if (write === undefined) return ["The write hasn't taken effect."];

  const numbered = write.changes.map(({ path }) => path).filter((path) => !pathsOf(operation).includes(path));
  return [
    `ZooKeeper commits the write anyway${numbered.length === 0 ? '' : `, which creates ${joinWithAnd(numbered)}`}.`,
  ];
}

export function printSentences(
  prints: readonly { readonly text: string; readonly place: SourceLine | null }[],
): string[] {
  return prints
    .slice(-PRINTS_MAX)
    .map(({ text, place }) => `The code prints "${truncateText(text, TEXT_MAX)}"${atLine(place)}.`);
}

/** Of steps that read the same, the last stands for them all. */
export function foldRepeats(steps: readonly StepCandidate[]): StepCandidate[] {
  const groups = groupByKey(steps, ({ title }) => title).filter(({ length }) => length >= REPEATS_MIN);
  return steps.flatMap((step) => {
    const group = groups.find(([first]) => first.title === step.title);
    if (group === undefined) return step;
    const count = `That makes ${group.length} times since ${shortTimeText(group[0].at)}.`;
    return step === group.at(-1) ? { ...step, sentences: [count, ...step.sentences] } : [];
  });
}

export function unansweredSentence(operation: Operation, write: Write | undefined): string {
  if (write !== undefined) return 'ZooKeeper commits the write, but no reply arrives before the failure.';
  return isWrite(operation)
    ? "The write still hasn't taken effect when the run fails."
    : 'No reply arrives before the failure.';
}

/** The receiver's crash may be too old to have a step of its own. */
function deliverySentences(
  { ensemble, history }: ViolationEvidence,
  call: Extract<ProgramCall, { kind: 'peer' }>,
): string[] {
  const { peer, sent, error, isReceived } = call;
  if (isReceived) return error === 'TIMEOUT' ? [`${peer} does receive the call.`] : [];

  const node = ensemble.world.nodes.findIndex(({ name }) => name === peer);
  const down = latestNote(history, 'node-down', node, sent.event);
  if (down === undefined || down.event <= (latestNote(history, 'node-up', node, sent.event)?.event ?? 0)) return [];
  return [`${peer} has been down since ${shortTimeText(down.at)}.`];
}

/**
 * What the process prints until its next call, and how it answers its own caller if the call fails or is still under
 * way.
 */
function reactionSentences(evidence: ViolationEvidence, call: ProgramCall): string[] {
  const { history, names } = evidence;
  const { node, sent, end, error } = call;
  const answers = notesOfType(history, 'call-answered').filter((each) => each.node === node);
  const early = answers.filter(({ event }) => event === sent.event);
  const late = error === null || early.length > 0 ? [] : answers.filter(({ event }) => event === handledIn(call));

  const tell = ({ note }: (typeof answers)[number]): string =>
    `${names.node(node)} answers ${note.peer} with ${'code' in note.outcome ? note.outcome.code : describeCallOutcome(note.outcome)}`;

  const next = callsAfter(evidence, call)[0]?.sent.event ?? Infinity;
  const prints = notesOfType(history, 'program-logged').filter(
    (each) => each.node === node && each.event >= (end?.event ?? Infinity) && each.event <= next,
  );
  return [
    ...early.slice(0, 1).map((answer) => `${tell(answer)} before this call has a result.`),
    ...printSentences(prints.map(({ note }) => note)),
    // Of several answers, nothing says which one this call led to.
    ...(late.length === 1 ? late : []).map((answer) => `Then ${tell(answer)}.`),
  ];
}
