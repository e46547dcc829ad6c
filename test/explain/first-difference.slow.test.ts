import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findFirstDifference } from '../../src/explain/divergence/first-difference.ts';
import { differenceReport, differenceText } from '../../src/explain/divergence/report.ts';
import { observeDecisionReads } from '../../src/mutations/observe-decisions.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { sampleWhere } from '../support/sample.ts';

const folder = new URL('../../scenarios/bugs/', import.meta.url);
const bugs = readdirSync(folder).filter((name) => name.endsWith('.yaml'));
const read = (name: string) => parseScenario(readFileSync(new URL(name, folder), 'utf8'), name);

/** The sample includes a bug in the kernel's decisions, whose effect shows only later. */
const sampled = sampleWhere(bugs, (name, i) => i % 8 === 0 || name === 'fsync-lies.yaml');

test.for(sampled)('%s: the first differing event uses a mutated decision and is described in the report', (name) => {
  const found = findFirstDifference(read(name));
  if (found === null) throw new Error('no difference');

  const report = differenceReport(found);
  const decision = report.decisions[0];

  // A decision of the kernel about a disk may have no visible effect until a later power loss.
  if (decision?.point.startsWith('kernel.')) expect(decision.askedAt).toBeLessThanOrEqual(report.event);
  else expect(decision?.askedAt).toBe(report.event);
  expect(report.decisions[0]?.mutated).not.toBe(report.decisions[0]?.fixed);
  expect([report.mutated.happens, report.fixed.happens]).not.toContain(null);
  expect(report.mutated).not.toEqual(report.fixed);
  expect(report.mutated.violated.length).toBeGreaterThan(0);
  expect(differenceText(report, null, 'detail')).toContain(`vent ${report.event} (`);
});

test('before the first difference both runs have the same events', () => {
  const found = findFirstDifference(read('zookeeper-4712.yaml'));
  if (found === null) throw new Error('no difference');

  const lines = (mutations: boolean): string[] => {
    const list: string[] = [];
    const run = openRun(read('zookeeper-4712.yaml'), mutations ? {} : { mutations: [] });
    runToEnd(run, ({ world }) => {
      const { id, at, node, thread, cause, input, effect } = world.record;
      if (world.events <= found.event) list.push(JSON.stringify({ id, at, node, thread, cause, input, effect }));
    });
    return list;
  };

  const [left, right] = [lines(true), lines(false)];
  expect(left.slice(0, -1)).toEqual(right.slice(0, -1));
  expect(left.at(-1)).not.toBe(right.at(-1));
});

test('the outcome counts failed expectations, unless a violation tells the runs apart', () => {
  const text = readFileSync(new URL('zookeeper-4712.yaml', folder), 'utf8').replace(
    /^expect:\n/m,
    '$&  - leader is FOLLOWING\n',
  );

  const report = differenceReport(findFirstDifference(parseScenario(text, 'mine.yaml'))!);
  expect(differenceText(report, null, 'outcome')).not.toContain('expectation');

  const harmless = { ...report, mutated: { ...report.mutated, violated: [] } };
  expect(differenceText(harmless, null, 'outcome')).toContain(
    'fix  no invariant is violated, but the run fails 1 expectation (',
  );
});

test("a fix isn't blamed for a scenario that expects the bug", () => {
  const report = differenceReport(findFirstDifference(read('../releases/pending-acl-ignored.yaml'))!);
  expect(report.fixed.failedExpectations).toBe(1);
  expect(differenceText(report, null, 'outcome')).not.toContain('expectation');
});

test('a run without the bug has no difference', () => {
  expect(findFirstDifference(read('zookeeper-4712.yaml'), { mutations: [] })).toBeNull();
});

test("observing decisions doesn't change the run", () => {
  const scenario = read('zookeeper-4643.yaml');
  const requested: string[] = [];
  const watched = runToEnd(
    openRun(scenario, { wrapDecisions: (table) => observeDecisionReads(table, ({ name }) => requested.push(name)) }),
  );
  expect(watched.traceHash).toBe(runToEnd(openRun(scenario)).traceHash);
  expect(requested).toContain('newLeaderPlan');
});
