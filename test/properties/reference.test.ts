// Tests the properties that compare a run with the disks and with a reference model: each bug that they describe,
// without a simulated server.

import { expect, test } from 'vitest';
import type { EventNote } from '../../src/actions/note.ts';
import { bytesOfUtf8 } from '../../src/base/bytes.ts';
import { makeClientOptions, makeEnsembleSpec, ZOO_DEFAULTS, type EnsembleSpec } from '../../src/ensemble/spec.ts';
import type { PropertyId } from '../../src/properties/catalog.ts';
import {
  NO_SESSION,
  OPEN_ACL_UNSAFE,
  READ_ACL_UNSAFE,
  type CreateOperation,
  type ErrorCode,
  type Operation,
  type Result,
} from '../../src/zookeeper/server/protocol.ts';
import { digestId } from '../../src/zookeeper/server/tree/auth-provider.ts';
import type { CreateTxn, SubTxn, TxnBody } from '../../src/zookeeper/server/tree/txn-body.ts';
import {
  broadcast,
  committed,
  connect,
  createTxnBody,
  delivered,
  makeNotedRun,
  makeTxn,
  readerOf,
  returned,
  endRun,
  establish,
  replied,
  say,
  startEnsemble,
  verdictOf,
  violatedOperands,
  write,
  z,
  type NotedRun,
} from '../support/scripted-notes.ts';

const CLIENT = 3;

function startRun(property: PropertyId, durable: readonly number[] = [], spec = makeEnsembleSpec()): NotedRun {
  const run = makeNotedRun({
    properties: [property],
    reader: readerOf({ spec, lastDurable: (node) => durable[node] ?? 0 }),
  });
  startEnsemble(run);
  connect(run, CLIENT, 1);
  return run;
}

function commitAll(run: NotedRun, ...bodies: readonly TxnBody[]): void {
  for (const [i, body] of bodies.entries()) {
    const txn = makeTxn(z(1, i + 1), { cxid: i + 1, body });
    say(run, 0, broadcast(txn), committed(txn));
  }
}

const setData = (path: string, version: number): TxnBody => ({
  type: 'setData',
  path,
  data: bytesOfUtf8('x'),
  version,
});

/** Reply to `setData('/a', 1)` as the second transaction. */
const WRITTEN: Result = {
  op: 'setData',
  stat: {
    czxid: z(1, 1),
    mzxid: z(1, 2),
    pzxid: z(1, 1),
    ctime: 0,
    mtime: 0,
    version: 1,
    cversion: 0,
    aversion: 0,
    ephemeralOwner: NO_SESSION,
    dataLength: 1,
    numChildren: 0,
  },
};

test("I-DUR: a commit must be on a quorum's disks, no matter how many servers acked it", () => {
  const run = startRun('I-DUR', [z(1, 2), z(1, 1), 0]);
  commitAll(run, createTxnBody('/a'));
  expect(verdictOf(run, 'I-DUR')).toBe('held');
  commitAll(run, createTxnBody('/a'), setData('/a', 1));
  expect(verdictOf(run, 'I-DUR')).toBe('commit');
  expect(violatedOperands(run, 'I-DUR')).toEqual({ sid: 1, zxid: z(1, 2), holders: [1] });
});

test('I-DUR: a wiped disk excuses only what was proposed before the wipe', () => {
  const wipe = { type: 'disk-wiped' } as const;
  const txn = makeTxn(z(1, 1));
  const [early, late] = [startRun('I-DUR', [z(1, 1)]), startRun('I-DUR', [z(1, 1)])];
  say(early, 1, wipe);
  for (const run of [early, late]) say(run, 0, broadcast(txn));
  say(late, 1, wipe);
  for (const run of [early, late]) say(run, 0, committed(txn));
  expect([verdictOf(early, 'I-DUR'), verdictOf(late, 'I-DUR')]).toEqual(['commit', 'held']);
});

