import { expect, test } from 'vitest';
import { formatHuntSummary, formatHuntTable } from '../../src/cli/bench/hunt-table.ts';
import { bugsToBenchmark, measureHunts } from '../../src/cli/bench/hunts.ts';
import { readHuntResults } from '../../src/cli/operate/hunt-results.ts';
import { findMutation } from '../../src/mutations/catalog.ts';
import { zablab } from '../support/command-line.ts';

function measure(id: string, budgetMs: number) {
  const steps = measureHunts(findMutation(id)!, { ranges: 1, budgetMs });
  for (let next = steps.next(); ; next = steps.next()) if (next.done === true) return next.value;
}

test('the benchmark finds what the default hunt finds, tells a broken rule from its harm, and names a miss', async () => {
  const results = [measure('ack-before-fsync', Infinity), measure('ZOOKEEPER-4306', -1)];
  const { found } = JSON.parse(
    (await zablab(['hunt', '--bug', 'ack-before-fsync', '--runs', '50', '--jobs', '1', '--no-shrink', '--json'])).out,
  );
  expect(results[0]!.hunts).toMatchObject([{ property: found[0].property, runs: found[0].seed, harm: 'I-LOSS' }]);
  expect(formatHuntTable(results)).toContain('→ I-LOSS');
  expect(formatHuntSummary(results)).toContain('Missed: ZOOKEEPER-4306');
});

/** These are newer than the stored results, so `releases` says that they weren't measured. */
const UNMEASURED = ['upgraded-session-ignored', 'write-waits-for-old-voters'];

test('the stored results cover every other bug that violates an invariant', () => {
  const stored = [...readHuntResults().hunts.map(({ mutation }) => mutation), ...UNMEASURED];
  expect(stored.toSorted()).toEqual(
    bugsToBenchmark(true)
      .map(({ id }) => id)
      .toSorted(),
  );
});
