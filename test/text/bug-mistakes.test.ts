import { expect, test } from 'vitest';
import { findMutation, MUTATIONS } from '../../src/mutations/catalog.ts';
import { decisionNameOf } from '../../src/mutations/mutation.ts';
import { describeMistake } from '../../src/text/bugs/mistakes.ts';

const epochFirst = findMutation('ZOOKEEPER-4643')!;

test('every decision of every harmful bug has a short heading that starts with a verb', () => {
  const bugs = MUTATIONS.filter(({ harm }) => harm !== 'none');
  const mistakes = bugs.flatMap((bug) => bug.edits.map((edit) => String(describeMistake([bug], decisionNameOf(edit)))));
  expect(mistakes.filter((text) => !/^(never |still )?\w+(s|n't) /.test(text) || text.length > 72)).toEqual([]);
});

test('the heading belongs to the bug and the decision that struck', () => {
  const bugs = [findMutation('ack-before-fsync')!, findMutation('ZOOKEEPER-1549')!, epochFirst];
  expect(describeMistake(bugs, 'newLeaderPlan')).toBe('saves its epoch before its log');
  expect(describeMistake(bugs, 'leaderLoadPlan')).toBe('snapshots uncommitted writes');
  expect(describeMistake(bugs, 'truncationSkipsNewerSnapshots')).toMatch(/^keeps a snapshot/);
});

test("a lab's answer or a sealed bug gets no heading, even if it equals a cataloged bug", () => {
  const own = { ...epochFirst, id: 'find', harm: null, isSealed: true };
  expect([[own], [own, epochFirst]].map((bugs) => describeMistake(bugs, 'newLeaderPlan'))).toEqual([null, null]);
});