test('I-DUR: a disk that may lose fsynced data excuses only its own server', () => {
  const commitOn = (durable: readonly number[]) => {
    const run = startRun('I-DUR', durable);
    say(run, 1, {
      type: 'acted',
      action: { type: 'disk', node: 1, faults: { lying: true } },
      role: 'fault',
      applied: true,
      upshot: 'done',
    });
    commitAll(run, createTxnBody('/a'));
    return verdictOf(run, 'I-DUR');
  };
  expect([commitOn([z(1, 1)]), commitOn([])]).toEqual(['held', 'commit']);
});

test.each<[string, readonly TxnBody[]]>([
  ['missing', [setData('/a', 1)]],
  ['exists', [createTxnBody('/a'), { ...createTxnBody('/a'), parentCVersion: 2 }]],
  ['version', [createTxnBody('/a'), setData('/a', 2)]],
  ['below-ephemeral', [createTxnBody('/a', true), createTxnBody('/a/b')]],
  ['has-children', [createTxnBody('/a'), createTxnBody('/a/b'), { type: 'delete', path: '/a' }]],
])('I-REF: an impossible committed transaction is a violation: %s', (why, bodies) => {
  const run = startRun('I-REF');
  commitAll(run, ...bodies);
  say(run, CLIENT, returned(z(1, bodies.length)));
  expect(violatedOperands(run, 'I-REF')).toMatchObject({ why });
});

test('I-REF: a reply must match the tree at its zxid', () => {
  const read = (zxid: number, data: string) => {
    const run = startRun('I-REF');
    commitAll(run, { ...createTxnBody('/a'), data: bytesOfUtf8('before') }, setData('/a', 1));
    const stat = {
      czxid: z(1, 1),
      mzxid: zxid,
      pzxid: z(1, 1),
      ctime: 0,
      mtime: 0,
      version: zxid - z(1, 1),
      cversion: 0,
      aversion: 0,
    };

    const whole = { ...stat, ephemeralOwner: '0000000000000000', dataLength: data.length, numChildren: 0 };
    const operation = { op: 'getData', path: '/a', watch: false } as const;
    say(
      run,
      CLIENT,
      returned(zxid, { xid: 9, operation, result: { op: 'getData', data: bytesOfUtf8(data), stat: whole } }),
    );

    return verdictOf(run, 'I-REF');
  };
  expect(read(z(1, 1), 'before')).toBe('held');
  expect(read(z(1, 2), 'x')).toBe('held');
  expect(read(z(1, 1), 'x')).toBe('answer');
});

test('I-REF: a conditional write that succeeded must have met its condition', () => {
  const write = (version: number) => {
    const run = startRun('I-REF');
    commitAll(run, createTxnBody('/a'), setData('/a', 1));
    const operation = { op: 'setData', path: '/a', data: bytesOfUtf8('x'), version } as const;
    say(run, CLIENT, returned(z(1, 2), { xid: 2, operation, result: WRITTEN }));
    return verdictOf(run, 'I-REF');
  };
  expect([write(-1), write(0), write(3)]).toEqual(['held', 'held', 'request']);
});

test('I-REF: an error reply must be justified', () => {
  const create = (path: string, error: 'NODEEXISTS' | 'NONODE') => {
    const run = startRun('I-REF');
    commitAll(run, createTxnBody('/a'), { type: 'error', error });
    const operation = { op: 'create', path, data: null, acl: OPEN_ACL_UNSAFE, mode: 'PERSISTENT' } as const;
    say(run, CLIENT, returned(z(1, 2), { xid: 2, operation, error, result: null }));
    return verdictOf(run, 'I-REF');
  };
  expect([create('/a', 'NODEEXISTS'), create('/b/c', 'NONODE')]).toEqual(['held', 'held']);
  expect([create('/b', 'NODEEXISTS'), create('/a/c', 'NONODE')]).toEqual(['request', 'request']);
});

/**
 * Commits `earlier` and then `body`, and returns the verdict on a client whose request caused `body` but who never got
 * the reply.
 */
