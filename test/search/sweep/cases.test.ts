import { expect, test } from 'vitest';
import { countByKind, listCaseSeries, nextSeries, type CaseSeries } from '../../../src/search/sweep/cases.ts';

function plan(lines: number, targets: number): CaseSeries[] {
  const faults = ['short stalls', 'lost requests', 'long stalls'].flatMap((kind) =>
    Array.from({ length: targets }, (_, i) => ({ kind, clause: `${kind} ${i}`, lines: [] })),
  );
  const slots = Array.from({ length: lines }, (_, offset) => ({
    offset,
    item: [0, 0] as const,
    indent: '',
    isRepeated: false,
  }));
  return listCaseSeries(faults, slots, ['2', '3']);
}

function take(all: readonly CaseSeries[], most: number): string[] {
  const cases: string[] = [];
  for (let next = nextSeries(all); next !== undefined && cases.length < most; next = nextSeries(all)) {
    cases.push(JSON.stringify(next.caseAt(next.done++)));
  }
  return cases;
}

test('the kinds take turns, even among billions of cases', () => {
  const all = plan(50_000, 10_000);
  take(all, 11);
  expect(countByKind(all, ({ done }) => done)).toEqual({
    'other seeds': 2,
    'short stalls': 3,
    'lost requests': 3,
    'long stalls': 3,
  });
});

test('a whole sweep runs each case once', () => {
  const cases = take(plan(5, 3), Infinity);
  expect([cases.length, new Set(cases).size]).toEqual([107, 107]);
});
