/** Words the counts of affected runs, for the command and the Hunt page. */

import { formatCount, joinWithAnd, pluralize } from '../../base/english.ts';
import { isCustomMutation } from '../../mutations/custom-mutations.ts';
import {
  listUntestedRules,
  type BugEffect,
  type EffectCounts,
  type RuleCount,
  type TraceComparison,
} from './effect.ts';

/**
 * Returns a paragraph for each change. `allRuns` includes the runs that weren't counted, such as those that an earlier
 * version saved.
 */
export function describeEffects({ effects = [], against }: EffectCounts, allRuns: number): string[] {
  const outOf = (runs: number): string =>
    runs < allRuns ? `the ${pluralize(runs, 'counted run')}` : pluralize(runs, 'run');
  const paragraphs = effects.map(({ bug, runs, rules, reruns }) => {
    const label = effects.length > 1 ? [`${bug}:`] : [];
    return [...label, ...rules.map((rule) => describeRule(rule, outOf(runs))), ...describeReruns(bug, reruns)].join(
      ' ',
    );
  });
  if (against === undefined) return paragraphs;
  return [
    ...paragraphs,
    `Your change affected ${countOrNone(against.differed)} of ${outOf(against.runs)}${firstSeedText(against)}.`,
  ];
}

/** Returns the verdict of a hunt that found nothing, without a final period. Null if each change affected some run. */
export function describeMissingEffect({ effects = [], against }: EffectCounts): string | null {
  const nameUntestedPart = (effect: BugEffect): string[] => {
    const rules = listUntestedRules(effect).map(({ rule }) => rule);
    if (rules.length === 0) return [];
    if (rules.length < effect.rules.length) return [`your change to ${joinWithAnd(rules)}`];
    return [effects.length === 1 && isCustomMutation(effect.bug) ? 'your change' : effect.bug];
  };
  const names = new Set([...effects.flatMap(nameUntestedPart), ...(against?.differed === 0 ? ['your change'] : [])]);
  return names.size === 0 ? null : `Inconclusive: there's no sign that ${[...names].join(' or ')} affected any run`;
}

/** Says whether a change that violated none of the hunt's invariants gets credit for that. */
export function describeCredit(fixed: TraceComparison, invariants: readonly string[]): string {
  const violated = invariants.length === 0 ? 'an invariant' : invariants.join(' or ');
  const runs = pluralize(fixed.runs, 'run');
  return fixed.differed === 0
    ? `Inconclusive: neither your change nor the original violates ${violated} in ${runs}, so these runs can't tell them apart.`
    : `The original violates ${violated} in ${formatCount(fixed.differed)} of ${runs}${firstSeedText(fixed)}, and your change in none.`;
}

function describeRule({ rule, consulted, answeredDifferently }: RuleCount, runs: string): string {
  const isAnswered = consulted > 0 && answeredDifferently !== null;
  const answers = isAnswered ? `, and gave a different answer in ${countOrNone(answeredDifferently)}` : '';
  return `The rule ${rule} was consulted in ${countOrNone(consulted)} of ${runs}${answers}.`;
}

function describeReruns(bug: string, reruns: TraceComparison): string[] {
  if (reruns.runs === 0) return [];
  const change = isCustomMutation(bug) ? 'your change' : 'the bug';
  const traces = reruns.differed === 0 ? 'no trace' : pluralize(reruns.differed, 'trace');
  return [
    `The hunt repeated ${formatCount(reruns.runs)} of the consulting runs without ${change}, and ${traces} differed${firstSeedText(reruns)}.`,
  ];
}

function firstSeedText({ differed, firstSeed }: TraceComparison): string {
  return firstSeed === null ? '' : ` (${differed > 1 ? 'first at ' : ''}seed ${firstSeed})`;
}

function countOrNone(n: number): string {
  return n === 0 ? 'none' : formatCount(n);
}
