// Lab 1: plausible mistakes are detected, and correct alternatives are accepted.

import { expect, test } from 'vitest';
import { withoutRepeatedErrors } from '../../src/lab/grade.ts';
import { VOTE_LAB } from '../../src/lab/vote-lab.ts';
import { repeats } from '../support/sample.ts';
import { gradeOf, seedOfRun, solutionOf, type Edited } from './solutions.ts';

const RUNS = repeats(20, 4);
const EPOCH = 'if (candidate.peerEpoch !== mine.peerEpoch) return candidate.peerEpoch > mine.peerEpoch;';
const ZXID = 'if (candidate.zxid !== mine.zxid) return candidate.zxid > mine.zxid;';
const NUMBER = 'return candidate.leader > mine.leader;';

test('the reference solution gets full points and passes every hidden run', async () => {
  expect(await gradeOf('vote', solutionOf('vote'), RUNS)).toMatchObject({
    points: 100,
    of: 100,
    hidden: { runs: RUNS, held: RUNS, failed: [], messages: 100 },
  });
});

test.for<[string, Edited]>([
  ['the lowest number breaks the tie', [[NUMBER, 'return candidate.leader < mine.leader;']]],
  ['quorums as a number', [['> voters.length / 2', '>= Math.floor(voters.length / 2) + 1']]],
])('a correct variant passes the hidden runs: %s', async ([, edits]) => {
  expect(await gradeOf('vote', solutionOf('vote', edits), RUNS)).toMatchObject({ points: 100 });
});

/** Each mistake with a part of the name of a situation that shows it. */
test.for<[string, string, Edited, RegExp]>([
  [
    'the highest number wins',
    'higher ID has missed a write',
    [
      [EPOCH, ''],
      [ZXID, ''],
    ],
    /your `voteBeats` preferred s3 \(epoch \d, zxid \S+\) to s\d/,
  ],
  ['the epoch is forgotten', 'newer epoch', [[EPOCH, '']], /your `voteBeats` (preferred|kept) s3/],
  ['the epoch comes second', 'newer epoch', [[`${EPOCH}\n  ${ZXID}`, `${ZXID}\n  ${EPOCH}`]], /your `voteBeats`/],
  [
    'no tie-break',
    'missed a write',
    [[NUMBER, 'return false;']],
    /your `voteBeats` kept s1 .* although s\d .* is the better vote/,
  ],
  [
    'a vote beats its equal',
    'missed a write',
    [[NUMBER, 'return candidate.leader >= mine.leader;']],
    /your `voteBeats` said that .* beats an identical vote/,
  ],
  [
    'any larger number will do',
    'higher ID has missed a write',
    [
      [EPOCH, 'if (candidate.peerEpoch > mine.peerEpoch) return true;'],
      [ZXID, 'if (candidate.zxid > mine.zxid) return true;'],
    ],
    /outvoting/,
  ],
  [
    'half is enough',
    'leader of 4 servers',
    [['> voters.length / 2', '>= voters.length / 2']],
    /your `containsQuorum` said that \{s\d, s\d\} is a quorum of \{s1, s2, s3, s4\}/,
  ],
  [
    'nearly all are needed',
    'of 3 servers restart',
    [['> voters.length / 2', '> voters.length - 1']],
    /your `containsQuorum` said that .* isn't a quorum/,
  ],
])('the grader catches and explains a mistake: %s', { tags: ['release'] }, async ([, run, edits, says]) => {
  const { marks, hidden } = await gradeOf('vote', solutionOf('vote', edits), 1, seedOfRun(VOTE_LAB, run));
  expect(hidden?.failed.length).toBeGreaterThan(0);
  expect(marks.flatMap(({ why }) => why).join('\n')).toMatch(says);
});

test(
  'unsafe costs more than stuck, which costs more than a flaw that no run shows',
  { tags: ['release'] },
  async () => {
    const pointsOf = async (edits: Edited): Promise<number> =>
      (await gradeOf('vote', solutionOf('vote', edits), 19, 40_000)).points;
    expect(
      await pointsOf([['voters.filter((v) => sids.includes(v))', 'sids.filter((sid) => voters.includes(sid))']]),
    ).toBe(90);
    expect(await pointsOf([[ZXID, ZXID.replaceAll('.zxid', '.zxid % 2 ** 32')]])).toBe(68);
    expect(await pointsOf([['> voters.length / 2', '>= voters.length / 2']])).toBe(42);
  },
);

test.for([
  ['peerEpoch', 'epoch', 'Did you mean `peerEpoch`?'],
  ['zxid', 'zxId', 'Did you mean `zxid`?'],
  ['leader', 'id', 'The fields are leader, zxid,'],
])('writing %s as %s is named once', async ([field, typo, advice]) => {
  const { marks } = await gradeOf('vote', solutionOf('vote').replaceAll(`.${field}`, `.${typo}`), 1);
  const named = marks.flatMap(({ why }) => why.filter((line) => line.includes('no such field')));
  expect(named).toEqual([expect.stringContaining(`reads \`${typo}\`, but there's no such field. ${advice}`)]);
});

test('a missing return value is reported once', async () => {
  const { marks } = await gradeOf('vote', solutionOf('vote', [[NUMBER, '']]), 1);
  expect(withoutRepeatedErrors(marks).filter(({ why }) => why.join().includes('must return'))).toHaveLength(1);
});

test('comparing epochs as text fails the samples and a run, even if no random run reaches epoch 10', async () => {
  const asText = EPOCH.replace('candidate.peerEpoch > mine.peerEpoch', '[candidate.peerEpoch] > [mine.peerEpoch]');
  const { points, marks } = await gradeOf('vote', solutionOf('vote', [[EPOCH, asText]]), 2);
  expect(points).toBeLessThan(70);
  expect(marks[4]).toMatchObject({
    scenario: expect.stringContaining('tenth epoch'),
    call: expect.stringContaining('peerEpoch: 10'),
  });

  expect(marks[5]).toMatchObject({ points: 0, why: [expect.stringMatching(/epoch 9.*epoch 10/)] });
});
