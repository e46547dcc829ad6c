// A run with simple timing says what it leaves out, but only where that matters.

import { expect, test } from 'vitest';
import { zablab } from '../support/command-line.ts';
import { runNode } from '../support/node-process.ts';
import { runText } from '../support/run-text.ts';
import { IS_FULL_RUN, sampleOf } from '../support/sample.ts';

const CLIENT = 'clients: [{ name: app, servers: s1 }]';
const isolateLeader = (lasts: string) => ['until: app is connected', `{ isolate: leader, for: ${lasts} }`, 'wait: 30s'];
const TRAFFIC = [
  'until: app is connected',
  'app: create /k',
  'workload: { clients: app, do: set /k x, rate: 5/s, for: 2s }',
  'wait: 5s',
];
const LOSS = 'network: { loss: 5% }';

test.each([
  ['a partition a little shorter than syncLimit', CLIENT, isolateLeader('8s'), /backoff/],
  [
    "a client's cut a little shorter than its read timeout",
    CLIENT,
    [
      'until: app is connected',
      'app: create /k',
      'cut-off: app',
      '{ app: get /k, async: true }',
      'wait: 5s',
      'let-back: app',
    ],
    /backoff/,
  ],
  ['a latency under loss', CLIENT, ['until: all serving', LOSS, ...TRAFFIC], /latencies under loss/],
  [
    "a latency under one link's loss",
    CLIENT,
    ['until: all serving', 'link: { from: s1, to: s3, loss: 5% }', ...TRAFFIC],
    /latencies under loss/,
  ],
  [
    'a measured election under loss',
    'clients: []',
    ['until: all serving', LOSS, 'kill: leader', '{ until: new leader, measure: failover }'],
    /latencies under loss/,
  ],
])('%s gets the line, and no warning', (_, head, script, expected) => {
  const { result } = runText(head, script);
  expect(result).toMatchObject({ timingCaveat: expect.stringMatching(expected), warnings: [] });
});

test.each([
  ['a brief partition', CLIENT, isolateLeader('2s')],
  ['a partition that outlasts every timeout', CLIENT, isolateLeader('30s')],
  ['a crash', CLIENT, ['until: all serving', '{ kill: leader, for: 8s }', 'calm: all', 'wait: 5s']],
  ['a latency without loss', CLIENT, TRAFFIC],
  ['loss without a measurement', CLIENT, [LOSS, 'until: app is connected', 'app: create /k']],
  ['realistic timing', `${CLIENT}\ntiming: realistic`, [...isolateLeader('8s'), LOSS, ...TRAFFIC]],
])("%s doesn't get it", (_, head, script) => {
  expect(runText(head, script).result.timingCaveat).toBeNull();
});

test('every partition that changes the leader only under realistic timing gets the line', () => {
  const outcomes = ['5s', '6s', '7s', '8s', '9s'].flatMap((lasts) =>
    sampleOf(['1', '2', '3'], 1).map((seed) => {
      const run = (timing: string) =>
        runText(`${CLIENT}\ntiming: ${timing}`, isolateLeader(lasts), { seed, traced: false }).result;
      const [simple, realistic] = [run('simple'), run('realistic')];
      return {
        differs: simple.servers[0]?.epoch !== realistic.servers[0]?.epoch,
        isTold: simple.timingCaveat !== null,
      };
    }),
  );
  expect(outcomes.filter(({ differs }) => differs).length).toBeGreaterThan(0);
  expect(outcomes.filter(({ differs, isTold }) => differs && !isTold)).toEqual([]);
});

test.each([
  ['preset: 3.9.5', 's1', '40s', /first snapshot safe after half a minute/],
  ['preset: 3.9.5', 's1', '1s', /first snapshot safe after half a minute/],
  ['ensemble: { forceSync: false }', 'all', '40s', /last half minute's writes/],
  ['ensemble: { forceSync: false }', 'all', '1s', /^$/],
  ['preset: fixed', 'all', '40s', /^$/],
])('with %s, a power loss of %s after %s says what writeback would change', (head, servers, wait, expected) => {
  const script = [
    'until: all serving',
    'app: create /k',
    `wait: ${wait}`,
    `power-loss: ${servers}`,
    `start: ${servers}`,
    'wait: 2s',
  ];
  const run = (timing: string) => runText(`${CLIENT}\n${head}\ntiming: ${timing}`, script).result;

  expect(run('simple').timingCaveat ?? '').toMatch(expected);
  expect(run('realistic')).toMatchObject({ ok: wait === '40s', timingCaveat: null });
});

test('the terminal prints the line under the verdict, and JSON has it', async () => {
  const stdin = `name: Short\n${CLIENT}\nscript: [${isolateLeader('8s').join(', ')}]`;
  expect((await zablab(['run', '-', '--quiet'], { stdin })).out).toMatch(
    /^OK.*\n {2}Simple timing leaves out TCP's backoff.*\n$/,
  );
  expect(JSON.parse((await zablab(['run', '-', '--json'], { stdin })).out).timingCaveat).toContain('timing: realistic');
});

test('an experiment prints the line once under its answer, unless it compares the timings', () => {
  const text = `name: Lossy\nseeds: 1..2\n${CLIENT}\nscript: [${[LOSS, ...TRAFFIC].join(', ')}]`;
  // Its workers need the built command.
  const print = (input: string, flag: string): string =>
    runNode(['src/cli/zablab.mjs', 'run', '-', flag], { input }).stdout;

  expect(print(text, '--quiet').match(/^Simple timing leaves out/gm)).toHaveLength(1);
  if (IS_FULL_RUN) expect(JSON.parse(print(text, '--json')).runs[1].timingCaveat).toContain('latencies under loss');
  expect(print(`${text}\nvary: { how: [simple, realistic] }\ntiming: $how`, '--quiet')).toMatch(/^Lossy\n.*\n$/);
});
