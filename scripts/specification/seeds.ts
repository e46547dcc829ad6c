/** Checks hunt runs of `fixed` against the specification, and measures what that costs. */

import { BUG_FREE_DECISIONS } from '../../src/ensemble/spec.ts';
import { FAULT_SEARCH_PROPERTIES } from '../../src/properties/catalog.ts';
import { runHuntPlan } from '../../src/search/hunt/hunt-run.ts';
import { makeHuntPlan, type PlannedStrategy } from '../../src/search/strategies/strategy.ts';

export function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** Returns "conforms", "rejected: …", or the reason for leaving the scope. */
export function verdictOfSeed(strategy: PlannedStrategy, seed: number): string {
  const [report] = runHuntPlan(makeHuntPlan(strategy, String(seed)), BUG_FREE_DECISIONS, {
    stops: true,
    properties: ['I-SPEC'],
  }).properties;
  if (report?.violation) return `rejected: ${report.violation.kind}`;
  return report?.reason?.replace(/.*because/, 'out of scope:') ?? 'conforms';
}

/** Returns the CPU time of the default hunt's runs with the specification, relative to the same runs without it. */
export function measureOverhead(seeds: number): number {
  const sides = [FAULT_SEARCH_PROPERTIES, FAULT_SEARCH_PROPERTIES.filter((id) => id !== 'I-SPEC')].map(
    (properties) => ({
      properties,
      seconds: 0,
    }),
  );
  for (let seed = 1; seed <= seeds; seed++) {
    for (const side of seed % 2 === 0 ? sides : sides.toReversed()) {
      const start = cpuSeconds();
      runHuntPlan(makeHuntPlan('full', String(seed)), BUG_FREE_DECISIONS, { properties: side.properties });
      // The first runs are spent compiling.
      if (seed > seeds / 4) side.seconds += cpuSeconds() - start;
    }
  }
  return (sides[0]?.seconds ?? 0) / (sides[1]?.seconds ?? 1);
}
