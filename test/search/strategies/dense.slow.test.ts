import { expect, test } from 'vitest';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { checkedProperties, runSeedRange } from '../../../src/search/hunt/campaign.ts';
import { huntedProperties, runHuntPlan } from '../../../src/search/hunt/hunt-run.ts';
import { decisionsForBugs } from '../../../src/search/hunt/required-mutations.ts';
import { makeHuntPlan } from '../../../src/search/strategies/strategy.ts';
import { runToEnd } from '../../../src/simulation/result.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';

const play = (text: string) => runToEnd(openRun(parseScenario(text, 'test.yaml')));

test('a crash probe finds a bug that its run alone misses, and the counterexample reproduces it', () => {
  const selection = { preset: 'fixed', mutations: ['truncation-oldest-first'], without: [] };
  // The specification rejects this run without a probe, so leave it out.
  const settings = {
    ...selection,
    strategy: 'dense',
    properties: huntedProperties('none').filter((id) => id !== 'I-SPEC'),
    ensemble: null,
  } as const;

  const [ran] = runSeedRange(settings, 11, 11);
  expect(ran?.find).toMatchObject({ property: 'I-REC', mutations: selection.mutations });
  expect(play(ran?.find?.repro ?? '')).toMatchObject({ ok: true, violation: { id: 'I-REC' } });
  const unprobed = { ...makeHuntPlan('dense', '11'), isProbed: false };
  expect(
    runHuntPlan(unprobed, decisionsForBugs(selection), { properties: checkedProperties(settings) }).violations,
  ).toEqual([]);
});

test('on `fixed`, dense runs stall threads and violate nothing, and probes leave a run as it was', () => {
  for (const seed of ['1', '2', '3', '4']) {
    const [probed, plain] = [true, false].map((isProbed) =>
      runHuntPlan({ ...makeHuntPlan('dense', seed), isProbed }, BUG_FREE_DECISIONS),
    );
    expect(probed?.violations).toEqual([]);
    expect(probed?.faults.get('stall')).toBeGreaterThan(0);
    expect([probed?.events, probed?.acts]).toEqual([plain?.events, plain?.acts]);
  }
});

test('closing a session whose ephemeral znode lost its parent violates I-CODE instead of crashing the simulator', () => {
  const { properties } = play(`name: A close deletes the parent of another session's ephemeral znode
mutations: close-goes-by-path
clients: [{ name: alice, servers: s3 }, { name: bob, servers: s3 }]
script:
  - until: alice is connected
  - until: bob is connected
  - alice: create -e /a
  - stall: { server: s3, thread: CommitProcessor }
  - { alice: delete /a, async: true }
  - wait: 20ms
  - { bob: create /a, async: true }
  - { bob: create -e /a/x, async: true }
  - wait: 20ms
  - { alice: close, async: true }
  - wait: 20ms
  - { bob: close, async: true }
  - wait: 20ms
  - unstall: { server: s3, thread: CommitProcessor }
`);
  expect(properties.find(({ id }) => id === 'I-CODE')?.violation).toMatchObject({
    operands: { why: 'ephemeral-znode-missing-at-close' },
  });
});
