// The type check fails here if the published declarations include a field that the error classes don't have.

import { expect, test } from 'vitest';
import { Violation, ZooKeeperError } from '../../src/index.ts';
import type * as declared from '../../src/library/simulate-types.d.ts';

/** Fields of `Actual` that `Declared` leaves out. */
type Undeclared<Actual, Declared> = Record<Exclude<keyof Actual, keyof Declared>, never>;

test('ZooKeeperError has exactly the fields of its declaration', () => {
  const error: declared.ZooKeeperError & Undeclared<ZooKeeperError, declared.ZooKeeperError> = new ZooKeeperError(
    'NONODE',
    '/a',
  );
  expect(error).toMatchObject({ code: 'NONODE', path: '/a' });
});

test('Violation has exactly the fields of its declaration', () => {
  const evidence = { ledTo: [], answers: [], seed: '1', link: 'link', scenario: 'name: a' };
  const violation = { property: 'I-LOSS', event: 7, at: 2 };
  const error: declared.Violation & Undeclared<Violation, declared.Violation> = new Violation(
    { ...violation, sentence: 'lost' },
    evidence,
  );
  expect(error).toMatchObject({ ...violation, ...evidence });
});
