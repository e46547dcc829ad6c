// Tests I-CAUSE and I-RULE note by note: each failure is a violation without its cause, and none with it.

import { expect, test } from 'vitest';
import type { EventNote } from '../../src/actions/note.ts';
import { makeClientOptions, makeEnsembleSpec, ZOO_DEFAULTS, type EnsembleSpec, type ZooConfig } from '../../src/ensemble/spec.ts';
import type { WorldReader } from '../../src/properties/fact.ts';
import type { PropertyId } from '../../src/properties/catalog.ts';
import type { ErrorCode } from '../../src/zookeeper/server/protocol.ts';
import { makeMajority } from '../../src/zookeeper/zab/quorum-verifier.ts';
import {
  broadcast,
  committed,
  connect,
  delivered,
  digest,
  endRun,
  join,
  logged,
  makeNotedRun,
  makeTxn,
  readerOf,
  returned,
  say,
  startEnsemble,
  violationOf,
  write,
  z,
  type NotedRun,
} from '../support/scripted-notes.ts';

const CLIENT = 3;
const MINUTE = 60_000_000;
const NO_ACTIVE_FAULTS = { network: -Infinity, nodes: [0, 1, 2, 3, 4].map(() => -Infinity), delays: -Infinity, drainedAt: 0 };

type Step = (run: NotedRun) => void;

const by =
  (node: number, ...notes: readonly EventNote[]): Step =>
  (run) =>
    say(run, node, ...notes);
const wait =
  (us: number): Step =>
  (run) =>
    void (run.at += us);

/** Plays the steps in a healthy ensemble that s1 leads, with a client on s2. Returns the kind of violation, or null. */
function outcome(id: PropertyId, steps: readonly Step[], world: Partial<WorldReader> = {}, zoo: Partial<ZooConfig> = {}): string | null {
  const spec = makeEnsembleSpec({ clients: [makeClientOptions('c1')], zoo: { ...ZOO_DEFAULTS, ...zoo } });
  const run: NotedRun = makeNotedRun({
    properties: [id],
    reader: readerOf({ spec, activeFaults: () => ({ ...NO_ACTIVE_FAULTS, drainedAt: run.at }), ...world }),
  });
  startEnsemble(run);
  say(run, CLIENT, connects);
  connect(run, CLIENT, 1);
  for (const step of steps) step(run);
  endRun(run);
  return violationOf(run, id)?.kind ?? null;
}

const connects: EventNote = { type: 'client-dials', server: 1, attempt: 1 };
const act = (type: 'stop' | 'pause', node: number): Step =>
  by(node, { type: 'acted', action: { type, node }, applied: true, upshot: 'done' });
const fault = act('pause', 0);
const leaves = (node: number): Step =>
  by(node, { type: 'left-role', role: 'FOLLOWING', why: 'leader-lost', operands: [] }, { type: 'state', state: 'LOOKING', epoch: 1 });
const stepsDown = by(
  0,
  { type: 'left-role', role: 'LEADING', why: 'no-quorum', operands: [] },
  { type: 'state', state: 'LOOKING', epoch: 1 },
);
const drops = (why: 'eof' | 'reset' | 'moved' | 'read-timeout'): Step =>
  by(CLIENT, { type: 'client-state', state: 'CONNECTING', session: 'S', server: 1, why });
const fails = (error: ErrorCode): Step => by(CLIENT, returned(z(1, 0), { error }));
const expires = by(0, { type: 'session-expired', session: 'S' });
const opens = by(CLIENT, { type: 'client-state', state: 'CONNECTING', session: '', server: null, why: 'opened' });
const calls = by(CLIENT, { type: 'client-invoked', call: 1, operation: { op: 'whoAmI' } });
const config = { version: z(1, 1), lines: '', servers: [], verifier: makeMajority([1, 2]) };
const reconfig = (counter: number) =>
  makeTxn(z(1, counter), { body: { type: 'setData', path: '/zookeeper/config', data: null, version: -1, config } });

