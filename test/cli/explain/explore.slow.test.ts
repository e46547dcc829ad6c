import { join } from 'node:path';
import { expect, test } from 'vitest';
import { exploreJson } from '../../../src/cli/explain/explore-json.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { expectAnswers } from '../../support/messages.ts';

test('explore prints its coverage, bounds, and result, and exits with 0', async () => {
  const answers = [];
  for (const line of ['models/one-write', 'models/one-write --depth 3 --power-losses 1', 'models/two-writers']) {
    const { code, out, err } = await zablab(['explore', ...line.split(' ')]);
    expect({ line, code, err }).toEqual({ line, code: 0, err: '' });
    answers.push({ what: `zablab explore ${line}`, answer: out.replace(/ \d[\d,]* states\/s/, ' N states/s') });
  }
  expect(answers[0]?.answer).toContain('\n  71 states, 145 transitions, depth 14, 1 final state, ');
  await expectAnswers('cli/explore.txt', answers);
});

test('explore exits with 1 on a violation, prints the steps, and writes a file that replays', async () => {
  const file = join(newFolder(), 'found.yaml');
  const { code, out } = await zablab([
    'explore',
    'models/joining-follower',
    '--bug',
    'ZOOKEEPER-4394',
    '--out',
    file,
    '--level',
    'detail',
  ]);

  expect(code).toBe(1);
  expect(out).toContain('I-CODE (no impossible states) violated after 18 steps: ');
  expect(out).toMatch(/ {2}s1 fails on the COMMIT .*\n[^]* {3}18 {2}s1.QuorumPeer.read COMMIT\(1.3\)\n/);
  expect(await zablab(['replay', file])).toMatchObject({ code: 0, out: expect.stringContaining('Reproduced ') });
});

test('explore --json prints the documented object', async () => {
  const { code, out } = await zablab([
    'explore',
    'models/joining-follower',
    '--bug',
    'ZOOKEEPER-4394',
    '--json',
    '--order',
    'dfs',
  ]);
  expect(code).toBe(1);
  expect(exploreJson.parse(JSON.parse(out))).toMatchObject({
    mode: 'coarse',
    order: 'dfs',
    exhausted: false,
    stopped: 'violation',
    violation: { property: 'I-CODE', reproduces: true },
  });
});

test('Ctrl-C stops explore with partial results and exit code 130', async () => {
  const { code, out } = await zablab(['explore', 'models/one-write', '--mode', 'fine', '--json'], {
    interruptAfter: 1,
  });
  expect(code).toBe(130);
  const { states, stopped, exhausted } = exploreJson.parse(JSON.parse(out));
  expect({ stopped, exhausted }).toEqual({ stopped: 'interrupted', exhausted: false });
  expect(states).toBeGreaterThan(100);
});

test.for<[string, string, string]>([
  ['a wait among the explored lines', 'script:\n  - kill: s1\n  - wait: 1s\n', `4:11: "wait" can't be explored`],
  [
    'a start that no step has',
    'explore: { from: here }\nscript:\n  - say: there\n',
    '2:18: no "say" step has the text "here"',
  ],
  ['an unknown server', 'explore: { on: s9 }\n', '2:16: unknown server "s9"'],
  [
    'a script that times out first',
    'script:\n  - until: s1 is down\n    within: 100ms\n  - kill: s1\n',
    `3:12: "until: s1 is down" wasn't met`,
  ],
])('explore exits with 2 and gives the location for %s', async ([, text, message]) => {
  const { code, err } = await zablab(['explore', '-'], { stdin: `name: x\n${text}` });
  expect({ code, err }).toMatchObject({ code: 2, err: expect.stringContaining(`zablab: <stdin>:${message}`) });
});
