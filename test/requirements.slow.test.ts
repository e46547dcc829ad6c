// Races and partial operations that historic bugs depend on, a test for each. Those of the kernel are in
// test/kernel/requirements.test.ts.

import { expect, test } from 'vitest';
import { performAction } from '../src/actions/action.ts';
import { notesOf, type EventNote } from '../src/actions/note.ts';
import { peek } from '../src/base/parts.ts';
import { keyOf, kindOf, type Effect } from '../src/base/step.ts';
import { makeZxid, zxidText } from '../src/base/zxid.ts';
import { forkEnsemble, type Ensemble } from '../src/ensemble/ensemble.ts';
import { BUG_FREE_DECISIONS } from '../src/ensemble/spec.ts';
import { threadNameOf } from '../src/ensemble/thread-names.ts';
import { serverContextOf, serverView } from '../src/ensemble/views.ts';
import { runNext } from '../src/kernel/run.ts';
import { MUTATIONS } from '../src/mutations/catalog.ts';
import { applyMutations, type DecisionEdit } from '../src/mutations/mutation.ts';
import { PROPERTY_IDS } from '../src/properties/catalog.ts';
import { makeChecker, observeEvent, finalPropertyReports } from '../src/properties/checker.ts';
import { parseScenario } from '../src/scenario/parse-scenario.ts';
import { runToEnd } from '../src/simulation/result.ts';
import { openRun } from '../src/simulation/run-scenario.ts';
import { readEpochFile } from '../src/zookeeper/zab/epoch-file.ts';
import { WITHOUT_SCENARIO } from './mutations/exceptions.ts';
import { stateKey } from './support/state-key.ts';
import { hashOf, openSwarm, playSwarm } from './support/swarm-world.ts';

/** An event: its actor and action as text, and its notes. */
interface RunEvent {
  readonly at: number;
  readonly line: string;
  readonly effect: Effect | null;
  readonly notes: readonly EventNote[];
}

type NoteOf<Type extends EventNote['type']> = Extract<EventNote, { readonly type: Type }>;

/** Runs a scenario, which must end and meet its expectations. Returns its events. */
function play(text: string, onEvent?: (ensemble: Ensemble, line: string) => void): RunEvent[] {
  const run = openRun(parseScenario(`name: a requirement\n${text}`, 'requirement.yaml'), { traced: true });
  const events: RunEvent[] = [];
  const { ok, expectations } = runToEnd(run, (ensemble) => {
    const { at, effect, notes } = ensemble.world.record;
    const line = lineOf(ensemble);
    events.push({ at, line, effect, notes: notesOf({ notes }).slice() });
    onEvent?.(ensemble, line);
  });

  expect(expectations.filter((each) => !each.ok)).toEqual([]);
  expect(ok).toBe(true);
  return events;
}

function lineOf({ world: { nodes, record } }: Ensemble): string {
  const { node, thread, actor, effect, input } = record;
  const who = actor === 'thread' ? threadNameOf(kindOf(thread)) : actor;
  return `${nodes[node]?.name ?? ''}.${who} ${effect === null ? `got ${input?.type ?? 'nothing'}` : effectText(effect)}`;
}

function effectText(effect: Effect): string {
  const named = ({ type, zxid }: { readonly type: string; readonly zxid?: number }): string =>
    zxid === undefined ? type : `${type} ${zxidText(zxid)}`;
  if (effect.type === 'send') return `send ${named(effect.packet)}`;
  if (effect.type === 'append') return `append ${named(effect.record)}`;
  if (effect.type === 'fsync') return `fsync ${effect.files.join(' ')}`;
  if (effect.type === 'rename') return `rename to ${effect.to}`;
  if (effect.type === 'create') return `create ${effect.file}`;
  return effect.type;
}

/** Returns the matching lines in order. */
function linesOf(events: readonly RunEvent[], pattern: RegExp): string[] {
  return events.map(({ line }) => line).filter((line) => pattern.test(line));
}

