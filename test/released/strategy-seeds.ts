// Sums up what a strategy makes of a seed. Users keep their seeds, so that must never change.

import { hashString } from '../../src/base/hash.ts';
import { huntedProperties, runHuntPlan } from '../../src/search/hunt/hunt-run.ts';
import { decisionsForBugs } from '../../src/search/hunt/required-mutations.ts';
import type { HuntPlan } from '../../src/search/strategies/plan.ts';
import { makeHuntPlan, type StrategyName } from '../../src/search/strategies/strategy.ts';
import { runWalkBatch } from '../../src/search/walk/batch.ts';
import { decisionsAsOf } from '../../src/simulation/earlier-decisions.ts';

/** With a `traceVersion`, the run lacks the corrections that came after that version. */
export function summarizeSeed(strategy: StrategyName, seed: number, traceVersion?: string) {
  const decisions = decisionsAsOf(traceVersion, decisionsForBugs({ preset: 'fixed', mutations: [], without: [] }));
  const planOf = (plan: HuntPlan): HuntPlan => ({
    ...plan,
    head: { ...plan.head, ...(traceVersion !== undefined && { traceVersion }) },
  });
  // A batch's last walk depends on all the others.
  const { events, virtualUs, acts } =
    strategy === 'walks'
      ? runWalkBatch(seed, decisions, {
          kind: 'interrupting',
          ensemble: null,
          properties: huntedProperties('all sessions'),
        }).last.result
      : runHuntPlan(planOf(makeHuntPlan(strategy, String(seed))), decisions, {});
  return { strategy, seed, events, virtualUs, actionTimes: hashString(acts.map(({ at }) => at).join()) };
}
