// Lab 6: each bug can be demonstrated with the number of lines that the lab states. Neither luck nor the wrong near
// miss earns points.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { assignBugs } from '../../src/cli/lab/assign-bugs.ts';
import { requireLab } from '../../src/cli/lab/lab-directory.ts';
import { LAB_BUGS } from '../../src/lab/bugs.ts';
import { BUG_FINDING_LAB, readSealedBugs } from '../../src/lab/find-lab.ts';
import { loadSandbox } from '../../src/lab/sandbox/sandbox.ts';
import { loadSealedBug, sealBug, unsealBug } from '../../src/lab/sealed-bug.ts';
import { customMutationName } from '../../src/mutations/custom-mutations.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runSeedRange } from '../../src/search/hunt/campaign.ts';
import { extractHuntBase } from '../../src/search/strategies/base-scenario.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { expectTexts } from '../support/messages.ts';
import { sampleOf } from '../support/sample.ts';
import { gradeOf } from './solutions.ts';

const ids = LAB_BUGS.map(({ id }) => id);

/** Returns a submission for four bugs. Each edit replaces a piece of one answer's text. */
function solutionFor(
  four: readonly string[],
  edits: readonly (readonly [found: string, by: string] | null)[] = [],
): string {
  const answers = four.map((id, i) => {
    const text = readFileSync(`test/lab/find/${id}.yaml`, 'utf8');
    const [found, by] = edits[i] ?? ['', ''];
    if (!text.includes(found)) throw new Error(`the answer for ${id} has no ${found}`);
    return `bug-${i + 1}:\n${text.replace(found, by).replace(/^/gm, '  ')}`;
  });
  const sealed = four.map((id) =>
    LAB_BUGS.flatMap((bug) => (bug.id === id ? [`  - ${sealBug(bug, 'somebody')}\n`] : [])).join(''),
  );
  return `${answers.join('\n')}\nbugs:\n${sealed.join('')}`;
}

test.for(sampleOf([ids.slice(0, 4), ids.slice(4, 8), ids.slice(-4)], 1))(
  'the reference solutions get full points: %s',
  { tags: ['release'] },
  async (four) => {
    const { marks, points, of, words } = await gradeOf('find', solutionFor(four), 0);
    expect(marks.flatMap(({ why }) => why)).toEqual([]);
    expect([points, of]).toEqual([80, 80]);
    expect(words.map(({ text }) => text.split(' ').length <= 100 && text.length > 100)).toEqual([
      true,
      true,
      true,
      true,
    ]);
  },
);

test(
  'an answer loses points if it relies on luck, is too long, or has an invalid near miss',
  { tags: ['release'] },
  async () => {
    const source = solutionFor(
      ['never-forced', 'epoch-not-kept', 'half-is-enough', 'two-are-enough'],
      [
        ['power-loss: all', 'power-loss: s1'],
        ['- kill: all', '- wait: 1ms\n  - kill: all'],
        ['2: { partition: [[s2, s3, s4, alice]] }', '2: { partition: [[s1, s2]] }'],
        ['2: { cut: ', '3: { wait: 1s }\n  2: { cut: '],
      ],
    );
    const { marks } = await gradeOf('find', source, 0);
    expect(marks.map(({ points }) => points)).toEqual([0, 0, 0, 8, 3, 8, 8, 4, 0, 8, 4, 0]);
    await expectTexts('lab/find.txt', { 'wrong answers': marks.flatMap(({ why }) => why) });
  },
);

test('a script gets no points if it also violates an invariant without the bug', async () => {
  const lies = ['s1', 's2', 's3'].map((server) => `disk: { server: ${server}, lying: true }`).join('\n  - ');
  const four = ['never-forced', 'epoch-not-kept', 'half-is-enough', 'two-are-enough'];
  const source = solutionFor(four, [['until: all serving', `until: all serving\n  - ${lies}`]]).replaceAll(
    /^bug-[34]/gm,
    'no-$&',
  );

  const { marks } = await gradeOf('find', source, 0);
  expect([marks[0]?.points, marks[0]?.why]).toEqual([0, [expect.stringContaining('I-LOSS')]]);
  expect(marks[3]?.points).toBeGreaterThan(0);
});

