/** Finds a process that wiped out a znode's updates without looking at them, as setup code does if it runs again. */

import { truncateText } from '../../base/text.ts';
import { programCallStep, withSentences } from './call-steps.ts';
import { quoteZnodeData, STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import type { Reply } from './data-flow.ts';
import { listInvolved } from './data-steps.ts';
import type { ViolationEvidence } from './evidence.ts';
import { listLastRound } from './failed-check.ts';
import { callsUpTo, listProgramCalls, pathsOf, siteOf, writeOf, type ProgramCall } from './program-calls.ts';

/**
 * Returns the latest reset of each value that was read just before the failure, after the attempt on that znode that
 * led to it.
 */
export function resetSteps(evidence: ViolationEvidence): StepCandidate[] {
  return listInvolved(evidence)
    .flatMap(({ node, event }) => listLastRound(evidence, node, event))
    .flatMap((call) => (call.kind === 'request' && call.reply !== undefined ? stepsBehind(evidence, call.reply) : []));
}

function stepsBehind(evidence: ViolationEvidence, { note: { operation, zxid: seen } }: Reply): StepCandidate[] {
  if (operation.op !== 'getData') return [];
  const { path } = operation;
  const updates = listProgramCalls(evidence)
    .flatMap((call) => {
      const write = writeOf(call);
      const body = write?.changes.findLast((change) => change.path === path)?.body;
      if (write === undefined || write.zxid > seen || !body || !('data' in body)) return [];
      return { call, zxid: write.zxid, data: body.data };
    })
    .sort((a, b) => a.zxid - b.zxid);

  // A reset brings back the first value, in place of one that another line wrote.
  const isInitial = updates.map(({ data }) => data === updates[0]?.data);
  const index = isInitial.findLastIndex((each, i) => each && isInitial[i - 1] === false);
  const [previous, reset] = [updates[index - 1], updates[index]];
  if (previous === undefined || reset === undefined || siteOf(previous.call) === siteOf(reset.call)) return [];

  const earlier = callsUpTo(evidence, reset.call.node, reset.call.sent.event - 1).filter(
    (call) => call.kind === 'request' && pathsOf(call.operation).includes(path),
  );
  if (earlier.some(knowsValue)) return [];

  const loss = `The last value of ${truncateText(path)} was ${quoteZnodeData(previous.data)}.`;
  return [
    ...earlier.slice(-1).map((call) => programCallStep(evidence, call, STEP_WEIGHTS.direct)),
    withSentences(programCallStep(evidence, reset.call, STEP_WEIGHTS.direct + 5), loss),
  ];
}

function knowsValue(call: ProgramCall): boolean {
  const hasRead = call.kind === 'request' && call.operation.op === 'getData' && call.error === null;
  return hasRead || writeOf(call)?.changes.some(({ kind }) => kind === 'set') === true;
}