function verdictOn(
  earlier: readonly TxnBody[],
  operation: Operation,
  body: TxnBody,
  server: EnsembleSpec['server'] = {},
): unknown {
  const run = startRun('I-REF', [], makeEnsembleSpec({ server, zoo: { ...ZOO_DEFAULTS, reconfigEnabled: true } }));
  const txns = [...earlier, body].map((each, i) => ({
    ...makeTxn(z(1, i + 1), { cxid: i + 1, body: each }),
    timeMs: 1000 * (i + 1),
  }));

  say(run, CLIENT, returned(-1, { xid: txns.length, operation, error: 'CONNECTIONLOSS' }));
  for (const txn of txns) write(run, 0, txn, []);
  return (violatedOperands(run, 'I-REF') as { what: string } | null)?.what ?? null;
}

const create = (path: string, more: Partial<CreateOperation<'create'>> = {}): Operation => ({
  op: 'create',
  path,
  data: null,
  acl: OPEN_ACL_UNSAFE,
  mode: 'PERSISTENT',
  ...more,
});
const refusal = (error: ErrorCode) => ({ type: 'error', error }) as const;
const under = (path: string, parentCVersion: number): CreateTxn => ({ ...createTxnBody(path), parentCVersion });
const QUOTA = [
  createTxnBody('/a'),
  createTxnBody('/zookeeper/quota/a'),
  { ...createTxnBody('/zookeeper/quota/a/zookeeper_limits'), data: bytesOfUtf8('count=-1,bytes=-1=;countHardLimit=1') },
  under('/zookeeper/quota/a/zookeeper_stats', 2),
];
const LEAVE = { op: 'reconfig', joiningServers: null, leavingServers: '3', newMembers: null, curConfigId: -1 } as const;

test.for<[what: string, earlier: readonly TxnBody[], operation: Operation, right: TxnBody, wrong: TxnBody]>([
  [
    'it failed with BADARGUMENTS but should have succeeded',
    [],
    create('/a'),
    createTxnBody('/a'),
    refusal('BADARGUMENTS'),
  ],
  [
    'its transaction has ephemeral false instead of true',
    [],
    create('/a', { mode: 'EPHEMERAL' }),
    createTxnBody('/a', true),
    createTxnBody('/a'),
  ],
  [
    'it stored a different ACL',
    [],
    create('/a'),
    createTxnBody('/a'),
    { ...createTxnBody('/a'), acl: READ_ACL_UNSAFE },
  ],
  ['it should have failed with INVALIDACL', [], create('/a', { acl: [] }), refusal('INVALIDACL'), createTxnBody('/a')],
  [
    'it should have failed with NOAUTH',
    [{ ...createTxnBody('/a'), acl: READ_ACL_UNSAFE }],
    create('/a/b'),
    refusal('NOAUTH'),
    createTxnBody('/a/b'),
  ],
  ['it should have failed with QUOTAEXCEEDED', QUOTA, create('/a/b'), refusal('QUOTAEXCEEDED'), createTxnBody('/a/b')],
  [
    'it failed with NONODE but should have succeeded',
    [],
    { op: 'multi', ops: [create('/a'), create('/a/b')] },
    { type: 'multi', txns: [createTxnBody('/a'), createTxnBody('/a/b')] },
    { type: 'multi', txns: [createTxnBody('/a'), refusal('NONODE')] },
  ],
  [
    'it should have failed with NOAUTH',
    [],
    LEAVE,
    refusal('NOAUTH'),
    { type: 'setData', path: '/zookeeper/config', data: null, version: -1 },
  ],
])(
  'I-REF: the request decides the outcome of a write, even without a reply: %s',
  ([what, earlier, operation, right, wrong]) => {
    expect([right, wrong].map((body) => verdictOn(earlier, operation, body, { enforceQuota: true }))).toEqual([
      null,
      what,
    ]);
  },
);

test('I-REF: a list of members with too few voters may fail to parse', () => {
  const operation = {
    ...LEAVE,
    leavingServers: null,
    newMembers: 'server.1=s1:2888:3888;2181,server.2=s2:2888:3888:observer;2181',
  };
  const verdicts = [refusal('MARSHALLINGERROR'), refusal('NOAUTH')].map((body) => verdictOn([], operation, body));
  expect(verdicts).toEqual([null, 'it should have failed with BADARGUMENTS']);
});

