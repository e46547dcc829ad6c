/** What the check that failed had looked at. */

import { parseCondition } from '../../scenario/condition.ts';
import { isWrite, type Operation } from '../../zookeeper/server/protocol.ts';
import { requestText, SLOW_US } from './call-steps.ts';
import type { ViolationEvidence } from './evidence.ts';
import { latestNote, notesOfType } from './history.ts';
import { callsUpTo, type ProgramCall } from './program-calls.ts';

export interface FailedCheck {
  /** Whether something never happened, so that the failure shows long after its cause. */
  readonly isLate: boolean;
  readonly message: string;
  /** The process that checked, or whose report the rule awaits. */
  readonly node: number | undefined;
  /** That process's last reads and questions. */
  readonly inputs: readonly ProgramCall[];
  /** The znodes that it or the rule read. */
  readonly reads: readonly Operation[];
  /** The processes whose memory it examined. */
  readonly peers: readonly string[];
}

const LATE_KINDS: readonly string[] = ['eventually', 'never-held', 'stuck', 'failing', 'rejection'];
const INPUTS_MAX = 4;

export function describeFailedCheck(evidence: ViolationEvidence): FailedCheck {
  const { violation, history, names } = evidence;
  const { operands } = violation;
  const condition = 'condition' in operands ? parseCondition(String(operands.condition)) : null;
  const reporter = notesOfType(history, 'program-reported').findLast(
    ({ note }) => condition?.is === 'reports' && note.values.some(([name]) => name === condition.name),
  );
  const node = evidence.clients[0] ?? reporter?.node;
  const isLate = LATE_KINDS.includes(violation.kind);
  const message = 'message' in operands && !isLate ? String(operands.message) : '';

  const isCalled = node !== undefined && latestNote(history, 'call-received', node)?.event === violation.event;
  const inputs = node === undefined || isCalled ? [] : listLastRound(evidence, node, violation.event);
  const asked = inputs.filter((call) => call.kind === 'peer' || !isWrite(call.operation) || call.error !== null);
  const path = condition !== null && 'path' in condition ? condition.path : null;
  const reads: Operation[] = [
    ...asked.flatMap((call) => (call.kind === 'request' ? call.operation : [])),
    ...(typeof path === 'string'
      ? (['getData', 'getChildren'] as const).map((op) => ({ op, path, watch: false }))
      : []),
  ];

  const peers =
    node !== undefined && asked.length === 0
      ? [names.node(node)]
      : asked.flatMap((call) => (call.kind === 'peer' ? call.peer : []));

  return { isLate, message, node, inputs: asked, reads, peers };
}

/** Returns a process's last answered calls before an event, back to a pause or a repeat. */
export function listLastRound(evidence: ViolationEvidence, node: number, event: number): ProgramCall[] {
  const answered = callsUpTo(evidence, node, event).filter(({ end }) => end !== null && end.event <= event);
  const round: ProgramCall[] = [];
  for (const call of answered.slice(-INPUTS_MAX).toReversed()) {
    const pauseUs = (round[0] ?? call).sent.at - (call.end ?? call.sent).at;
    if (pauseUs >= SLOW_US || round.some((each) => requestText(each) === requestText(call))) break;
    round.unshift(call);
  }
  return round;
}
