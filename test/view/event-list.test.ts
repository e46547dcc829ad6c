import { expect, test } from 'vitest';
import { ROW_TEXT_MAX } from '../../src/view/timeline/event-row.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { NOTHING, sessionAt, stepUntil } from '../web/moment.ts';

test('a large multi is cut short in the event lists and in its message', () => {
  const session = sessionAt('basics/first-steps', 900);
  const parts = Array.from({ length: 30 }, (_, i) => `create /large${i}`);
  performClick(session, JSON.stringify({ alice: `multi { ${parts.join('; ')} }` }), session.time);
  const { stage } = stepUntil(session, (frame) => frame.stage.messages.some(({ title }) => title.startsWith('multi')));
  moveTo(session, { time: session.time + 10_000 });
  const rows = (mode: 'key' | 'all'): string[] =>
    frameAt(session, { ...NOTHING, list: { mode, first: 'cursor', count: 200 } }).list!.rows.map(({ text }) => text);
  for (const texts of [stage.messages.map(({ title }) => title), rows('key'), rows('all')]) {
    expect(texts).toContainEqual(expect.stringMatching(/multi \{ create \/large0;.*…$/));
    expect(texts.filter(({ length }) => length > ROW_TEXT_MAX)).toEqual([]);
  }
});
