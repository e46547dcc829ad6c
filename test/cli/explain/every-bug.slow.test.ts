// What holds for the output of every built-in bug, named by its ID.

import { stripVTControlCharacters } from 'node:util';
import { expect, test } from 'vitest';
import { listBuiltInScenarios } from '../../../src/cli/io/scenario-input.ts';
import { MUTATIONS } from '../../../src/mutations/catalog.ts';
import { bugScenarioId } from '../../../src/text/bugs/entry.ts';
import { zablab } from '../../support/command-line.ts';
import { everyNth } from '../../support/sample.ts';

const COLUMNS = 100;
const SCREEN_LINES = 40;
const SHIPPED = listBuiltInScenarios();

const SHOWN = MUTATIONS.filter((bug) => SHIPPED.includes(bugScenarioId(bug))).map(({ id }) => id);

test.for(everyNth(SHOWN, 15))('%s replays, and its explanation fits one screen without internal state', async (id) => {
  expect(await zablab(['replay', id, '--quiet'])).toMatchObject({
    code: 0,
    out: expect.stringMatching(/^Reproduced .*\n$/),
  });

  const text = stripVTControlCharacters((await zablab(['explain', id], { isTerminal: true, columns: COLUMNS })).out);
  const lines = text.trimEnd().split('\n');
  expect(lines.filter((line) => line.length > COLUMNS)).toEqual([]);
  expect(lines.length, text).toBeLessThanOrEqual(SCREEN_LINES);
  expect(text).toMatch(/\n( +Fix: |The rule that differs is )[^]*\nOutcome:\n/);
  expect(text).not.toMatch(/ · |todo|logged -1|effects atomically|among other faults/);

  // Only clients' plain setup is folded into an aside. A fault gets a step.
  expect(text).not.toMatch(/Earlier, (s\d|the |\S+ (is|was) )/);
});

test.for(MUTATIONS.filter((bug) => !SHIPPED.includes(bugScenarioId(bug))).map(({ id }) => id))(
  '%s says that it has no scenario',
  async (id) => {
    expect(await zablab(['explain', id])).toMatchObject({
      code: 2,
      err: expect.stringContaining('has no built-in scenario'),
    });
  },
);