test('I-REF: a client gets events only for its watches, and only once', () => {
  const receive = (times: number) => {
    const run = startRun('I-REF');
    say(run, CLIENT, returned(z(1, 0), { operation: { op: 'exists', path: '/a', watch: true }, error: 'NONODE' }));
    commitAll(run, createTxnBody('/a'));
    const event = { type: 'client-event', event: 'NodeCreated', path: '/a', zxid: z(1, 1), session: 'S' } as const;
    for (let i = 0; i < times; i++) say(run, CLIENT, { ...event, consumed: i === 0 ? ['exist'] : [] });
    return verdictOf(run, 'I-REF');
  };
  expect([receive(1), receive(2)]).toEqual(['held', 'watches']);
});

test('I-REF: a command that succeeds must have its effect', () => {
  const list = (...paths: readonly string[]) => {
    const run = startRun('I-REF');
    commitAll(run, createTxnBody('/a'), createTxnBody('/a/b'));
    const command = { op: 'ls-recursive', path: '/a', watch: false } as const;
    const output = paths.map((path) => ({ key: 'path', path }) as const);
    say(
      run,
      CLIENT,
      { type: 'client-sequence', call: 1, command },
      { type: 'client-sequence-done', call: 1, command, error: 'OK', output },
    );

    return verdictOf(run, 'I-REF');
  };
  expect([list('/a', '/a/b'), list('/a')]).toEqual(['not-exercised', 'command']);
});

test("I-REF: a session gets the requested timeout, within the servers' limits", () => {
  const request = (sessionTimeoutMs: number) => {
    const spec = makeEnsembleSpec({
      server: { minSessionTimeoutMs: 1000 },
      clients: [makeClientOptions('c1', { sessionTimeoutMs })],
    });
    return verdictOf(startRun('I-REF', [], spec), 'I-REF');
  };
  expect([request(500), request(1500)]).toEqual(['not-exercised', 'timeout']);
});

test('I-REF: a container that never had a child stays for its whole interval', () => {
  const deleteAt = (timeMs: number) => {
    const run = startRun('I-REF', [], makeEnsembleSpec({ server: { containerMaxNeverUsedIntervalMs: 1000 } }));
    commitAll(run, { type: 'createContainer', path: '/a', data: null, acl: OPEN_ACL_UNSAFE, parentCVersion: 1 });
    write(
      run,
      0,
      { ...makeTxn(z(1, 2), { session: NO_SESSION, body: { type: 'deleteContainer', path: '/a' } }), timeMs },
      [],
    );
    return verdictOf(run, 'I-REF');
  };
  expect([deleteAt(900), deleteAt(1100)]).toEqual(['deleted', 'not-exercised']);
});

const SESSION = 'S';
const opened: TxnBody = { type: 'createSession', timeoutMs: 1000 };

function startSession(): NotedRun {
  const run = startRun('I-REF');
  commitAll(run, opened);
  say(run, 0, { type: 'session-opened', session: SESSION, timeoutMs: 1000, zxid: z(1, 1) });
  return run;
}

test('I-REF: a new leader restarts the timeouts of all sessions', () => {
  const expireAfter = (us: number) => {
    const run = startSession();
    run.at += 5_000_000;
    establish(run, 0, 2);
    run.at += us;
    say(run, 0, { type: 'session-expired', session: SESSION });
    return verdictOf(run, 'I-REF');
  };
  expect([expireAfter(500_000), expireAfter(1_100_000)]).toEqual(['expired-early', 'not-exercised']);
});

test('I-REF: an expiry may be early only if the leader was forced to make it', () => {
  const expire = (fields: object) => {
    const run = startSession();
    say(run, 0, { type: 'session-expired', session: SESSION, ...fields });
    return verdictOf(run, 'I-REF');
  };
  expect([expire({}), expire({ isForced: true })]).toEqual(['expired-early', 'not-exercised']);
});

const expires: EventNote = { type: 'session-expired', session: SESSION };
const closes: EventNote = { type: 'client-invoked', call: 1, operation: { op: 'closeSession' } };
const reopens: EventNote = { type: 'client-state', state: 'CONNECTING', session: '', server: null, why: 'opened' };
const getsSession = (run: NotedRun) => connect(run, CLIENT, 1, 'created', 'T');

