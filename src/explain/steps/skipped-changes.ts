/** A watch fires once, so a process that's slow to read again gets one event for several changes. */

import { truncateText } from '../../base/text.ts';
import { programCallStep, withSentences } from './call-steps.ts';
import { STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import { affects } from './data-flow.ts';
import type { ViolationEvidence } from './evidence.ts';
import { callsUpTo, listProgramCalls, pathsOf, siteOf, writeOf, type RequestCall } from './program-calls.ts';

const READS_MAX = 20;
const WRITES_MAX = 3;

/** If the steps show a read with a watch, returns the latest changes that fell between two such reads of its process. */
export function skippedChangeSteps(evidence: ViolationEvidence, steps: readonly StepCandidate[]): StepCandidate[] {
  const calls = listProgramCalls(evidence).filter((call) => call.kind === 'request');
  const shown = calls.findLast((call) => setsWatch(call) && steps.some((step) => step.call === call.id));
  if (shown === undefined) return [];

  const path = pathsOf(shown.operation).join();
  const reads = callsUpTo(evidence, shown.node, shown.sent.event)
    .filter((call) => call.kind === 'request')
    .filter((call) => setsWatch(call) && siteOf(call) === siteOf(shown) && pathsOf(call.operation).join() === path)
    .slice(-READS_MAX);

  const changes = calls.filter(
    (call) => call.node !== shown.node && call.write !== undefined && affects(call.write, shown.operation),
  );
  const isSeenBy = (read: RequestCall, change: RequestCall): boolean =>
    (writeOf(change)?.zxid ?? Infinity) <= (read.reply?.note.zxid ?? 0);

  const gaps = reads.flatMap((read, i) => {
    const before = reads[i - 1];
    const between =
      before === undefined ? [] : changes.filter((change) => isSeenBy(read, change) && !isSeenBy(before, change));
    return before === undefined || between.length < 2 ? [] : { before, between, read };
  });

  return gaps.slice(-1).flatMap(({ before, between, read }) => {
    const sentence = `Other processes have made ${between.length} changes to ${truncateText(path)} since this line's previous read.`;
    return [
      ...[before, ...between.slice(-WRITES_MAX)].map((call) =>
        programCallStep(evidence, call, STEP_WEIGHTS.related + 1),
      ),
      withSentences(programCallStep(evidence, read, STEP_WEIGHTS.related + 2), sentence),
    ];
  });
}

function setsWatch({ operation, error, reply }: RequestCall): boolean {
  return 'watch' in operation && operation.watch && error === null && reply !== undefined;
}
