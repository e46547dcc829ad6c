// Client histories: compares the checker with a slow exhaustive search, and shows each kind of violation.

import { expect, test } from 'vitest';
import type { EventNote } from '../../src/actions/note.ts';
import { bytesOfUtf8 } from '../../src/base/bytes.ts';
import { makeZxid } from '../../src/base/zxid.ts';
import { checkEndOfRun, makeDetachedChecker, currentPropertyReports, checkNote } from '../../src/properties/checker.ts';
import type { HistoryEntry, CallReturn } from '../../src/properties/history/history.ts';
import {
  OPEN_ACL_UNSAFE,
  NO_SESSION,
  type Operation,
  type Result,
  type Stat,
} from '../../src/zookeeper/server/protocol.ts';
import { isExplainable } from '../support/linearizability-oracle.ts';
import { belowOf, corrupted, randomHistory } from '../support/random-history.ts';

const CLIENTS = ['c1', 'c2', 'c3'];

function noteOf(entry: HistoryEntry): EventNote {
  switch (entry.type) {
    case 'invoked':
      return { type: 'client-invoked', call: entry.call, operation: entry.operation };
    case 'returned': {
      const { call, operation, error, result, zxid, session, outcome } = entry;
      return {
        type: 'client-returned',
        call,
        operation,
        error,
        result,
        zxid,
        session,
        xid: outcome === 'unsent' ? 0 : call,
        server: null,
      };
    }
    default:
      return { type: 'node-down', how: 'kill', why: '' };
  }
}

function checked(entries: readonly HistoryEntry[], ids: readonly ('I-LIN' | 'I-SYNC')[] = ['I-LIN']): string {
  const checker = makeDetachedChecker(
    { servers: [], clients: CLIENTS.map((name, node) => ({ name, node })) },
    { properties: ids },
  );

  entries.forEach((entry, i) =>
    checkNote(checker, noteOf(entry), { event: i + 1, at: i, node: CLIENTS.indexOf(entry.client) }),
  );

  checkEndOfRun(checker, { event: entries.length, at: entries.length, node: -1 });
  const [first] = currentPropertyReports(checker);
  return first?.violation?.kind ?? first?.status ?? 'absent';
}

test('histories from a correct ensemble pass, no matter which replies are lost', () => {
  let unknown = 0;
  for (let seed = 1; seed <= 3000; seed++) {
    const entries = randomHistory(belowOf(`valid ${seed}`), 60, seed % 6);
    unknown += entries.filter((entry) => entry.type === 'returned' && entry.outcome === 'unknown').length;
    expect([seed, checked(entries)]).toEqual([seed, expect.stringMatching(/held|not-exercised/)]);
  }
  expect(unknown).toBeGreaterThan(5000);
});

test('the history checker accepts exactly the histories that the reference implementation can explain', () => {
  const tally: Record<string, number> = {};
  for (let seed = 1; seed <= 1500; seed++) {
    const below = belowOf(`twin ${seed}`);
    const entries = corrupted(randomHistory(below, 22, seed % 4), below);
    if (entries === null) continue;

    const newest = Math.max(...entries.map((entry) => (entry.type === 'returned' ? entry.zxid : 0)), makeZxid(1, 0));
    const oracle = isExplainable(entries, newest);
    const own = checked(entries);
    const isHeld = own === 'held' || own === 'not-exercised';
    const row = `${oracle ? 'explainable' : 'impossible'}, ${isHeld ? 'held' : 'refused'}${seed % 4 === 0 ? ', nothing lost' : ''}`;
    tally[row] = (tally[row] ?? 0) + 1;
  }

  expect(tally['explainable, refused'] ?? 0).toBe(0);
  expect(tally['impossible, held, nothing lost'] ?? 0).toBe(0);
  expect(tally['impossible, held'] ?? 0).toBe(0);
});

const z = (counter: number): number => makeZxid(1, counter);
const set = (data: string, version = -1): Operation => ({
  op: 'setData',
  path: '/a',
  data: bytesOfUtf8(data),
  version,
});
const setTwice: Operation = { op: 'multi', ops: [set('8'), set('9')] };
const get: Operation = { op: 'getData', path: '/a', watch: false };
const create: Operation = {
  op: 'create',
  path: '/a',
  data: bytesOfUtf8('0'),
  acl: OPEN_ACL_UNSAFE,
  mode: 'PERSISTENT',
};
const sync: Operation = { op: 'sync', path: '/a' };

function invoked(client: string, call: number, operation: Operation): HistoryEntry {
  return { type: 'invoked', client, call, operation };
}