test.for<[what: string, isAsked: boolean, before: (run: NotedRun) => unknown, session?: string, epoch?: number]>([
  ['nothing', false, () => null],
  ["its client's close", true, (run) => say(run, CLIENT, closes)],
  ["another client's close", false, (run) => say(run, CLIENT + 1, closes)],
  ['a close that waited for the session', true, (run) => [say(run, CLIENT, reopens, closes), getsSession(run)], 'T'],
  ['the close of an earlier handle', false, (run) => [say(run, CLIENT, closes, reopens), getsSession(run)], 'T'],
  ["its leader's expiry", true, (run) => say(run, 0, expires)],
  ["another server's expiry", false, (run) => say(run, 1, expires)],
  ["its leader's expiry in an earlier epoch", false, (run) => [say(run, 0, expires), establish(run, 0, 2)], SESSION, 2],
])('I-REF: %s explains the end of a session: %s', ([, isAsked, before, session = SESSION, epoch = 1]) => {
  const run = startSession();
  say(run, 0, { type: 'accepted-epoch', epoch: 1 });
  run.at += 5_000_000;
  before(run);
  say(run, 0, broadcast(makeTxn(z(epoch, 2), { session, cxid: 0, body: { type: 'closeSession', paths2Delete: [] } })));
  expect(verdictOf(run, 'I-REF')).toBe(isAsked ? 'not-exercised' : 'unasked-close');
});

test('I-REF: the session of a client that is gone must end', () => {
  const watchFor = (us: number) => {
    const run = startSession();
    say(run, CLIENT, { type: 'node-down', how: 'kill', why: '' });
    say(run, 0, { type: 'calm' });
    endRun(run, us);
    return violatedOperands(run, 'I-REF');
  };
  expect(watchFor(2_000_000)).toBe(null);
  expect(watchFor(3_000_000)).toEqual({ session: SESSION });
});

test('I-REF: a read after a sync shows each write that had returned before', () => {
  const readAt = (zxid: number) => {
    const run = startRun('I-REF');
    commitAll(run, createTxnBody('/a'), setData('/a', 1));
    const write = { op: 'setData', path: '/a', data: bytesOfUtf8('x'), version: -1 } as const;
    say(run, CLIENT + 1, returned(z(1, 2), { call: 1, xid: 2, operation: write, result: WRITTEN }));
    const operation = { op: 'sync', path: '/' } as const;
    say(
      run,
      CLIENT,
      { type: 'client-invoked', call: 2, operation },
      returned(z(1, 2), { call: 2, xid: 3, operation, result: operation }),
    );

    const read = { op: 'exists', path: '/a', watch: false } as const;
    say(run, 1, replied(zxid, { session: SESSION, xid: 4, operation: read }));
    return verdictOf(run, 'I-REF');
  };
  expect([readAt(z(1, 2)), readAt(z(1, 1))]).toEqual(['held', 'stale-after-sync']);
});

test('I-REF: an ACL decides who may read', () => {
  const read = (userPassword: string) => {
    const run = startRun('I-REF');
    const acl = [{ perms: 31, scheme: 'digest', id: digestId('alice:secret') }];
    commitAll(run, { ...createTxnBody('/a'), acl });
    const auth = { op: 'auth', scheme: 'digest', auth: bytesOfUtf8(userPassword) } as const;
    const operation = { op: 'getData', path: '/a', watch: false } as const;
    say(
      run,
      CLIENT,
      { type: 'client-invoked', call: 1, operation: auth },
      { type: 'client-invoked', call: 2, operation },
    );

    say(run, CLIENT, returned(z(1, 1), { call: 2, xid: 9, operation, error: 'NOAUTH', result: null }));
    return verdictOf(run, 'I-REF');
  };
  expect([read('alice:secret'), read('bob:secret')]).toEqual(['answer', 'held']);
});

test('I-REF: a watch event must name a change that its transaction made', () => {
  const tell = (event: 'NodeCreated' | 'NodeDeleted') => {
    const run = startRun('I-REF');
    commitAll(run, createTxnBody('/a'));
    say(run, 1, { type: 'watch-fired', session: SESSION, event, path: '/a', zxid: z(1, 1) });
    return verdictOf(run, 'I-REF');
  };
  expect([tell('NodeCreated'), tell('NodeDeleted')]).toEqual(['not-exercised', 'event']);
});