const isOf =
  (type: EventNote['type']) =>
  (note: { readonly type: string }): boolean =>
    note.type === type;

/** Returns the notes of a type, either all or those of one server or client. */
function notedBy<Type extends EventNote['type']>(events: readonly RunEvent[], type: Type, name = ''): NoteOf<Type>[] {
  const isWanted = (note: EventNote): note is NoteOf<Type> => note.type === type;
  return events.filter(({ line }) => line.startsWith(name)).flatMap(({ notes }) => notes.filter(isWanted));
}

/** Restarts a server in a fork of the world. Returns the currentEpoch and last zxid that it recovers. */
function comesBackWith(ensemble: Ensemble, node: number): string {
  const fork = forkEnsemble(ensemble);
  for (const type of ['kill', 'start'] as const) performAction(fork, { type, node });
  const { record } = fork.world;
  while (record.node !== node || !record.notes.some(({ type }) => type === 'current-epoch')) {
    expect(runNext(fork.world)).toBe(true);
  }

  const { currentEpoch, lastProcessedZxid } = serverView(fork, node);
  return `${currentEpoch} ${zxidText(lastProcessedZxid)}`;
}

/** First lines of a script: s3 leads, alice is connected to it, and all servers have her first write. */
const SETTLED = `
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
  - alice: create /a
    expect: /a
  - until: all has applied 1.2`;

/** s1 misses 1.3 and 1.4, then receives them from s2, the leader of epoch 2. */
const BEHIND_IN_EPOCH_2 = `${SETTLED}
  - kill: s1
  - alice: set /a 1
  - alice: set /a 2
  - until: s2 has synced 1.4
  - kill: s3
  - start: s1
  - until: s1 serving
    within: 10s
`;

test('an epoch is updated on disk before memory, and a kill before the rename leaves the old file [R4]', () => {
  const seen: string[] = [];
  let writing = false;
  play(BEHIND_IN_EPOCH_2, (ensemble, line) => {
    const { acceptedEpoch, currentEpoch } = serverView(ensemble, 0);
    if (line === 's1.QuorumPeer create currentEpoch.tmp' && acceptedEpoch === 2) writing = true;
    if (!writing || !/^s1\.(QuorumPeer|disk)/.test(line)) return;

    const file = readEpochFile(serverContextOf(ensemble, 0), 'currentEpoch') ?? -1;
    seen.push(`${line}: file ${file}, memory ${currentEpoch}, after a kill ${comesBackWith(ensemble, 0)}`);
    if (currentEpoch === 2) writing = false;
  });
  expect(seen).toEqual([
    's1.QuorumPeer create currentEpoch.tmp: file 1, memory 1, after a kill 1 1.4',
    's1.QuorumPeer append epoch: file 1, memory 1, after a kill 1 1.4',
    's1.QuorumPeer fsync currentEpoch.tmp: file 1, memory 1, after a kill 1 1.4',
    's1.disk fsync currentEpoch.tmp: file 1, memory 1, after a kill 1 1.4',
    's1.QuorumPeer rename to currentEpoch: file 2, memory 1, after a kill 2 1.4',
    's1.QuorumPeer got epoch-written: file 2, memory 2, after a kill 2 1.4',
  ]);
});

/** Delivers three transactions at once to the log thread of s1. `late` delays their acknowledgements. */
function threeAtOnce(late: boolean): RunEvent[] {
  return play(`${SETTLED}
  - stall: { server: s1, thread: SyncThread }
  - { alice: create /b, async: true }
  - { alice: create /c, async: true }
  - { alice: create /d, async: true }
  - wait: 10ms
  - unstall: { server: s1, thread: SyncThread }
  - until: s1 SyncThread did fsync
  ${late ? '- stall: { server: s1, thread: SyncThread, for: 2s }' : ''}
  - until: s3 noted ack-ignored sid=1 zxid=1.5
`);
}