test.for<[kind: string, what: string, cause: Step, failure: readonly Step[]]>([
  ['lost-role', 'a follower leaves its leader', fault, [leaves(1)]],
  ['lost-role', 'a leader steps down', fault, [stepsDown]],
  ['exit', 'a server exits', act('stop', 1), [by(1, { type: 'node-down', how: 'exit', why: 'processor-failed' })]],
  ['disconnected', 'a client is disconnected', expires, [drops('eof')]],
  [
    'turned-away',
    "a client can't connect",
    fault,
    [drops('moved'), by(CLIENT, connects, { type: 'client-attempt-failed', server: 1, why: 'eof' })],
  ],
  ['not-connected', 'a client stays offline', fault, [drops('moved'), wait(5_000_000)]],
  ['disconnected', 'a new connection times out', fault, [by(CLIENT, connects), drops('read-timeout')]],
  ['expired', 'a client hears that its session expired', expires, [by(CLIENT, { type: 'client-expired', session: 'S', by: 'server' })]],
  ['session-changed', 'a client gets another session', opens, [(run) => connect(run, CLIENT, 1, 'created', 'T')]],
  ['refused', 'a request fails with SESSIONEXPIRED', expires, [fails('SESSIONEXPIRED')]],
  ['refused', 'a request fails with RECONFIGINPROGRESS', by(0, broadcast(reconfig(1))), [fails('RECONFIGINPROGRESS')]],
  ['refused', 'a request fails with NEWCONFIGNOQUORUM', fault, [wait(1_000_000), fails('NEWCONFIGNOQUORUM')]],
  [
    'auth-failed',
    'credentials are rejected',
    by(CLIENT, { type: 'client-invoked', call: 1, operation: { op: 'auth', scheme: 'other', auth: null } }),
    [by(CLIENT, { type: 'client-state', state: 'AUTH_FAILED', session: 'S', server: 1, why: 'auth-failed' })],
  ],
  ['delayed', 'a reply takes a second', fault, [calls, wait(1_000_000), fails('OK')]],
])('I-CAUSE reports %s when %s, unless there is a cause', ([kind, , cause, failure]) => {
  expect([outcome('I-CAUSE', failure), outcome('I-CAUSE', [cause, ...failure])]).toEqual([kind, null]);
});

test('I-CAUSE accepts a fault as a cause only while it lasts and for a while afterwards', () => {
  const later = [fault, wait(2 * MINUTE), leaves(1)];
  expect([
    outcome('I-CAUSE', later),
    outcome('I-CAUSE', later, { activeFaults: () => ({ ...NO_ACTIVE_FAULTS, network: Infinity }) }),
  ]).toEqual(['lost-role', null]);
});

test("I-CAUSE doesn't blame a fault for a role that began after it", () => {
  expect(outcome('I-CAUSE', [fault, leaves(1), (run) => join(run, 1, 1), leaves(1)])).toBe('lost-role');
});

const disk = (faults: { slow: number } | { full: true }): Step =>
  by(1, { type: 'acted', action: { type: 'disk', node: 1, faults }, applied: true, upshot: 'done' });
const exits = by(1, { type: 'node-down', how: 'exit', why: 'processor-failed' });
const slowReply = [calls, wait(1_000_000), fails('OK')];
const refusedWhilePaused = [act('pause', CLIENT), ...slowReply.slice(0, -1), fails('RECONFIGINPROGRESS')];
const answered = [calls, fails('OK')];
const SECONDS = 1_000_000;

/** s2 has a snapshot of 1.2, the leader's last transaction. It joins with a log that ends at `counter`, and gets a TRUNC to 1.1. */
const truncates = (counter: number): Step[] => [
  (run) => [1, 2].forEach((each) => write(run, 0, makeTxn(z(1, each)), [1])),
  by(1, { type: 'snapshot-done', zxid: z(1, 2) }, { type: 'zab-state', zabState: 'SYNCHRONIZATION' }),
  by(0, {
    type: 'sync-plan',
    sid: 2,
    mode: 'TRUNC',
    row: 'SYNC-03',
    zxid: z(1, 1),
    peerLastZxid: z(1, counter),
    minCommittedLog: z(1, 1),
    maxCommittedLog: z(1, 2),
    lastProcessedZxid: z(1, 2),
    proposals: 0,
    withData: false,
  }),
];

