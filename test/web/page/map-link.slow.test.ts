// A map's default release moves, but its link keeps the one that it showed.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { startPaused } from './commands.ts';

test("a new link to a map opens its text unchanged, and a link from 0.18.0 gets that version's release", async () => {
  const { experimentIdOf, readExperimentText } = await startPaused('#s=basics/first-steps');
  const text = 'name: Map\noutages: usual\n';
  expect(await readExperimentText(await experimentIdOf(text))).toBe(text);

  const stored = readFileSync('test/kept/map-0.18.0.fragment', 'utf8').trim();
  expect(await readExperimentText(stored.slice(1))).toContain('\npreset: 3.9.5\n');
});
