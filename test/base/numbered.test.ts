import { expect, test } from 'vitest';
import { internedNames } from '../../src/base/interned-names.ts';

test('numbered names any number, whether or not the name is cached', () => {
  const nameOf = internedNames('queue-');
  expect([3, 0, 1023, 1024, 70_000, -1].map(nameOf)).toEqual([
    'queue-3',
    'queue-0',
    'queue-1023',
    'queue-1024',
    'queue-70000',
    'queue--1',
  ]);
});
