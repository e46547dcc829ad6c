import { expect, test } from 'vitest';
import { openFields } from '../../src/lab/directory/fields.ts';

const read = (word: string) => openFields(`extras: ${word}`, 'course.yaml').boolean(['extras']);

test("a course's switch takes the same words as a scenario's settings", () => {
  expect(['TRUE', 'yes', 'False', 'no'].map(read)).toEqual([true, true, false, false]);
  expect(() => read('maybe')).toThrow('expected one of true, false');
});
