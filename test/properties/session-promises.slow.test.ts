import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { importWithPlantedBugs } from '../../scripts/planted-bugs/switchable-build.ts';
import { readBuiltInScenario } from '../../src/cli/io/scenario-input.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { scriptHuntProperties } from '../../src/search/from-script/starting-point.ts';
import { checkedProperties, type HuntSettings } from '../../src/search/hunt/campaign.ts';
import { HUNT_STRATEGIES } from '../../src/search/strategies/strategy.ts';
import { repeats } from '../support/sample.ts';
import { script, SESSION_PROMISES } from './session-promises.ts';
import type * as SessionRuns from './session-runs.ts';

const BREAKS = SESSION_PROMISES.flatMap(([, , ...breaks]) => breaks);
const FIXED: HuntSettings = {
  preset: 'fixed',
  mutations: [],
  without: [],
  strategy: 'thorough',
  properties: [],
  ensemble: null,
};
const built = await importWithPlantedBugs<typeof SessionRuns>(new URL('session-runs.ts', import.meta.url), BREAKS);
const { withPlantedBug } = built;
const { runWithHuntedInvariants, runWithTimes, tellMinimized, makeSeedRunner } = built.RUNNERS;

test.for(BREAKS)('the break $id violates $property ($kind)', ({ id, property, kind, scenario }) => {
  expect(runWithHuntedInvariants(scenario)).toMatchObject({ ok: true, unexpected: [] });
  const { unexpected } = withPlantedBug(id, () => runWithHuntedInvariants(scenario));
  expect(unexpected.map(({ violation }) => `${violation?.property} ${violation?.kind}`)).toContain(
    `${property} ${kind}`,
  );
});

test('each violation of I-LEASE is explained', { tags: ['release'] }, async () => {
  const stories = BREAKS.filter(({ property }) => property === 'I-LEASE').map(({ id, scenario }) => {
    const { headline, steps } = withPlantedBug(id, () => tellMinimized(scenario, 0, ['I-LEASE']))!.explanation;
    return [`${id}: ${headline}`, ...steps.map(({ title, text }) => `  ${title}: ${text}`.trimEnd())].join('\n');
  });
  await expect(`${stories.join('\n\n')}\n`).toMatchFileSnapshot('golden/session-stories.txt');
});

test("I-LEASE objects exactly if a session expires within a timeout of a reconnect, by the leader's clock", async () => {
  const cases = fc.record({
    timeoutS: fc.integer({ min: 6, max: 20 }),
    awayPercent: fc.integer({ min: 1, max: 130 }),
    speed: fc.constantFrom(50, 100, 150),
  });
  const verdicts = new Set<boolean>();
  for (const { timeoutS, awayPercent, speed } of await fc.sample(cases, { numRuns: repeats(100, 12) })) {
    const clock = speed === 100 ? '' : `clock: { server: s3, speed: ${speed}% }, `;
    const away = `pause: alice, wait: ${10 * timeoutS * awayPercent}ms, resume: alice, move: { client: alice, to: s1 }`;
    const text = `${script('s3', `${clock}${away}, wait: 100ms, kill: alice, wait: 50s`, '', `${timeoutS}s`)}\ncheck: I-LEASE`;
    expect(runWithTimes(text).violated, text).not.toContain('I-LEASE');

    const { violated, times } = withPlantedBug('reconnect-to-learner', () => runWithTimes(text));
    const isEarly = ((times.get('session-expired')! - times.get('session-attached')!) * speed) / 100 < 1e6 * timeoutS;
    expect(violated.includes('I-LEASE'), text).toBe(isEarly);
    verdicts.add(isEarly);
  }
  expect(verdicts.size).toBe(2);
});