test('acks and pings share the connection in either order, and a batch of appends has one fsync [R5]', () => {
  const isWrite = /^s1\.(SyncThread (append txn 1\.[345]|fsync|send)|QuorumPeer send PING 1\.5)/;
  for (const late of [false, true]) {
    const events = threeAtOnce(late);
    const from = events.findIndex(({ line }) => line === 's1.SyncThread append txn 1.3');
    const writes = events.slice(from).filter(({ line }) => isWrite.test(line));
    const lines = writes.map(({ line }) => line);
    const appends = [3, 4, 5].map((counter) => `s1.SyncThread append txn 1.${counter}`);
    const acks = [3, 4, 5].map((counter) => `s1.SyncThread send ACK 1.${counter}`);
    const isPing = (line: string): boolean => line.startsWith('s1.QuorumPeer');
    expect(lines.filter((line) => !isPing(line))).toEqual([...appends, 's1.SyncThread fsync log.100000001', ...acks]);
    expect(lines.slice(0, lines.indexOf(acks[0]!)).some(isPing)).toBe(late);
    const isSent = ({ line }: RunEvent): boolean => /PING|ACK/.test(line);
    const pings = events.filter(({ line }) => line.startsWith('s1.QuorumPeer send PING'));
    const links = [...writes.filter(isSent), ...pings].map(({ effect }) =>
      effect?.type === 'send' ? effect.link : -1,
    );
    expect(pings.length).toBeGreaterThan(0);
    expect(new Set(links).size).toBe(1);
  }
});

test('the reader thread sends LEADERINFO and the snapshot, and packets queued since startForwarding precede NEWLEADER [R6]', () => {
  const events = play(`
timing: simple
ensemble: { forceSnapshotSync: true }${SETTLED}
  - kill: s1
  - start: s1
  - until: s3 LearnerHandler did send SNAP(1.2)
  - stall: { server: s3, thread: LearnerHandler }
  - { alice: create /b, async: true }
  - until: s3 has synced 1.3
  - unstall: { server: s3, thread: LearnerHandler }
  - until: s1 serving
  - until: s1 has applied 1.3
`);

  const info = events.findLast(({ line }) => line.startsWith('s3.LearnerHandler send LEADERINFO'))?.effect;
  const link = info?.type === 'send' ? info.link : -1;
  const wire = events.filter(
    ({ line, effect }) => line.startsWith('s3.') && effect?.type === 'send' && effect.link === link,
  );
  const lines = wire.map(({ line }) => line.slice('s3.'.length)).filter((line, i, all) => line !== all[i - 1]);
  expect(lines.slice(0, 6)).toEqual([
    'LearnerHandler send LEADERINFO 1.0',
    'LearnerHandler send SNAP 1.2',
    'LearnerHandler send SNAPDATA',
    'LearnerHandler send SNAPEND',
    'LearnerHandlerSender send PROPOSAL 1.3',
    'LearnerHandlerSender send NEWLEADER 1.0',
  ]);

  expect(lines.slice(6, 8)).toEqual(['LearnerHandlerSender send COMMIT 1.3', 'LearnerHandlerSender send UPTODATE -1']);
});

test('a kill at any step of handling NEWLEADER finds the history saved before the epoch, and the epoch before the ack [R7]', () => {
  const lines: string[] = [];
  const left: string[] = [];
  let handling = false;
  play(BEHIND_IN_EPOCH_2, (ensemble, line) => {
    if (!line.startsWith('s1.QuorumPeer') || serverView(ensemble, 0).acceptedEpoch !== 2) return;
    if (line.startsWith('s1.QuorumPeer create log.')) handling = true;
    if (!handling) return;

    lines.push(line.slice('s1.QuorumPeer '.length));
    const comesBack = comesBackWith(ensemble, 0);
    if (left.at(-1) !== comesBack) left.push(comesBack);
    if (line === 's1.QuorumPeer send ACK 2.0') handling = false;
  });

  expect(lines).toEqual([
    'create log.100000003',
    'append txn 1.3',
    'append txn 1.4',
    'fsync log.100000003',
    'got log-flushed',
    'create currentEpoch.tmp',
    'append epoch',
    'fsync currentEpoch.tmp',
    'rename to currentEpoch',
    'got epoch-written',
    'send ACK 2.0',
  ]);

  expect(left).toEqual(['1 1.2', '1 1.3', '1 1.4', '2 1.4']);
});