test.for<[what: string, kind: string, outside: readonly Step[], inside: readonly Step[]]>([
  ["another follower's fault for leaving the leader", 'lost-role', [act('pause', 2), leaves(1)], [act('pause', 1), leaves(1)]],
  ["a client's fault for stepping down", 'lost-role', [act('pause', CLIENT), stepsDown], [act('pause', 0), stepsDown]],
  [
    "a minority's faults for stepping down",
    'lost-role',
    [wait(5 * SECONDS), act('pause', 2), stepsDown],
    [wait(5 * SECONDS), act('pause', 2), act('pause', 1), stepsDown],
  ],
  [
    'a fault for a lost role once the ensemble has settled',
    'lost-role',
    [fault, wait(15 * SECONDS), leaves(1)],
    [fault, wait(13 * SECONDS), leaves(1)],
  ],
  [
    'a fault for a delay on a connection that has worked since the ensemble settled',
    'delayed',
    [fault, wait(15 * SECONDS), ...answered, ...slowReply],
    [fault, wait(15 * SECONDS), ...slowReply],
  ],
  ["another client's fault for a delay", 'delayed', [act('pause', CLIENT + 1), ...slowReply], [act('pause', CLIENT), ...slowReply]],
  ['a TRUNC with nothing to discard for an exit', 'needless-truncation', [...truncates(2), exits], [...truncates(3), exits]],
  ['a slow disk for an exit', 'exit', [disk({ slow: 3 }), exits], [disk({ full: true }), exits]],
  [
    'an old reconfiguration for RECONFIGINPROGRESS',
    'refused',
    [by(0, broadcast(reconfig(1))), fault, wait(2 * MINUTE), fails('RECONFIGINPROGRESS')],
    [by(0, broadcast(reconfig(1))), fault, wait(SECONDS), fails('RECONFIGINPROGRESS')],
  ],
  [
    "a client's pause for RECONFIGINPROGRESS, if it called after the reconfiguration",
    'refused',
    [by(0, broadcast(reconfig(1))), wait(SECONDS), ...refusedWhilePaused],
    [by(0, broadcast(reconfig(1))), ...refusedWhilePaused],
  ],
])("I-CAUSE doesn't blame %s", ([, kind, outside, inside]) => {
  expect([outcome('I-CAUSE', outside), outcome('I-CAUSE', inside)]).toEqual([kind, null]);
});

test('I-CAUSE blames invalid credentials only for a reset, and only on the handle that sent them', () => {
  const addsAuth = (scheme: string) => by(CLIENT, { type: 'client-invoked', call: 1, operation: { op: 'auth', scheme, auth: null } });
  const reopens = [opens, by(CLIENT, connects), (run: NotedRun) => connect(run, CLIENT, 1, 'created', 'T')];

  expect(outcome('I-CAUSE', [addsAuth('other'), drops('reset')])).toBeNull();
  expect(outcome('I-CAUSE', [addsAuth('ip'), drops('reset')])).toBe('disconnected');
  expect(outcome('I-CAUSE', [addsAuth('other'), drops('eof')])).toBe('disconnected');
  expect(outcome('I-CAUSE', [addsAuth('other'), drops('read-timeout')])).toBe('disconnected');
  expect(outcome('I-CAUSE', [addsAuth('other'), ...reopens, drops('reset')])).toBe('disconnected');
});

const withSettings = (server: EnsembleSpec['server']) => ({ spec: makeEnsembleSpec({ clients: [makeClientOptions('c1')], server }) });
const turnedAway = [drops('moved'), by(CLIENT, connects, { type: 'client-attempt-failed', server: 1, why: 'eof' })];

