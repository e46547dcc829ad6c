// A function that replaces a rule must be called wherever the protocol uses that rule.

import { expect, test } from 'vitest';
import { BUG_FREE_DECISIONS } from '../../src/ensemble/spec.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

const RESTART = `name: one comes back
ensemble: { servers: 4 }
clients: [alice]
script:
  - until: all serving
  - alice: create /a 1
  - kill: s1
  - alice: set /a 2
  - start: s1
  - until: all serving
`;

test('elections, syncs, and commits call the containsQuorum and planSync decisions', () => {
  const requested = { quorums: 0, syncs: 0 };
  const run = openRun(parseScenario(RESTART, 'x.yaml'), {
    wrapDecisions: (table) => ({
      ...table,
      zab: {
        ...table.zab,
        containsQuorum: (sids, voters) => {
          requested.quorums += 1;
          expect(voters).toEqual([1, 2, 3, 4]);
          return BUG_FREE_DECISIONS.zab.containsQuorum(sids, voters);
        },
        planSync: (question) => {
          requested.syncs += 1;
          return BUG_FREE_DECISIONS.zab.planSync(question);
        },
      },
    }),
  });

  expect(runToEnd(run).ok).toBe(true);
  expect(requested.quorums).toBeGreaterThan(20);
  expect(requested.syncs).toBeGreaterThanOrEqual(4);
});