test('the database survives LOOKING and applies logged transactions, and an interrupted snapshot is cleared [R8]', () => {
  const events = play(`
ensemble: { forceSnapshotSync: true }${SETTLED}
  - hold: { type: COMMIT, from: s3, to: s1 }
  - alice: create /b
    expect: /b
  - until: s1 has synced 1.3
  - break: { between: [s1, s3], port: quorum }
  - until: s1 is LOOKING
    within: 5s
  - check: s1 has applied 1.3
  - until: s1 noted snapshot-installed
    within: 10s
  - break: { between: [s1, s3], port: quorum }
  - until: s1 serving
    within: 10s
`);

  expect(notedBy(events, 'fast-forwarded', 's1.')).toEqual([
    { type: 'fast-forwarded', from: makeZxid(1, 2), to: makeZxid(1, 3) },
  ]);

  const noteworthy = [
    'left-role',
    'fast-forwarded',
    'database-cleared',
    'recovered',
    'snapshot-installed',
    'learner-acked-newleader',
  ];

  const narration = events
    .filter(({ line }) => line.startsWith('s1.'))
    .flatMap(({ notes }) => notes.map(({ type }) => type));
  const roles = narration
    .filter((type) => noteworthy.includes(type))
    .join(' ')
    .split(' left-role ');

  expect(roles).toEqual([
    'recovered database-cleared snapshot-installed learner-acked-newleader',
    // No database is loaded from disk. The next role takes over the memory of the previous one and clears it only when
    // its snapshot begins.
    'fast-forwarded database-cleared snapshot-installed',
    // The installed snapshot was only in memory, so the restart recovers the old files.
    'database-cleared recovered database-cleared snapshot-installed learner-acked-newleader',
  ]);

  expect(notedBy(events, 'recovered', 's1.').at(-1)).toMatchObject({ lastProcessedZxid: makeZxid(1, 3) });
});

test('an election waits, backs off, keeps one message per peer, and resends the last one [R9]', () => {
  const events = play(`
start: none
script:
  - start: s1
  - wait: 3s
  - start: s2
  - until: s2 serving
    within: 10s
  - start: s3
  - until: s3 serving
    within: 10s
  - break: { between: [s1, s2], port: election }
  - wait: 100ms
  - break: { between: [s1, s2], port: quorum }
  - until: s1 is LOOKING
    within: 5s
  - until: s1 serving
    within: 10s
`);

  expect(notedBy(events, 'notification-timeout', 's1.').map(({ timeoutMs }) => timeoutMs)).toEqual([
    400, 800, 1600, 3200,
  ]);

  expect(notedBy(events, 'send-queue-overwritten', 's1.').map(({ peer }) => peer)).toContain(3);
  const elected = events.findIndex(({ notes }) =>
    notes.some((note) => note.type === 'elected' && note.how === 'quorum'),
  );
  const { line, at } = events[elected]!;
  expect(line).toBe('s1.QuorumPeer got timeout');
  const agreed = events.findLast(
    (each, i) => i < elected && each.line.startsWith('s1.') && each.notes.some(isOf('quorum-agrees')),
  );
  expect(at - agreed!.at).toBeGreaterThanOrEqual(200_000);
  const lost = events.findIndex(({ notes }) =>
    notes.some((note) => note.type === 'election-connection' && note.how === 'lost'),
  );
  expect(notedBy(events.slice(lost), 'last-message-resent', 's2.')).toEqual([{ type: 'last-message-resent', peer: 1 }]);
});