test.for<[what: string, kind: string, steps: readonly Step[], outside: EnsembleSpec['server'], inside: EnsembleSpec['server']]>([
  ['THROTTLEDOP', 'refused', [fails('THROTTLEDOP')], { requestThrottleMaxRequests: 1 }, { throttledOpWaitTimeMs: 1 }],
  ['a slow reply', 'delayed', slowReply, { throttledOpWaitTimeMs: 1 }, { requestThrottleMaxRequests: 1 }],
  ['a refused connection', 'turned-away', turnedAway, { maxCnxns: 4 }, { maxCnxns: 3 }],
  ['a refused connection', 'turned-away', turnedAway, { maxClientCnxns: 4 }, { maxClientCnxns: 3 }],
])('I-CAUSE accepts %s only with a setting that causes it', ([, kind, steps, outside, inside]) => {
  expect([outside, inside].map((server) => outcome('I-CAUSE', steps, withSettings(server)))).toEqual([kind, null]);
});

test("I-CAUSE doesn't accept THROTTLEDOP for the end of a session", () => {
  const close = by(CLIENT, returned(z(1, 0), { error: 'THROTTLEDOP', operation: { op: 'closeSession' } }));
  expect(outcome('I-CAUSE', [close], withSettings({ throttledOpWaitTimeMs: 1 }))).toBe('refused');
});

const readOnly = (node: number, serving = true): Step => by(node, { type: 'read-only', serving });

test("I-CAUSE doesn't blame the other servers' faults for a read-only server's silence", () => {
  const connected: EventNote = { type: 'client-state', state: 'CONNECTED', session: 'S', server: 1, why: 'established-read-only' };
  const timesOut = (node: number) => [
    act('stop', 0),
    leaves(1),
    drops('eof'),
    readOnly(1),
    wait(SECONDS),
    by(CLIENT, connects, connected),
    act('stop', node),
    drops('read-timeout'),
  ];
  expect([outcome('I-CAUSE', timesOut(2)), outcome('I-CAUSE', timesOut(1))]).toEqual(['disconnected', null]);
});

const writes =
  (count: number): Step =>
  (run) => {
    for (let i = 1; i <= count; i++) write(run, 0, makeTxn(z(1, i)), [1, 2]);
  };
const syncs = (mode: 'SNAP' | 'DIFF', peerLastZxid: number): Step =>
  by(0, {
    type: 'sync-plan',
    sid: 3,
    mode,
    row: '',
    zxid: z(1, 3),
    peerLastZxid,
    minCommittedLog: z(1, 2),
    maxCommittedLog: z(1, 3),
    lastProcessedZxid: z(1, 3),
    proposals: 0,
    withData: false,
  });
const sees = (node: number): Step => by(node, { type: 'config-seen', version: z(1, 1), voters: [1, 2] });
const proposes = (counter: number): Step => by(0, broadcast(reconfig(counter)));
const skipEvents =
  (count: number): Step =>
  (run) =>
    void (run.notes.length += count);
const late = { ...makeTxn(z(1, 1)), timeMs: 1000 };
const rejoins =
  (node: number): Step =>
  (run) =>
    join(run, node, 1);
const clientLeaves = drops('moved');

test.for<[kind: string, wrong: readonly Step[], right: readonly Step[]]>([
  ['step-down', [clientLeaves, leaves(1), leaves(2), wait(MINUTE)], [clientLeaves, leaves(1), wait(MINUTE)]],
  ['leave-leader', [stepsDown, wait(MINUTE)], [stepsDown, wait(MINUTE / 6)]],
  ['deaf-client', [leaves(1), wait(MINUTE)], [leaves(1), clientLeaves, wait(MINUTE)]],
  ['catch-up', [by(0, broadcast(makeTxn(z(1, 1))), committed(makeTxn(z(1, 1)))), wait(MINUTE)], [writes(1), wait(MINUTE)]],
  [
    'repeated-dial',
    [clientLeaves, by(CLIENT, connects, connects)],
    [clientLeaves, by(CLIENT, connects, { type: 'client-dials', server: 2, attempt: 2 })],
  ],
  ['early-read-only', [leaves(2), wait(SECONDS), readOnly(2)], [leaves(2), wait(2 * SECONDS), readOnly(2)]],
  [
    'end-read-only',
    [leaves(2), wait(2 * SECONDS), readOnly(2), rejoins(2)],
    [leaves(2), wait(2 * SECONDS), readOnly(2), readOnly(2, false), rejoins(2)],
  ],
  ['role-after-stop', [act('stop', 2), leaves(2), rejoins(2)], [leaves(2), rejoins(2), act('stop', 2)]],
  ['busy-loop', [skipEvents(50_000), act('stop', 2)], [skipEvents(5000), act('stop', 2)]],
  ['no-digest', [by(1, delivered(late))], [by(1, digest(late.zxid, late.digest), delivered(late))]],
  ['needless-snapshot', [writes(3), syncs('SNAP', z(1, 2))], [writes(3), syncs('SNAP', z(1, 1))]],
  ['two-reconfigs', [proposes(1), sees(0), proposes(2)], [proposes(1), sees(0), by(0, committed(reconfig(1))), proposes(2)]],
  ['config-unseen', [proposes(1), by(1, logged(reconfig(1)))], [proposes(1), sees(1), by(1, logged(reconfig(1)))]],
])('I-RULE reports %s', ([kind, wrong, right]) => {
  expect([outcome('I-RULE', wrong), outcome('I-RULE', right)]).toEqual([kind, null]);
});

