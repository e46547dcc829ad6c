import { expect, test } from 'vitest';
import { shareUnchanged } from '../../../web/store/structural-sharing.ts';
import { frameAt } from '../../../web/worker/frame.ts';
import { moveTo } from '../../../web/worker/seek.ts';
import { ALL, sessionAt } from '../moment.ts';

test('a view model keeps its content, and shares the servers that an event left alone with the previous view model', () => {
  const session = sessionAt('basics/first-steps', 600);
  let old = structuredClone(frameAt(session, ALL));
  expect(shareUnchanged(old, structuredClone(old))).toBe(old);
  for (let i = 0; i < 20; i++) {
    moveTo(session, { step: 1, node: -1 });
    const frame = frameAt(session, ALL);
    const kept = shareUnchanged(old, structuredClone(frame));
    expect(kept).toEqual(frame);
    expect(kept.stage.faults).toBe(old.stage.faults);
    expect(kept.stage.servers[0] === old.stage.servers[0]).toBe(
      JSON.stringify(frame.stage.servers[0]) === JSON.stringify(old.stage.servers[0]),
    );

    old = kept;
  }
});

test.for([
  [{ a: undefined }, { b: undefined }],
  [{ a: 1, b: 2 }, { a: 1 }],
  [[1], [1, 2]],
  [[], {}],
  [{ a: null }, { a: {} }],
  [new Map([[1, 1]]), new Map([[1, 2]])],
])('%j is not reused for %j', ([old, fresh]) => {
  expect(shareUnchanged(old, fresh)).toBe(fresh);
});