/** Lets s1 miss `writes` transactions after 1.2, while the leader remembers only two. Returns the resulting sync plan. */
function missed(
  writes: number,
  settings: string,
  forwards: (isForwarded: boolean) => void,
): NoteOf<'sync-plan'> | undefined {
  const text = `
ensemble: { commitLogCount: 2${settings} }${SETTLED}
  - kill: s1
${'  - alice: set /a 1\n'.repeat(writes)}
  - start: s1
  - until: s1 serving
    within: 10s
  - check: same tree on all
`;
  const events = play(text, ({ servers, world }) => {
    const { parts, record } = world;
    if (!record.notes.some(isOf('sync-plan'))) return;
    forwards(peek(parts, servers[2]!.refs.leader).forwardingFollowers.includes(keyOf(record.thread)));
  });
  return notedBy(events, 'sync-plan').at(-1);
}

test('the leader picks a sync mode from its memory, log, and settings in the same event that registers the learner [R10]', () => {
  const rows = [
    [0, '', 'SYNC-02', 'DIFF', 0],
    [1, '', 'SYNC-04', 'DIFF', 1],
    [2, '', 'SYNC-05', 'DIFF', 2],
    [4, '', 'SYNC-05', 'DIFF', 4],
    [4, ', snapshotSizePermille: -1', 'SYNC-06', 'SNAP', 0],
    [1, ', forceSnapshotSync: true', 'SYNC-01', 'SNAP', 0],
  ] as const;
  for (const [writes, settings, row, mode, proposals] of rows) {
    const plan = missed(writes, settings, (isForwarded) => expect(isForwarded).toBe(true));
    expect(plan, `${writes}${settings}`).toMatchObject({ sid: 1, row, mode, proposals, peerLastZxid: makeZxid(1, 2) });
  }
  const deposed = play(`
ensemble: { commitLogCount: 2 }${SETTLED}
  - hold: { type: PROPOSAL, from: s3, to: s1, zxid: 1.3 }
  - hold: { type: PROPOSAL, from: s3, to: s2, zxid: 1.3 }
  - { alice: set /a alone, async: true }
  - until: s3 has synced 1.3
  - kill: all
  - start: s1, s2
  - until: s1, s2 serving
    within: 10s
  - start: s3
  - until: s3 serving
    within: 10s
  - check: 1.3 not in log of all
`);
  expect(notedBy(deposed, 'sync-plan').at(-1)).toMatchObject({
    sid: 3,
    row: 'SYNC-03',
    mode: 'TRUNC',
    zxid: makeZxid(1, 2),
  });
});

test('recovery takes the newest sealed snapshot and the log after it [R11]', () => {
  const events = play(`
ensemble: { snapCount: 8 }
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
${'  - { alice: create -s /n, async: true }\n'.repeat(8)}
  - until: s1 noted snapshot-done
  - wait: 1s
${'  - { alice: create -s /n, async: true }\n'.repeat(8)}
  - until: s1 noted snapshot-begun
  - stall: { server: s1, thread: SnapshotThread }
  - wait: 1s
  - kill: s1
  - start: s1
  - until: s1 serving
    within: 10s
  - check: same tree on all
`);

  const [sealed, unsealed] = notedBy(events, 'snapshot-begun', 's1.SnapshotThread').map(({ zxid }) => zxid);
  expect(notedBy(events, 'snapshot-done', 's1.SnapshotThread').map(({ zxid }) => zxid)).toEqual([sealed]);
  expect(unsealed).toBeGreaterThan(sealed!);
  const last = makeZxid(1, 17);
  const recovered = {
    type: 'recovered',
    snapshot: sealed,
    lastProcessedZxid: last,
    replayed: last - sealed!,
    skippedSnapshots: 1,
  };

  expect(notedBy(events, 'recovered', 's1.').at(-1)).toEqual(recovered);
});

