// Presses Next as a reader would, and checks the captions and the rows of Story.

import { expect, test } from 'vitest';
import type { EventNote } from '../../src/actions/note.ts';
import { parseZxid } from '../../src/base/zxid.ts';
import { listStoryRows } from '../../src/view/live/story-rows.ts';
import { stepFocus } from '../../web/run/highlight.ts';
import { currentCaption } from '../../web/run/playback/caption.ts';
import { makePacer, offerCaption } from '../../web/run/playback/pacer.ts';
import { INITIAL_STATE, type State } from '../../web/store/state.ts';
import { isAtEnd } from '../../web/store/story.ts';
import { CAPTION_TEXT } from '../../web/text/captions.ts';
import { stepText } from '../../web/text/steps.ts';
import { DEMONSTRATIONS, REPAIR_DEMONSTRATIONS, rowText, summarizeRequest } from '../../web/text/story.ts';
import { frameAt, runInfo } from '../../web/worker/frame.ts';
import { findStep } from '../../web/worker/live/steps.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, cursorEvent, type Session } from '../../web/worker/session.ts';
import { everyNth } from '../support/sample.ts';
import { NOTHING, scenarioText } from './moment.ts';
import { appText } from './play-application.ts';

const open = (id: string, seed: string | null = null): Session =>
  openSession({ text: scenarioText(id), file: `${id}.yaml`, seed });
const stateOf = (session: Session): State => ({
  ...INITIAL_STATE,
  ...frameAt(session, NOTHING),
  run: runInfo(session),
});

/** Opens the live ensemble, and performs each line at its second. */
function live(...lines: (readonly [seconds: number, line: object])[]): Session {
  const session = open('basics/live-ensemble', '21');
  for (const [seconds, line] of lines) {
    moveTo(session, { time: seconds * 1e6 });
    performClick(session, JSON.stringify(line), session.time);
  }
  return session;
}

/** The captions of the steps from here to the end or the next quiet stretch. Each must be the step that Story marks. */
function pressNext(session: Session, times = 50): string[] {
  const captions: string[] = [];
  while (captions.length < times && !isAtEnd(stateOf(session))) {
    moveTo(session, { nextStep: 1 });
    const state = stateOf(session);
    const { current, rows } = state.live.progress;
    if (current === null || (isAtEnd(state) && current.event !== state.cursor.event)) break;

    expect(rows.map(({ steps }) => steps.at(-1))).toContain(current);
    expect(currentCaption(state)).toBe(stepText(current.facts, false, state.run));
    captions.push(currentCaption(state));
  }
  return captions;
}

function foldedRows(session: Session): string[] {
  const { live: model, run } = stateOf(session);
  return listStoryRows(model.progress.rows)
    .filter(({ isSetup }) => !isSetup)
    .map((row) => {
      const request = summarizeRequest(row);
      if (request === null) return rowText(row, run);
      return `${request.client} ${request.command} → ${request.result}${request.isStale ? ' stale' : ''} ${request.remark}`.trim();
    });
}

test('Next alone tells each demonstration, and the rows retell it', { tags: ['release'] }, async () => {
  const told = [...DEMONSTRATIONS.keys(), ...REPAIR_DEMONSTRATIONS.keys()].map((id) => {
    const session = open(id);
    expect(foldedRows(session)).toEqual([]);
    const captions = pressNext(session);
    expect(isAtEnd(stateOf(session))).toBe(true);
    expect(stateOf(session).live.isResultCurrent).toBe(false);
    return [`# ${id}`, ...captions, '', ...foldedRows(session).map((row) => `  ${row}`), ''].join('\n');
  });
  await expect(told.join('\n')).toMatchFileSnapshot('demonstrations.txt');
});

test('Next stops after 15 quiet seconds, whether or not the run is already recorded', () => {
  const session = live();
  const { time } = session;
  for (const presses of [1, 2]) {
    moveTo(session, { nextStep: 1 });
    expect(session.time).toBe(time + presses * 15e6);
  }

  moveTo(session, { jumpTo: 3e6 });
  moveTo(session, { nextStep: 1 });
  expect(session.time).toBe(18e6);
});