test('a malformed answer is reported with its location or the offending word', async () => {
  const source = solutionFor(
    ['never-forced', 'never-forced', 'never-forced', 'never-forced'],
    [
      ['clients: [alice]', 'mutations: ack-before-fsync'],
      ['power-loss', 'power-lass'],
      ['script:', 'scrapt:'],
      ['kill', 'kall'],
    ],
  );
  const { marks } = await gradeOf('find', source, 0);
  expect(marks.flatMap(({ why }) => why)).toEqual([
    expect.stringMatching(/^find\.yaml:2:3: "mutations" isn't allowed/),
    expect.stringContaining('"power-lass"'),
    expect.stringMatching(/^find\.yaml:\d+:\d+: bug-3 needs a "script"/),
    expect.stringContaining('"kall"'),
  ]);
});

test('each student gets their own reproducible set of sealed bugs', () => {
  const drawn = assignBugs('alice', 'winter', []);
  expect(assignBugs('alice', 'winter', [])).toEqual(drawn);
  expect(
    new Set(
      ['alice', 'ben', 'carol'].map((name) =>
        assignBugs(name, 'winter', [])
          .map(({ about }) => about)
          .join(),
      ),
    ).size,
  ).toBe(3);

  expect(assignBugs('alice', 'summer', [])).not.toEqual(drawn);
  const [bug] = LAB_BUGS;
  if (bug === undefined) throw new Error('no bugs');

  expect(sealBug(bug, 'alice')).not.toBe(sealBug(bug, 'ben'));
  expect(unsealBug(sealBug(bug, 'alice'), 'find.yaml')).toEqual({ code: bug.code, lines: bug.lines });
  const damaged = sealBug(bug, 'alice').replace(/.=*$/, (end) =>
    end.startsWith('A') ? `B${end.slice(1)}` : `A${end.slice(1)}`,
  );
  expect(() => unsealBug(damaged, 'find.yaml')).toThrow('teacher');
});

// `zablab lab start find practice --secret ''` generates these bugs.
test('the starter contains the practice bugs for students without a teacher', () => {
  const practice = assignBugs('practice', '', []).map(({ sealed }) => sealed);
  expect(readSealedBugs(requireLab(BUG_FINDING_LAB.id, 'test').files['starter.yaml']!, 'starter.yaml')).toEqual(
    practice,
  );
});

test.for<[string, number]>([
  ['two-are-enough', 213],
  ['half-is-enough', 12],
  ['cuts-too-little', 4],
  ['never-forced', 1],
  ['fsync-of-nothing', 131],
  ['snapshot-not-kept', 6],
  ['epoch-not-kept', 19],
  ['two-at-a-time', 9],
  ['one-more-is-fine', 4],
])('a hunt finds %s and includes the sealed bug in the counterexample', async ([id, seed]) => {
  const bug = LAB_BUGS.find((each) => each.id === id);
  if (bug === undefined) throw new Error(`no bug ${id}`);

  const sealed = sealBug(bug, 'hunter');
  const code = loadSealedBug('find', sealed, (await loadSandbox()).open);
  const { ensemble } = extractHuntBase(
    parseScenario(`name: x\n${readFileSync(`test/lab/find/${id}.yaml`, 'utf8').split('near-miss:')[0]}`, id),
  );
  const settings = {
    preset: 'fixed',
    mutations: [customMutationName('find', sealed)],
    without: [],
    strategy: 'mixed',
    properties: [],
    ensemble,
  } as const;

  const ran = runSeedRange(settings, seed, seed).next();
  expect(ran.done === true ? null : ran.value.find?.repro).toContain(sealed);
  code.close();
});

test("the manual doesn't reveal any bug's code", () => {
  const page = ['docs/teaching.md', 'docs/reference/course.md'].map((path) => readFileSync(path, 'utf8')).join('');
  expect(
    LAB_BUGS.filter(({ code }) => page.includes(code.split('=>').at(-1)?.trim() ?? code)).map(({ id }) => id),
  ).toEqual([]);
});

test("a script that misses its bug is told which of its lines didn't work", async () => {
  const four = ['never-forced', 'epoch-not-kept', 'half-is-enough', 'two-are-enough'];
  const source = solutionFor(four, [['power-loss: all', 'wipe: s1']]).replaceAll(/^bug-[234]/gm, 'no-$&');
  const { marks } = await gradeOf('find', source, 0);
  expect(marks[0]?.why[1]).toMatch(/^with 20 of 20 seeds, line 3 of the script didn't work: .*wipe/);
});

test(
  'the grade prints `explain` only for a run that reveals its bug, and a hunt that misses suggests another size',
  { tags: ['release'] },
  async () => {
    const folder = newFolder();
    const four = ['never-forced', 'epoch-not-kept', 'half-is-enough', 'two-are-enough'];
    writeFileSync(join(folder, 'find.yaml'), solutionFor(four).replaceAll(/^bug-[234]/gm, 'no-$&'));
    const { out } = await zablab([
      'lab',
      'grade',
      folder,
      '--lab',
      'find',
      '--out',
      join(folder, 'runs'),
      '--level',
      'detail',
    ]);

    const commands = [...out.matchAll(/npx zablab (\w+) \S+-(\d)\.yaml/g)].map(
      ([, command, item]) => `${command} ${item}`,
    );
    expect(commands).toEqual(['explain 1', 'run 3']);

    const stdin = 'mutations: ack-before-fsync\nensemble: { servers: 1 }\n';
    const hunted = await zablab(['hunt', '-', '--invariant', 'I-LEAD', '--runs', '1', '--jobs', '1'], { stdin });
    expect(hunted.out).toContain('Try "ensemble: { servers: 4 }" in the scenario.');
  },
);
