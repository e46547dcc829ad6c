import { describe, expect, test } from 'vitest';
import { hashString } from '../../src/base/hash.ts';
import { generateProblem } from '../../src/practice/generate.ts';
import { isRight, listMisconceptions, type Problem } from '../../src/practice/problem.ts';
import { PROBLEM_KINDS } from '../../src/scenario/problem-kinds.ts';
import { repeats } from '../support/sample.ts';
import { electEveryMajority, listFlaws, tryEveryOrder, tryEveryPrefix } from './oracles.ts';

const PROBLEMS = new Map(
  PROBLEM_KINDS.map((kind) => [kind, Array.from({ length: 500 }, (_, i) => generateProblem(kind, i + 1))]),
);

const problemsOf = (kind: Problem['kind'], count = 500) => (PROBLEMS.get(kind) ?? []).slice(0, repeats(500, count));
const keyOf = ({ choices }: Problem) => choices.filter(({ can }) => can).map(({ label }) => label);

describe.each(PROBLEM_KINDS)('500 problems of the kind %s', (kind) => {
  const problems = problemsOf(kind);

  test('at least 400 are different', () => {
    expect(new Set(problems.map(({ figure }) => JSON.stringify(figure))).size).toBeGreaterThanOrEqual(400);
  });

  test('each wrong rule fails at least a fifth', () => {
    const failed = problems.flatMap((problem) =>
      problem.misconceptions.filter(({ ticks }) => !isRight(problem, ticks)),
    );
    for (const { rule } of problems[0]?.misconceptions ?? []) {
      expect(failed.filter((each) => each.rule === rule).length, rule).toBeGreaterThanOrEqual(100);
    }
  });

  test("a wrong rule's ticks get a misconception, and the right ticks get none", () => {
    for (const problem of problems) {
      const right = problem.choices.map(({ can }) => can);
      expect(new Set(right).size).toBe(2);
      expect(listMisconceptions(problem, right)).toEqual([]);

      for (const mistake of problem.misconceptions.filter((each) => !isRight(problem, each.ticks))) {
        expect(listMisconceptions(problem, mistake.ticks)).toContain(mistake);
      }
    }
  });

  test('each wrong rule is the only explanation of its answer in at least an eighth', () => {
    const alone = problems.map((problem) =>
      problem.misconceptions.filter(({ ticks }) => listMisconceptions(problem, ticks).length === 1),
    );
    expect(alone.filter(({ length }) => length === 0)).toEqual([]);

    const counts = Map.groupBy(alone.flat(), ({ rule }) => rule);
    expect(counts.size).toBe(Math.max(...problems.map(({ misconceptions }) => misconceptions.length)));
    for (const [rule, { length }] of counts) expect(length, rule).toBeGreaterThan(500 / 8);
  });

  test('ticking nothing gets a diagnosis only if nothing may happen', () => {
    const diagnosed = problems.filter(
      (problem) =>
        listMisconceptions(
          problem,
          problem.choices.map(() => false),
        ).length > 0,
    );
    expect(diagnosed.length > 0).toBe(kind === 'entries');
  });

  test('a secret gives other problems', () => {
    const same = problems.slice(0, 30).filter(({ figure }, i) => {
      return JSON.stringify(generateProblem(kind, i + 1, 'fall').figure) === JSON.stringify(figure);
    });
    expect(same).toEqual([]);
  });
});

test('printed numbers keep their problems', () => {
  const texts = PROBLEM_KINDS.map((kind) =>
    JSON.stringify(problemsOf(kind).map((problem) => [problem.figure.rows, keyOf(problem)])),
  );
  expect(texts.map((text) => hashString(text))).toMatchInlineSnapshot(`
    [
      2387964297,
      646897649,
      61709391,
      2786918524,
    ]
  `);
});

test('the servers that can win are those that win in some smallest majority', { timeout: 600_000 }, () => {
  for (const problem of problemsOf('winners', 5)) {
    const winners = electEveryMajority(problem.figure).map(({ winner }) => winner);
    expect(new Set(keyOf(problem))).toEqual(new Set(winners));
  }
});

test('an entry can survive or be lost if it does in some smallest majority', { timeout: 600_000 }, () => {
  for (const problem of problemsOf('entries', 6)) {
    const elections = electEveryMajority(problem.figure);
    const survives = problem.question.includes('survive');
    const labels = problem.choices.map(({ label }) => label);
    expect(keyOf(problem)).toEqual(
      labels.filter((zxid) => elections.some(({ kept }) => kept.includes(zxid) === survives)),
    );
  }
});

test('the possible reads are those of some prefixes of the writes', () => {
  for (const problem of problemsOf('reads')) {
    expect(keyOf(problem).sort()).toEqual(tryEveryPrefix(problem.figure).sort());
  }
});

test("a history's possible values are those of some order", () => {
  for (const problem of problemsOf('history')) {
    expect(keyOf(problem)).toEqual(tryEveryOrder(problem.figure).sort());
    expect(problem.choices.map(({ order }) => order !== undefined)).toEqual(problem.choices.map(({ can }) => can));
  }
});

test.for([
  ['winners', 4],
  ['entries', 4],
  ['reads', 25],
] as const)('each thing that can happen in %s has a run that shows it', { timeout: 600_000 }, ([kind, count]) => {
  for (const [i, { choices }] of problemsOf(kind, count).entries()) {
    for (const { label, can, run } of choices) {
      expect(run !== undefined).toBe(can);
      expect(run === undefined ? [] : listFlaws(run, `${i + 1}`), `problem ${i + 1}, ${label}`).toEqual([]);
    }
  }
});