test("Next follows a program's routine writes when nothing else happens", () => {
  const session = openSession({ text: appText('configuration'), file: 'configuration.yaml' });
  moveTo(session, { event: 806 });

  const captions = Array.from(
    { length: 6 },
    () => (moveTo(session, { nextStep: 1 }), currentCaption(stateOf(session))),
  );
  const hosts = captions.flatMap((caption) => /^database .*db(\d+)/.exec(caption)?.[1] ?? []).map(Number);
  expect(hosts).toEqual([2, 3, 4]);
  expect(captions.join()).not.toContain('Nothing new');
});

test('Previous visits the same steps as Next', () => {
  const session = open('basics/stale-read');
  const visit = (nextStep: 1 | -1): number => (moveTo(session, { nextStep }), cursorEvent(session));
  const forward = Array.from({ length: 9 }, () => visit(1));
  visit(1);
  expect(forward.map(() => visit(-1))).toEqual(forward.toReversed());
});

test('Next stops at a violation', () => {
  const session = open('bugs/zookeeper-4643');
  for (let i = 0; i < 200 && stateOf(session).invariants.first === null; i++) moveTo(session, { nextStep: 1 });
  expect(stateOf(session).invariants.first?.event).toBe(cursorEvent(session));
});

const EVENTFUL = [
  'basics/quotas',
  'basics/persistent-watches',
  'basics/client-moves',
  'basics/session-expiry',
  'basics/containers-and-ttl',
  'failures/leader-in-minority',
  'failures/upgrade-without-snapshot',
];

test.for(everyNth(EVENTFUL, 2, 1))('Next skips no reply, notification, reconnection, refusal, or fault of %s', (id) => {
  const session = open(id);
  moveTo(session, { end: true });
  const { eventLog } = activeBranch(session);
  const stops = new Set<number>();
  for (let event = findStep(eventLog, 0, 1); event !== undefined; event = findStep(eventLog, event, 1)) {
    stops.add(event);
  }

  const sequences = new Set(
    eventLog.entries.flatMap(({ notes }) =>
      notes.flatMap((note) => (note.type === 'client-sequence' ? note.call : [])),
    ),
  );

  const matters = (note: EventNote): boolean =>
    (note.type === 'client-returned' && !sequences.has(note.call)) ||
    (note.type === 'client-session' && note.how === 'reattached') ||
    /^client-(event|expired|sequence-done)$|refused|^established$|^session-expired$|^node-paused$/.test(note.type);

  const important = eventLog.keyEvents.filter(({ notes }) => notes.some(matters));
  expect(important.filter(({ event }) => !stops.has(event))).toEqual([]);
  expect(important.length).toBeGreaterThan(3);
});

test('between two steps, the caption keeps the last one', () => {
  const session = live([3, { alice: 'create /flag red' }]);
  const captions = new Set<string>();
  do {
    moveTo(session, { step: 1, node: -1 });
    captions.add(currentCaption(stateOf(session)).replace(` ${CAPTION_TEXT.paused}`, ''));
  } while (stateOf(session).live.step?.facts.kind !== 'reply');
  expect([...captions]).toEqual([
    expect.stringMatching(/^alice sends/),
    expect.stringMatching(/proposes alice’s write/),
    expect.stringMatching(/sends the leader an ACK/),
    expect.stringMatching(/fsynced and acked/),
    expect.stringMatching(/confirms alice’s/),
  ]);
});

test('a commit names the observers that it informs', () => {
  const commits = pressNext(open('basics/observer')).filter((caption) => caption.includes('commits it'));
  expect(commits[0]).toMatch(/commits it\. s4 only observes, so it’s sent the write in an INFORM\.$/);
});

test('a stale read marks its server, the write that it missed, and its znode', () => {
  const session = open('basics/stale-read');
  pressNext(session, 7);
  expect(stepFocus(stateOf(session))).toEqual({ node: 0, zxid: parseZxid('1.4'), path: '/flag' });
});

