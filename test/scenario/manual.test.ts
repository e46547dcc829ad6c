// Checks the scenario examples in the manual that are fragments, which test/manual can't run.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseCondition } from '../../src/scenario/condition.ts';
import { listLessonAnswers } from '../../src/scenario/lesson/beats.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { outlineOfRun } from '../../src/simulation/outline.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { blocksOf } from '../manual/blocks.ts';
import { listFormsWithoutExample } from '../support/condition-samples.ts';

const codeOf = (page: string): string[] => blocksOf(`docs/${page}.md`).map(({ code }) => code);
const format = readFileSync('docs/scenario-format.md', 'utf8');
const firstCodeUnder = (heading: string): string =>
  /```\w*\n([^]*?)```/.exec(format.split(`\n## ${heading}\n`)[1] ?? '')?.[1] ?? '';
const [conditions = '', expectations = '', clicks = ''] = ['Conditions', 'Expectations', 'Timed actions'].map(
  firstCodeUnder,
);
const [lesson = ''] = codeOf('lessons');
const guide = codeOf('reference/course').find((code) => code.includes('watch:'));

test('every documented condition parses, and every form has an example', () => {
  const shown = conditions.split('\n').flatMap((line) =>
    line
      .replace(/ \(.*\)$/, '')
      .split(/ {2,}/)
      .filter((text) => text !== ''),
  );
  expect(shown.filter((text) => parseCondition(text) === null)).toEqual([]);
  expect(listFormsWithoutExample(shown)).toEqual([]);
});

test('every documented kind of expectation parses', () => {
  const { document } = parseScenario(`name: x\n${expectations}`, 'scenario-format.md');
  expect(document.expect).toHaveLength(7);
});

test('the documented clicks parse', () => {
  expect(parseScenario(`name: x\nclients: [alice]\n${clicks}`, 'scenario-format.md').clicks).toHaveLength(2);
});

test('the reference names every key of a scenario', () => {
  const { properties } = JSON.parse(readFileSync('scenarios/scenario.schema.json', 'utf8')).else;
  expect(Object.keys(properties).filter((key) => !format.includes(`\`${key}\``))).toEqual([]);
});

test("a lesson beat can refer to a server and a znode that only the reader's actions create", () => {
  const lesson = `name: x
clients: [alice]
beats:
  - { say: x, do: [{ add: s4 }, { alice: create /new 1 }], until: s4 serving && /new = 1 on all }
  - { say: y, show: s4 }
try:
  Another one: { add: s5 }
  The same with a vote: [{ add: s5 }, { kill: s5 }]
`;
  expect(openRun(parseScenario(lesson, 'lesson.yaml')).scenario.beatLines).toHaveLength(2);
});

test('the documented lesson has its answers and its actions', () => {
  const { document, beatLines } = parseScenario(lesson, 'lessons.md');
  expect(document.beats?.flatMap((beat) => listLessonAnswers(beat).map(({ text, when }) => [text, when]))).toEqual([
    ['Elect another leader', 'leader has currentEpoch 2'],
    ['Wait', 'otherwise'],
  ]);
  expect(beatLines.flat().map(({ verb }) => verb)).toEqual(['kill', 'start', 'wait']);
});

test("the documented guide works with the scenario guide's first example", () => {
  const { points } = outlineOfRun(openRun(parseScenario(`${codeOf('scenarios')[0]}${guide}`, 'lessons.md')));
  expect(points.map(({ saw }) => saw)).toEqual(['s2 took over']);
});
