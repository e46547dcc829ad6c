import { expect, test } from 'vitest';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import { trackCoverage } from '../../../src/search/hunt/coverage-gaps.ts';
import { runHuntPlan } from '../../../src/search/hunt/hunt-run.ts';
import { makeHuntPlan } from '../../../src/search/strategies/strategy.ts';
import { IS_SOAK, repeats } from '../../support/sample.ts';

test('generated runs violate nothing on `fixed`, and their faults land on messages of every phase', () => {
  const facts = new Set<string>();
  const violated: string[] = [];
  for (let seed = 1; seed <= repeats(90, 15); seed++) {
    const plan = makeHuntPlan('generated', String(seed));
    const tested = trackCoverage(plan.head);
    violated.push(
      ...runHuntPlan(plan, BUG_FREE_DECISIONS, { onEvent: tested.onEvent }).violations.map(
        ({ id }) => `seed ${seed}: ${id}`,
      ),
    );
    for (const fact of tested.facts) facts.add(fact);
  }

  expect(violated).toEqual([]);
  const boundaries = ['NOTIFICATION', 'LEADERINFO', 'ACKEPOCH', 'NEWLEADER', 'PROPOSAL', 'ACK', 'COMMIT'].flatMap(
    (type) => [`sends ${type}`, `receives ${type}`],
  );
  const missed = boundaries.filter((each) => !facts.has(`fault after ${each}`));
  expect(missed.length).toBeLessThan(boundaries.length / 2);
  if (IS_SOAK) expect(missed).toEqual([]);
});
