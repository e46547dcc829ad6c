// GitHub's runners come with an older Node, on which Zablab refuses to run.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { blocksOf, PAGES } from './blocks.ts';

interface Step {
  readonly uses?: string;
  readonly run?: string;
  readonly with?: Readonly<Record<string, unknown>>;
}

const JOBS = PAGES.flatMap((page) =>
  blocksOf(page)
    .filter(({ code }) => /^\s*runs-on:/m.test(code))
    .flatMap(({ code }) => Object.entries<{ readonly steps: readonly Step[] }>(parse(code).jobs))
    .map(([name, { steps }]) => ({ page, name, steps })),
);

test("the manual's workflows are found", () => {
  expect(JOBS.map(({ page }) => page)).toEqual(
    expect.arrayContaining(['docs/grading.md', 'docs/distributed-hunts.md']),
  );
});

test.for(JOBS)('the job $name in $page installs the required Node before it runs anything', ({ steps }) => {
  const { engines } = JSON.parse(readFileSync('package.json', 'utf8'));
  const firstCommand = steps.findIndex(({ run }) => run !== undefined);
  const setup = steps.slice(0, firstCommand).find(({ uses }) => uses?.startsWith('actions/setup-node@'));

  expect(`>=${String(setup?.with?.['node-version'])}`).toBe(engines.node);
});
