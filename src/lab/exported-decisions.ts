/**
 * A module whose exports replace the servers' decisions of the same names. Lab 6's bugs and instructors' labs are
 * limited to these.
 */

import { BUG_FREE_DECISIONS } from '../ensemble/spec.ts';
import type { DecisionEdit } from '../mutations/mutation.ts';
import { InputError } from '../scenario/input-error.ts';
import { LAB_TEXT } from '../text/labs.ts';
import type { ZabDecisions } from '../zookeeper/zab/decisions.ts';
import { callPredicate, invalidAnswerError } from './check-answers.ts';
import type { DifferenceListener } from './lab.ts';
import { placeOfExport, type ModuleExports } from './sandboxed-code.ts';
import { SYNC_LAB, syncEdits } from './sync-lab.ts';

const RULES: Readonly<Record<string, (code: ModuleExports) => readonly DecisionEdit[]>> = {
  voteBeats: (code) => [
    { layer: 'zab', set: 'voteBeats', to: (...requested) => callPredicate(code, 'voteBeats', requested) },
  ],
  containsQuorum: (code) => [
    { layer: 'zab', set: 'containsQuorum', to: (...requested) => callPredicate(code, 'containsQuorum', requested) },
  ],
  commits: (code) => [
    { layer: 'zab', set: 'commits', to: (...requested) => callPredicate(code, 'commits', requested) },
  ],
  raisesEpoch: (code) => [
    { layer: 'zab', set: 'raisesEpoch', to: (...requested) => callPredicate(code, 'raisesEpoch', requested) },
  ],
  needsSnapshotAfter: (code) => [
    { layer: 'zab', set: 'needsSnapshotAfter', to: (mode) => callPredicate(code, 'needsSnapshotAfter', [mode]) },
  ],
  truncationKeeps: (code) => [
    { layer: 'zab', set: 'truncationKeeps', to: (records) => callForCount(code, 'truncationKeeps', records) },
  ],
  planSync: syncEdits,
  newLeaderPlan: (code) => [
    {
      layer: 'zab',
      set: 'newLeaderPlan',
      to: readExportedSteps(code, 'newLeaderPlan', BUG_FREE_DECISIONS.zab.newLeaderPlan),
    },
  ],
  upToDatePlan: (code) => [
    {
      layer: 'zab',
      set: 'upToDatePlan',
      to: readExportedSteps(code, 'upToDatePlan', BUG_FREE_DECISIONS.zab.upToDatePlan),
    },
  ],
  flushPlan: (code) => [
    { layer: 'zab', set: 'flushPlan', to: readExportedSteps(code, 'flushPlan', BUG_FREE_DECISIONS.zab.flushPlan) },
  ],
  learnerShutdownPlan: (code) => [
    {
      layer: 'zab',
      set: 'learnerShutdownPlan',
      to: readExportedSteps(code, 'learnerShutdownPlan', BUG_FREE_DECISIONS.zab.learnerShutdownPlan),
    },
  ],
  leaderLoadPlan: (code) => [
    {
      layer: 'zab',
      set: 'leaderLoadPlan',
      to: readExportedSteps(code, 'leaderLoadPlan', BUG_FREE_DECISIONS.zab.leaderLoadPlan),
    },
  ],
};

export const DECISION_NAMES: readonly string[] = Object.keys(RULES);

/** Returns an edit for each export that's named after a decision. Throws an InputError for an invalid plan. */
export function exportedDecisions(code: ModuleExports): DecisionEdit[] {
  return code.exports.flatMap((name) => (DECISION_NAMES.includes(name) ? (RULES[name]?.(code) ?? []) : []));
}

/** Reports each call in which a student's function disagrees with ZooKeeper's. */
export function compareDecisions(
  mine: ZabDecisions,
  reference: ZabDecisions,
  onOther: DifferenceListener,
): Partial<ZabDecisions> {
  const compared =
    <Args extends readonly unknown[], Result>(name: string, pick: (all: ZabDecisions) => (...args: Args) => Result) =>
    (...args: Args): Result => {
      const answer = pick(mine)(...args);
      const right = pick(reference)(...args);
      if (answer === right) return answer;

      // Format the message now, because servers later modify the lists that they passed as arguments.
      const text = LAB_TEXT.otherAnswer(name, args, answer, right);
      onOther(() => text);
      return answer;
    };
  return {
    voteBeats: compared('voteBeats', (all) => all.voteBeats),
    containsQuorum: compared('containsQuorum', (all) => all.containsQuorum),
    commits: compared('commits', (all) => all.commits),
    raisesEpoch: compared('raisesEpoch', (all) => all.raisesEpoch),
    needsSnapshotAfter: compared('needsSnapshotAfter', (all) => all.needsSnapshotAfter),
    truncationKeeps: compared('truncationKeeps', (all) => all.truncationKeeps),
    ...SYNC_LAB.compared(mine, reference, onOther),
  };
}

function callForCount(code: ModuleExports, name: string, requested: number): number {
  const answer = code.call(name, [requested]);
  if (typeof answer === 'number' && Number.isSafeInteger(answer) && answer >= 0) return answer;
  throw invalidAnswerError(code, name, [requested], answer, 'a nonnegative integer');
}

/**
 * Returns the steps that a bug exports, which must be the correct steps, reordered or incomplete. Throws an InputError
 * for anything else.
 */
function readExportedSteps<Step extends string>(
  code: ModuleExports,
  name: keyof ZabDecisions,
  right: readonly (Step | readonly Step[])[],
): readonly Step[] {
  const listed = code.read(name);
  const known = right.flatMap((each): readonly Step[] => (typeof each === 'string' ? [each] : each));
  const steps = Array.isArray(listed)
    ? listed.flatMap((each: unknown) => known.find((step) => step === each) ?? [])
    : [];
  if (Array.isArray(listed) && steps.length === listed.length && new Set(steps).size === steps.length) return steps;

  throw new InputError(
    placeOfExport(code, name),
    `${name} must list steps from ${known.join(', ')} without repeating any, but got ${JSON.stringify(listed)}.`,
  );
}
