import { expect, test } from 'vitest';
import { makeKey, streamOf } from '../../src/base/random.ts';
import { emptyOutcome } from '../../src/experiment/outcome.ts';
import { standsOut } from '../../src/experiment/statistics.ts';
import { computeSpread, type Spread } from '../../src/experiment/summary.ts';
import { makeRandomInt } from '../../src/search/strategies/plan.ts';

const below = makeRandomInt(makeKey('chance'), streamOf('chance'));

function drawSpread(seeds: number, leastUs: number): Spread {
  const runs = Array.from({ length: seeds }, (_, i) => ({
    ...emptyOutcome({ setting: 0, seed: String(i) }),
    measurements: [{ name: 'time', kind: 'wait', unit: 'us', value: leastUs + below(1000) } as const],
  }));
  return computeSpread(runs, 'time') ?? expect.unreachable();
}

test.for([3, 6, 12, 30])(
  'with %s seeds, the best of 16 measurements of identical settings seldom stands out',
  (seeds) => {
    const differsByChance = (): boolean => {
      const [a, b] = [drawSpread(seeds, 1000), drawSpread(seeds, 1000)];
      return standsOut(a, b, 16) || standsOut(b, a, 16);
    };

    const experiments = Array.from({ length: 100 }, () => Array.from({ length: 16 }).some(differsByChance));
    expect(experiments.filter(Boolean).length).toBeLessThanOrEqual(3);
    expect(standsOut(drawSpread(seeds, 1000), drawSpread(seeds, 200_000), 16)).toBe(true);
  },
);
