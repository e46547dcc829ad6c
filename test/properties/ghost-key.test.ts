import { expect, test } from 'vitest';
import type { EventNote } from '../../src/actions/note.ts';
import { hashText, makeHash } from '../../src/base/hash.ts';
import { copyChecker, makeDetachedChecker, checkNote, type Checker } from '../../src/properties/checker.ts';
import { hashCheckState } from '../../src/properties/ghost/ghost-key.ts';
import { makeMajority } from '../../src/zookeeper/zab/quorum-verifier.ts';

const members = {
  servers: [0, 1, 2].map((node) => ({ sid: node + 1, node, isVoter: true })),
  clients: [],
};

type NodeNote = readonly [node: number, note: EventNote];

function keyOf(checker: Checker): string {
  const lanes = makeHash();
  hashCheckState(checker.state, lanes);
  return hashText(lanes);
}

/** Returns a checker that has received these notes, each as a separate event at a later time. */
function after(notes: readonly NodeNote[], first = 1): Checker {
  const checker = makeDetachedChecker(members);
  notes.forEach(([node, note], i) => checkNote(checker, note, { event: first + i, at: (first + i) * 1000, node }));
  return checker;
}

const A: NodeNote = [0, { type: 'current-epoch', epoch: 1 }];
const B: NodeNote = [1, { type: 'current-epoch', epoch: 2 }];
const C: NodeNote = [2, { type: 'state', state: 'FOLLOWING', epoch: 1 }];

test("the checker's state key ignores the order, times, and event numbers of the same notes", () => {
  expect(keyOf(after([A, B, C]))).toBe(keyOf(after([C, B, A], 500)));
  expect(keyOf(copyChecker(after([A, B])))).toBe(keyOf(after([A, B])));
});

test("the checker's state key changes with any note that an invariant depends on", () => {
  const keys = [[], [A], [B], [C], [A, B], [A, B, C]].map((notes) => keyOf(after(notes)));
  expect(new Set(keys).size).toBe(keys.length);
});

test("the checker's state key includes the state of I-CFG and the recipe invariants", () => {
  const config = (members: readonly number[]): NodeNote => [
    0,
    { type: 'config-activated', version: 5, voters: members, members, verifier: makeMajority(members) },
  ];

  // Both runs end with the newer configuration active.
  const newer: NodeNote = [
    0,
    { type: 'config-activated', version: 6, voters: [1, 2, 3], members: [1, 2, 3], verifier: makeMajority([1, 2, 3]) },
  ];

  const waits = (before: string): NodeNote => [0, { type: 'client-waits', call: 1, path: '/r', before }];
  const notes = [
    [newer],
    [config([1, 2]), newer],
    [config([1, 2, 3]), newer],
    [newer, waits('/r/a')],
    [newer, waits('/r/b')],
  ];

  expect(new Set(notes.map((each) => keyOf(after(each)))).size).toBe(notes.length);
});
