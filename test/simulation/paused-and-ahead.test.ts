import { expect, test } from 'vitest';
import { runText } from '../support/run-text.ts';

const ANN = 'clients: [{ name: ann, servers: s3 }]';
const LOCKED = ['until: all serving', 'ann: create /lock', 'ann: lock /lock'];
const resultOf = (head: string, lines: readonly string[]) => runText(`${ANN}\n${head}`, [...LOCKED, ...lines]).result;

test.for([
  ['always: [2 of all serving]', ['pause: followers']],
  ['', ['kill: ann', 'check: ann is connected to s3']],
  [
    '',
    [
      'cut: s3 > s1, s2',
      '{ ann: unlock /lock, async: true }',
      'wait: 100ms',
      'restart: s3',
      '{ until: nobody holds /lock, within: 2s }',
    ],
  ],
] as const)("a paused, dead, or uncommitted state doesn't meet a condition: %s %s", ([head, lines]) => {
  expect(resultOf(head, lines).ok).toBe(false);
});

test('a verb still selects a paused server as serving', () => {
  expect(resultOf('', ['pause: s1', 'kill: serving', 'check: all is down']).ok).toBe(true);
});
