// Lab 3: rules that lose or mix up histories are detected. Always sending a full snapshot is safe but costs points.

import { expect, test } from 'vitest';
import { SYNC_LAB } from '../../src/lab/sync-lab.ts';
import { repeats } from '../support/sample.ts';
import { gradeOf, seedOfRun, solutionOf, type Edited } from './solutions.ts';

test('the reference solution gets full points', async () => {
  expect(await gradeOf('sync', solutionOf('sync'), 40)).toMatchObject({ points: 100, hidden: { held: 40 } });
});

test('always sending a SNAP is safe but loses the points for bytes sent', async () => {
  const always = solutionOf('sync', [
    [
      'if (peerLastZxid === lastProcessedZxid)',
      "if (peerLastZxid >= -1) return { mode: 'SNAP' };\n  if (peerLastZxid === lastProcessedZxid)",
    ],
  ]);

  const runs = repeats(40, 4);
  const { marks, hidden, points } = await gradeOf('sync', always, runs);
  expect([points, hidden?.held]).toEqual([72, runs]);
  expect(marks.at(-1)).toMatchObject({
    points: 0,
    why: [expect.stringMatching(/is enough/), expect.stringMatching(/bytes/)],
  });
});

test('a sync plan that no server can carry out fails every hidden run', async () => {
  const never = solutionOf('sync', [
    [
      'if (peerLastZxid ===',
      "if (peerLastZxid >= 0) return { mode: 'TRUNC', zxid: lastProcessedZxid };\n  if (peerLastZxid ===",
    ],
  ]);
  const { marks, hidden } = await gradeOf('sync', never, repeats(8, 2));
  expect(hidden).toMatchObject({ held: 0 });
  expect(marks.flatMap(({ why }) => why).join('\n')).toMatch(/your `planSync` returned TRUNC/);
});

const NOT_IN_LOG = '!committedLog.some(({ zxid }) => zxid === peerLastZxid)';

/** Each mistake with a part of the name of a situation that shows it. */
test.for<[string, string, Edited, RegExp]>([
  [
    'never truncates',
    'has one uncommitted write',
    [["{ mode: 'TRUNC', zxid: newest }", "{ mode: 'DIFF', proposals: [] }"]],
    /your `planSync` returned an empty DIFF for .* it needed TRUNC/,
  ],
  [
    'never asks whether the histories agree',
    'others have committed one',
    [[NOT_IN_LOG, '(committedLog[0]?.zxid ?? Infinity) > peerLastZxid']],
    /your `planSync` returned (an empty )?DIFF .* it needed SNAP/,
  ],
  [
    'sends what it remembers, gap or not',
    'one write more than',
    [[NOT_IN_LOG, 'false']],
    /your `planSync` returned (an empty )?DIFF .* it needed SNAP/,
  ],
  [
    'truncates into another epoch',
    'others have committed one',
    [
      [' && epochOf(peerLastZxid) === epochOf(newest)', ''],
      ['peerLastZxid > newest', 'peerLastZxid !== newest'],
    ],
    /your `planSync` returned TRUNC/,
  ],
  [
    'sends the newest write that is there already',
    'has missed one write',
    [['zxid > peerLastZxid', 'zxid >= peerLastZxid']],
    /your `planSync` returned DIFF/,
  ],
])('the grader catches and explains a mistake: %s', { tags: ['release'] }, async ([, run, edits, says]) => {
  const { marks, hidden } = await gradeOf('sync', solutionOf('sync', edits), 1, seedOfRun(SYNC_LAB, run));
  expect(hidden?.failed.length).toBeGreaterThan(0);
  expect(marks.flatMap(({ why }) => why).join('\n')).toMatch(says);
});

const FIRST = 'if (peerLastZxid === lastProcessedZxid)';
const unless = (condition: string, answer: string): string =>
  solutionOf('sync', [[FIRST, `if (${condition}) ${answer};\n  ${FIRST}`]]);
const NEWER = "return { mode: 'DIFF', proposals: committedLog.filter(({ zxid }) => zxid > peerLastZxid) }";

test.for([
  ['a new server', unless('peerLastZxid === 0', NEWER), 'A new server joins'],
  ['an empty committedLog', unless('committedLog.length === 0', NEWER), 'committedLog is empty'],
  [
    'an epoch that the leader lacks',
    unless('epochOf(peerLastZxid) === 2 && epochOf(committedLog.at(-1)?.zxid) === 3', NEWER),
    'skips',
  ],
  ['a long DIFF', solutionOf('sync', [['zxid > peerLastZxid)', 'zxid > peerLastZxid).slice(0, 200)']]), '300 writes'],
] as const)(
  'practice finds a mistake that is unsafe only with %s, and leaves it partial credit',
  { tags: ['release'] },
  async ([, source, run]) => {
    const { marks } = await gradeOf('sync', source, 40, 987_654);
    expect(marks[4]).toMatchObject({
      points: expect.toBeOneOf([8, 9]),
      why: expect.arrayContaining([expect.stringMatching(`is unsafe in .*${run}`)]),
    });
  },
);

test('an answer that is stuck in one situation scores below the most wasteful one, and above any unsafe one', async () => {
  const { points, marks } = await gradeOf(
    'sync',
    unless('peerLastZxid === 0 && committedLog.length === 4', 'throw new Error()'),
    40,
  );
  expect([points, marks[4]?.why[1]]).toEqual([69, expect.stringContaining('gets stuck or throws an error')]);
});

test("errors in many situations don't hide an unsafe answer in a later one", async () => {
  const source = unless('committedLog.length === 0', NEWER).replace(
    FIRST,
    `if (committedLog.length > 4) throw new Error();\n  ${FIRST}`,
  );
  expect((await gradeOf('sync', source, 40)).marks[4]?.why[1]).toContain('is unsafe');
});

test.for([
  ['every deposed leader', 'counterOf(lastProcessedZxid) === 0', 91, '1.601'],
  ['a two-digit epoch', 'epochOf(lastProcessedZxid) > 9', 97, '9.601'],
] as const)('a needless snapshot for %s costs points', async ([, condition, expected, peer]) => {
  const { points, marks } = await gradeOf(
    'sync',
    unless(`${condition} && peerLastZxid > 0`, "return { mode: 'SNAP' }"),
    1,
  );
  expect(points).toBe(expected);
  expect(marks.at(-1)?.call).toMatch(new RegExp(`peerLastZxid: ${peer}[^]*101 to .*600`));
});

const ANY_EPOCH = [' && epochOf(peerLastZxid) === epochOf(newest)', ''] as const;

test.for<[string, string, Edited]>([
  [
    'to any follower that is ahead',
    'it has missed only an election',
    [ANY_EPOCH, [' && counterOf(peerLastZxid) !== 0', '']],
  ],
  ["as ZooKeeper's releases do", 'and it has an uncommitted write', [ANY_EPOCH]],
])('a TRUNC across epochs fails, and the grade says why: %s', async ([, run, edits]) => {
  const { marks, hidden } = await gradeOf('sync', solutionOf('sync', edits), 1, seedOfRun(SYNC_LAB, run));
  expect(hidden?.failed).toHaveLength(1);
  expect(marks.flatMap(({ why }) => why).join('\n')).toMatch(/TRUNC across epochs is unsafe, .* only in a snapshot/);
});
