/** The writes that a failed check would have seen, but that had failed for good or were still under way. */

import type { Operation } from '../../zookeeper/server/protocol.ts';
import { programCallStep, requestText, withSentences } from './call-steps.ts';
import { STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import { affects, traceData, type Write } from './data-flow.ts';
import type { ViolationEvidence } from './evidence.ts';
import type { FailedCheck } from './failed-check.ts';
import { withNextCall } from './fault-hits.ts';
import { notesOfType } from './history.ts';
import { conflictSteps } from './lasting-errors.ts';
import { callsAfter, listProgramCalls, siteOf, writeOf, type RequestCall } from './program-calls.ts';

const WRITES_MAX = 2;
/** Only the latest failures are examined, because each takes a search of all calls. */
const FAILURES_MAX = 20;

/**
 * Returns the first write whose process had answered a caller without waiting for it, and which the check's read then
 * missed.
 */
export function findUnawaitedWrite(
  evidence: ViolationEvidence,
  { inputs, isLate }: FailedCheck,
): RequestCall | undefined {
  if (isLate) return undefined;

  const answers = new Set(notesOfType(evidence.history, 'call-answered').map(({ event }) => event));
  const reads = inputs.flatMap((input) => (input.kind === 'request' ? (input.reply ?? []) : []));
  const isMissed = (call: RequestCall): boolean =>
    reads.some(
      ({ event, note }) =>
        call.sent.event < event && (call.write?.zxid ?? Infinity) > note.zxid && wouldAffect(call, note.operation),
    );

  return listRequests(evidence)
    .filter((call) => answers.has(call.sent.event) && !isRedundant(call) && isMissed(call))
    .find((call) => call.error === null || !isMadeUpFor(evidence, call));
}

/** The latest failed writes to what the check read that nobody made up for, with the writes that stood in their way. */
export function abandonedWriteSteps(evidence: ViolationEvidence, { reads, inputs }: FailedCheck): StepCandidate[] {
  const abandoned = listRequests(evidence)
    .filter((call) => call.error !== null && call.write === undefined && !isRedundant(call) && !inputs.includes(call))
    .filter((call) => reads.some((read) => wouldAffect(call, read)))
    .slice(-FAILURES_MAX)
    .filter((call) => !isMadeUpFor(evidence, call));

  return abandoned.slice(-WRITES_MAX).flatMap((call) => {
    const step = withNextCall(evidence, call, programCallStep(evidence, call, STEP_WEIGHTS.direct + 3));
    return [...conflictSteps(evidence, call, STEP_WEIGHTS.cause), step];
  });
}

/** The write, after the call that its process had already answered. */
export function unawaitedWriteSteps(evidence: ViolationEvidence, call: RequestCall): StepCandidate[] {
  const answer = notesOfType(evidence.history, 'call-answered').find(({ event }) => event === call.sent.event);
  const callers = listProgramCalls(evidence).filter(({ kind, id }) => kind === 'peer' && id === answer?.note.call);
  const sentences = call.write === undefined ? [] : ["The check's read doesn't see this write."];
  return [
    ...callers.map((each) => programCallStep(evidence, each, STEP_WEIGHTS.direct + 2)),
    withSentences(programCallStep(evidence, call, STEP_WEIGHTS.direct + 6), ...sentences),
  ];
}

/** Whether a failed write's process tried again, or a later write changed the same znodes in the same way. */
export function isMadeUpFor(evidence: ViolationEvidence, call: RequestCall): boolean {
  const intended = intendedChanges(call.operation);
  const isSame = ({ changes }: Write): boolean =>
    intended.every(({ kind, path }) => changes.some((each) => each.kind === kind && each.path === path));
  const later = callsAfter(evidence, call);
  if (later.some((each) => siteOf(each) === siteOf(call) && requestText(each) === requestText(call))) return true;

  // Another process's update of a znode has another purpose, but only one process can create or delete it.
  const isUpdate = intended.every(({ kind }) => kind === 'set');
  const writes = isUpdate ? later.flatMap((each) => writeOf(each) ?? []) : traceData(evidence).writes;
  return writes.some((write) => write.proposal.event > call.sent.event && isSame(write));
}

function listRequests(evidence: ViolationEvidence): RequestCall[] {
  return listProgramCalls(evidence).filter((call) => call.kind === 'request');
}

/** Whether the write failed because its znode was already there, or already gone. */
function isRedundant({ error, operation }: RequestCall): boolean {
  return (
    error === 'NODEEXISTS' || (error === 'NONODE' && intendedChanges(operation).some(({ kind }) => kind === 'delete'))
  );
}

function wouldAffect({ operation }: RequestCall, read: Operation): boolean {
  return affects({ changes: intendedChanges(operation) }, read);
}

function intendedChanges(operation: Operation): Write['changes'] {
  if ('ops' in operation) return operation.ops.flatMap(intendedChanges);
  if ('mode' in operation && 'acl' in operation) return [{ kind: 'create', path: operation.path, body: null }];
  if (operation.op === 'setData') return [{ kind: 'set', path: operation.path, body: null }];
  return operation.op === 'delete' ? [{ kind: 'delete', path: operation.path, body: null }] : [];
}
