// The rules that `fixed` has for reconfiguration are our own, so they get every combination of crashes. CI tries a
// fixed share of them.

import { expect, test } from 'vitest';
import type { DecisionTable } from '../../../src/mutations/mutation.ts';
import type { ZabDecisions } from '../../../src/zookeeper/zab/decisions.ts';
import { listRestarts, risksLoss, serversOf, tryRestart, type MemberChange } from '../../support/reconfig-crashes.ts';
import { IS_SOAK, repeats } from '../../support/sample.ts';

const CHANGES = {
  'growing from one voter to two': { from: [1], to: [1, 2] },
  'growing from three voters to four': { from: [1, 2, 3], to: [1, 2, 3, 4] },
  'growing from three voters to five': { from: [1, 2, 3], to: [1, 2, 3, 4, 5] },
  'shrinking from four voters to three': { from: [1, 2, 3, 4], to: [2, 3, 4] },
  'shrinking to the leader': { from: [1, 2, 3], to: [3] },
  'removing the leader': { from: [1, 2, 3], to: [1, 2] },
  'replacing the leader': { from: [1, 2, 3], to: [1, 2, 4] },
  'replacing both followers': { from: [1, 2, 3], to: [3, 4, 5] },
} satisfies Record<string, MemberChange>;

const RESTART_ONE_IN = repeats(1, 19);
const TIMEOUT_MS = 1_800_000;

test.for(Object.entries(CHANGES))(
  'fixed loses nothing and recovers from any crashes while %s',
  { tags: ['release'], timeout: TIMEOUT_MS },
  ([, change]) => {
    // The number of crashes at each step is a power of two, so an odd stride reaches every subset.
    const crashOneIn = repeats(1, 2 ** (serversOf(change).length + 1) - 1);
    let crashes = 0;
    const isTried = (): boolean => crashes++ % crashOneIn === 0;

    const failures: string[] = [];
    let count = 0;
    for (const restart of listRestarts(change, (table) => table, isTried)) {
      if (count++ % RESTART_ONE_IN === 0) {
        failures.push(...tryRestart(restart).map((failure) => `${restart.name}: ${failure}`));
      }
    }

    expect(count).toBeGreaterThan(10);
    expect(failures.slice(0, 10)).toEqual([]);
  },
);

// CI crashes only the servers in the last column.
test.for<[keyof ZabDecisions, keyof typeof CHANGES, string, number[]]>([
  ['commitsWithoutOldQuorum', 'replacing both followers', 'I-LOSS', [1, 2, 4, 5]],
  ['nonVoterRejectsShorterLog', 'growing from three voters to four', 'no leader', [2, 3]],
  ['dropsRoundOfEmptyVote', 'growing from one voter to two', 'no leader', [1]],
])('the same crashes show the harm of %s while %s', { timeout: TIMEOUT_MS }, ([rule, change, harm, crashed]) => {
  const withRule = (table: DecisionTable): DecisionTable => ({ ...table, zab: { ...table.zab, [rule]: true } });
  const isTried = (sids: readonly number[]): boolean => IS_SOAK || sids.join() === crashed.join();
  const findHarm = (): boolean => {
    for (const restart of listRestarts(CHANGES[change], withRule, isTried)) {
      const isWorthTrying = harm !== 'I-LOSS' || risksLoss(CHANGES[change], restart);
      if (isWorthTrying && tryRestart(restart).includes(harm)) return true;
    }
    return false;
  };
  expect(findHarm()).toBe(true);
});
