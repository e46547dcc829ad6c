/** How many of a hunt's runs a change affected. A hunt that finds nothing has tested the change only in those. */

import { isCustomMutation } from '../../mutations/custom-mutations.ts';

/** Runs that were repeated without the change. */
export interface TraceComparison {
  readonly runs: number;
  readonly differed: number;
  /** The lowest seed whose traces differed. */
  readonly firstSeed: number | null;
}

/** Both numbers count runs. */
export interface RuleCount {
  readonly rule: string;
  readonly consulted: number;
  /** Null for a rule whose answers say nothing, such as a plain value, which always differs. */
  readonly answeredDifferently: number | null;
}

export interface BugEffect {
  readonly bug: string;
  /** Number of runs that were counted. */
  readonly runs: number;
  readonly rules: readonly RuleCount[];
  /** A sample of the runs that consulted one of its plain values. */
  readonly reruns: TraceComparison;
  /** The lowest seeds with a different answer or trace. Earlier versions didn't record them. */
  readonly seeds?: readonly number[] | undefined;
}

export interface EditEffect extends TraceComparison {
  /** The lowest seeds whose traces differed. Earlier versions didn't record them. */
  readonly seeds?: readonly number[] | undefined;
  /** The runs that violated an invariant only without the change. Earlier versions didn't count them. */
  readonly fixed?: TraceComparison | undefined;
}

export interface EffectCounts {
  /** One for each bug that the user chose or wrote. */
  readonly effects?: readonly BugEffect[] | undefined;
  /** The comparison of `--against`. */
  readonly against?: EditEffect | undefined;
}

/** The user's own change, which is an edit of the source or some replaced rules. */
export interface OwnChange {
  readonly kind: 'edit' | 'rules';
  /** Some seeds that it affected, lowest first. */
  readonly seeds: readonly number[];
  /** The bugs that make up a change of rules. */
  readonly bugs: readonly string[];
}

/** Enough runs to find one in which a client saw something else, unless that's rare. */
const CHANGED_SEEDS_MAX = 16;

/** Returns null if no run showed an effect of the user's own change. An edit comes before rules. */
export function findOwnChange({ effects = [], against }: EffectCounts): OwnChange | null {
  const edited = against === undefined ? [] : changedSeedsOf([against]);
  if (edited.length > 0) return { kind: 'edit', seeds: edited, bugs: [] };

  const own = effects.filter(({ bug }) => isCustomMutation(bug));
  const seeds = changedSeedsOf(own.map((each) => ({ ...each.reruns, seeds: each.seeds })));
  return seeds.length === 0 ? null : { kind: 'rules', seeds, bugs: own.map(({ bug }) => bug) };
}

export function sumEditEffects(parts: readonly EditEffect[]): EditEffect {
  const fixes = parts.flatMap((part) => part.fixed ?? []);
  return {
    ...sumComparisons(parts),
    seeds: changedSeedsOf(parts),
    ...(fixes.length > 0 && { fixed: sumComparisons(fixes) }),
  };
}

export function compareTrace(seed: number, differs: boolean): TraceComparison {
  return { runs: 1, differed: Number(differs), firstSeed: differs ? seed : null };
}

export function sumComparisons(parts: readonly TraceComparison[]): TraceComparison {
  const firstSeed = parts.reduce((lowest, part) => Math.min(lowest, part.firstSeed ?? Infinity), Infinity);
  return {
    runs: sum(parts.map(({ runs }) => runs)),
    differed: sum(parts.map(({ differed }) => differed)),
    firstSeed: firstSeed === Infinity ? null : firstSeed,
  };
}

/** Returns only the fields that some part has, because a count that's missing isn't zero. */
export function sumEffectCounts(parts: readonly EffectCounts[]): EffectCounts {
  const effects = parts.flatMap((part) => part.effects ?? []);
  const comparisons = parts.flatMap((part) => part.against ?? []);
  const bugs = [...new Set(effects.map(({ bug }) => bug))];
  return {
    ...(bugs.length === 0 ? {} : { effects: bugs.map((bug) => sumForBug(bug, effects)) }),
    ...(comparisons.length === 0 ? {} : { against: sumEditEffects(comparisons) }),
  };
}

/**
 * Returns the rules that leave a hunt inconclusive. A known bug's rules make one mistake together, but each of the
 * user's may be its own.
 */
export function listUntestedRules({ bug, rules, reruns }: BugEffect): RuleCount[] {
  const untested = rules.filter(
    ({ consulted, answeredDifferently }) => consulted === 0 || (answeredDifferently ?? reruns.differed) === 0,
  );
  return isCustomMutation(bug) || untested.length === rules.length ? untested : [];
}

function sumForBug(bug: string, all: readonly BugEffect[]): BugEffect {
  const parts = all.filter((each) => each.bug === bug);
  const counts = parts.flatMap(({ rules }) => rules);
  return {
    bug,
    runs: sum(parts.map(({ runs }) => runs)),
    rules: [...new Set(counts.map(({ rule }) => rule))].map((rule) => sumForRule(rule, counts)),
    reruns: sumComparisons(parts.map(({ reruns }) => reruns)),
    seeds: changedSeedsOf(parts.map(({ reruns, seeds }) => ({ ...reruns, seeds }))),
  };
}

function changedSeedsOf(parts: readonly EditEffect[]): number[] {
  const seeds = parts.flatMap((part) => part.seeds ?? part.firstSeed ?? []);
  return [...new Set(seeds)].toSorted((a, b) => a - b).slice(0, CHANGED_SEEDS_MAX);
}

function sumForRule(rule: string, all: readonly RuleCount[]): RuleCount {
  const parts = all.filter((each) => each.rule === rule);
  const answers = parts.flatMap(({ answeredDifferently }) => answeredDifferently ?? []);
  return {
    rule,
    consulted: sum(parts.map(({ consulted }) => consulted)),
    answeredDifferently: answers.length === 0 ? null : sum(answers),
  };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, n) => total + n, 0);
}
