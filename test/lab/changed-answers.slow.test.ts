// The graders of labs 1 to 5, on answers that nobody picked. `npm run mutate:labs` tries more of them, with a much
// longer hunt.

import { expect, test } from 'vitest';
import { LOCK_LAB } from '../../src/lab/lock-lab.ts';
import { passesWithRecipe } from '../../src/lab/lock/judge.ts';
import { repeats, sampleOf } from '../support/sample.ts';
import { sampleChanges } from './changed-answers/changes.ts';
import { checkAnswer } from './changed-answers/check.ts';
import { huntLong, randomLockScenario } from './changed-answers/long-hunt.ts';

const changeOf = (lab: string, title: string) =>
  sampleChanges(lab, '', Infinity).find((change) => change.title.includes(title))!;

test.for(['vote', 'order', 'sync', 'lock'].flatMap((lab) => sampleOf(sampleChanges(lab, 'fixed sample', 10), 2)))(
  'a random change gets the points that a hunt would give it: $lab, line $title',
  { tags: ['release'] },
  async (change) => {
    expect((await checkAnswer(change, repeats(100, 10))).gap).toBeNull();
  },
);

// Lab 5's runs are slow, so only its scenarios give the grade. The last change removes the claims, which only save
// work.
test.for(
  [...sampleChanges('repair', 'fixed sample', 2), changeOf('repair', 'continue; → ;')].map((change, i) => ({
    ...change,
    works: i > 0,
  })),
)(
  "lab 5's scenarios give a change the points that a hunt would: line $title",
  { tags: ['release'] },
  async (change) => {
    const { points, gap } = await checkAnswer(change, repeats(8, 1), 0);
    expect([points === 100, gap]).toEqual([change.works, null]);
  },
);

test.for([
  ['vote', '2 → (3)'],
  ['sync', '→ peerLastZxid >= lastProcessedZxid'],
  ['repair', "→ ignore('NONODE', 'BADVERSION')"],
  ['repair', "→ { set: '/balance', data: String(Number(text) + price) }"],
  ['repair', "role: 'accepting' })); → ;"],
] as const)(
  'a scripted situation exposes a change that random runs can miss: %s, %s',
  { tags: ['release'] },
  async ([lab, title]) => {
    const { graded, points } = await checkAnswer(changeOf(lab, title), 0, lab === 'repair' ? 0 : undefined);
    expect([graded, points < 60]).toEqual(['unsafe', true]);
  },
);

test('the hunt finds an unsafe answer and a stuck one by itself', { tags: ['release'] }, () => {
  expect(huntLong('vote', changeOf('vote', '2 → (3)').source, 30)).toMatchObject({ harm: 'unsafe' });
  expect(huntLong('lock', changeOf('lock', '→ (() => zk.delete(own))()').source, 20)).toMatchObject({ harm: 'stuck' });
  expect(huntLong('repair', changeOf('repair', '→ (Number(text)) - (price)').source, 1)).not.toBeNull();
  expect([0, 1, 2].filter((seed) => !passesWithRecipe(LOCK_LAB, randomLockScenario(seed)))).toEqual([]);
});
