import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withPeriod } from '../../src/base/english.ts';
import { compareText, editDistance, closestMatch } from '../../src/base/text.ts';

test('strings compare by UTF-16 code unit', async () => {
  expect(['b', 'a', 'B', '10', '2', 'ä', ''].sort(compareText)).toEqual(['', '10', '2', 'B', 'a', 'b', 'ä']);
  await fc.assert(fc.property(fc.string(), fc.string(), (a, b) => compareText(a, b) + compareText(b, a) === 0));
});

test.each([
  ['', '', 0],
  ['abc', 'abc', 0],
  ['abc', 'acb', 1],
  ['abc', 'ab', 1],
  ['ab', 'abc', 1],
  ['abc', 'abd', 1],
  ['kitten', 'sitting', 3],
  ['ca', 'abc', 3],
])('from %j to %j: %i edits', (a, b, edits) => {
  expect(editDistance(a, b, 9)).toBe(edits);
});

test('editsBetween returns a value above the limit when the distance exceeds it', () => {
  expect(editDistance('a', 'abcdef', 2)).toBeGreaterThan(2);
  expect(editDistance('abc', 'xyz', 2)).toBeGreaterThan(2);
});

test('nearest returns the closest match for a typo, or null if none is close', () => {
  const commands = ['run', 'hunt', 'explore', 'replay', 'shrink'];
  expect(closestMatch('explroe', commands)).toBe('explore');
  expect(closestMatch('RUN', commands)).toBe('run');
  expect(closestMatch('hunts', commands)).toBe('hunt');
  expect(closestMatch('rum', ['rub', 'run'])).toBe('rub');
  expect(closestMatch('zookeeper', commands)).toBeNull();
  expect(closestMatch('', commands)).toBeNull();
});

test('a sentence gets a period only if it has no mark of its own', () => {
  expect(['it failed', 'Did you mean sync?', 'Stop!', 'Done.', 'and so…'].map(withPeriod)).toEqual([
    'it failed.',
    'Did you mean sync?',
    'Stop!',
    'Done.',
    'and so…',
  ]);
});
