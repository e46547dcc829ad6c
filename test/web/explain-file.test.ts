// A hunt's card explains the counterexample from that file's own run.

import { expect, test } from 'vitest';
import { findRuleStep } from '../../web/panes/protocol/rule-step.ts';
import { explainFile } from '../../web/worker/jobs/explain-file.ts';
import { scenarioText, sessionAt } from './moment.ts';

test('the explanation ends at the violation that the workbench finds first', () => {
  const { explanation, stages } = explainFile(scenarioText('bugs/zookeeper-2845'))!;
  expect(stages).toHaveLength(explanation.steps.length);
  const [first] = sessionAt('bugs/zookeeper-2845', explanation.event).cursor.monitor.checker.violations;
  expect(first).toMatchObject({ event: explanation.event, property: explanation.invariant.id });
  expect(explanation.steps.at(-1)!.kind).toBe('violation');
});

test("a step that cites epochs pictures them instead of a znode, and the broken rule goes with the bug's step", () => {
  const { explanation, stages } = explainFile(scenarioText('bugs/zookeeper-4643'))!;
  expect(stages.map(({ subject }) => subject === null)).toEqual([false, true, true, false, false]);
  expect(findRuleStep(explanation)?.title).toContain('saves its epoch');
});

test('a run without a violation has no explanation', () => {
  expect(explainFile(scenarioText('basics/first-steps'))).toBeNull();
});

test('a violation that only the end of the run reveals is explained too', () => {
  expect(explainFile(scenarioText('bugs/close-without-a-word'))?.explanation.invariant.id).toBe('I-WLOST');
});
