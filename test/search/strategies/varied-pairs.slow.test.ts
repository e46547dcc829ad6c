// A bug that needs one setting and one kind of fault, say, is found only if some run has both.

import { expect, test } from 'vitest';
import { isFaultVerb } from '../../../src/actions/catalog.ts';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import { runHuntPlan } from '../../../src/search/hunt/hunt-run.ts';
import { DRAWN_FAULTS, verbOfAction } from '../../../src/search/strategies/drawn-faults.ts';
import { OPERATION_NAMES } from '../../../src/search/strategies/generated-operations.ts';
import type { HuntPlan } from '../../../src/search/strategies/plan.ts';
import { makeHuntPlan, PLAIN_SEEDS } from '../../../src/search/strategies/strategy.ts';
import { IS_SOAK, repeats } from '../../support/sample.ts';
import { settingsDrawnFor, VARIED_SETTINGS } from './drawn-settings.ts';

/** Only `lasting` draws dns. */
const VARIED_FAULTS: string[] = DRAWN_FAULTS.filter((verb) => verb !== 'dns');
const REQUESTS = [...OPERATION_NAMES, 'recipe'];

const pairsOf = (ones: readonly string[], others: readonly string[]) =>
  ones.flatMap((one) => others.map((other) => `${one} + ${other}`));
const allPairs = (settings: string[], requests: string[], faults: readonly string[]) => [
  ...pairsOf(settings, requests),
  ...pairsOf(settings, faults),
  ...pairsOf(requests, faults),
];

/** The requests that were sent and the faults that had an effect, up to the end of the faults. */
function play(plan: HuntPlan) {
  const { acts, names } = runHuntPlan(
    { ...plan, isProbed: false, recoveryCheck: 'none', watchUs: 0 },
    BUG_FREE_DECISIONS,
    {
      properties: [],
    },
  );
  const requests = acts.flatMap(({ action }) => (action.type === 'invoke' ? [action.operation.op] : []));
  return {
    requests: [...new Set(requests.map((op) => (REQUESTS.includes(op) ? op : 'recipe')))],
    faults: [...new Set(acts.flatMap(({ action }) => verbOfAction(action, names) ?? []))].filter(isFaultVerb),
  };
}

const PAIRS = allPairs(VARIED_SETTINGS, REQUESTS, VARIED_FAULTS);

/** Returns the pairs that no seed up to `last` has, and the faults that occur although they aren't listed. */
function findGaps(last: number): { missing: string[]; unlisted: string[] } {
  const missing = new Set(PAIRS);
  const faultsBySource = new Map<string, Set<string>>();
  const unlisted = new Set<string>();
  for (let seed = PLAIN_SEEDS + 1; seed <= last && missing.size > 0; seed++) {
    const plan = makeHuntPlan('varied', String(seed));
    const settings = settingsDrawnFor(seed);
    const known = faultsBySource.get(plan.strategy) ?? new Set();
    faultsBySource.set(plan.strategy, known);

    // Skipping a seed that probably adds nothing saves time, and can only make the test fail.
    const mayMeet = allPairs(settings, plan.load === undefined ? [] : REQUESTS, [...known]);
    if (seed > 200 && !mayMeet.some((pair) => missing.has(pair))) continue;

    const { requests, faults } = play(plan);
    for (const fault of faults) (VARIED_FAULTS.includes(fault) ? known : unlisted).add(fault);
    for (const pair of allPairs(settings, requests, faults)) missing.delete(pair);
  }

  return { missing: [...missing], unlisted: [...unlisted] };
}

test('a few varied seeds bring many pairs together, and draw only the listed faults', () => {
  const { missing, unlisted } = findGaps(PLAIN_SEEDS + 10);
  expect(missing.length).toBeLessThan(0.9 * PAIRS.length);
  expect(unlisted).toEqual([]);
});

/** Early seeds draw everything but `network`. */
const COMMON = [...VARIED_SETTINGS, ...REQUESTS, ...VARIED_FAULTS].filter((each) => each !== 'network');

test(
  'every pair of a setting, a kind of request, and a kind of fault meets within 2000 seeds, and most do early',
  { tags: ['release'] },
  () => {
    const { missing, unlisted } = findGaps(repeats(2000, PLAIN_SEEDS + 80));
    const met = PAIRS.filter((pair) => !missing.includes(pair));
    const paired = new Set(met.flatMap((pair) => pair.split(' + ')));

    expect(unlisted).toEqual([]);
    expect(COMMON.filter((each) => !paired.has(each))).toEqual([]);
    expect(met.length).toBeGreaterThan(0.8 * PAIRS.length);
    if (IS_SOAK) expect(missing).toEqual([]);
  },
);
