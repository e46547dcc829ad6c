import { expect, test } from 'vitest';
import { notesOf } from '../../../src/actions/note.ts';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import { runHuntPlan } from '../../../src/search/hunt/hunt-run.ts';
import { DEFAULT_STRATEGY, makeHuntPlan } from '../../../src/search/strategies/strategy.ts';

/** Whether the client got some of one transaction's watch events, but not all of them. */
function splitsEvents(seed: number): boolean {
  const [fired, received]: [number[], number[]] = [[], []];
  const { violations } = runHuntPlan(makeHuntPlan('messages', String(seed)), BUG_FREE_DECISIONS, {
    onEvent: ({ record }) => {
      for (const note of notesOf(record)) {
        if (note.type === 'watch-fired') fired.push(note.zxid);
        else if (note.type === 'client-event') received.push(note.zxid);
      }
    },
  });

  expect(violations).toEqual([]);
  const count = (zxids: readonly number[], zxid: number): number => zxids.filter((each) => each === zxid).length;
  return received.some((zxid) => zxid > 0 && count(received, zxid) < count(fired, zxid));
}

test("the strategy `messages` breaks a connection between one transaction's watch events", () => {
  expect(Array.from({ length: 20 }, (_, i) => i + 1).some(splitsEvents)).toBe(true);
});

test('the default hunt includes its runs', () => {
  expect(Array.from({ length: 80 }, (_, seed) => makeHuntPlan(DEFAULT_STRATEGY, String(seed)).strategy)).toContain(
    'messages',
  );
});