test("a new hunt from a script and its counterexample check I-LEASE, but a plain run and an older hunt don't", () => {
  const { id, scenario } = BREAKS.find((each) => each.id === 'reconnect-to-learner')!;
  withPlantedBug(id, () => {
    const { find } = makeSeedRunner({ ...FIXED, script: scenario })(1);
    expect(runWithTimes(find!.repro!).violated).toEqual(['I-LEASE']);
    expect(runWithTimes(scenario).violated).toEqual([]);
    expect(makeSeedRunner({ ...FIXED, script: scenario, skipsLeases: true })(1).find).toBeNull();
  });
});

test("every strategy checks I-LEASE, except in an older hunt or an application's", () => {
  for (const strategy of HUNT_STRATEGIES) {
    expect(checkedProperties({ ...FIXED, strategy })).toContain('I-LEASE');
    expect(checkedProperties({ ...FIXED, strategy, skipsLeases: true })).not.toContain('I-LEASE');
  }
  expect(scriptHuntProperties(parseScenario(readBuiltInScenario('apps/lock'), 'app'))).not.toContain('I-LEASE');
});

test('an expiry that began before a reconnect is allowed', () => {
  const { violated, times } = runWithTimes(`name: two sessions in one bucket
check: I-LEASE
clients: [{ name: alice, servers: s1, timeout: 20s, connectDelay: 10ms }, { name: bob, servers: s2, timeout: 20s, connectDelay: 10ms }]
script: [until: all serving, wait: 3s, alice: create /a, bob: create /b, pause: alice, pause: bob,
  { until: s3 noted session-expired, within: 30s },
  stall: { server: s3, thread: SessionTracker, for: 3s }, resume: bob, move: { client: bob, to: s1 }, wait: 10s]`);
  expect(times.get('session-expired')! - times.get('session-attached')!).toBeLessThan(3_000_000);
  expect(violated).toEqual([]);
});

test('no pause, stall, clock, or slow disk makes a correct ensemble violate I-LEASE', async () => {
  const threads = [
    'SessionTracker',
    'PrepRequestProcessor',
    'CommitProcessor',
    'CommitProcWork',
    'ClientReader',
    'LearnerHandler',
    'QuorumPeer',
  ];

  const onServer = (server: string) => [
    ...threads.map((thread) => `stall: { server: ${server}, thread: ${thread}, for: 7s }`),
    ...['pause', 'isolate'].map((verb) => `{ ${verb}: ${server}, for: 12s }`),
    ...[30, 300].map((speed) => `clock: { server: ${server}, speed: ${speed}% }`),
    `disk: { server: ${server}, slow: 1000 }`,
    `move: { client: alice, to: ${server} }`,
  ];

  const onClient = [
    '{ pause: alice, for: 5s }',
    'expire: alice',
    'open: alice',
    'close: alice',
    '{ alice: create -e /e, async: true }',
  ];

  const fault = fc.oneof(fc.constantFrom(...['s1', 's3', 's4'].flatMap(onServer)), fc.constantFrom(...onClient));
  const settings = [
    '',
    'localSessionsEnabled: true, localSessionsUpgradingEnabled: true',
    'localSessionsEnabled: true, readOnlyModeEnabled: true',
  ];

  const cases = fc.record({
    steps: fc.array(fc.tuple(fault, fc.constantFrom('1ms', '500ms', '4s')), { minLength: 10, maxLength: 10 }),
    setting: fc.constantFrom(...settings),
  });

  for (const { steps, setting } of await fc.sample(cases, { numRuns: repeats(400, 8) })) {
    const lines = steps.map(([line, wait]) => `${line}, wait: ${wait}`).join(', ');
    const text = script('s1, s3, s4', `${lines}, wait: 15s, calm: all`, `observers: 1, ${setting}`, '4s').replace(
      'shuffle',
      'canBeReadOnly: true, shuffle',
    );

    const { violated, times } = runWithTimes(`${text}\ncheck: I-LEASE`);
    expect(violated, text).not.toContain('I-LEASE');
    expect(times.has('calm'), text).toBe(true);
  }
});
