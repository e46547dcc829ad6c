import { expect, test } from 'vitest';
import { optionsWithoutBugs } from '../../src/explain/divergence/first-difference.ts';
import { everyNth } from '../support/sample.ts';
import { scenariosIn, verdictOf } from './support.ts';

const BUGS = scenariosIn('bugs');

test("each bug's scenario breaks the pinned condition", async () => {
  const lines = BUGS.map(([name, scenario]) => {
    const { status, violation, reason } = verdictOf(scenario);
    return `${name.padEnd(34)}${violation?.kind ?? reason ?? status}\n`;
  });
  await expect(lines.join('')).toMatchFileSnapshot('golden/bugs.txt');
});

test("no bug's scenario breaks a condition with its bug off", () => {
  const broken = everyNth(BUGS, 6).flatMap(([name, scenario]) => {
    const { status, violation } = verdictOf(scenario, optionsWithoutBugs(scenario, {}));
    return status === 'violated' ? `${name}: ${violation?.kind}` : [];
  });
  expect(broken).toEqual([]);
});
