// `zablab run` plays a lesson's steps and solutions.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runJson } from '../../../src/cli/run/run-json.ts';
import { zablab } from '../../support/command-line.ts';

const directory = mkdtempSync(join(tmpdir(), 'zablab-lesson-'));
afterAll(() => rmSync(directory, { recursive: true }));

const HEAD = `name: A lesson
clients: [{ name: alice, servers: s3 }, { name: bob, servers: s2 }]
script: [{ until: all serving }, { until: bob is connected }, { alice: create /note 7 }]
begin: /note = 7 on all && alice is idle
beats:
`;

function run(steps: string, ...flags: string[]): ReturnType<typeof zablab> {
  const file = join(directory, 'lesson.yaml');
  writeFileSync(file, HEAD + steps);
  return zablab(['run', file, ...flags]);
}

test.for(['same /note on s9', '2 of /* exist on s9'])('it checks the names in "%s"', async (condition) => {
  expect((await run(`  - { say: Wait., until: ${condition} }\n`)).err).toContain('unknown server "s9"');
});

test('it prints the right answers, after setups, waits, and rewinds', async () => {
  const { code, out } = await run(`
  - say: Bob watches. More text.
    setup: [{ bob: get -w /note }, { until: bob got 7 from get -w /note }]
    do: [{ wait: 1s }, { alice: set -v 5 /note 8 }, { until: alice got BADVERSION }, { alice: set /note 9 }]
    ask: Does he hear of it?
    answers: { No: bob never got event, Yes: bob got NodeDataChanged from /note }
    until: 1s
  - say: Again.
    rewind: 1
    do: [{ kill: s1 }, { start: s1 }]
    ask: What does it say?
    answers: { Nine: /note = 9 on s3, Seven: /note = 7 on s3 && once s1 is down && never s2 is down }
    until: once s1 noted election-started && all serving
  - say: Keep s1 down.
    goal: s1 is down
    for: 2s
    allow: [kill]
    do: { kill: s1 }
`);
  expect(out).toContain(
    'Steps: 3 of 3 played\n  1. Bob watches. → Yes\n  2. Again. → Seven\n  3. Keep s1 down. → the solution reaches the goal',
  );
  expect(code).toBe(0);
});

test.for([
  ['until: s1 is down && s2 serving', 'it never ends: "s1 is down" is false (s1: FOLLOWING, BROADCAST, serving)'],
  ['setup: { until: alice got event }', 'its setup never ends: "alice got event" is false'],
  [
    'goal: s1 is down, for: 2s, do: [{ kill: s1 }, { wait: 1s }, { start: s1 }]',
    'its solution ("do") never ends: "s1 is down" is false',
  ],
  ['goal: s1 is down, notBefore: 5s, do: [{ kill: s1 }, { wait: 4s }, { start: s1 }]', '"s1 is down" is false'],
  [
    'goal: s1 is down, lost: s2 is down, do: [{ kill: s2 }, { start: s2 }, { kill: s1 }]',
    '"s2 is down" held, so the goal was lost',
  ],
  ['goal: s1 is down, do: { kill: s1 }, wrong: { All: { kill: all } }', 'its wrong answer "All" is accepted'],
  ['goal: s1 is down, do: { kill: s1 }, wrong: { Typo: { kill: observer } }', 'its wrong answer "Typo" is unplayable'],
  [
    'goal: { Stop s1: not s1 serving }, do: { kill: s1 }, right: { Other: { kill: s2 } }',
    '"Other" is rejected: Still missing: Stop s1',
  ],
  [
    'goal: s1 is down, do: { kill: s1 }, survive: { More: { do: { kill: s2 }, goal: new leader, why: No quorum. } }',
    'No quorum.',
  ],
  ['do: { kill: observer }', 'it fails: '],
  ['experiment: { name: basics/watch }', `there's no experiment "basics/watch"`],
  ['experiment: { name: experiments/failover, measurement: app p50 }', `doesn't show "app p50", only "app outage"`],
  ['ask: Who?, answers: { a: leader is s1, b: leader is s2 }', 'right. For "a", "leader is s1" is false ('],
  [
    'do: { bob: get /note }, until: 1s, ask: What?, answers: { a: bob got 8, b: bob got 9 }',
    'For "b", "bob got 9" is false (bob got "7"',
  ],
  ['ask: What?, answers: { a: bob got 8, b: bob got 9 }', '"bob got 8" is false (bob got nothing; '],
] as const)('it fails on a step with %s', async ([keys, problem]) => {
  const { code, out } = await run(`  - say: Fine.\n  - { say: Broken., ${keys} }\n  - say: Never reached.\n`, '--json');
  const { ok, steps, expectations } = runJson.parse(JSON.parse(out));
  expect(steps).toEqual([
    { answer: null, problem: null },
    { answer: null, problem: expect.stringContaining(problem) },
  ]);

  expect(expectations.at(-1)).toMatchObject({ text: 'step 2', line: 7, ok: false });
  expect([ok, code]).toEqual([false, 1]);
});