test('I-RULE requires the epoch and the history on disk before the ack of NEWLEADER', () => {
  const steps = [by(0, { type: 'accepted-epoch', epoch: 1 }), writes(3), syncs('DIFF', z(1, 2)), (run: NotedRun) => join(run, 2, 1)];
  expect(outcome('I-RULE', steps, { durableEpoch: () => 0 })).toBe('epoch-not-saved');
  expect(outcome('I-RULE', steps, { lastDurable: () => z(1, 2) })).toBe('history-not-saved');
  expect(outcome('I-RULE', steps, { lastDurable: () => z(1, 3) })).toBe(null);
});

test('I-RULE holds only current and proposed voters to their ack of NEWLEADER', () => {
  const removal = by(0, { type: 'config-activated', version: config.version, verifier: config.verifier, members: [], voters: [1, 2] });
  const proposal = by(0, { type: 'config-seen', version: z(1, 2), voters: [1, 2, 3] });
  const acks = (...steps: Step[]) => outcome('I-RULE', [...steps, (run) => join(run, 2, 2)], { durableEpoch: () => 1 });
  expect([acks(), acks(removal), acks(removal, proposal)]).toEqual(['epoch-not-saved', null, 'epoch-not-saved']);
});

test('I-RULE requires the snapshots and the read-only mode that the settings ask for', () => {
  const busy = [writes(60), wait(MINUTE)];
  expect([outcome('I-RULE', busy, {}, { snapCount: 4 }), outcome('I-RULE', busy)]).toEqual(['snapshot', null]);
  const alone = [leaves(2), wait(MINUTE)];
  expect([outcome('I-RULE', alone, {}, { readOnlyModeEnabled: true }), outcome('I-RULE', alone)]).toEqual(['read-only', null]);
});

test('I-RULE reports a leak once the ensemble has settled', () => {
  const leak = () => ({ name: 's1', what: 'a socket' });
  expect([outcome('I-RULE', [wait(MINUTE)], { leak }), outcome('I-RULE', [], { leak })]).toEqual(['leak', null]);
  const soonAfter = (readOnlyModeEnabled: boolean) => outcome('I-RULE', [wait(4_000_000)], { leak }, { readOnlyModeEnabled });
  expect([soonAfter(false), soonAfter(true)]).toEqual(['leak', null]);
});

test("I-CAUSE checks the errors of a multiRead's operations", () => {
  const reads = (error: ErrorCode) => by(CLIENT, returned(z(1, 0), { result: { op: 'multiRead', results: [{ error, result: null }] } }));
  expect([outcome('I-CAUSE', [reads('SESSIONEXPIRED')]), outcome('I-CAUSE', [reads('NONODE')])]).toEqual(['refused', null]);
});

test('I-EXP reports the expiry of a local session while its client is connected to that server', () => {
  const expiresOn = (node: number) => [wait(MINUTE), by(node, { type: 'local-session', session: 'S', what: 'expired' })];
  expect([outcome('I-EXP', expiresOn(1)), outcome('I-EXP', expiresOn(2))]).toEqual(['expired-alive', null]);
  expect(outcome('I-EXP', [drops('eof'), ...expiresOn(1)])).toBeNull();
});
