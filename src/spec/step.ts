/** All rules by phase, and how to take a step. */

import { RECONFIGURATION } from './reconfiguration.ts';
import type { Rule, RuleArguments, Scope } from './rule.ts';
import { BROADCAST, DELIVERY, DISCOVERY, SYNCHRONIZATION } from './rules.ts';
import { at, epochAt, type Zab } from './state.ts';

const ALL_RULES = { ...DISCOVERY, ...SYNCHRONIZATION, ...BROADCAST, ...DELIVERY, ...RECONFIGURATION };

export type RuleName = keyof typeof ALL_RULES;
export type ConditionText = { [Name in RuleName]: keyof (typeof ALL_RULES)[Name]['conditions'] }[RuleName];

/** One firing of a rule. */
export interface Step extends Partial<RuleArguments> {
  readonly rule: RuleName;
  readonly server: number;
}

export const RULES: Readonly<Record<RuleName, Rule>> = ALL_RULES;

export function isRuleName(name: string): name is RuleName {
  return Object.hasOwn(RULES, name);
}

export const PHASES = Object.entries({
  Discovery: DISCOVERY,
  Synchronization: SYNCHRONIZATION,
  Broadcast: BROADCAST,
  Delivery: DELIVERY,
  Reconfiguration: RECONFIGURATION,
}).map(([name, rules]) => ({ name, rules: Object.keys(rules).filter(isRuleName) }));

/** ID of a rule's condition for URLs, such as `adoptEpoch-2` for that rule's second condition. */
export function conditionId(rule: RuleName, index: number): string {
  return `${rule}-${index + 1}`;
}

export function scopeOf(zab: Zab, { server, peer = 0, epoch = 0, zxid = 0, config = zab.firstConfig }: Step): Scope {
  const e = epochAt(zab, epoch);
  return { server, peer, epoch, zxid, config, zab, e, me: at(zab.servers, server), mine: at(e.members, server) };
}

export function mayFire({ conditions }: Rule, scope: Scope): boolean {
  for (const text in conditions) if (conditions[text]?.(scope) === false) return false;
  return true;
}