test.for(['create /alice x', 'multi { set /bob x; create /alice x; set /bob y }'])(
  'the leader proposes the error of %s',
  (command) => {
    expect(pressNext(live([3, { bob: command }]), 1)).toEqual([
      expect.stringMatching(
        /^The leader, s3, rejects bob’s write, and proposes the error \(NODEEXISTS\) as transaction 1\.\d+\.$/,
      ),
    ]);
  },
);

test('a read that waits behind a background write says so, also when it fails', () => {
  const session = live([3, { bob: 'create /flag red' }], [4, { cut: 's3 <> s1' }], [5, { alice: 'get /flag' }]);
  expect(pressNext(session, 2)).toEqual([
    expect.stringMatching(
      /^s1 keeps a session’s requests in order, so “get \/flag” waits behind alice’s background “set \/alice \d”\.$/,
    ),
    expect.stringMatching(/^alice’s “get \/flag” fails with CONNECTIONLOSS\. It had to wait behind alice’s background/),
  ]);
});

test('an expiry among traffic is one story, with the name of its client', () => {
  const session = live([3, { alice: 'create -e /owner me' }], [4, { bob: 'get -w /owner' }], [5, { kill: 'alice' }]);
  expect(pressNext(session)).toEqual([
    'The leader, s3, hasn’t heard from alice for a whole session timeout, so it expires the session.',
    expect.stringMatching(/^s3 commits 1\.\d+, which ends alice’s session and deletes its ephemeral znode \/owner\.$/),
    'bob is watching at s2, so s2 sends a notification: NodeDeleted for /owner.',
    'bob’s watch fires: NodeDeleted for /owner. That uses up the watch.',
  ]);
});

test('a persistent watch counts its notifications in one row, and a workload’s watches have none', () => {
  const session = live([3, { bob: 'addWatch /alice' }]);
  moveTo(session, { time: 8e6 });
  expect(foldedRows(session).slice(1)).toEqual([
    'bob’s persistent watch has fired 5 times, last with NodeDataChanged for /alice.',
  ]);

  const locking = live(
    [2, { bob: 'create /lock' }],
    [3, { workload: { clients: ['alice', 'bob'], do: ['lock /lock', 'unlock /lock'], for: '100ms' } }],
  );

  moveTo(locking, { time: 4e6 });
  expect(activeBranch(locking).eventLog.highlights.some(({ note }) => note.type === 'client-event')).toBe(true);
  expect(foldedRows(locking)).toHaveLength(1);
});

test('a request folds the card, and a branch keeps the requests that were open', () => {
  const session = live([3, { kill: 's1' }]);
  moveTo(session, { time: 9e6 });
  expect(stateOf(session).live.isResultCurrent).toBe(true);
  performClick(session, '{"bob":"set /bob x"}', session.time);
  expect(stateOf(session).live.isResultCurrent).toBe(false);
  pressNext(session, 3);
  moveTo(session, { nextStep: -1 });
  expect(performClick(session, '{"kill":"bob"}', session.time)).toBe(true);
  expect(foldedRows(session).slice(-2)).toEqual(['bob set /bob x → no answer', 'You killed bob.']);
});

test('a write’s drops are among its steps, in order, starting with that of its request', () => {
  const session = open('basics/live-ensemble', '8');
  moveTo(session, { time: 3e6 });
  for (const line of [{ network: { loss: '30%' } }, { alice: 'create /x 1' }]) {
    performClick(session, JSON.stringify(line), session.time);
  }

  moveTo(session, { time: 6e6 });
  const { rows } = stateOf(session).live.progress;
  const told = rows.flatMap(({ steps }) =>
    steps.map(({ facts, sequence }) => `${sequence.topic}: ${stepText(facts, false)}`),
  );
  expect(told.slice(told.findIndex((line) => line.includes('create /x')))).toMatchInlineSnapshot(`
    [
      "request: alice sends “create /x 1” to s1.",
      "request: s1 sends REQUEST to s3, but the network drops it once, so TCP will retransmit it.",
      "request: The leader, s3, proposes alice’s write as transaction 1.11.",
      "request: s2 sends ACK 1.11 to s3, but the network drops it once, so TCP will retransmit it.",
      "request: s1 and s3 fsynced and acked 1.11. That’s a quorum, so s3 commits it.",
      "request: s3 sends COMMIT 1.11 to s2, but the network drops it once, so TCP will retransmit it.",
      "request: s3 sends COMMIT 1.11 to s1, but the network drops it (twice, if the loss lasts), so TCP will retransmit it.",
      "request: s1 has applied 1.11, so it confirms alice’s “create /x 1”: created /x.",
    ]
  `);

  expect(foldedRows(session).at(-1)).toBe('alice create /x 1 → created /x');
});

