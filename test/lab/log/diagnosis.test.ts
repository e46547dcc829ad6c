import { expect, test } from 'vitest';
import { describeNonLinearizableReply, describeMissingTimers } from '../../../src/lab/replicated-log/diagnosis.ts';
import type { ClientCall, RunEntry } from '../../../src/lab/replicated-log/state.ts';

const append: ClientCall = { client: 2, op: 'append', key: 'x', value: 'c6 ', from: 1, to: 2, answer: null, entry: 0 };
const textFor = (answer: string, ...writes: ClientCall[]): string =>
  describeNonLinearizableReply({ client: 0, op: 'get', key: 'x', value: '', from: 5, to: 6, answer, entry: 1 }, writes)
    .text;

test('a value that contains a write twice is reported as a duplicate', () => {
  expect(textFor('c6 c6 ', append)).toBe(
    'Not linearizable: c1 read x = "c6 c6 ", so request c6 (`append x c6`) was applied twice.',
  );
});

test('a write is reported as missing only if it finished before the read and no put could have replaced it', () => {
  expect(textFor('', append)).toContain('`append x c6` had already succeeded');
  expect(textFor('?', { ...append, to: 7 })).toContain('no order of the requests');
  expect(textFor('?', append, { ...append, op: 'put', value: 'a1 ', to: Infinity })).toContain(
    'no order of the requests',
  );
});

test('servers whose timers fired or were lost in a restart are named', () => {
  const entry = (server: number, line: RunEntry['line'], actions: RunEntry['actions'] = []): RunEntry => ({
    at: 0,
    server,
    line,
    actions,
    cause: -1,
  });

  const starts = [0, 1, 2].map((server) =>
    entry(server, { event: 'start' }, [{ do: 'timer', name: 'election', after: [1, 2] }]),
  );
  const names = ['s1', 's2', 's3'];
  expect(describeMissingTimers(starts, names)).toBe('');
  const later = [entry(0, { event: 'timer', name: 'election' }), entry(1, { event: 'start' })];
  expect(describeMissingTimers([...starts, ...later], names)).toBe(' No timer is set on s1, s2.');
});
