/**
 * The phases in which rules fire. `accept` is defined under Broadcast, but a follower also saves the leader's history
 * with it.
 */

import { assert } from '../base/assert.ts';
import { at, NONE, type Zab } from './state.ts';
import { PHASES, RULES, type RuleName, type Step } from './step.ts';

interface ListedRule {
  readonly rule: RuleName;
  readonly paper: readonly string[];
}

/** Lists `accept` a second time, after `truncate`, because the two are parts of the same step of the paper. */
export const RULES_BY_PHASE = PHASES.map(({ name, rules }) => ({
  name,
  rules: rules.flatMap((rule): ListedRule[] => {
    const listed = { rule, paper: RULES[rule].paper };
    return rule === 'truncate' ? [listed, { ...listed, rule: 'accept' }] : [listed];
  }),
}));

/** Returns the name of a step's phase. `zab` is the state before the step. */
export function phaseOf(zab: Zab, { rule, server }: Step): string {
  const member = zab.epochs[at(zab.servers, server).acceptedEpoch]?.members[server];
  const isSyncing = member !== undefined && member.syncingTo !== NONE;
  if (rule === 'accept' && isSyncing) return 'Synchronization';

  const phase = PHASES.find(({ rules }) => rules.includes(rule));
  assert(phase !== undefined, 'every rule has a phase');
  return phase.name;
}
