// What the invariants excuse, as the reference lists it. Each exception has a scenario inside it. The other side is the
// same run as the checker sees it without the fact that justifies the exception, so no bug has to exist for it.

import { readFileSync } from 'node:fs';
import type { EventNote } from '../../src/actions/note.ts';
import { makeZxid } from '../../src/base/zxid.ts';
import type { EnsembleSpec } from '../../src/ensemble/spec.ts';
import type { PropertyId } from '../../src/properties/catalog.ts';
import type { NoteOf, NoteType, WorldReader } from '../../src/properties/fact.ts';
import { electionOf } from '../support/scripted-notes.ts';

export interface Alteration {
  readonly note?: (note: EventNote) => EventNote | readonly EventNote[];
  readonly reader?: Partial<WorldReader>;
  readonly spec?: (spec: EnsembleSpec) => Partial<EnsembleSpec>;
}

type Exception = readonly [id: PropertyId, excused: string, onlyIf: string, scenario: string, ...outside: Alteration[]];

export const change = <T extends NoteType>(type: T, to: (note: NoteOf<T>) => object | object[]): Alteration => ({
  note: (note) =>
    note.type === type ? [to(note as NoteOf<T>)].flat().map((fields) => ({ ...note, ...fields })) : note,
});
const hide = (type: NoteType) => change(type, () => []);
const changeAction = (type: string, fields: object) =>
  change('acted', ({ action }) => (action.type === type ? { action: { ...action, ...fields } } : {}));
const noFaults = hide('acted');
const defaultSettings: Alteration = { spec: () => ({ server: {} }) };

const falseAlarm = (name: string) => readFileSync(`test/properties/false-alarms/${name}.yaml`, 'utf8');

/** Alice is on the follower s1, and Bob is on the leader s3. */
export function script(lines: readonly string[], head = ''): string {
  const all = ['until: all serving', 'alice: create /a', 'bob: sync /', ...lines].map((line) => `  - ${line}\n`);
  return `name: exception\n${head}\nclients: [{ name: alice, servers: s1 }, { name: bob, servers: s3 }]\nscript:\n${all.join('')}`;
}

/** Bob connects to a read-only server that has replayed Alice's uncommitted write. */
const readOnly = (write: string, line: string) => `name: read-only
ensemble: { readOnlyModeEnabled: true }
clients: [{ name: alice, servers: s3 }, { name: bob, servers: s3, canBeReadOnly: true, start: false }]
script: [until: all serving, alice: create /a, pause: followers, { alice: ${write}, async: true }, wait: 1s,
  kill: s3, start: s3, wait: 5s, start: bob, wait: 2s, ${line}]`;
const asFollower = change('state', () => ({ state: 'FOLLOWING' }));

const WRITES = ['workload: { clients: [alice, bob], as: app, do: set /a $n, outstanding: 30, for: 300ms }', 'wait: 1s'];
const STANDALONE =
  'name: alone\nensemble: { servers: 1 }\nscript: [until: all serving, kill: s1, start: s1, until: all serving]';

/** s1 times out between two of its leader's pings. */
const IMPATIENT = ['kill: alice', 'restart: { server: s1, tickTime: 100ms }', 'calm: all', 'wait: 40s'];
/** s1 can't take a transaction that the others have accepted. */
const OUTGROWN = [
  'kill: alice',
  'restart: { server: s1, jute.maxbuffer: 2000 }',
  'wait: 3s',
  `bob: set /a ${'x'.repeat(5000)}`,
];

