// Every interface blames the same bug, and explains only that one.

import { expect, test } from 'vitest';
import { readBuiltInScenario } from '../../src/cli/io/scenario-input.ts';
import { explainFile } from '../../web/worker/jobs/explain-file.ts';
import { zablab } from '../support/command-line.ts';

const withRelease = (name: string, preset: string): string =>
  `${readBuiltInScenario(name)
    .replace(/^mutations:.*\n/m, '')
    .replace(/^expect:[^]*/m, '')}preset: ${preset}\n`;

test.for([
  ['sequence-number-sticks', '3.9.4'],
  ['sequence-number-sticks', '3.6.0'],
  ['child-lost-on-replay', 'master'],
])(
  'run, explain, and the workbench pick %s from the bugs of %s',
  { tags: ['release'] },
  async ([bug = '', preset = '']) => {
    const stdin = withRelease(`bugs/${bug}`, preset);
    const json = async (command: string): Promise<unknown> =>
      JSON.parse((await zablab([command, '-', '--json'], { stdin })).out);
    expect(await json('run')).toMatchObject({ knownBugs: [bug], explanation: { bugs: [bug] } });
    expect(await json('explain')).toMatchObject({ explanation: { bugs: [bug], brokenRule: null } });
    const [inRelease, alone] = [stdin, readBuiltInScenario(`bugs/${bug}`)].map(
      (text) => explainFile(text)?.explanation,
    );
    expect(inRelease?.blame).toContain(`${bug} is responsible`);
    const [step, expected] = [inRelease, alone].map((each) =>
      each?.steps.find(({ kind }) => kind === 'bug')?.text.replace(/^s\d/, ''),
    );
    expect(step).toBe(expected ?? 'a step for the bug');
  },
);

test('no bug is blamed for a violation that remains without them', () => {
  expect(explainFile(withRelease('failures/growing-by-hand', '3.9.4'))?.explanation).toMatchObject({
    causes: [],
    blame: '',
  });
});

test('explain compares runs that have a workload', async () => {
  const workload = '  - workload: { clients: alice, do: ls /, rate: 3/s }\n  - set-counter';
  const stdin = readBuiltInScenario('bugs/sequence-number-sticks').replace('  - set-counter', workload);
  expect(await zablab(['explain', '-'], { stdin })).toMatchObject({ code: 0, err: '' });
});