test('a write in flight sees earlier unapplied writes, and they commit in order [R12]', () => {
  const events = play(`${SETTLED}
  - hold: { type: PROPOSAL, from: s3, to: s1, zxid: 1.3 }
  - hold: { type: PROPOSAL, from: s3, to: s2, zxid: 1.3 }
  - { alice: create -s /a/n, async: true, expect: /a/n0000000000 }
  - { alice: create -s /a/n, async: true, expect: /a/n0000000001 }
  - { alice: set -v 0 /a x, async: true, expect: version = 1 }
  - { alice: set -v 0 /a late, async: true, expect: BADVERSION }
  - { alice: set -v 1 /a y, async: true, expect: version = 2 }
  - until: s3 has synced 1.7
  - release: { type: PROPOSAL, from: s3, to: s1 }
  - release: { type: PROPOSAL, from: s3, to: s2 }
  - until: all has applied 1.7
`);

  const broadcast = events.filter(({ notes }) => notes.some(isOf('broadcast'))).slice(2);
  const applied = events.findIndex(({ notes }) =>
    notes.some((note) => note.type === 'delivered' && note.zxid === makeZxid(1, 3)),
  );
  expect(events.indexOf(broadcast.at(-1)!)).toBeLessThan(applied);
  const expected = [3, 4, 5, 6, 7].map((counter) => makeZxid(1, counter));
  expect(notedBy(broadcast, 'broadcast').map(({ zxid }) => zxid)).toEqual(expected);
  const inOrder = [makeZxid(1, 1), makeZxid(1, 2), ...expected];
  expect(notedBy(events, 'committed').map(({ zxid }) => zxid)).toEqual(inOrder);
  for (const name of ['s1.', 's2.', 's3.']) {
    expect(notedBy(events, 'delivered', name).map(({ zxid }) => zxid)).toEqual(inOrder);
  }
});

test('transactions are applied while a fuzzy snapshot is taken, and recovering from it gives the same tree [R13]', () => {
  const events = play(`
ensemble: { snapCount: 8 }
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
${'  - { alice: create -s /n, async: true }\n'.repeat(12)}
  - until: s1 SnapshotThread did append snapshot-node
  - stall: { server: s1, thread: SnapshotThread }
  - alice: create /late
  - alice: create /late/child
  - alice: delete /n0000000000
  - until: all has applied 1.16
  - unstall: { server: s1, thread: SnapshotThread }
  - until: s1 noted snapshot-done
  - kill: s1
  - start: s1
  - until: s1 noted recovered
  - check: same tree on s1, s2
expect:
  - holds: [I-REC, I-DIG]
`);

  const own = events.filter(({ line }) => line.startsWith('s1.'));
  const begun = own.findIndex(({ line }) => line.startsWith('s1.SnapshotThread create'));
  const done = own.findIndex(({ notes }) => notes.some(isOf('snapshot-done')));
  const during = own.slice(begun, done);
  const applies = notedBy(during, 'delivered').map(({ zxid }) => zxid);
  expect(applies.slice(-3)).toEqual([14, 15, 16].map((counter) => makeZxid(1, counter)));
  const last = during.findLastIndex(({ notes }) => notes.some(isOf('delivered')));
  expect(linesOf(during.slice(0, last), / append snapshot-node$/).length).toBeGreaterThan(0);
  expect(linesOf(during.slice(last), / append snapshot-node$/).length).toBeGreaterThan(0);

  // The snapshot is named after the zxid at its start. Recovery therefore replays the log over nodes that already
  // contain later changes.
  const [{ zxid } = { zxid: -1 }] = notedBy(during, 'snapshot-begun', 's1.SnapshotThread');
  expect(zxid).toBeLessThan(makeZxid(1, 14));
  expect(notedBy(events, 'recovered', 's1.').at(-1)).toMatchObject({
    snapshot: zxid,
    lastProcessedZxid: makeZxid(1, 16),
  });
});