test.for([
  [1, { kill: 'leader' }, 'It had no effect, because it was lost before a leader proposed it.'],
  [2, { kill: 'leader' }, 'It survived, because s2 had 1.3 when it became the leader.'],
  [
    2,
    { partition: [['leader']] },
    'It is gone, because s2 didn’t have 1.3 when it became the leader. Only s3 had logged it.',
  ],
  [4, { 'cut-off': 'alice' }, 'It took effect, because s3 committed it as 1.3.'],
] as const)(
  'a write gets its ending if, after %i presses, there is a %j',
  { tags: ['release'] },
  ([presses, fault, ending]) => {
    const session = open('basics/one-write');
    pressNext(session, presses);
    performClick(session, JSON.stringify(fault), session.time);
    expect(pressNext(session).filter((caption) => caption.startsWith('alice can’t know it'))).toHaveLength(1);
    expect(foldedRows(session)[0]).toBe(`alice set /flag green → CONNECTIONLOSS ${ending}`);
  },
);

function fatesOf(clients: string, lines: string, wait = '30s'): string[] {
  const text = `clients: ${clients}\nscript: [{ until: all serving }, { until: alice is connected }, ${lines}, { wait: ${wait} }]`;
  const session = openSession({ text, file: 'fates.yaml' });
  moveTo(session, { end: true });
  return activeBranch(session).eventLog.live.steps.flatMap(({ facts }) => (facts.kind === 'fate' ? facts.fate.is : []));
}

test('a write to a leader that’s already deposed gets its ending', () => {
  const lines = '{ pause: s3 }, { wait: 13s }, { alice: create /a, async: true }, { wait: 100ms }, { resume: s3 }';
  expect(fatesOf('[{ name: alice, servers: s3, timeout: 40s }]', lines)).toEqual(['dropped']);
});

test("a lost write gets its ending while another client's request with the same xid is in flight", () => {
  const held =
    '{ until: bob is connected }, { hold: { type: OP, client: bob, op: create } }, { bob: create /b, async: true }';
  const lost = '{ lose-request: { client: alice } }, { alice: create /a }, { wait: 4s }';
  const clients = '[{ name: alice, servers: s1 }, { name: bob, servers: s1, timeout: 40s }]';
  expect(fatesOf(clients, `${held}, ${lost}`, '1s')).toEqual(['unproposed']);
});

test('a reply belongs to its request although the client has left that session', () => {
  const asked =
    '{ until: alice is connected }, { hold: { type: REQUEST } }, { alice: create /old, async: true }, { wait: 100ms }';
  const left =
    '{ cut-off: alice }, { kill: alice }, { start: alice }, { wait: 100ms }, { release: { type: REQUEST } }, { wait: 100ms }';
  const session = openSession({
    text: `clients: [{ name: alice, servers: s1 }]\nscript: [${asked}, ${left}]`,
    file: 'left.yaml',
  });

  const { simulation, eventLog } = activeBranch(session);
  const record = simulation.onEvent!;
  const areFollowed: boolean[] = [];
  simulation.onEvent = (ensemble) => {
    record(ensemble);
    const { id, effect } = ensemble.world.record;
    if (effect?.type === 'send' && effect.packet.type === 'REPLY') {
      areFollowed.push(eventLog.live.followed.sends.at(-1)?.event === id);
    }
  };

  moveTo(session, { end: true });

  expect(areFollowed).toEqual([true]);
});

