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

test.for([
  ['', ['pause: all', 'wait: 1s', 'check: leader elected'], 'a leader that was paused'],
  ['always: [leader elected]', ['{ pause: leader, for: 1s }'], 'a leader that was paused'],
  ['expect: [ann is connected]', ['pause: ann', 'wait: 15s'], 'a paused client whose session had expired'],
  ['expect: [/lock/ missing on all]', [], 'Did you mean /lock?'],
] as const)('%s %s passes with a warning', ([head, lines, warning]) => {
  expect(resultOf(head, lines)).toMatchObject({ ok: true, warnings: [{ text: expect.stringContaining(warning) }] });
});