test('five servers and an observer work with small limits for the zxid counter, committedLog, and snapCount [R16]', () => {
  let remembered = 0;
  const events = play(
    `
ensemble: { servers: 5, observers: 1, maxCounter: 4, commitLogCount: 2, snapCount: 2 }
clients: [{ name: alice, servers: s5 }]
script:
  - until: all serving
${'  - { alice: create -s /n, async: true }\n'.repeat(4)}
  - until: leader has currentEpoch 2
    within: 30s
  - until: all serving
    within: 30s
`,
    ({ servers, world: { parts } }) => {
      for (const { refs } of servers) remembered = Math.max(remembered, peek(parts, refs.database).committedLog.length);
    },
  );

  expect(remembered).toBe(2);
  expect(notedBy(events, 'left-role').map(({ why }) => why)).toContain('counter-exhausted');

  // The leader uses no transaction for the last counter value: it steps down instead.
  expect(notedBy(events, 'broadcast').map(({ zxid }) => zxid)).toEqual(
    [1, 2, 3].map((counter) => makeZxid(1, counter)),
  );

  expect(notedBy(events, 'established').map(({ epoch }) => epoch)).toEqual([1, 2]);
  expect(notedBy(events, 'snapshot-done', 's5.SnapshotThread').length).toBeGreaterThan(0);
  expect(notedBy(events, 'state', 's6.').map(({ state }) => state)).toContain('OBSERVING');
});

test('a run is identical with and without invariant checking [R19]', () => {
  for (const seed of [1, 2, 3]) {
    const [alone, watched] = [openSwarm(seed), openSwarm(seed)];
    const checker = makeChecker(watched);
    watched.world.observe = () => observeEvent(checker, watched);
    for (let events = 500; events <= 5000; events += 500) {
      expect(hashOf(playSwarm(watched, events))).toBe(hashOf(playSwarm(alone, events)));
      expect(stateKey(watched.world)).toBe(stateKey(alone.world));
    }

    expect(checker.violations).toEqual([]);
    expect(finalPropertyReports(checker, watched).some(({ status }) => status === 'held')).toBe(true);
  }
});

const pointOf = (edit: DecisionEdit): string => ('set' in edit ? `${edit.layer}.${edit.set}` : `zab.${edit.plan}`);

/** Returns the names of the decision points in which two tables differ. */
function differences(mutated: typeof BUG_FREE_DECISIONS): string[] {
  return (['zab', 'server', 'client', 'kernel'] as const).flatMap((layer) => {
    const before = new Map<string, unknown>(Object.entries(BUG_FREE_DECISIONS[layer]));
    return Object.entries(mutated[layer]).flatMap(([name, value]: [string, unknown]) => {
      const was = before.get(name);
      const isSame = Array.isArray(value) ? JSON.stringify(value) === JSON.stringify(was) : value === was;
      return isSame ? [] : [`${layer}.${name}`];
    });
  });
}

test('a mutation is data that edits choices and orderings the correct code also reads [R20]', () => {
  for (const mutation of MUTATIONS) {
    const { id, slug, properties, edits, versions } = mutation;
    for (const text of [id, slug, versions]) expect(typeof text).toBe('string');
    expect(PROPERTY_IDS, id).toEqual(expect.arrayContaining([...properties]));

    // A mutation that only reproduces a release's behavior violates no property. WITHOUT_SCENARIO then gives the
    // reason.
    expect(properties.length > 0 || WITHOUT_SCENARIO[id] !== undefined, id).toBe(true);
    const points = [...new Set(edits.map(pointOf))].toSorted();
    expect(points.length, id).toBeGreaterThan(0);
    expect(differences(applyMutations(BUG_FREE_DECISIONS, [mutation])).toSorted(), id).toEqual(points);
  }

  expect(differences(BUG_FREE_DECISIONS)).toEqual([]);
  const steps = /^s1\.QuorumPeer (append txn 1\.4|rename to currentEpoch)$/;
  const orderWith = (head: string): string[] => linesOf(play(head + BEHIND_IN_EPOCH_2), steps).slice(-2);
  expect(orderWith('mutations: ZOOKEEPER-4643')).toEqual(orderWith('').toReversed());
});
