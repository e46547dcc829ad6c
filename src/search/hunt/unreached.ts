/**
 * Lists what no run of a hunt has reached: facts that never occurred, and pairs of facts that never occurred together.
 * pair-coverage.ts defines both.
 */

import { compareText } from '../../base/text.ts';
import { BUG_FREE_DECISIONS } from '../../ensemble/spec.ts';
import { SERVER_THREAD_NAMES } from '../../zookeeper/server/thread-kinds.ts';
import { ZAB_THREAD_NAMES } from '../../zookeeper/zab/thread-kinds.ts';

export interface UnreachedSituations {
  /** Number of pairs that were reached. */
  readonly reached: number;
  /** Rules that were never evaluated and server threads that never ran. */
  readonly never: readonly string[];
  /**
   * Pairs that were not reached, the most likely first. A pair is likely if each fact occurred together with most facts
   * of the other's kind. Many of the remaining pairs are impossible.
   */
  readonly pairs: readonly string[];
}

const PAIRS_MAX = 200;

export function findUnreachedSituations(recorded: ReadonlySet<string>): UnreachedSituations {
  const situations = new Set([...recorded].filter((each) => each.includes(' + ')));
  const met = countCooccurrences(situations);
  const facts = [...met.keys()].sort(compareText);
  const share = (fact: string, kind: string): number =>
    (met.get(fact)?.get(kind) ?? 0) / facts.filter((other) => other !== fact && kindOf(other) === kind).length;
  const shares = new Map(facts.map((fact) => [fact, new Map(FACT_KINDS.map((kind) => [kind, share(fact, kind)]))]));
  const pairs = facts.flatMap((one, i) =>
    facts.slice(i + 1).flatMap((other) => {
      const pair = `${one} + ${other}`;
      const chance = (shares.get(one)?.get(kindOf(other)) ?? 0) * (shares.get(other)?.get(kindOf(one)) ?? 0);
      return chance > 0 && !situations.has(pair) ? [{ pair, chance }] : [];
    }),
  );

  return {
    reached: situations.size,
    never: knownFacts().filter((fact) => !met.has(fact)),
    pairs: pairs
      .sort((a, b) => b.chance - a.chance || compareText(a.pair, b.pair))
      .slice(0, PAIRS_MAX)
      .map(({ pair }) => pair),
  };
}

const FACT_KINDS: readonly string[] = ['fault', 'files', 'role', 'rule', 'thread'];

function kindOf(fact: string): string {
  return fact.slice(0, fact.indexOf(' '));
}

/** Returns, for each fact, the number of facts of each kind that occurred together with it. */
function countCooccurrences(situations: ReadonlySet<string>): Map<string, Map<string, number>> {
  const met = new Map<string, Map<string, number>>();
  const add = (fact: string, kind: string): void => {
    const kinds = met.get(fact) ?? new Map<string, number>();
    met.set(fact, kinds.set(kind, (kinds.get(kind) ?? 0) + 1));
  };
  for (const pair of situations) {
    const [one = '', other = ''] = pair.split(' + ');
    add(one, kindOf(other));
    if (other !== one) add(other, kindOf(one));
  }
  return met;
}

/** Threads that only a mutation or a zoo.cfg can start. */
const UNUSED_THREADS: ReadonlySet<string> = new Set(['WatchEvents', 'CommitIntake', 'RequestThrottler']);

function knownFacts(): string[] {
  const rules = (['zab', 'server'] as const).flatMap((layer) =>
    Object.keys(BUG_FREE_DECISIONS[layer]).map((name) => `rule ${layer}.${name}`),
  );
  return [
    ...rules,
    ...[...ZAB_THREAD_NAMES, ...SERVER_THREAD_NAMES]
      .filter((name) => !UNUSED_THREADS.has(name))
      .map((name) => `thread ${name}`),
  ];
}
