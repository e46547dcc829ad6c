/** Says what a line expected and what happened instead. Call these at the moment when it fails. */

import { withNamedPaths } from '../actions/named-paths.ts';
import { truncateText } from '../base/text.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { parseCondition, type Condition } from '../scenario/condition.ts';
import type { ScriptLine } from '../scenario/parse-scenario.ts';
import { RESULT_NAMES } from '../scenario/result-match.ts';
import { timeSpanText } from '../text/time.ts';
import { describeActualState } from './conditions/actual-state.ts';
import { readCondition } from './conditions/evaluate-condition.ts';
import { describeStaleBelief, type WaitScope } from './conditions/stale-beliefs.ts';
import { scriptStateOf } from './driver.ts';

export function quoteResult(text: string): string {
  return RESULT_NAMES.includes(text) ? text : `"${truncateText(text, 80)}"`;
}

/** `instead` is a clause, such as `got NONODE`. */
export function describeWrongReply({ world }: Ensemble, { expect = [] }: ScriptLine, instead: string): string {
  const expected = expect.map((text) => quoteResult(withNamedPaths(world, text)));
  return `Expected ${expected.join(' or ') || 'a reply'}, but ${instead}`;
}

/** `when` follows "at". */
export function describeUnmetCondition(ensemble: Ensemble, condition: Condition, when: string): string {
  const scope = scriptStateOf(ensemble.world);
  const truth = readCondition(ensemble, condition, scope) === 'unreadable' ? 'Unreadable' : 'False';
  return `${truth} at ${when} (${describeActualState(ensemble, condition, scope.bindings)})`;
}

/** Returns null unless the line waits for a reply or a condition. */
export function describeUnfinishedWait(ensemble: Ensemble, line: ScriptLine, enteredAt: number): string | null {
  const waited = timeSpanText(ensemble.world.now - enteredAt);
  if (line.verb === 'operation') {
    return line.expect === undefined
      ? `No reply came within ${waited}`
      : describeWrongReply(ensemble, line, `no reply came within ${waited}`);
  }

  const condition = line.verb === 'until' ? parseCondition(line.value) : null;
  if (condition === null) return null;

  return describeStillUnmet(ensemble, condition, scriptStateOf(ensemble.world), ensemble.world.now - enteredAt);
}

export function describeStillUnmet(
  ensemble: Ensemble,
  condition: Condition,
  scope: WaitScope,
  waitedUs: number,
): string {
  const truth = readCondition(ensemble, condition, scope);
  const status = truth === 'true' ? 'waiting' : truth;
  return `Still ${status} after ${timeSpanText(waitedUs)} (${describeAwaitedState(ensemble, condition, scope)})`;
}

/** Says what keeps a wait from ending. */
export function describeAwaitedState(ensemble: Ensemble, condition: Condition, scope: WaitScope): string {
  return describeStaleBelief(ensemble, condition, scope) ?? describeActualState(ensemble, condition, scope.bindings);
}