function returned(
  client: string,
  call: number,
  operation: Operation,
  zxid: number,
  result: Result | null,
  error: CallReturn['error'] = 'OK',
): CallReturn {
  return {
    type: 'returned',
    client,
    call,
    session: client,
    operation,
    outcome: zxid === -1 ? 'unknown' : 'answered',
    error,
    result,
    zxid,
  };
}

/** A call with an immediate reply. */
function did(...args: Parameters<typeof returned>): HistoryEntry[] {
  return [invoked(args[0], args[1], args[2]), returned(...args)];
}

/** Result with the Stat of /a, created at zxid 1.1 and changed at `mzxid`. */
function stat(mzxid: number, version: number): { readonly op: 'setData'; readonly stat: Stat } {
  const rest = {
    ctime: 0,
    mtime: 0,
    cversion: 0,
    aversion: 0,
    ephemeralOwner: NO_SESSION,
    dataLength: 1,
    numChildren: 0,
    pzxid: z(1),
  };
  return { op: 'setData', stat: { czxid: z(1), mzxid: z(mzxid), version, ...rest } };
}

function shown(data: string, mzxid: number, version: number): Result {
  return { op: 'getData', data: bytesOfUtf8(data), stat: stat(mzxid, version).stat };
}

const MADE = did('c1', 1, create, z(1), { op: 'create', path: '/a', stat: null });
const gone: Result = { op: 'delete' };
const container: Operation = { ...create, op: 'createContainer', mode: 'CONTAINER' };
const remove: Operation = { op: 'delete', path: '/a', version: -1 };

