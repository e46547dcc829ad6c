/** The steps that follow the harmed item, and the marks on its znodes. */

import { truncateText } from '../../base/text.ts';
import { isEphemeralCreation, type TreeChange } from '../../ensemble/txn-view.ts';
import { methodName } from '../../text/narration/client-calls.ts';
import { atLine } from '../../text/narration/programs.ts';
import { shortTimeText } from '../../text/time.ts';
import { groupByKey } from '../../view/logs/collapse.ts';
import { programCallStep, requestText, resultText, withSentences } from './call-steps.ts';
import { STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import { affects, findStaleWrite, traceData } from './data-flow.ts';
import { staleSentence } from './data-steps.ts';
import { unique, type ViolationEvidence } from './evidence.ts';
import type { ViolationMark } from './explanation.ts';
import type { FailedCheck } from './failed-check.ts';
import { withNextCall } from './fault-hits.ts';
import { isUpdate, type HarmedItem } from './harmed-item.ts';
import { callsAfter, isAction, siteOf, writeOf, type ProgramCall } from './program-calls.ts';
import { listRepeatCauses } from './repeat-causes.ts';

const GROUPS_MAX = 60;
const MARKS_MAX = 3;

export function itemSteps(evidence: ViolationEvidence, check: FailedCheck, item: HarmedItem): StepCandidate[] {
  const causes = listRepeatCauses(evidence, item);
  const own = item.calls.filter(
    (call) => !item.implied.has(call) || call.node !== check.node || item.effects.includes(call),
  );
  const calls = unique([...own, ...causes]).sort((a, b) => a.sent.event - b.sent.event);
  const groups = groupByKey(
    calls,
    (call) => `${call.node} ${siteOf(call)} ${requestText(call)} ${resultText(call)}`,
  ).slice(-GROUPS_MAX);

  const weightOf = (call: ProgramCall): number =>
    Math.max(weigh(item, call), causes.includes(call) ? STEP_WEIGHTS.direct + 2 : 0);

  return groups.flatMap((group) => {
    const [first] = group;
    if (group.length < 3) {
      return group.map((call) =>
        withSentences(
          itemStep(evidence, item, call, weightOf(call)),
          ...lastTouchSentences(evidence, check, item, call),
        ),
      );
    }

    // A loop that gets nowhere is the symptom of a stuck item.
    const step = itemStep(
      evidence,
      item,
      first,
      Math.max(weightOf(group.find((call) => causes.includes(call)) ?? first), check.isLate ? STEP_WEIGHTS.direct : 0),
    );
    return withSentences(
      step,
      `The same happens ${group.length - 1} more times, until ${shortTimeText((group.at(-1) ?? first).sent.at)}.`,
    );
  });
}

function itemStep(evidence: ViolationEvidence, item: HarmedItem, call: ProgramCall, weight: number): StepCandidate {
  const step = withNextCall(evidence, call, programCallStep(evidence, call, weight));
  const missed =
    call.kind === 'request' && call.reply !== undefined ? findStaleWrite(traceData(evidence), call.reply) : undefined;
  if (missed !== undefined) return withSentences(step, staleSentence(missed));

  const name = truncateText(item.name);
  // A call that the network held back takes effect after those that overtook it.
  const alike = item.effects.filter((each) => siteOf(each) === siteOf(call));
  const [, second] = alike.toSorted((a, b) => (writeOf(a)?.zxid ?? 0) - (writeOf(b)?.zxid ?? 0));
  if (second === call && !isOwnRound(item.effects, call)) {
    return withSentences(step, `That's the second time for ${name}.`);
  }
  return item.implied.has(call) && isAction(call)
    ? withSentences(step, `It follows ${evidence.names.node(call.node)}'s calls about ${name}.`)
    : step;
}

/** Says so if a process never returns to a stuck item, although its listings keep showing it. */
function lastTouchSentences(
  evidence: ViolationEvidence,
  check: FailedCheck,
  { name, aliases, calls }: HarmedItem,
  call: ProgramCall,
): string[] {
  const isLast = calls.findLast(({ node }) => node === call.node) === call;
  if (!check.isLate || !isLast || call.node === check.node) return [];

  // A znode that's created later only has the same name.
  const isNamesake = ({ kind, path }: TreeChange): boolean =>
    kind === 'create' && aliases.some((alias) => path.endsWith(`/${alias}`));
  const changes = traceData(evidence).writes.filter(({ proposal }) => proposal.event > (call.end ?? call.sent).event);
  const sightings = callsAfter(evidence, call).filter((each) => {
    if (each.kind !== 'request' || each.reply === undefined) return false;

    const { result, zxid } = each.reply.note;
    const isReborn = changes.some(
      (write) => write.zxid <= zxid && affects({ changes: write.changes.filter(isNamesake) }, each.operation),
    );
    return !isReborn && result && 'children' in result && result.children.some((child) => aliases.includes(child));
  });
  if (sightings.length < 2) return [];
  return [
    `That's ${evidence.names.node(call.node)}'s last call about ${truncateText(name)}, although ${sightings.length} of its later listings show it.`,
  ];
}

/** Whether the call only creates or deletes an ephemeral znode that its own session both created and deleted. */
function isOwnRound(effects: readonly ProgramCall[], call: ProgramCall): boolean {
  const write = writeOf(call);
  const [change, other] = write?.changes ?? [];
  if (write === undefined || change === undefined || other !== undefined) return false;

  const writes = effects
    .flatMap((each) => writeOf(each) ?? [])
    .filter(({ changes }) => changes.some(({ path }) => path === change.path))
    .sort((a, b) => a.zxid - b.zxid);
  const start = writes.indexOf(write) - (change.kind === 'delete' ? 1 : 0);
  const [creation, deletion] = [writes[start], writes[start + 1]];
  return (
    creation?.changes.every(isEphemeralCreation) === true &&
    deletion?.changes.every(({ kind }) => kind === 'delete') === true &&
    creation.proposal.note.txn.session === deletion.proposal.note.txn.session
  );
}

function weigh({ hits, effects, calls, implied }: HarmedItem, call: ProgramCall): number {
  if (isOwnRound(effects, call) && !hits.some((hit) => hit.call === call)) return STEP_WEIGHTS.related;

  // Twice is enough to show a repeat, but every update counts toward a total.
  const isSurplus = !isUpdate(call) && effects.filter((each) => siteOf(each) === siteOf(call)).indexOf(call) > 1;
  if (effects.includes(call)) return STEP_WEIGHTS.direct + (isSurplus ? 1 : 6);

  if (hits.some((hit) => hit.call === call)) {
    const isRepeat = hits.find((hit) => siteOf(hit.call) === siteOf(call))?.call !== call;
    if (call.kind === 'request') return STEP_WEIGHTS.direct + (isRepeat ? 0 : 6);
    return isRepeat ? STEP_WEIGHTS.related : STEP_WEIGHTS.direct + 1;
  }

  if (call.end === null && isAction(call)) return STEP_WEIGHTS.direct + 1;

  // Losing a race for a znode is routine, unless the process has a part in the harm.
  const ownEffects = effects.filter(
    (each) => each.sent.event > call.sent.event || siteOf(each) === siteOf(call) || call.error !== 'NODEEXISTS',
  );
  const isInvolved = [...ownEffects, ...hits.map((hit) => hit.call)].some(({ node }) => node === call.node);
  if (call.error !== null) return isInvolved ? STEP_WEIGHTS.direct : STEP_WEIGHTS.related;

  const write = writeOf(call);
  const previous = calls.findLast((each) => each.node === call.node && each.sent.event < call.sent.event);
  const isRecovery = call.kind === 'request' && hits.some((hit) => hit.call === previous);
  if (isRecovery || isOutdated(calls, call)) return STEP_WEIGHTS.direct + 1;
  if (siteOf(call) === siteOf(calls[0])) return STEP_WEIGHTS.cause + 3;

  if (write === undefined) {
    return implied.has(call) ? STEP_WEIGHTS.background : STEP_WEIGHTS.related + (call.kind === 'peer' ? 1 : 2);
  }

  const isObstacle = calls.some(
    (each) =>
      each.kind === 'request' &&
      each.error !== null &&
      each.sent.event > call.sent.event &&
      affects(write, each.operation),
  );

  const isLasting = write.changes.some((change) => change.kind !== 'delete' && !isEphemeralCreation(change));
  return STEP_WEIGHTS.cause + (isLasting ? 11 : 0) + (isObstacle ? 2 : 0);
}

/** Whether another call changed what this one read, before the reader's next lasting write. */
function isOutdated(calls: readonly ProgramCall[], read: ProgramCall): boolean {
  if (read.kind === 'peer' || read.reply === undefined || isAction(read)) return false;

  const { zxid: seen } = read.reply.note;
  const [next] = calls.flatMap((each) =>
    each.node === read.node && each.sent.event > read.sent.event ? (writeOf(each) ?? []) : [],
  );
  const writes = calls.flatMap((each) => writeOf(each) ?? []);
  if (next === undefined || next.changes.every(isEphemeralCreation)) return false;
  return writes.some((write) => write.zxid > seen && write.zxid < next.zxid && affects(write, read.operation));
}

/** Says what never happened to the item, since no step can show that. */
export function missingSentences({ name, missing }: HarmedItem): string[] {
  if (missing === undefined || missing.place === null) return [];
  const method = missing.kind === 'peer' ? `call to ${missing.peer}` : methodName(missing.operation.op);
  return [`No process reaches the ${method}${atLine(missing.place)} for ${truncateText(name)}.`];
}

/** Marks the item's own znodes: those that the check read, or else any. */
export function itemMarks(evidence: ViolationEvidence, { name, aliases, effects, calls }: HarmedItem): ViolationMark[] {
  const ownPaths = (some: readonly ProgramCall[]): string[] =>
    unique(some.flatMap((call) => writeOf(call)?.changes ?? []).map(({ path }) => path)).filter((path) =>
      aliases.some((alias) => path.endsWith(`/${alias}`)),
    );
  const paths = ownPaths(effects).length > 0 ? ownPaths(effects) : ownPaths(calls);
  const creations = traceData(evidence).writes.flatMap(({ changes }) =>
    changes.filter(({ kind }) => kind === 'create'),
  );

  return paths.slice(0, MARKS_MAX).map((path) => {
    const count = creations.filter((each) => each.path === path).length;
    const once = path.endsWith(name) ? 'affected' : truncateText(name, 20);
    return {
      on: 'znode',
      path,
      nodes: [],
      label: count > 1 ? `created ${count === 2 ? 'twice' : `${count} times`}` : once,
    };
  });
}
