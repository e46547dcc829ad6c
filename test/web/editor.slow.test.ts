// What the editor learns about its text, and the templates and lines that it offers.

import { expect, test } from 'vitest';
import { insertLineEdit, insertLines } from '../../src/scenario/insert-line.ts';
import type { ScenarioCheckResult } from '../../web/protocol/assist.ts';
import { SCRIPT_SNIPPETS, SCENARIO_TEMPLATES } from '../../web/text/editor.ts';
import { lineResultText } from '../../web/text/editor.ts';
import { handleEditorRequest } from '../../web/worker/assist.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { NOTHING } from './moment.ts';

const check = (text: string, seed: string | null = null, continues = false): ScenarioCheckResult =>
  handleEditorRequest({ kind: 'check', text, seed, overrides: {}, continues }) as ScenarioCheckResult;
const [{ text: MINIMAL }] = SCENARIO_TEMPLATES;

test.for(SCENARIO_TEMPLATES)('every line of the template "$label" runs and succeeds', ({ text }) => {
  const { errors, results, steps } = check(text);
  expect(errors).toEqual([]);
  expect(results.map(({ problem }) => problem)).toEqual(steps.map(() => ''));
});

test.for(SCRIPT_SNIPPETS.flatMap(({ lines }) => lines.map(([, line]) => line)))(
  'the inserted line "%s" is valid',
  (line) => {
    const { from, to, insert } = insertLineEdit(MINIMAL, 0, line);
    expect(check(MINIMAL.slice(0, from) + insert + MINIMAL.slice(to))).toMatchObject({
      errors: [],
      steps: { length: 3 },
    });
  },
);

test('lines get their times, and failed expectations get their reasons', () => {
  const { results } = check(
    `${MINIMAL}  - { at: 3s, alice: get /app, expect: bye }\nexpect:\n  - no leader\n  - same tree on all\n`,
  );
  expect(results.slice(2)).toMatchObject([
    { line: 7, moment: { time: expect.closeTo(3_000_000, -5) }, problem: expect.stringContaining('hello') },
    { line: 9, isInScript: false, problem: expect.stringMatching(/s\d/) },
    { line: 10, isInScript: false, problem: '' },
  ]);
});

test("at a line's result, that line is running, unless it's async, and the clock shows the result's time", () => {
  const lines = [
    '{ pick: leader, as: old }',
    'say: Hello',
    '{ alice: set /app a, async: true }',
    'wait: 3s',
    '{ at: 4s, kill: followers }',
    'wait: 1s',
  ];

  const text = `${MINIMAL}${lines.map((line) => `  - ${line}\n`).join('')}expect: [no leader]\n`;
  const { results, scriptLines } = check(text);
  const session = openSession({ text, file: 'mine.yaml', event: 0 });

  for (const order of [results, results.toReversed()]) {
    const shown = order.map(({ line, moment }) => {
      moveTo(session, { rest: moment! });
      const { event, time, scriptLine } = frameAt(session, NOTHING).cursor;
      expect({ event, time }).toEqual(moment);
      return [line, scriptLines[scriptLine] ?? null];
    });
    expect(Object.fromEntries(shown)).toEqual({ 5: 5, 6: 6, 7: 7, 8: 8, 9: 10, 10: 10, 11: 11, 12: 12, 13: null });
  }

  const timeOf = (line: number): number => results.find((result) => result.line === line)!.moment!.time;
  expect([timeOf(10) - timeOf(8), timeOf(12)]).toEqual([3e6, 5e6]);
});

test('a repeated line has the moment of its first failure, or else of its last turn', () => {
  const { results } = check(
    `${MINIMAL}  - repeat: 3\n    do:\n      - wait: 1s\n      - alice: create /a\n        expect: ok\n`,
  );
  expect(results.slice(2).map(({ moment, problem }) => [Math.floor(moment!.time / 1e6), problem])).toEqual([
    [3, ''],
    [2, 'expected ok, but got NODEEXISTS'],
  ]);
});

test("a limit that may be missed doesn't fail its line", () => {
  const text = `${MINIMAL}  - { until: leader elected, measure: it }\nexpect:\n  - may-miss: it above 1s\n`;
  expect(check(text).results.at(-1)).toMatchObject({
    line: 9,
    problem: '',
    warning: expect.stringContaining('may-miss'),
  });
});

test('the line that a warning advises ends that warning', () => {
  const text = 'clients: [alice]\nscript:\n  - alice: create /config v1\n';
  const fixed = insertLines(text, check(text).results[0]!.advisedLines!);
  expect(check(fixed).results.map((result) => lineResultText({ ...result, moment: null })[0])).toEqual([
    '✓',
    '✓ created /config',
  ]);
});

test("the times are those of the open run's seed", () => {
  expect(check(MINIMAL, '7').results).not.toEqual(check(MINIMAL).results);
});

test('a long script is checked up to a limit at first, and then a slice at a time', () => {
  const text = `${MINIMAL}  - wait: 35min\n  - kill: leader\n`;
  expect(check(text)).toMatchObject({
    hasMore: true,
    results: [{ line: 5 }, { line: 6 }, { line: 7, status: 'waiting' }],
  });

  while (check(text, null, true).hasMore);
  expect(check(text).results.map(({ status }) => status)).toEqual(['done', 'done', 'done', 'done']);
});

test("the margin shows each request's result, and marks lines that did nothing", () => {
  const lines = [
    'until: all serving',
    'alice: create /a 1',
    'alice: create /a 1',
    'partition: [[leader]]',
    'until: /a exists on leader',
  ];
  const more = ['alice: set /a 2', 'heal: all', 'heal: all', 'until: all serving'];
  const text = `name: Mine\nensemble: { servers: 5 }\nclients: [alice]\nscript:\n${[...lines, ...more].map((line) => `  - ${line}\n`).join('')}`;
  expect(
    check(text)
      .results.map((result) => lineResultText({ ...result, moment: null })[0])
      .slice(0, 8),
  ).toEqual([
    '✓',
    '✓ created /a',
    '✕ NODEEXISTS',
    '✓',
    '– was already true',
    '△ CONNECTIONLOSS',
    '✓',
    '– had no effect',
  ]);
});

test('every combination of wrong lines is reported at once, and no correct line with them', () => {
  const wrong = [
    '  - kil: s1',
    '  - kill: s9',
    '  - until: nothing at all',
    '  - alice: crate /a',
    '  - wait: soon\n    off: false',
  ];

  const problems: unknown[] = [];
  for (let chosen = 1; chosen < 2 ** wrong.length; chosen++) {
    let text = MINIMAL;
    const expected: number[] = [];
    for (const line of wrong.filter((_, i) => (chosen >> i) % 2 === 1)) {
      expected.push(text.split('\n').length);
      text += `${line}\n  # A comment.\n  - pause: s1\n`;
    }

    const found = check(text).errors.map(({ line }) => line);
    if (found.join() !== expected.join()) problems.push({ text, found });
  }

  expect(problems).toEqual([]);
  expect(check(`${MINIMAL}  - { kill: s9, as: old }\n  - start: old\n`).errors).toHaveLength(1);
});
