/** The errors that a process never got past, and the calls that they came from. */

import { pluralize } from '../../base/english.ts';
import { shortTimeText } from '../../text/time.ts';
import { groupByKey } from '../../view/logs/collapse.ts';
import type { Operation } from '../../zookeeper/server/protocol.ts';
import { programCallStep, withSentences } from './call-steps.ts';
import { STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import type { ViolationEvidence } from './evidence.ts';
import {
  callsAfter,
  callsUpTo,
  isAction,
  listProgramCalls,
  pathsOf,
  siteOf,
  writeOf,
  type ProgramCall,
  type RequestCall,
} from './program-calls.ts';

interface LastingError {
  readonly first: RequestCall;
  /** The process's later calls from the same line, which all failed. */
  readonly repeats: readonly RequestCall[];
}

const ERRORS_MAX = 2;
const RECENT_CALLS = 5;
/** A loop that backs off is still running until it has been silent for this many of its longest pauses. */
const PAUSES_MAX = 3;

/** An error lasts only if its process is still running into it when the run fails, or has made no progress since. */
export function listLastingErrors(evidence: ViolationEvidence): LastingError[] {
  const answered = listProgramCalls(evidence).flatMap((call) =>
    call.kind === 'request' && call.end !== null ? call : [],
  );
  const errors = groupByKey(answered, (call) => `${call.node} ${siteOf(call)}`).flatMap((calls) => {
    const [first, ...repeats] = calls.slice(calls.findLastIndex(({ error }) => error === null) + 1);
    if (first === undefined) return [];

    const last = repeats.at(-1) ?? first;
    const pauseUs = repeats.reduce(
      (longest, { sent }, i) => Math.max(longest, sent.at - (repeats[i - 1] ?? first).sent.at),
      0,
    );

    const isLooping = evidence.violation.at - last.sent.at < PAUSES_MAX * pauseUs;
    const later = callsAfter(evidence, last).filter(({ end }) => end !== null);

    // If a process keeps trying to write, its reads are no sign of progress.
    const attempts = isAction(last) && later.some(isAction) ? later.filter(isAction) : later;
    const hasMovedOn = attempts.some(({ error }) => error === null);
    return isLooping || !hasMovedOn ? { first, repeats } : [];
  });
  return errors.sort((a, b) => a.first.sent.event - b.first.sent.event);
}

/**
 * The latest lasting errors since an event. Of the processes that fail at the same line on the same znodes, the first
 * is told.
 */
export function lastingErrorSteps(evidence: ViolationEvidence, since: number): StepCandidate[] {
  const recent = listLastingErrors(evidence).filter(({ first }) => (first.end ?? first.sent).event >= since);
  return groupByKey(recent, ({ first }) => `${siteOf(first)} ${pathsOf(first.operation).join()}`)
    .slice(-ERRORS_MAX)
    .flatMap(([{ first, repeats }]) => {
      const count = pluralize(repeats.length, 'more time');
      const sentences = repeats
        .slice(-1)
        .map(({ sent }) => `This line fails ${count}, until ${shortTimeText(sent.at)}.`);
      return [
        ...conflictSteps(evidence, first, STEP_WEIGHTS.cause - 2),
        withSentences(programCallStep(evidence, first, STEP_WEIGHTS.cause - 1), ...sentences),
        ...reactionSteps(evidence, { first, repeats }),
      ];
    });
}

/**
 * The next call on the same znode before the first retry. A program may expect the error, and go wrong only in what it
 * makes of this result.
 */
function reactionSteps(evidence: ViolationEvidence, { first, repeats: [retry] }: LastingError): StepCandidate[] {
  const [next] = callsAfter(evidence, first);
  if (retry === undefined || next?.kind !== 'request' || next.sent.event >= retry.sent.event) return [];

  const isSameZnode = pathsOf(next.operation).some((path) => pathsOf(first.operation).includes(path));
  return isSameZnode ? [programCallStep(evidence, next, STEP_WEIGHTS.cause - 2)] : [];
}

/**
 * The write that left a znode in the state that an error reports and, for a wrong version, the caller's last read of
 * that znode.
 */
export function conflictSteps(evidence: ViolationEvidence, failed: RequestCall, weight: number): StepCandidate[] {
  const { node, error, operation, reply, sent } = failed;
  const [path, ...others] = listSuspectPaths(operation, error);
  if (path === undefined || others.length > 0 || reply === undefined) return [];

  const kind = error === 'BADVERSION' ? 'set' : error === 'NODEEXISTS' ? 'create' : 'delete';
  const writer = listProgramCalls(evidence).findLast((call) => {
    const write = writeOf(call);
    return (
      write !== undefined &&
      write.zxid <= reply.note.zxid &&
      write.changes.some((each) => each.path === path && each.kind === kind)
    );
  });

  const steps = [
    ...(writer === undefined ? [] : [programCallStep(evidence, writer, weight)]),
    ...versionSteps(evidence, failed, weight),
  ];
  if (error !== 'BADVERSION') return steps;

  const read = callsUpTo(evidence, node, evidence.violation.event).findLast(
    (call) => call.kind === 'request' && !isAction(call) && pathsOf(call.operation).includes(path),
  );
  if (read === undefined || read.sent.event > sent.event) return steps;
  return [
    withSentences(programCallStep(evidence, read, weight), `${evidence.names.node(node)} doesn't read ${path} again.`),
    ...steps,
  ];
}

/**
 * If a rejected version isn't the one that its process had just read, returns that read, and the latest read with the
 * rejected version.
 */
function versionSteps(
  evidence: ViolationEvidence,
  { error, operation, node, sent }: RequestCall,
  weight: number,
): StepCandidate[] {
  const parts: readonly Operation[] = 'ops' in operation ? operation.ops : [operation];
  const guarded = parts.find((each) => 'version' in each && each.version !== -1);
  if (error !== 'BADVERSION' || guarded === undefined || !('version' in guarded)) return [];

  const reads = callsUpTo(evidence, node, sent.event)
    .slice(-RECENT_CALLS)
    .filter((call) => call.kind === 'request' && !isAction(call));
  const versionOf = (call: ProgramCall): number | undefined => {
    const result = call.kind === 'request' ? call.reply?.note.result : null;
    return result && 'stat' in result ? result.stat?.version : undefined;
  };

  const own = reads.findLast(
    (call) => call.kind === 'request' && pathsOf(call.operation).join() === pathsOf(guarded).join(),
  );
  if (own === undefined || versionOf(own) === guarded.version) return [];

  const source = reads.filter((call) => versionOf(call) === guarded.version).slice(-1);
  return [...source, own].map((call) => programCallStep(evidence, call, weight));
}

/** The znodes that an error can be about. */
function listSuspectPaths(operation: Operation, error: string | null): string[] {
  if ('ops' in operation) return operation.ops.flatMap((each) => listSuspectPaths(each, error));
  if (error === 'BADVERSION') return 'version' in operation && operation.version !== -1 ? pathsOf(operation) : [];
  return error === ('mode' in operation ? 'NODEEXISTS' : 'NONODE') ? pathsOf(operation) : [];
}