test.for([
  ['goal: s1 is down, allow: [pause], do: { kill: s1 }', `a line for "kill" that "allow" doesn't let the reader use`],
  ['goal: s1 is down, allow: [kill], wrong: { A: { pause: s1 } }', 'the answer "A" has a line for "pause"'],
  ['goal: s1 is down, survive: { A: { do: { kill: s2 }, why: x } }', 'a fault needs "goal" or "lost"'],
  ['goal: s1 is down, right: { A: { kill: s9 } }', '"s9"'],
  ['goal: {}', 'at least one condition'],
  ['allow: [kil]', 'did you mean kill?'],
  ['until: 1s, for: 1s', '"for" needs a "goal"'],
  ['until: carol got ok', 'unknown client "carol"'],
  ['until: once s9 is down', '"s9"'],
  ['do: { check: s1 is down }', '"check" only works under "script"'],
] as const)('it refuses a step with %s', async ([keys, message]) => {
  const { code, err } = await run(`  - { say: Broken., ${keys} }\n`);
  expect(err).toContain(message);
  expect(code).toBe(2);
});

test('a step\'s fault can have "for"', async () => {
  const { code, out } = await run(`
  - say: Kill s1 for a while.
    do: { kill: s1, for: 2s }
    ask: Does it return?
    answers: { No: s1 is down, Yes: once s1 is down && s1 serving }
    until: 4s
`);
  expect([code, out]).toEqual([0, expect.stringContaining('Kill s1 for a while. → Yes')]);
});

test("a failed step's story has the lesson's actions, and ends where the step did", async () => {
  const { out } = await run(`
  - { say: First., do: { kill: s1 }, until: 1s }
  - { say: Broken., do: { alice: set /note 8 }, until: 1s, ask: What?, answers: { a: s1 serving, b: s2 is down } }
  - { say: Never reached., do: { alice: set /note 9 }, until: 1s }
`);
  expect(out).toMatch(/until step 2 stops at .*\n[^]*s1 +is killed[^]*set \/note 8/);
  expect(out).not.toContain('/note 9');
});

test.for([
  ['hunt', '--sweep', '--budget', '1ms'],
  ['confirm', '--jar', 'missing.jar'],
  ['confirm', '--jar', 'missing.jar', '--real', 's1'],
])('%s says that it leaves out steps that act, but not those that only watch', async ([command, ...flags]) => {
  const file = join(directory, 'steps.yaml');
  const hasNotice = async (lines: string): Promise<boolean> => {
    writeFileSync(file, `${HEAD}  - { say: One., ${lines} }\n`);
    return (await zablab([command!, file, ...flags])).err.includes('plays only the script');
  };

  expect(await hasNotice('do: { kill: s1 }')).toBe(true);
  expect(await hasNotice('setup: { wait: 1s }, until: 1s')).toBe(false);
});