test("I-REF: a multi's watch events are those of its operations, and a failed one has none", () => {
  const listAccepted = (...txns: readonly SubTxn[]) =>
    ['/', '/a', '/a/b'].flatMap((path) =>
      (['NodeCreated', 'NodeDataChanged', 'NodeDeleted', 'NodeChildrenChanged'] as const).flatMap((event) => {
        const run = startRun('I-REF');
        commitAll(run, createTxnBody('/a'), { type: 'multi', txns });
        say(run, 1, { type: 'watch-fired', session: SESSION, event, path, zxid: z(1, 2) });
        return verdictOf(run, 'I-REF') === 'event' ? [] : `${event} ${path}`;
      }),
    );

  const set = { type: 'setData', path: '/a', data: null, version: 1 } as const;
  expect(listAccepted(set)).toEqual(['NodeDataChanged /a']);
  expect(listAccepted(set, { type: 'error', error: 'NONODE' })).toEqual([]);
  expect(listAccepted({ type: 'check', path: '/a', version: 1 })).toEqual([]);
  expect(listAccepted(createTxnBody('/a/b'), { type: 'delete', path: '/a/b' })).toEqual([
    'NodeChildrenChanged /a',
    'NodeCreated /a/b',
    'NodeDeleted /a/b',
  ]);
});

test("I-REF: a multi's watch events follow the ACL, unless the multi replaces it", () => {
  const secret = { ...createTxnBody('/a'), acl: [{ perms: 31, scheme: 'digest', id: digestId('alice:secret') }] };
  const tell = (type: 'watch-fired' | 'watch-withheld', ...txns: readonly SubTxn[]) => {
    const run = startRun('I-REF');
    commitAll(run, { type: 'multi', txns });
    say(run, 1, { type, session: SESSION, event: 'NodeCreated', path: '/a', zxid: z(1, 1) });
    return verdictOf(run, 'I-REF');
  };

  const replaced = [secret, { type: 'delete', path: '/a' }, { ...createTxnBody('/a'), parentCVersion: 2 }] as const;
  expect([tell('watch-fired', secret), tell('watch-withheld', secret)]).toEqual(['event-exposed', 'not-exercised']);
  expect(tell('watch-withheld', createTxnBody('/a'))).toBe('event-withheld');
  expect([tell('watch-fired', ...replaced), tell('watch-withheld', ...replaced)]).toEqual([
    'not-exercised',
    'not-exercised',
  ]);
});

test('I-REF: an event without a zxid needs a matching change since its watch was set', () => {
  const listAccepted = (...later: readonly TxnBody[]) =>
    (
      [
        ['getData', 'NodeDataChanged'],
        ['getData', 'NodeDeleted'],
        ['getChildren', 'NodeChildrenChanged'],
      ] as const
    ).flatMap(([op, event]) => {
      const run = startRun('I-REF');
      commitAll(run, createTxnBody('/a'), setData('/a', 1), ...later);
      const result = op === 'getData' ? { ...WRITTEN, op, data: bytesOfUtf8('x') } : { op, children: [] };
      say(
        run,
        CLIENT,
        returned(z(1, 2), { xid: 9, operation: { op, path: '/a', watch: true }, result: result as Result }),
      );

      const consumed = [op === 'getData' ? 'data' : 'child'] as const;
      say(run, CLIENT, { type: 'client-event', event, path: '/a', zxid: -1, session: SESSION, consumed });
      expect(['held', 'event-unexplained']).toContain(verdictOf(run, 'I-REF'));
      return verdictOf(run, 'I-REF') === 'held' ? event : [];
    });

  expect(listAccepted()).toEqual([]);
  expect(listAccepted(setData('/a', 2))).toEqual(['NodeDataChanged']);
  expect(listAccepted(createTxnBody('/a/b'))).toEqual(['NodeChildrenChanged']);
  expect(listAccepted({ type: 'delete', path: '/a' })).toContain('NodeDeleted');
});

