import { expect, test } from 'vitest';
import { listBuiltInScenarios } from '../../../src/cli/io/scenario-input.ts';
import { groupScenarios } from '../../../src/cli/list/scenario-groups.ts';
import { isEarlierText } from '../../../src/scenario/superseded.ts';
import { COURSE_LESSONS } from '../../support/course.ts';

/** `zablab list` leaves out the texts that only older links point to. */
const IDS = listBuiltInScenarios().filter((id) => !isEarlierText(id));
const SCENARIOS = IDS.map((id) => ({ id, name: id, about: '' }));
const rowsOf = (isShort: boolean) => groupScenarios(SCENARIOS, isShort).flatMap(([, rows]) => rows);

test('the whole list has every current scenario once', () => {
  expect(
    rowsOf(false)
      .map(([id = '']) => id)
      .toSorted(),
  ).toEqual(IDS.toSorted());
});

test('the short list starts with failures, and counts what it leaves out', () => {
  const rows = rowsOf(true);
  expect(rows[0]![0]).toMatch(/^failures\//);
  expect(rows.length).toBeLessThanOrEqual(50);
  expect(rows.reduce((sum, [id = '', count]) => sum + (id.endsWith('/') ? Number(count) : 1), 0)).toBe(IDS.length);
});

test("lessons are listed in the course's order, with their numbers", () => {
  const lessons = COURSE_LESSONS.toSorted().map((id) => ({ id, name: 'Title', about: '' }));
  const rows = groupScenarios(lessons, false).flatMap(([, section]) => section);
  expect(rows.map(([id]) => id)).toEqual(COURSE_LESSONS);
  expect(rows[13]).toEqual(['lessons/11-the-table-by-the-window', '14. Title']);
});
