import { expect, test } from 'vitest';
import { optionsWithoutBugs } from '../../src/explain/divergence/first-difference.ts';
import { scenariosIn, verdictOf } from './support.ts';

test("each bug's scenario breaks the pinned condition, and none breaks any with its bug off", async () => {
  const rows = scenariosIn('bugs').map(([name, scenario]) => ({
    name,
    withBug: verdictOf(scenario),
    fixed: verdictOf(scenario, optionsWithoutBugs(scenario, {})),
  }));
  expect(rows.filter(({ fixed }) => fixed.status === 'violated').map(({ name, fixed }) => `${name}: ${fixed.violation?.kind}`)).toEqual([]);
  const lines = rows.map(
    ({ name, withBug: { status, violation, reason } }) => `${name.padEnd(34)}${violation?.kind ?? reason ?? status}\n`,
  );
  await expect(lines.join('')).toMatchFileSnapshot('golden/bugs.txt');
});