test("I-REF: a server's tree is compared after the end of a session too", () => {
  const run = makeNotedRun({ properties: ['I-REF'], reader: readerOf({ treeDigest: () => '', nodeAt: () => null }) });
  const txns = [createTxnBody('/a', true), { type: 'closeSession', paths2Delete: ['/a'] } as const].map((body, i) =>
    makeTxn(z(1, i + 1), { body }),
  );
  connect(run, CLIENT, 1);
  say(run, CLIENT, closes);
  for (const txn of txns) say(run, 0, broadcast(txn), committed(txn));
  say(run, 1, { type: 'delivered', zxid: txns[0]!.zxid, txn: txns[0]!, via: 'sync' }, delivered(txns[1]!));
  expect(violatedOperands(run, 'I-REF')).toMatchObject({ sid: 2, path: '/', zxid: z(1, 2) });
});

test.for([
  ['SESSIONEXPIRED', true, 'not-exercised'],
  ['SESSIONEXPIRED', false, 'untold'],
  ['THROTTLEDOP', true, 'untold'],
] as const)(
  'I-REF: setWatches fails with %s, the session has expired: %s, and the verdict is %s',
  ([error, hasExpired, verdict]) => {
    const run = startRun('I-REF');
    commitAll(run, createTxnBody('/a'), setData('/a', 1));
    if (hasExpired) say(run, 0, expires);
    const operation = { op: 'setWatches', relativeZxid: z(1, 1), data: ['/a'], exist: [], child: [] } as const;
    say(run, 0, replied(z(1, 2), { session: SESSION, operation, error }));
    expect(verdictOf(run, 'I-REF')).toBe(verdict);
  },
);

test('I-REF: a reconnecting client must get the watch events it missed', () => {
  const restore = (isReported: boolean) => {
    const run = startRun('I-REF');
    commitAll(run, createTxnBody('/a'), setData('/a', 1));
    say(run, 1, { type: 'session-attached', session: SESSION, link: 1, how: 'reattached' });
    if (isReported) {
      say(run, 1, { type: 'watch-fired', session: SESSION, event: 'NodeDataChanged', path: '/a', zxid: -1 });
    }

    const operation = { op: 'setWatches', relativeZxid: z(1, 1), data: ['/a'], exist: ['/b'], child: ['/a'] } as const;
    say(run, 1, replied(z(1, 2), { session: SESSION, operation, result: { op: 'setWatches' } }));
    return verdictOf(run, 'I-REF');
  };
  expect([restore(true), restore(false)]).toEqual(['not-exercised', 'untold']);
});

test.for([
  ['nobody', [{ perms: 2, scheme: 'world', id: 'anyone' }], 'not-exercised'],
  ['anyone', OPEN_ACL_UNSAFE, 'untold'],
] as const)('I-REF: setWatches withholds an event of a znode that %s may read', ([, acl, verdict]) => {
  const run = startRun('I-REF');
  commitAll(run, createTxnBody('/a'), setData('/a', 1), { type: 'setACL', path: '/a', acl, version: 1 });
  say(run, 1, { type: 'session-attached', session: SESSION, link: 1, how: 'reattached' });
  say(run, 1, { type: 'watch-withheld', session: SESSION, event: 'NodeDataChanged', path: '/a', zxid: -1 });

  const operation = { op: 'setWatches', relativeZxid: z(1, 1), data: ['/a'], exist: [], child: [] } as const;
  say(run, 1, replied(z(1, 3), { session: SESSION, operation, result: { op: 'setWatches' } }));
  expect(verdictOf(run, 'I-REF')).toBe(verdict);
});

test('I-DUR: a quorum has saved the epoch of an established leader', () => {
  const epochs = [2, 1, 2];
  const reader = readerOf({ durableEpoch: (node) => epochs[node] ?? 0 });
  const run = makeNotedRun({ properties: ['I-DUR'], reader });
  startEnsemble(run);
  establish(run, 0, 2);
  expect(violatedOperands(run, 'I-DUR')).toBe(null);
  establish(run, 0, 3);
  expect(violatedOperands(run, 'I-DUR')).toEqual({ sid: 1, zxid: z(3, 0), holders: [] });
});
