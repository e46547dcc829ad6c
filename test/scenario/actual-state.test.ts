// What a failed condition says that it found.

import { expect, test } from 'vitest';
import { runText } from '../support/run-text.ts';

const foundAfter = (...lines: string[]) =>
  runText('clients: [a]', ['until: all serving', ...lines]).result.expectations.find(({ ok }) => !ok)?.found;

test('children are listed by name', () => {
  const found = foundAfter('a: create /j', 'a: create -s /j/n-', 'a: create -s /j/n-', 'check: /j has no children');
  expect(found).toContain('(n-0000000000 and n-0000000001)');
});

test('a count of servers names each state once', () => {
  expect(foundAfter('kill: s1', 'check: 2 of all are FOLLOWING')).toMatch(/^s1: down; /);
});