test("a sync's steps take one SYNC, although a workload syncs through the same server", () => {
  const text = `
network: { latency: 20ms }
clients: [{ name: alice, servers: s1 }, { name: bob, servers: s1 }]
script: [{ until: 'alice, bob are connected' }, { workload: { clients: bob, do: sync /, rate: 100/s } }, wait: 200ms, alice: sync /, wait: 200ms]`;

  const session = openSession({ text, file: 'syncs.yaml' });
  const { simulation, eventLog } = activeBranch(session);
  const record = simulation.onEvent!;
  let syncs = 0;
  simulation.onEvent = (ensemble) => {
    record(ensemble);
    const { id, effect } = ensemble.world.record;
    if (effect?.type === 'send' && effect.packet.type === 'SYNC' && eventLog.live.followed.sends.at(-1)?.event === id) {
      syncs++;
    }
  };

  moveTo(session, { time: 3e6 });

  expect(syncs).toBe(1);
});

test('each of many writes without a reply gets the right ending', () => {
  const lines =
    '{ hold: { from: s1, to: alice, times: 500 } }, { repeat: 70, do: { alice: create /n$it, async: true } }';
  expect(fatesOf('[{ name: alice, servers: s1 }]', lines)).toEqual(Array.from({ length: 70 }, () => 'committed'));
});

test('a new leader finishes an expiry, and the znode’s deletion is uncommitted until then', () => {
  const session = open('basics/ephemeral-znode');
  while (stateOf(session).live.progress.current?.facts.kind !== 'expiry') pressNext(session, 1);
  performClick(session, '{"kill":"leader"}', session.time);
  const copies = (): unknown =>
    stateOf(session).stage.subject!.servers.map(({ znode }) => (znode!.isUncommitted ? 'uncommitted' : znode!.value));
  while (!pressNext(session, 1)[0]!.includes('now leads')) expect(copies()).not.toContain(null);
  expect(pressNext(session, 1)).toEqual([
    's2 commits 1.4, which ends alice’s session and deletes its ephemeral znode /owner.',
  ]);

  expect(copies()).toEqual([null, null, null]);
  expect(stateOf(session).stage.subject!.clients[0]).toMatchObject({ kind: 'expired' });

  // The old leader had logged the deletion, so it needs nobody to tell it.
  for (const line of ['{"isolate":"s3"}', '{"start":"s3"}']) performClick(session, line, session.time);
  moveTo(session, { time: session.time + 50_000 });
  expect(stateOf(session).stage.servers[2]!.role).toBe('looking');
  expect(copies()).toEqual([null, null, null]);
});

test('a lost ACK commits 200 ms late if the quorum needs it, and not otherwise', () => {
  const commitTimes = [[], [{ kill: 's2' }]].map((faults) => {
    const session = open('basics/one-write');
    for (const fault of faults) performClick(session, JSON.stringify(fault), session.time);
    while (stateOf(session).live.progress.current?.facts.kind !== 'ack') pressNext(session, 1);
    const { stage, cursor } = stateOf(session);
    expect(stage.messages.filter(({ isFollowed }) => isFollowed).map(({ title }) => title)).toEqual(['ACK 1.3']);
    performClick(session, JSON.stringify({ drop: { type: 'ACK', inFlight: 'true', resend: 'true' } }), session.time);
    const sentence =
      faults.length === 0
        ? /^s2 and s3 .* commits it/
        : /^s1’s resent ACK arrives after 20\d ms\. s1 and s3 .* commits it/;

    expect(pressNext(session, 1)).toEqual([expect.stringMatching(sentence)]);
    return Math.round((session.time - cursor.time) / 100_000) * 100;
  });
  expect(commitTimes).toEqual([0, 200]);
});

test('under packet loss, the caption keeps one subject', () => {
  const session = live([3, { network: { latency: '50ms', loss: '40%' } }]);
  const pacer = makePacer();
  const texts = new Set<string>();
  for (; session.time < 11e6; pacer.now += 100) {
    moveTo(session, { time: session.time + 100_000 });
    offerCaption(pacer, stateOf(session), null);
    texts.add(pacer.caption!.text);
  }

  expect([...texts]).toEqual([`s3 leads. ${CAPTION_TEXT.lossy}`]);
});
