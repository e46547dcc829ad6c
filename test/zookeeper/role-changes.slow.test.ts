// Reconfigurations that follow each other before a server has taken its new role.

import seedrandom from 'seedrandom';
import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

const SIDS = [1, 2, 3, 4];

function reconfigTo(voters: readonly number[]) {
  const members = SIDS.map((sid) => `server.${sid}=s${sid}:2888:3888${voters.includes(sid) ? '' : ':observer'};2181`);
  return { alice: `reconfig -members ${members.join(',')}` };
}

function runWhileS1IsPaused(lines: readonly object[], more = {}) {
  const document = {
    name: 'role changes',
    liveWithin: '20s',
    ensemble: { servers: 3, observers: 1, reconfigEnabled: true, skipACL: true },
    clients: [{ name: 'alice', servers: 's3' }],
    script: [
      { until: 'all serving' },
      { alice: 'create /a' },
      { pause: 's1' },
      ...lines,
      { calm: 'all' },
      { wait: '40s' },
    ],
    ...more,
  };
  const { expectations, unexpected } = runToEnd(openRun(parseScenario(JSON.stringify(document), 'roles.yaml')));
  return {
    unmet: expectations.filter(({ ok }) => !ok).map(({ text }) => text),
    violated: unexpected.map(({ id }) => id),
  };
}

test('the leader refuses to depend on a follower that it has just made an observer, but promotes one that it can do without', () => {
  const lines = [
    reconfigTo([2, 3]),
    { ...reconfigTo([1, 3]), expect: 'NEWCONFIGNOQUORUM' },
    { ...reconfigTo([1, 2, 3]), expect: 'ok' },
  ];
  expect(runWhileS1IsPaused(lines)).toEqual({ unmet: [], violated: [] });
});

test('a release accepts that change, and recovers through an election', () => {
  const lines = [reconfigTo([2, 3]), { ...reconfigTo([1, 3]), async: true }, { wait: '1s' }];
  const { unmet, violated } = runWhileS1IsPaused(lines, {
    preset: '3.8.0',
    expect: ['s1 is FOLLOWING', 's2 is OBSERVING'],
  });
  expect(unmet).toEqual([]);
  expect(violated).not.toContain('I-LIVE');
});

test('the ensemble recovers from any series of role changes that one server has missed', () => {
  const random = seedrandom('role changes');
  for (let n = 0; n < 30; n++) {
    const series = Array.from({ length: 4 }, () => SIDS.filter(() => random() < 0.6));
    const lines = series.flatMap((voters) => [
      { ...reconfigTo(voters), async: true },
      { wait: random() < 0.5 ? '5ms' : '500ms' },
    ]);
    expect({ series, ...runWhileS1IsPaused(lines) }).toEqual({ series, unmet: [], violated: [] });
  }
});
