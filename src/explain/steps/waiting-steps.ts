/** When something never happens, these steps show where the processes have stopped. */

import { truncateText } from '../../base/text.ts';
import { processStatus } from '../../ensemble/views.ts';
import { waitingLineAt } from '../../ensemble/with-program.ts';
import { atLine } from '../../text/narration/programs.ts';
import { shortTimeText } from '../../text/time.ts';
import { programCallStep, requestText, resultText, withSentences } from './call-steps.ts';
import { STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import { affects, traceData } from './data-flow.ts';
import type { ViolationEvidence } from './evidence.ts';
import { listLastRound, type FailedCheck } from './failed-check.ts';
import { latestNote } from './history.ts';
import { listLastingErrors } from './lasting-errors.ts';
import { callsUpTo, isAction, listProgramCalls, pathsOf, siteOf, writeOf, type ProgramCall } from './program-calls.ts';

const SILENCE_US = 2_000_000;
const PROCESSES_MAX = 2;

/**
 * The last calls of the processes that fell silent after a read or an error. Of those at the same line, the last one is
 * told.
 */
export function waitingSteps(evidence: ViolationEvidence): StepCandidate[] {
  const { ensemble, violation, names } = evidence;
  const lastCalls = ensemble.clients
    .filter(({ node }) => processStatus(ensemble.world, node) === 'up')
    .flatMap(({ node }) => callsUpTo(evidence, node, violation.event).slice(-1))
    .filter((call) => violation.at - call.sent.at >= SILENCE_US && (!isAction(call) || call.error !== null))
    .filter((call) => !isStarved(evidence, call))
    .sort((a, b) => a.sent.event - b.sent.event);

  return [...new Map(lastCalls.map((call) => [siteOf(call), call])).values()].slice(-PROCESSES_MAX).flatMap((last) => {
    const who = names.node(last.node);
    const place = waitingLineAt(ensemble, last.node);
    const sentences = [
      `${who} makes no further call.`,
      ...(place === null ? [] : [`It's still waiting${atLine(place)}.`]),
      ...watchSentences(evidence, last),
    ];

    const before = listLastRound(evidence, last.node, last.sent.event).slice(-2);
    return [
      withSentences(programCallStep(evidence, last, STEP_WEIGHTS.direct + 1), ...sentences),
      ...before.map((call) => programCallStep(evidence, call, STEP_WEIGHTS.related + 3)),
      ...nearMissSteps(evidence, last),
    ];
  });
}

/** The last call of a process that has long been making the same reads, with the same results, and nothing else. */
export function pollingSteps(evidence: ViolationEvidence, check: FailedCheck): StepCandidate[] {
  const { ensemble, violation, names } = evidence;
  const textOf = (call: ProgramCall): string => `${requestText(call)} ${resultText(call)}`;
  const steps = ensemble.clients.flatMap(({ node }) => {
    const calls = callsUpTo(evidence, node, violation.event).filter(({ end }) => end !== null);
    const round = new Set(
      listLastRound(evidence, node, violation.event)
        .filter((call) => !isAction(call))
        .map(textOf),
    );

    const loop = calls.slice(calls.findLastIndex((call) => !round.has(textOf(call))) + 1);
    const [first, last] = [loop[0], loop.at(-1)];
    if (first === undefined || last === undefined || last.sent.at - first.sent.at < SILENCE_US) return [];

    const step = programCallStep(evidence, last, node === check.node ? STEP_WEIGHTS.related : STEP_WEIGHTS.direct);
    return withSentences(
      step,
      `Since ${shortTimeText(first.sent.at)}, ${names.node(node)} has only read, with the same results.`,
    );
  });
  return steps.slice(0, PROCESSES_MAX);
}

/** If a process waits for a znode that never exists, returns the creation of one with nearly that path. */
function nearMissSteps(evidence: ViolationEvidence, wait: ProgramCall): StepCandidate[] {
  const [awaited] =
    wait.kind === 'request' && wait.reply?.note.error === 'NONODE' && !isAction(wait) ? pathsOf(wait.operation) : [];
  const changes = traceData(evidence).writes.flatMap((write) => write.changes);
  if (awaited === undefined || changes.some(({ path }) => path === awaited)) return [];

  const simplify = (path: string): string => path.toLowerCase().replaceAll(/[-_./]/g, '');
  const withoutPrefix = (path: string): string => path.replace(/[^/]*(\d{10})$/, '$1');
  const isNear = (path: string): boolean =>
    withoutPrefix(path) === withoutPrefix(awaited) ||
    [path, path.replace(/\d{10}$/, '')].map(simplify).includes(simplify(awaited));
  const creation = listProgramCalls(evidence).findLast((call) =>
    writeOf(call)?.changes.some(({ kind, path }) => kind === 'create' && isNear(path)),
  );
  if (creation === undefined) return siblingSteps(evidence, awaited);
  return [
    withSentences(
      programCallStep(evidence, creation, STEP_WEIGHTS.direct),
      `No process creates ${truncateText(awaited)} itself.`,
    ),
  ];
}

/** If ZooKeeper has passed over an awaited sequence number, returns the create that used it up. */
function siblingSteps(evidence: ViolationEvidence, awaited: string): StepCandidate[] {
  const [, parent, number] = /^(.*\/)[^/]*(\d{10})$/.exec(awaited) ?? [];
  const creation = listProgramCalls(evidence).find((call) =>
    writeOf(call)?.changes.some(({ path, body }) => {
      const isSibling = path.slice(0, path.lastIndexOf('/') + 1) === parent;
      return isSibling && body !== null && 'parentCVersion' in body && body.parentCVersion === Number(number) + 1;
    }),
  );
  if (creation === undefined) return [];
  return [
    withSentences(
      programCallStep(evidence, creation, STEP_WEIGHTS.direct),
      `That uses up the sequence number ${number}.`,
    ),
  ];
}

/** Whether a process rightly waits for a znode's first child, which another process keeps failing to write. */
function isStarved(evidence: ViolationEvidence, call: ProgramCall): boolean {
  if (call.kind === 'peer' || call.reply === undefined) return false;
  const { operation, node } = call;
  const { result, zxid } = call.reply.note;
  const isEmpty = result !== null && 'children' in result && result.children.length === 0;
  if (!isEmpty || !('watch' in operation) || !operation.watch) return false;
  if (traceData(evidence).writes.some((write) => write.zxid > zxid && affects(write, operation))) return false;

  return listLastingErrors(evidence).some(
    ({ first }) =>
      first.node !== node &&
      isAction(first) &&
      pathsOf(first.operation).some((path) => path.startsWith(`${operation.path}/`)),
  );
}

function watchSentences(evidence: ViolationEvidence, call: ProgramCall): string[] {
  if (call.kind === 'peer' || call.reply === undefined || call.error !== null) return [];
  const { operation, reply, node } = call;
  if (!('watch' in operation) || !operation.watch) return [];

  const event = latestNote(evidence.history, 'client-event', node);
  if (event !== undefined && event.event > reply.event && event.note.path === operation.path) {
    return [`The watch fires with ${event.note.event} at ${shortTimeText(event.at)}.`];
  }

  const isChanged = traceData(evidence).writes.some(
    (write) => write.zxid > reply.note.zxid && affects(write, operation),
  );
  return isChanged ? [] : ["What it watches doesn't change after that."];
}
