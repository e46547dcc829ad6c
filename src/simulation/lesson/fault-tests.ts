/** Replays the reader's answer under each fault that the challenge says it must survive. */

import { matchesAction, toScriptLineList } from '../../scenario/lesson/beats.ts';
import type { FaultTest } from '../../scenario/lesson/challenge.ts';
import { describeWait, playStep, type StepHost } from './play-step.ts';
import { awaitReplies, listReaderActions, type ReaderAction } from './reader-actions.ts';
import { beforeLines, branchRun, currentEvent, hostStep, untilDecided } from './simulation-host.ts';
import { stepConditionHolds, type Loss } from './step-history.ts';

/** How long a test without a goal watches for its `lost` conditions. */
const WATCH_TIME = '1s';

export function findFailedTest(host: StepHost): Loss | null {
  const actions = listReaderActions(host);
  for (const [name, test] of Object.entries(host.history.beat.survive ?? {})) {
    for (const action of listTargets(host, test, actions)) {
      const loss = playTest(host, name, test, action);
      if (loss !== null) return loss;
    }
  }
  return null;
}

/** The actions at which the fault is tried. Null stands for the end of the whole answer. */
function listTargets(
  host: StepHost,
  test: FaultTest,
  actions: readonly ReaderAction[],
): readonly (ReaderAction | null)[] {
  const condition = test.while;
  if (condition !== undefined) {
    // Only the last such moment counts, so a slip that the reader has corrected by then does no harm.
    const last = actions.findLast((action) => heldBefore(host, action, condition));
    return last === undefined ? [] : [last];
  }
  const around = test.before ?? test.after;
  return around === undefined ? [null] : actions.filter(({ verb, value }) => matchesAction(around, verb, value));
}

function heldBefore(host: StepHost, { behind, at }: ReaderAction, condition: string): boolean {
  const { history, context } = hostStep(branchRun(host, behind, at), { say: condition, until: condition });
  return stepConditionHolds(history, context(), condition);
}

/** The replay ends with `action`, because the reader chose the later ones without seeing the fault. */
function playTest(original: StepHost, name: string, test: FaultTest, action: ReaderAction | null): Loss | null {
  const event = action?.behind ?? currentEvent(original);
  const run = branchRun(original, event, action?.at);
  const lines = [...toScriptLineList(test.do)];
  if (action !== null && test.while === undefined) {
    const line = { [action.verb]: action.value };
    const lead = hostStep(run, { say: name });
    if (test.before === undefined) lead.perform(JSON.stringify(line));
    else lines.push(line);
    awaitReplies(lead, action.verb);
  }

  const { goal, lost = [] } = test;
  const host = hostStep(run, {
    say: name,
    do: lines,
    lost,
    ...(goal === undefined ? { until: WATCH_TIME } : { goal }),
  });

  const status = playStep(host, beforeLines(host), untilDecided(host));
  const problem =
    status.problems[0] ?? (status.todo > 0 && host.history.loss === null ? describeWait(host, status) : null);
  if (problem === null && status.isOver && host.history.loss === null) return null;

  const clicks = run.simulation.log.flatMap(({ behind, after, at, written }) =>
    written === undefined || behind < event ? [] : [{ after, at, line: written }],
  );
  return {
    why: problem === null ? test.why.trim() : `Your answer couldn't be tested: ${problem}.`,
    event: action === null ? event : event + 1,
    replay: { name, event, clicks, until: currentEvent(host) },
  };
}
