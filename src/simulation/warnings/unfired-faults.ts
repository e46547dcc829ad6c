/** Says why a fault never fired. */

import { actionToScriptLine } from '../../actions/line.ts';
import { threadNameOf } from '../../ensemble/thread-names.ts';
import type { World } from '../../kernel/world.ts';
import { formatInlineValue } from '../../scenario/inline-value.ts';
import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';
import type { ArmedRule, ArmedRules } from './armed-faults.ts';
import { describeNearMisses } from './near-misses.ts';
import { adviseOnUnfired } from './unmatchable-faults.ts';

interface UnfiredFault {
  /** Null for a fault from outside the script. */
  readonly line: ScriptLine | null;
  /** The fault as a script line. */
  readonly name: string;
  /** The whole sentence, which names the fault. */
  readonly text: string;
  /** Completes "because". */
  readonly reason: string;
  readonly advice: string | null;
}

export function listUnfiredFaults({ lines }: Scenario, { unfired }: ArmedRules, world: World): UnfiredFault[] {
  const faults = new Map(unfired.map((rule) => [rule.source, rule]));
  return [...faults.values()].map((rule) => {
    const { line, flaw, action, source, idleLine } = rule;
    const misses = unfired.flatMap((each) => (each.source === source ? each.nearMisses : []));
    const needsAdvice = line !== null && flaw === null && action.type === 'message-rule' && action.action !== 'reset';
    const idle =
      idleLine === undefined
        ? null
        : `Meanwhile, "${idleLine.text}" changed nothing, because that was already the case`;

    const advice = needsAdvice
      ? (adviseOnUnfired(lines, line) ?? describeNearMisses(misses, action.match) ?? idle)
      : null;
    return {
      line,
      name: nameRule(rule, world),
      text: describeUnfiredRule(rule, world),
      reason: describeReason(rule),
      advice,
    };
  });
}

export function describeUnfiredRule(rule: ArmedRule, world: World): string {
  return `"${nameRule(rule, world)}" never fired, because ${describeReason(rule)}`;
}

function nameRule({ line, action }: ArmedRule, world: World): string {
  const names = world.nodes.map(({ name }) => name);
  return line?.text ?? formatInlineValue(actionToScriptLine(action, names)).slice(2, -2);
}

function describeReason({ action, isCleared, flaw }: ArmedRule): string {
  const ending = isCleared ? ' before it was cleared' : '';
  switch (action.type) {
    case 'message-rule':
      return flaw ?? `nothing${action.skip > 0 ? ' beyond "skip"' : ''} matched it${ending}`;
    case 'disk': {
      const op = action.faults.failing?.op;
      return `the disk had no ${op === 'any' ? 'operation' : op} to do${ending}`;
    }
    case 'stall': {
      const key = action.key === undefined ? '' : ` with the key ${action.key}`;
      return `there was no ${threadNameOf(action.kind)}${key} while it lasted`;
    }
  }
}
