// With any seed, the run reaches every key moment that a scenario asks its reader to watch for. Each outline has a
// beginning and an end.

import { describe, expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { outlineOfRun } from '../../src/simulation/outline.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { cursorEvent } from '../../web/worker/session.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';

const withHistory = SHIPPED.filter(([, text]) => /^watch:/m.test(text));

test('the introductory scenarios have an outline', () => expect(withHistory.length).toBeGreaterThanOrEqual(12));

describe.for(withHistory)('%s', ([file, text]) => {
  const scenario = parseScenario(text, file);

  test.for(['1', '2', '3'])(
    'seed %s: each key moment occurs between the beginning and the end',
    { tags: ['release'] },
    (seed) => {
      const { begin, end, points } = outlineOfRun(openRun(scenario, { seed }));
      expect(points.map(({ event }) => event !== null && event > begin && event <= end)).toEqual(
        points.map(() => true),
      );
      expect(points.map(({ saw, why }) => `${saw} ${why}`).filter((words) => words.includes('{'))).toEqual([]);
      // The page opens the scenario at the beginning of its outline.
      expect(cursorEvent(openSession({ text, file, seed }))).toBe(begin);
    },
  );

  test('the outline suggests a next scenario and something to break', () => {
    const { next = [], try: tries = {} } = scenario.document;
    expect(next.filter((id) => !SHIPPED.some(([path]) => path === `scenarios/${id}.yaml`))).toEqual([]);
    expect([next.length > 0, Object.keys(tries).length > 0]).toEqual([true, true]);
  });
});
