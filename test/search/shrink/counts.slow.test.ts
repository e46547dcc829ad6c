import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { lowerCounts } from '../../../src/search/shrink/counts.ts';
import { countSteps, ensembleOf } from '../../../src/search/shrink/document.ts';
import { currentShrinkResult, prepareShrinkJob, type ShrinkJob } from '../../../src/search/shrink/shrink.ts';

const bugText = (name: string): string => readFileSync(`scenarios/bugs/${name}.yaml`, 'utf8');

function prepare(text: string): ShrinkJob {
  const job = prepareShrinkJob(text, 'repro.yaml');
  if (job === null) throw new Error('the file violates nothing');
  return job;
}

function minimize(text: string) {
  const job = prepare(text);
  while (job.passes.next().done !== true);
  return currentShrinkResult(job);
}

/** Raises a setting by `extra`, and adds as many requests after the line `set /a 1`. */
function inflate(text: string, setting: string, extra: number): string {
  const requests = Array.from({ length: extra }, (_, i) => `  - alice: set /a x${i}\n`).join('');
  return text
    .replace(new RegExp(`(?<=${setting}: )\\d+`), (count) => String(Number(count) + extra))
    .replace('  - alice: set /a 1\n', (line) => line + requests);
}

test.for([
  ['maxCounter', 'zookeeper-1277', 7],
  ['maxCounter', 'zookeeper-1277', 40],
  ['commitLogCount', 'zookeeper-2872', 13],
] as const)('%s falls again in %s after it was raised by %i, and the added requests go', ([setting, bug, extra]) => {
  const { shrinking } = prepare(inflate(bugText(bug), setting, extra));
  const original = prepare(bugText(bug));
  const runs = [...lowerCounts(shrinking)].length;

  expect(Number(ensembleOf(shrinking.best)[setting])).toBeLessThanOrEqual(
    Number(ensembleOf(original.shrinking.best)[setting]),
  );

  expect(countSteps(shrinking.best)).toBeLessThanOrEqual(original.from);
  expect(runs).toBeLessThan(60);
});

test('a counterexample with a high count ends up as short as one with a low count', () => {
  const text = bugText('zookeeper-1277');
  expect(minimize(inflate(text, 'maxCounter', 20)).deviations).toBeLessThanOrEqual(minimize(text).deviations);
});

test('a scenario that sets no count costs no run', () => {
  const { shrinking } = prepare(bugText('zookeeper-4643'));
  expect([...lowerCounts(shrinking)]).toEqual([]);
});