test.for<readonly [string, string, readonly HistoryEntry[]]>([
  [
    'a read that lags is no fault',
    'held',
    [...MADE, ...did('c1', 2, set('1'), z(2), stat(2, 1)), ...did('c2', 3, get, z(1), shown('0', 1, 0))],
  ],
  [
    'a write before what had been told when it was called',
    'too-early',
    [...MADE, ...did('c2', 2, get, z(5), shown('0', 1, 0)), ...did('c1', 3, set('1'), z(4), stat(4, 1))],
  ],
  [
    'two writes under one zxid',
    'same-zxid',
    [
      ...MADE,
      invoked('c1', 2, set('1')),
      invoked('c2', 3, remove),
      returned('c1', 2, set('1'), z(2), stat(2, 1)),
      returned('c2', 3, remove, z(2), gone),
    ],
  ],
  [
    'a read that does not show a write before its zxid',
    'contradiction',
    [...MADE, ...did('c1', 2, set('1'), z(2), stat(2, 1)), ...did('c2', 3, get, z(3), shown('0', 1, 0))],
  ],
  [
    'the same, the write returning later',
    'contradiction',
    [
      ...MADE,
      invoked('c1', 2, set('1')),
      ...did('c2', 3, get, z(3), shown('0', 1, 0)),
      returned('c1', 2, set('1'), z(2), stat(2, 1)),
    ],
  ],
  ['a change after the zxid of the answer', 'ahead', [...MADE, ...did('c2', 3, get, z(1), shown('0', 2, 1))]],
  ['data that nobody wrote', 'unexplained', [...MADE, ...did('c2', 3, get, z(2), shown('9', 2, 1))]],
  [
    'data of a write whose answer got lost',
    'held',
    [...MADE, ...did('c1', 2, set('9'), -1, null, 'CONNECTIONLOSS'), ...did('c2', 3, get, z(2), shown('9', 2, 1))],
  ],
  [
    'data of a write that was under way and did something else',
    'unexplained',
    [
      ...MADE,
      invoked('c1', 2, set('9')),
      ...did('c2', 3, get, z(2), shown('9', 2, 1)),
      returned('c1', 2, set('9'), z(4), stat(4, 2)),
    ],
  ],
  [
    'one lost write cannot be two',
    'unexplained',
    [
      ...MADE,
      ...did('c1', 2, set('9'), -1, null, 'CONNECTIONLOSS'),
      ...did('c2', 3, get, z(2), shown('9', 2, 1)),
      ...did('c2', 4, get, z(3), shown('9', 3, 2)),
    ],
  ],
  [
    'a lost multi may have written twice at once',
    'held',
    [...MADE, ...did('c1', 2, setTwice, -1, null, 'CONNECTIONLOSS'), ...did('c2', 3, get, z(2), shown('9', 2, 2))],
  ],
  [
    'the same, and the change after it',
    'held',
    [...MADE, ...did('c1', 2, setTwice, -1, null, 'CONNECTIONLOSS'), ...did('c2', 3, set('1'), z(3), stat(3, 3))],
  ],
  [
    'a lost multi of two writes cannot be three',
    'unexplained',
    [...MADE, ...did('c1', 2, setTwice, -1, null, 'CONNECTIONLOSS'), ...did('c2', 3, get, z(2), shown('9', 2, 3))],
  ],
  [
    'a conditional write that was lost fits its version only',
    'unexplained',
    [...MADE, ...did('c1', 2, set('9', 3), -1, null, 'CONNECTIONLOSS'), ...did('c2', 3, get, z(2), shown('9', 2, 1))],
  ],
  [
    'a write of a killed client may appear',
    'held',
    [
      ...MADE,
      invoked('c1', 2, set('9')),
      { type: 'ended', client: 'c1' },
      ...did('c2', 3, get, z(2), shown('9', 2, 1)),
    ],
  ],
  ['a node is gone and nobody deleted it', 'unexplained', [...MADE, ...did('c2', 3, get, z(2), null, 'NONODE')]],
  [
    'a container is gone and nobody deleted it, after a write to it',
    'held',
    [
      ...did('c1', 1, container, z(1), { op: 'createContainer', path: '/a', stat: stat(1, 0).stat }),
      ...did('c1', 2, set('1'), z(2), stat(2, 1)),
      ...did('c2', 3, get, z(4), null, 'NONODE'),
    ],
  ],
  [
    'a write whose Stat names an earlier change as the last one',
    'behind',
    [...MADE, ...did('c1', 2, set('1'), z(3), stat(2, 1))],
  ],
  [
    'data of a lost write that has no zxid left to be',
    'unexplained',
    [
      ...MADE,
      ...did('c1', 2, set('9'), -1, null, 'CONNECTIONLOSS'),
      ...did('c2', 3, { ...remove, path: '/b' }, z(2), null, 'NONODE'),
      ...did('c2', 4, set('1'), z(3), stat(3, 2)),
    ],
  ],
  [
    'a change under the zxid of another write',
    'contradiction',
    [
      ...MADE,
      ...did('c1', 2, set('9'), -1, null, 'CONNECTIONLOSS'),
      ...did('c2', 3, { ...remove, path: '/b' }, z(2), null, 'NONODE'),
      ...did('c2', 4, get, z(2), shown('9', 2, 1)),
    ],
  ],
  [
    'the same, the other write returning later',
    'contradiction',
    [
      ...MADE,
      ...did('c1', 2, set('9'), -1, null, 'CONNECTIONLOSS'),
      invoked('c2', 3, { ...remove, path: '/b' }),
      ...did('c3', 4, get, z(2), shown('9', 2, 1)),
      returned('c2', 3, { ...remove, path: '/b' }, z(2), null, 'NONODE'),
    ],
  ],
  [
    'a node that is refused as there before the lost create can have made it',
    'refused',
    [
      ...did('c2', 1, remove, z(1), null, 'NONODE'),
      ...did('c1', 2, create, -1, null, 'CONNECTIONLOSS'),
      ...did('c2', 3, create, z(2), null, 'NODEEXISTS'),
    ],
  ],
  [
    'a conditional delete that met a version which nobody can have made by then',
    'unexplained',
    [
      ...MADE,
      ...did('c1', 2, set('9'), -1, null, 'CONNECTIONLOSS'),
      ...did('c2', 3, { ...remove, version: 1 }, z(2), gone),
    ],
  ],
  [
    'the same, with a zxid left for the lost write',
    'held',
    [
      ...MADE,
      ...did('c1', 2, set('9'), -1, null, 'CONNECTIONLOSS'),
      ...did('c2', 3, { ...remove, version: 1 }, z(3), gone),
    ],
  ],
  [
    'a conditional write refused for a change that has no zxid left to be',
    'refused',
    [
      ...MADE,
      ...did('c1', 2, set('9'), -1, null, 'CONNECTIONLOSS'),
      ...did('c2', 3, set('1', 0), z(2), null, 'BADVERSION'),
    ],
  ],
  [
    'a lost write that a later look at the node leaves no zxid for',
    'unexplained',
    [
      ...MADE,
      ...did('c1', 2, set('9'), -1, null, 'CONNECTIONLOSS'),
      invoked('c3', 3, get),
      ...did('c2', 4, set('1'), z(4), stat(4, 2)),
      returned('c3', 3, get, z(3), shown('0', 1, 0)),
    ],
  ],
  [
    'a conditional write that skipped a version',
    'wrong-version',
    [...MADE, ...did('c1', 2, set('1', 0), z(2), stat(2, 2))],
  ],
  [
    'a conditional write that was refused in vain',
    'refused',
    [...MADE, ...did('c1', 2, set('1', 0), z(2), null, 'BADVERSION')],
  ],
  [
    'a sequential create that is refused for a missing parent, which is there',
    'refused',
    [...MADE, ...did('c2', 2, { ...create, path: '/a/n-', mode: 'PERSISTENT_SEQUENTIAL' }, z(2), null, 'NONODE')],
  ],
  [
    'a node that is refused as missing and is there',
    'refused',
    [...MADE, ...did('c2', 2, remove, z(2), null, 'NONODE')],
  ],
  [
    'a listing that leaves a node out',
    'not-listed',
    [
      ...MADE,
      ...did('c2', 2, { op: 'getChildren', path: '/', watch: false }, z(2), {
        op: 'getChildren',
        children: [],
        stat: stat(1, 0).stat,
      }),
    ],
  ],
  [
    'a listing of a node that nobody made',
    'listed',
    [
      ...MADE,
      ...did('c2', 2, { op: 'getChildren', path: '/', watch: false }, z(2), {
        op: 'getChildren',
        children: ['a', 'b'],
        stat: stat(1, 0).stat,
      }),
    ],
  ],
])('%s: %s', ([, verdict, entries]) => {
  expect(checked(entries)).toBe(verdict);
});