export const EXCEPTIONS: readonly Exception[] = [
  [
    'I-LEAD',
    'Leading epoch 0 again',
    'The server is standalone',
    STANDALONE,
    { reader: { isStandalone: () => false } },
  ],
  [
    'I-CFG',
    'A configuration that was never committed',
    'A new leader completes an earlier proposal that no leader has discarded, with acks of NEWLEADER from both quorums',
    falseAlarm('reconfiguration-completed-by-next-leader'),
    hide('broadcast'),
    { reader: { newLeaderAcks: () => [3] } },
    change('zab-state', () => ({ zabState: 'BROADCAST', state: 'BROADCAST' })),
  ],
  [
    'I-CFG',
    'A version without a transaction',
    'A new leader numbers the initial configuration',
    script([], 'ensemble: { reconfigEnabled: true }'),
    asFollower,
  ],
  [
    'I-UNC',
    'A reply from a tree with uncommitted data',
    'It answers a ping',
    readOnly('set /a 1', 'wait: 10s'),
    change('replied', () => ({ operation: { op: 'whoAmI' } })),
  ],
  [
    'I-UNC',
    'A reply to a close from such a tree',
    'The server is in read-only mode',
    readOnly('set /a 1', 'bob: close'),
    asFollower,
  ],
  [
    'I-UNC',
    'A read from such a tree',
    'The server is in read-only mode, and no uncommitted transaction changes a znode',
    readOnly('set /missing 1', 'bob: get /a'),
    asFollower,
  ],
  [
    'I-FIFO',
    'A late commit of a request from an earlier connection',
    "It's an empty multi, or the container manager's kind of request",
    falseAlarm('empty-multi-after-a-move'),
    change('broadcast', ({ txn }) =>
      'txns' in txn.body ? { txn: { ...txn, body: { type: 'delete', path: '/a' } } } : {},
    ),
  ],
  [
    'I-MONO',
    'Older data than the client has seen',
    'The client has a new session',
    script(
      [
        'alice: create -e /e',
        'move: { client: alice, to: s3 }',
        'hold: { type: PROPOSAL, to: s1 }',
        'alice: set /a 1',
        'open: alice',
        'alice: get /a',
      ],
      'ensemble: { localSessionsEnabled: true, localSessionsUpgradingEnabled: true }',
    ),
    {
      note: (note) =>
        note.type === 'client-session' || note.type === 'client-returned' || note.type === 'client-state'
          ? { ...note, session: 'same' }
          : note,
    },
  ],
  [
    'I-MONO',
    'A reply with zxid 0',
    "It's a refusal by `enableEagerACLCheck`",
    falseAlarm('eager-refusal-without-a-zxid'),
    change('client-returned', ({ zxid }) => (zxid === 0 ? { error: 'NONODE' } : {})),
  ],
  [
    'I-CODE',
    "Serving before the leader's history is applied",
    'The server is an observer',
    script(
      [
        'kill: s4',
        'bob: set /a 1',
        'kill: s3',
        'until: new leader',
        'stall: { server: s4, thread: CommitProcessor }',
        'start: s4',
      ],
      'ensemble: { servers: 3, observers: 1 }\nmutations: ZOOKEEPER-3023',
    ),
    change('state', ({ state }) =>
      state === 'OBSERVING'
        ? [
            { state: 'FOLLOWING' },
            {
              type: 'config-activated',
              version: 2 ** 32,
              voters: [1, 2, 3, 4],
              members: [1, 2, 3, 4],
              verifier: { voters: [1, 2, 3, 4] },
            },
          ]
        : {},
    ),
  ],
  [
    'I-SESS',
    'A write through a server that the session has left',
    'It was prepared before the client moved, or closes the session',
    script([
      'stall: { server: s1, thread: CommitProcessor }',
      '{ alice: set /a 1, async: true }',
      'wait: 100ms',
      'cut: alice <> s1',
      'move: { client: alice, to: s2 }',
      'wait: 1s',
      'bob: set /a 2',
      'unstall: { server: s1, thread: CommitProcessor }',
    ]),
    change('replied', ({ operation, txnZxid }) => (operation.op === 'setData' ? { txnZxid: txnZxid + 1 } : {})),
  ],
  [
    'I-SESS',
    'An expiry by a server that no longer leads',
    "It had begun that tick's expiries as the leader",
    falseAlarm('bucket-finished-after-stepdown'),
    change('session-expired', () => ({ isLate: false })),
  ],
  [
    'I-SESS',
    'A reconnection to a session that has ended',
    "It began before the close committed, or before its server had joined the close's epoch",
    falseAlarm('session-resumed-at-a-deposed-leader'),
    change('current-epoch', () => ({ epoch: 2 })),
  ],
  [
    'I-SESS',
    'A write through a server that its client has left',
    "The client moved to a deposed leader or its learner, so the write's leader never heard of that",
    falseAlarm('client-moves-to-a-deposed-leader'),
    change('current-epoch', () => ({ epoch: 2 })),
  ],
  [
    'I-EXP',
    'The expiry of a connected client',
    "It comes within 2 × `syncLimit` ticks and one session timeout of a fault, or the client's server has a deposed leader",
    falseAlarm('expiry-at-a-deposed-leader'),
    noFaults,
  ],
  [
    'I-WLOST',
    'No event for a change',
    'The client was removing that type of watch',
    script(['alice: get -w /a', 'alice: removewatches /a -d', 'bob: set /a 1', 'wait: 15s']),
    {
      note: (note) =>
        note.type === 'client-event'
          ? []
          : (note.type === 'client-invoked' || note.type === 'client-returned') && note.operation.op === 'removeWatches'
            ? { ...note, operation: { ...note.operation, watcherType: 1 } }
            : note,
    },
  ],
  [
    'I-WLOST',
    'No event for a change',
    'An ACL withholds it',
    script(['alice: get -w /a', 'bob: setAcl /a world:anyone:w', 'bob: set /a 1', 'wait: 15s']),
    hide('watch-withheld'),
  ],
  [
    'I-WLOST',
    'No event for an `exists` watch',
    'The znode came and went while the client was away',
    script(['alice: stat -w /b', 'kill: s1', 'bob: create /b', 'bob: delete /b', 'start: s1', 'wait: 15s']),
    {
      note: (note) =>
        note.type === 'client-resets-watches' ||
        (note.type === 'client-state' && note.state === 'CONNECTING') ||
        note.type === 'replied'
          ? []
          : note,
    },
  ],
  [
    'I-WLOST',
    'No event for a persistent watch',
    'The change came while the client was away',
    script(['alice: addWatch /a', 'kill: s1', 'bob: set /a 1', 'start: s1', 'wait: 15s', 'alice: get /a']),
    {
      note: (note) =>
        note.type === 'client-watches-on' || note.type === 'replied' || note.type === 'client-state' ? [] : note,
    },
  ],
  [
    'I-BOOT',
    'A refusal to start',
    "That server's disk was damaged or imported, and not wiped since",
    script(['kill: s1', 'tear-tail: { server: s1, file: snapshot.0 }', 'start: s1']),
    changeAction('tear-tail', { node: 1 }),
  ],
  [
    'I-BOOT',
    'A refusal to load a large record or znode',
    'Some server has had a higher `jute.maxbuffer`',
    script([`alice: set /a ${'x'.repeat(5000)}`, 'restart: { server: s1, jute.maxbuffer: 2000 }']),
    { reader: { hasSmallerBuffer: () => false } },
  ],
  [
    'I-LIVE',
    'No progress (also for I-STUCK)',
    "Edited settings conflict: a timeout is too short for another server's tick or the network, or a transaction exceeds one server's `jute.maxbuffer`",
    script([...OUTGROWN, 'calm: all', 'wait: 3s'], 'liveWithin: 1s'),
    { reader: { haveSettingsConflict: () => false } },
  ],
  [
    'I-LIVE',
    'No progress',
    'No quorum of voters is running',
    script([
      'kill: s1, s2',
      'tear-tail: { server: s1, file: snapshot.0 }',
      'tear-tail: { server: s2, file: snapshot.0 }',
      'calm: all',
      'wait: 4min',
    ]),
    { note: (note) => (note.type === 'node-down' || note.type === 'refused-to-start' ? [] : note) },
  ],
  [
    'I-LIVE',
    'No progress (also for I-STUCK)',
    "Too few of a pending configuration's voters are running, although a quorum of them was running when it was proposed, or had gone silent and not yet timed out, or had lost its connection within the last tick",
    falseAlarm('pending-voter-cannot-start'),
    { reader: { election: () => electionOf({}) } },
  ],
  [
    'I-LIVE',
    'An election at the deadline',
    'A stable ensemble has run out of zxids, which starts the time limit again',
    falseAlarm('election-after-a-rollover'),
    hide('left-role'),
  ],
  [
    'I-LIVE',
    'No single leader',
    "The servers' member lists differ",
    script(['kill: alice', 'restart: { server: s1, voters: s1 }', 'calm: all', 'wait: 4min']),
    hide('members-given'),
  ],
  [
    'I-LIN',
    'A write that takes effect without a success reply',
    'Its reply was lost',
    script(['lose-reply: alice', 'alice: create /b', 'bob: get /b']),
    change('client-returned', ({ error }) =>
      error === 'CONNECTIONLOSS' ? { error: 'NOAUTH', zxid: 2 ** 32 + 3 } : {},
    ),
  ],
  [
    'I-LIN',
    "An error for a sequential znode's create",
    "It isn't NONODE, since the name is unknown",
    script(['alice: create /a/0000000001', 'alice: create -s /a/', 'alice: get /a']),
    change('client-returned', ({ error }) => (error === 'NODEEXISTS' ? { error: 'NONODE' } : {})),
  ],
  [
    'I-DUR',
    "A commit that a voter's disk lacks",
    'That disk lies about fsync, or was wiped or torn after the proposal',
    script(['kill: s2', 'disk: { server: s1, lying: true }', 'bob: set /a 1']),
    changeAction('disk', { faults: { slow: 2 } }),
  ],
  [
    'I-DUR',
    'A commit on too few disks',
    'A member list was edited by hand',
    script(['kill: s1, s2', 'restart: { server: s3, voters: s3 }', 'wait: 5s', 'bob: set /a 1']),
    hide('members-given'),
  ],
  [
    'I-REF',
    "A standalone server's lost write",
    'Its disk lost data, or `forceSync` is off',
    'name: alone\nensemble: { servers: 1 }\nclients: [alice]\nscript: [alice: ls /, disk: { server: s1, lying: true }, alice: create /a,\n  power-loss: { server: s1, keep: none }, start: s1, wait: 1s]',
    noFaults,
  ],
  [
    'I-REF',
    'An early expiry',
    '`expire` named that session',
    script(['expire: alice']),
    change('session-expired', () => ({ isForced: false })),
  ],
  [
    'I-REF',
    'An expiry just after an election',
    'The leader had begun it in an earlier term, and never proposes the close',
    falseAlarm('bucket-finished-in-the-next-term'),
    change('session-expired', () => ({ isLate: false })),
  ],
  [
    'I-REF',
    "Watches that `setWatches` doesn't restore",
    'It fails with SESSIONEXPIRED, after an expiry or a close of that session',
    falseAlarm('watches-of-an-expired-session'),
    change('replied', ({ error }) => (error === 'SESSIONEXPIRED' ? { error: 'THROTTLEDOP' } : {})),
  ],
  [
    'I-REF',
    'An early or late expiry',
    "The leader's clock has changed speed",
    script(['kill: alice', 'clock: { server: s3, speed: 200% }', 'wait: 8s']),
    { reader: { hasSkewedClock: (node) => node === 1 } },
  ],
  [
    'I-CAUSE',
    'A lost role or connection, or a slow reply',
    "A fault that can reach it ended at most `initLimit` + 2 × `syncLimit` ticks ago, and the ensemble hasn't settled since",
    script(['isolate: s1', 'wait: 15s']),
    noFaults,
  ],
  [
    'I-CAUSE',
    'The loss of a session that no server has ended',
    "A local session reconnects, a read-only server doesn't know it, or a disk has just lost data",
    script([
      'kill: all',
      'wipe: all',
      'start: all',
      'until: all serving',
      'open: bob',
      ...['b', 'c', 'd'].map((path) => `bob: create /${path}`),
      'wait: 5s',
    ]),
    change('acted', ({ action }) => (action.type === 'wipe' ? [] : {})),
  ],
  [
    'I-CAUSE',
    'A lost role or connection',
    'It follows a reconfiguration',
    script(['bob: reconfig -remove 3'], 'ensemble: { reconfigEnabled: true, skipACL: true }'),
    { note: (note) => (note.type === 'broadcast' || note.type === 'config-activated' ? [] : note) },
  ],
  [
    'I-CAUSE',
    'A lost role or connection',
    'Edited settings conflict, which counts as a lasting fault',
    script(IMPATIENT),
    { reader: { activeFaults: () => ({ network: -Infinity, nodes: [], delays: -Infinity, drainedAt: 0 }) } },
  ],
  [
    'I-CAUSE',
    'SESSIONEXPIRED for a live local session',
    'A multi creates an ephemeral znode, and upgrading is off',
    script(['alice: multi { create -e /e }'], 'ensemble: { localSessionsEnabled: true }'),
    { spec: ({ server }) => ({ server: { ...server, localSessionsUpgradingEnabled: true } }) },
    change('client-returned', ({ operation }) =>
      operation.op === 'multi' ? { operation: { op: 'multi', ops: [] } } : {},
    ),
  ],
  [
    'I-CAUSE',
    'Any timeout or delay',
    'The network is lossy or slow, or the run has `hardware` or a real server',
    script(WRITES, 'network: { loss: 5% }'),
    { spec: ({ network }) => ({ network: { ...network, lossPerMillion: 0 } }) },
  ],
  [
    'I-CAUSE',
    'THROTTLEDOP, except for a close',
    '`throttled_op_wait_time` is set',
    script(WRITES, 'ensemble: { request_throttle_max_requests: 1, throttled_op_wait_time: 5ms }'),
    { spec: ({ server }) => ({ server: { ...server, throttledOpWaitTimeMs: 0 } }) },
  ],
  [
    'I-CAUSE',
    'A delay or timeout outside the final recovery check',
    '`request_throttle_max_requests` is set',
    script(
      [
        'move: { client: alice, to: s3 }',
        'workload: { clients: alice, do: set /a $n, outstanding: 100, for: 300ms }',
        'wait: 10ms',
        'bob: set /a 1',
      ],
      'ensemble: { request_throttle_max_requests: 1 }',
    ),
    defaultSettings,
  ],
  [
    'I-CAUSE',
    'A refused connection',
    'The clients may exceed a connection limit',
    'name: full\nensemble: { maxCnxns: 1 }\nclients: [{ name: app, count: 3, servers: s1 }]\nuntil: 4s',
    defaultSettings,
  ],
  [
    'I-CAUSE',
    'A failed connection to a learner',
    'Its leader has only just stepped down',
    falseAlarm('connect-before-follower-notices'),
    // The same failure while the leader works.
    change('client-dials', ({ server }) => (server === 0 ? [{}, { type: 'client-attempt-failed', why: 'eof' }] : {})),
  ],
  [
    'I-CAUSE',
    'A lost connection',
    'It carried a `check` outside a multi',
    falseAlarm('check-queued-before-connecting'),
    change('client-invoked', ({ operation }) =>
      operation.op === 'check' ? { operation: { op: 'sync', path: '/' } } : {},
    ),
  ],
  [
    'I-CAUSE',
    'A connection reset',
    'The client sent invalid credentials, so a write may fail before it reads AUTHFAILED',
    falseAlarm('reset-before-auth-failed-is-read'),
    change('client-invoked', ({ operation }) =>
      operation.op === 'auth' ? { operation: { ...operation, scheme: 'digest' } } : {},
    ),
    change('client-state', ({ why }) => (why === 'reset' ? { why: 'eof' } : {})),
  ],
  [
    'I-CAUSE',
    'A new session that a server calls expired',
    "Neither it nor the client had seen the session's epoch",
    falseAlarm('deposed-leader-lacks-a-new-session'),
    change('client-dials', () => ({ server: 1 })),
    change('client-dials', () => [
      { type: 'client-returned', call: 0, zxid: makeZxid(2, 1), error: 'OK', operation: { op: 'sync', path: '/' } },
      {},
    ]),
  ],
  [
    'I-CAUSE',
    'An exit',
    "The server's disk was full, failing, or damaged",
    'name: alone\nensemble: { servers: 1 }\nclients: [alice]\nscript: [alice: create /a, disk: { server: s1, full: true }, alice: set /a 1]',
    changeAction('disk', { faults: { slow: 2 } }),
  ],
  [
    'I-RULE',
    'A missed deadline',
    'A pause, stall, delay, disk fault, or changed clock held it up. It starts again when the fault ends',
    falseAlarm('paused-leader-steps-down-late'),
    { reader: { activeFaults: () => ({ network: Infinity, nodes: [], delays: -Infinity, drainedAt: 0 }) } },
  ],
  [
    'I-RULE',
    'An early ack of NEWLEADER',
    "The server's disk loses fsynced data",
    script(['kill: s1', 'bob: set /a 1', 'disk: { server: s1, lying: true }', 'start: s1']),
    changeAction('disk', { faults: { slow: 2 } }),
  ],
  [
    'I-RULE',
    'An early ack of NEWLEADER',
    "The server isn't a current or proposed voter",
    falseAlarm('early-ack-without-a-vote'),
    change('established', () => [{}, { type: 'config-seen', version: 2 ** 32, voters: [1, 2, 3, 8] }]),
  ],
  [
    'I-RULE',
    'An election without a quorum of the proposed voters',
    'The server proposed that configuration only after it had counted the winning votes',
    falseAlarm('config-proposed-after-the-tally'),
    change('broadcast', ({ zxid }) => (zxid === makeZxid(1, 3) ? [] : {})),
  ],
  [
    'I-TIME',
    'Keeping a follower that owes an ack',
    "The leader is blocked until a configuration's file is written. It must act right afterward",
    falseAlarm('leader-waits-for-its-monitor'),
    { reader: { waitsForConfigFile: () => false } },
  ],
];
