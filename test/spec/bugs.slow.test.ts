import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { optionsWithoutBugs } from '../../src/explain/divergence/first-difference.ts';
import { bugsByCondition, ZAB_BUGS_FILE } from '../generated/zab-bugs.ts';
import { everyNth } from '../support/sample.ts';
import { checkBugScenarios, scenariosIn, verdictOf } from './support.ts';

test(
  "each bug's scenario breaks the pinned condition, and the Zab page lists it there",
  { tags: ['release'] },
  async () => {
    const verdicts = checkBugScenarios();
    const lines = verdicts.map(({ name, withBug }) => {
      const { status, violation, reason } = withBug;
      return `${name.padEnd(34)}${violation?.kind ?? reason ?? status}\n`;
    });
    await expect(lines.join('')).toMatchFileSnapshot('golden/bugs.txt');

    const listed = JSON.stringify(JSON.parse(readFileSync(ZAB_BUGS_FILE, 'utf8')));
    expect(listed, 'run `npm run generate`').toBe(JSON.stringify(bugsByCondition(verdicts)));
  },
);

test("no bug's scenario breaks a condition with its bug off", () => {
  const broken = everyNth(scenariosIn('bugs'), 6).flatMap(([name, scenario]) => {
    const { status, violation } = verdictOf(scenario, optionsWithoutBugs(scenario, {}));
    return status === 'violated' ? `${name}: ${violation?.kind}` : [];
  });
  expect(broken).toEqual([]);
});