test('SYNCOP-06: a read that misses a completed write violates I-SYNC only if it follows a sync', () => {
  const write = did('c1', 2, set('1'), z(2), stat(2, 1));
  const read = did('c2', 4, get, z(1), shown('0', 1, 0));
  expect(
    checked([...MADE, ...write, ...did('c2', 3, sync, z(1), { op: 'sync', path: '/a' }), ...read], ['I-SYNC']),
  ).toBe('stale');

  expect(checked([...MADE, ...write, ...read], ['I-SYNC'])).toBe('not-exercised');
  // The write returned after the sync was called, so the sync need not cover it.
  const late = [invoked('c2', 3, sync), ...write, returned('c2', 3, sync, z(1), { op: 'sync', path: '/a' })];
  expect(checked([...MADE, ...late, ...read], ['I-SYNC'])).toBe('held');
});

const times = (count: number, entries: (i: number) => readonly HistoryEntry[]): HistoryEntry[] =>
  Array.from({ length: count }, (_, i) => entries(i)).flat();
const unanswered = (count: number): HistoryEntry[] =>
  times(count, (i) => did('c1', 10 + i, set('1'), -1, null, 'CONNECTIONLOSS'));
/** Answered writes that make the versions from `first` on. Version n has zxid 1.(n + 1). */
const writes = (first: number, count: number): HistoryEntry[] =>
  times(count, (i) => did('c2', 1e6 + first + i, set('1'), z(first + i + 1), stat(first + i + 1, first + i)));

test.for([80, 150, 700])('%i unanswered writes explain as many unseen changes, but not one more', (count) => {
  const reads = (changes: number): HistoryEntry[] =>
    times(changes, (i) => did('c2', 1e5 + i, get, z(2 + i), shown('1', 2 + i, 1 + i)));
  expect(checked([...MADE, ...unanswered(count), ...reads(count)])).toBe('held');
  expect(checked([...MADE, ...unanswered(count), ...reads(count + 1)])).toBe('unexplained');
  expect(checked([...MADE, ...unanswered(count), ...writes(count + 1, 1)])).toBe('held');
  expect(checked([...MADE, ...unanswered(count), ...writes(count + 2, 1)])).toBe('unexplained');
});

test("an unanswered write can't explain two changes, however far apart they are", () => {
  expect(checked([...MADE, ...unanswered(2), ...writes(2, 2000), ...writes(2003, 1)])).toBe('held');
  expect(checked([...MADE, ...unanswered(1), ...writes(2, 2000), ...writes(2003, 1)])).toBe('unexplained');
});

test('a reply is still checked when thousands of writes have overtaken it', () => {
  const late = (data: string): HistoryEntry[] => [
    ...MADE,
    invoked('c3', 5, get),
    ...writes(1, 3000),
    returned('c3', 5, get, z(2), shown(data, 2, 1)),
  ];
  expect([checked(late('1')), checked(late('2'))]).toEqual(['held', 'contradiction']);
});

test('the verdict is unknown, not held, when a reply is too old to check', () => {
  expect(checked([...MADE, ...writes(1, 3000), ...did('c3', 5, get, z(2), shown('1', 2, 1))])).toBe('unknown');
});
