import { expect, test } from 'vitest';
import { TRACE_FORMAT, TRACE_VERSION } from '../../../src/lab/trace/format.ts';
import { entryCommand, entryEpoch } from '../../../src/lab/trace/payloads.ts';
import { traceSchema } from '../../../src/lab/trace/schema.ts';
import { serverStatesAfter } from '../../../src/lab/trace/server-state.ts';
import { findStoredEntries } from '../../../src/lab/trace/stored-entries.ts';

const [NO_OP, WRITE] = [{ term: 1 }, { term: 2, request: { op: 'put', value: 'a1 ' } }];

function cellsOf(disk: object, state: object = {}, actions: object[] = []): string[] {
  const events = [
    { at: 0, type: 'start', node: 's1', disk: Object.entries(disk), state: Object.entries(state), actions },
  ];
  const head = {
    format: TRACE_FORMAT,
    formatVersion: TRACE_VERSION,
    title: '',
    summary: '',
    latency: 0,
    violation: null,
  };
  const [server] = serverStatesAfter(traceSchema.parse({ ...head, servers: ['s1'], clients: [], events }), 1);
  return [...findStoredEntries(server!)].flatMap(([index, { value }]) =>
    index === 0 ? [] : `${index}=${entryEpoch(value)}: ${entryCommand(value) ?? 'no-op'}`,
  );
}

test.for([
  { entries: [NO_OP, WRITE] },
  { log: [{ term: 0 }, NO_OP, WRITE] },
  { 'log/1': [1, null], 'log/2': [2, WRITE.request] },
  { 'entry:0': NO_OP, 'entry:1': WRITE },
  { history: [{ zxid: [1, 1] }, { zxid: [2, 1], ...WRITE.request }] },
])('the disk %j shows both entries with their terms', (disk) => {
  expect(cellsOf(disk)).toEqual(['1=1: no-op', '2=2: a1']);
});

test("a list starts after its snapshot, or where the program's report says", () => {
  expect(cellsOf({ snap: { index: 7 }, log: [WRITE] })).toEqual(['8=2: a1']);
  expect(cellsOf({ blob: 'x' }, { stored: [WRITE], storedFrom: 5 })).toEqual(['5=2: a1']);
});

test('a log whose indexes are unknown, or contradict what was applied, shows nothing', () => {
  expect(cellsOf({ snapshot: 'x', log: [WRITE] })).toEqual([]);
  expect(cellsOf({ log: [NO_OP, WRITE] }, {}, [{ do: 'apply', index: 1, entry: WRITE }])).toEqual([]);
});
