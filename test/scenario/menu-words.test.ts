// The scenario language accepts what the workbench's menus say.

import { expect, test } from 'vitest';
import { hashText } from '../../src/base/hash.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

function run(
  lines: readonly string[],
  { clients = 'alice', seed = '1' } = {},
): { ok: boolean; hash: string; epochs: number[] } {
  const script = ['until: all serving', ...lines].map((line) => `  - ${line}\n`).join('');
  const opened = openRun(parseScenario(`name: Words\nclients: [${clients}]\nscript:\n${script}`, 'words.yaml'), {
    seed,
  });
  const { ok } = runToEnd(opened);
  return {
    ok,
    hash: hashText(opened.ensemble.world.hash),
    epochs: opened.monitor.measurements.leaders.map(({ epoch }) => epoch),
  };
}

test('isolate and a bare heal run exactly like partition and heal: all', () => {
  const short = run(['isolate: leader', 'until: new leader', 'heal', 'until: all serving']);
  expect(short).toEqual(run(['partition: [[leader]]', 'until: new leader', 'heal: all', 'until: all serving']));
  expect(short).toMatchObject({ ok: true, epochs: [1, 2] });
});

test.each(['1', '2', '3'])(
  'each wait for a new leader ends with the leader that follows the last fault (seed %s)',
  (seed) => {
    const round = (fault: string, name: string): string[] => [
      `{ ${fault}: leader, as: ${name} }`,
      'until: new leader',
      `check: leader is not ${name}`,
      'calm',
      'until: 2 of all are FOLLOWING',
      'until: all serving',
    ];
    expect(
      run([...round('isolate', 'first'), ...round('kill', 'second'), ...round('pause', 'third')], { seed }).ok,
    ).toBe(true);
  },
);

test('a leader that took over before the wait began is new, and one that survived the fault is not', () => {
  expect(run(['kill: leader', 'wait: 5s', '{ until: new leader, within: 1ms }']).ok).toBe(true);
  expect(run(['kill: follower', '{ until: new leader, within: 5s }']).ok).toBe(false);
  expect(run(['{ until: new leader, within: 5s }']).ok).toBe(false);
});

test('a client named isolate keeps its lines', () => {
  expect(run(['{ isolate: create /a, expect: /a }'], { clients: 'isolate' }).ok).toBe(true);
});
