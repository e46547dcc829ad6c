/** If a check fails on another process's answer, these steps show what that process had read. */

import { truncateText } from '../../base/text.ts';
import { isAtOrBelow } from '../../properties/ghost/persistent-watches.ts';
import { programCallStep, SLOW_US, withSentences } from './call-steps.ts';
import { STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import { affects, isListing, type Reader } from './data-flow.ts';
import type { ViolationEvidence } from './evidence.ts';
import { latestNote, notesOfType } from './history.ts';
import { callsUpTo, listProgramCalls, pathsOf, writeOf, type ProgramCall, type RequestCall } from './program-calls.ts';

const CALLS_MAX = 3;
const WRITES_MAX = 2;

/** Returns the process whose answer the caller got just before it failed, at the moment when it answered. */
export function findAnswerer({
  history,
  clients: [node],
  violation,
}: ViolationEvidence): (Reader & { readonly call: number }) | undefined {
  const ended = node === undefined ? undefined : latestNote(history, 'call-ended', node, violation.event);
  if (ended === undefined || violation.at - ended.at >= SLOW_US) return undefined;

  const answer = notesOfType(history, 'call-answered').findLast(({ note }) => note.call === ended.note.call);
  return answer && { node: answer.node, event: answer.event, call: answer.note.call };
}

/** The calls that it made for its answer or, if it answered from memory, its only read that was out of date by then. */
export function answerSteps(evidence: ViolationEvidence): StepCandidate[] {
  const answerer = findAnswerer(evidence);
  const received = notesOfType(evidence.history, 'call-received').findLast(({ note }) => note.call === answerer?.call);
  if (answerer === undefined || received === undefined) return [];

  const calls = callsUpTo(evidence, answerer.node, answerer.event);
  const fresh = calls.filter(({ sent }) => sent.event >= received.event);
  if (fresh.length > 0) {
    return fresh.slice(-CALLS_MAX).map((call) => programCallStep(evidence, call, STEP_WEIGHTS.cause + 2));
  }

  const requests = calls.filter((call) => call.kind === 'request');
  const reads = requests.filter(
    ({ operation, error }) => error === null && (operation.op === 'getData' || isListing(operation)),
  );
  const latest = new Map(reads.map((read) => [`${read.operation.op} ${pathOf(read)}`, read]));
  const [outdated, other] = [...latest.values()].filter(
    (read) => listMissed(evidence, read, answerer.event).length > 0,
  );
  if (outdated === undefined || other !== undefined) return [];

  const what = `${isListing(outdated.operation) ? 'children' : 'data'} of ${truncateText(pathOf(outdated))}`;
  const sentence = `That's ${evidence.names.node(answerer.node)}'s last read of the ${what} before it answers.`;
  const lastLook = requests.filter((call) => pathOf(call) === pathOf(outdated)).slice(-1);
  const lastWatch = requests
    .filter(({ operation }) => 'watch' in operation && operation.watch && isAtOrBelow(pathOf(outdated), operation.path))
    .slice(-1);
  const missed = listMissed(evidence, outdated, answerer.event).slice(-WRITES_MAX);
  return [
    withSentences(programCallStep(evidence, outdated, STEP_WEIGHTS.direct), sentence),
    ...[...lastWatch, ...missed, ...lastLook].map((call) => programCallStep(evidence, call, STEP_WEIGHTS.direct)),
  ];
}

/** The writes between a read and an event that changed what it read. */
function listMissed(evidence: ViolationEvidence, { operation, reply }: RequestCall, event: number): ProgramCall[] {
  return listProgramCalls(evidence).filter((call) => {
    const write = writeOf(call);
    if (write === undefined || reply === undefined) return false;
    return write.zxid > reply.note.zxid && write.proposal.event < event && affects(write, operation);
  });
}

function pathOf({ operation }: RequestCall): string {
  return pathsOf(operation).join();
}
