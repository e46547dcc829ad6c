// Checks the fields that docs/json.md names against the commands' schemas.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { experimentJson } from '../../src/cli/experiment/experiment-json.ts';
import { explainJson } from '../../src/cli/explain/explain-json.ts';
import { huntJson } from '../../src/cli/hunt/json.ts';
import { gradingReportJson } from '../../src/cli/lab/json.ts';
import { inspectJson } from '../../src/cli/operate/inspect-json.ts';
import { logsJson } from '../../src/cli/operate/logs-json.ts';
import { releasesJson } from '../../src/cli/operate/releases-json.ts';
import { replayJson } from '../../src/cli/run/replay-json.ts';
import { runJson } from '../../src/cli/run/run-json.ts';

const page = readFileSync('docs/json.md', 'utf8');
const namesIn = (text: string): string[] => [...text.matchAll(/`(\w+)`/g)].map(([, name = '']) => name);

test("the table for run has all of the command's fields", () => {
  const rows = page.slice(page.indexOf('## run'), page.indexOf('## An experiment')).match(/^\|.*/gm) ?? [];
  expect(['formatVersion', ...rows.flatMap(namesIn)].toSorted()).toEqual(Object.keys(runJson.shape).toSorted());
});

test('the table for an experiment has all of its fields', () => {
  const cells =
    page.slice(page.indexOf('## An experiment'), page.indexOf('## Other commands')).match(/^\|[^|]*/gm) ?? [];
  expect(['formatVersion', ...cells.flatMap(namesIn)].toSorted()).toEqual(Object.keys(experimentJson.shape).toSorted());
});

test.for([
  ['replay', replayJson],
  ['hunt', huntJson],
  ['logs', logsJson],
  ['inspect', inspectJson],
  ['releases', releasesJson],
  ['explain', explainJson],
  ['lab grade', gradingReportJson],
] as const)('%s has the fields that the page names', ([command, schema]) => {
  const named = namesIn(
    page.slice(page.indexOf('## Other commands')).split(`| \`${command}\` |`)[1]?.split('\n')[0] ?? '',
  );
  expect(named.length).toBeGreaterThan(1);
  const nested = command === 'hunt' ? Object.keys(huntJson.shape.found.element.shape) : [];
  expect([...Object.keys(schema.shape), ...nested]).toEqual(expect.arrayContaining(named));
});
