// An edit of a lab's run changes the student's file so that it makes that very run.

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { embedStudentCode } from '../../src/lab/embed-code.ts';
import { scenarioForBugAnswer } from '../../src/lab/find-lab.ts';
import { insertStudentLines, readStudentLines } from '../../src/lab/happen-lab.ts';
import { applyRunEdit, listUnreturnedKeys } from '../../src/lab/run-edits.ts';
import { readPlainOrNull, valueAt } from '../../src/scenario/yaml-text.ts';

const GOAL = readFileSync('docs/labs/00-make-it-happen/public-2-two-leaders.yaml', 'utf8');
const BUGS = readFileSync('docs/labs/06-find-it-explain-it/starter.yaml', 'utf8');
const originOf = (source: string) => ({
  source,
  goal: 'b',
  scenario: insertStudentLines(GOAL, readStudentLines('b', source, 'a.yaml')),
});

test("any edit of lab 0's lines returns, however the answer is laid out", async () => {
  const line = fc.constantFrom<object>(
    { kill: 's1' },
    { partition: [['s3']] },
    { alice: 'set /a "$& #1"', async: 'true' },
  );
  const layout = fc.constantFrom(
    ' [{ kill: s1 }]',
    '\n- kill: s1\n- wait: 1s',
    '\n    - kill: s1 # why\n\n    # then\n    - until: a\n      within: 1s',
  );
  await fc.assert(
    fc.property(layout, fc.array(line, { maxLength: 4 }), (answer, lines) => {
      const source = applyRunEdit(originOf(`a: [x]\nb:${answer}\n\n# mine\nc: [y]`), insertStudentLines(GOAL, lines));
      expect(readPlainOrNull(source!)).toEqual({ a: ['x'], b: lines, c: ['y'] });
      expect(source).toContain('# mine');
    }),
    { numRuns: 40 },
  );
});

test('comments and untouched lines stay, and invalid lines or another scenario change nothing', () => {
  const origin = originOf('b:\n  # first\n  - kill:   s1 # why\n  - wait: 1s # enough?\n\n# next\nc: []\n');
  expect(applyRunEdit(origin, origin.scenario.replace('wait: 1s', 'wait: 2s'))).toBe(
    origin.source.replace('- wait: 1s # enough?', '# enough?\n  - wait: 2s'),
  );
  expect(applyRunEdit(origin, origin.scenario.replace('wait: 1s', 'wait: ['))).toBeNull();
  expect(applyRunEdit(origin, origin.scenario.replace('name: ', 'name: Other '))).toBeNull();
});

test("lab 6's script, setup, and near miss return to their bug", () => {
  const scenario = scenarioForBugAnswer('bug-1', BUGS, 'find.yaml');
  const origin = { source: BUGS, scenario, goal: null };
  expect(applyRunEdit(origin, scenario.replace('create /a', 'create /c'))).toBe(BUGS.replace('create /a', 'create /c'));

  const larger = `ensemble: { servers: 5 }\n${scenario.replace('alice', 'bob')}`;
  expect(readPlainOrNull(scenarioForBugAnswer('bug-1', applyRunEdit(origin, larger)!, 'find.yaml'))).toEqual(
    readPlainOrNull(larger),
  );

  const nearMiss = scenario.replace('bug-1', 'bug-1, near miss');
  const source = applyRunEdit({ ...origin, scenario: nearMiss }, nearMiss.replace('create /a', 'create /c'));
  expect(valueAt(readPlainOrNull(source!), ['bug-1', 'near-miss'])).toEqual({ 2: { alice: 'create /c' } });
});

test.for(['  ', '    '])("an edit of lab 6's setup leaves every other line alone, with the indent %j", (indent) => {
  const source = BUGS.replaceAll('  ', indent);
  const scenario = scenarioForBugAnswer('bug-1', source, 'find.yaml');
  const origin = { source, scenario, goal: null };
  const clients = `${indent}clients: [alice]\n`;
  const without = scenario.replace(/^clients:.*\n(?: .*\n)*/m, '');

  expect(applyRunEdit(origin, without)).toBe(source.replace(clients, ''));
  expect(applyRunEdit(origin, `clients: [bob]\n${without}`)).toBe(
    source.replace(clients, `${indent}clients:\n${indent}  - bob\n`),
  );

  expect(applyRunEdit(origin, `ensemble: { servers: 5 }\n${scenario}`)).toBe(
    source.replace('\nbug-2:', `${indent}ensemble:\n${indent}  servers: 5\n\nbug-2:`),
  );

  expect(listUnreturnedKeys(origin, `about: Mine\nclients: [bob]\n${without}`)).toEqual(['about']);
});

test("an edit of a scenario's code returns", () => {
  const source = '// one\nconst a = 1;\n';
  const scenario = embedStudentCode(GOAL, 'a.yaml', { id: 'vote' }, source);
  expect(applyRunEdit({ source, scenario, goal: null }, scenario.replace('a = 1', 'a = 2'))).toBe(
    '// one\nconst a = 2;\n',
  );
});
