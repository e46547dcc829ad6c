// A note describes its event, and is read long afterward by stories and violations. So it must share nothing that a
// server or client still changes.

import { expect, test } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import { BUG_FREE_DECISIONS } from '../../src/ensemble/spec.ts';
import type { World } from '../../src/kernel/world.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runHuntPlan } from '../../src/search/hunt/hunt-run.ts';
import { makeHuntPlan, PLAIN_SEEDS } from '../../src/search/strategies/strategy.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { repeats } from '../support/sample.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';

/** Plays a run, and returns the types of the notes that read differently at its end than at their event. */
function changedNotes(play: (onEvent: (world: World) => void) => void): string[] {
  const written: { note: { type: string }; text: string }[] = [];
  play((world) => {
    world.traced = true;
    for (const note of notesOf(world.record)) written.push({ note, text: JSON.stringify(note) });
  });

  expect(written.length).toBeGreaterThan(0);
  return [...new Set(written.filter(({ note, text }) => JSON.stringify(note) !== text).map(({ note }) => note.type))];
}

test.for(['varied', 'members', 'features'] as const)(
  'no note changes after its event in the runs of %s',
  (strategy) => {
    const seeds = Array.from({ length: repeats(200, 4) }, (_, i) => String(PLAIN_SEEDS + 1 + i));
    const changed = seeds.flatMap((seed) => {
      const plan = { ...makeHuntPlan(strategy, seed), isProbed: false };
      const types = changedNotes((onEvent) => runHuntPlan(plan, BUG_FREE_DECISIONS, { onEvent, properties: [] }));
      return types.map((type) => `seed ${seed}: ${type}`);
    });
    expect(changed).toEqual([]);
  },
);

test("no note changes after its event in the scenarios, which reach the bugs' code and the programs'", () => {
  const sample = SHIPPED.filter((_, i) => i % repeats(1, 24) === 0);
  const changed = sample.flatMap(([file, text]) => {
    const types = changedNotes((onEvent) =>
      runToEnd(openRun(parseScenario(text, file)), ({ world }) => onEvent(world)),
    );
    return types.map((type) => `${file}: ${type}`);
  });
  expect(changed).toEqual([]);
});
