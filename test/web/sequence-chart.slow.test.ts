// What a sequence chart draws for each kind of exchange, which exchange it picks, and the strip of a script.

import { expect, test } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import type { StepFacts } from '../../src/view/live/steps.ts';
import { findChartedStep } from '../../src/view/live/story-rows.ts';
import { listFinishedPhases } from '../../src/view/sequence/folded-phases.ts';
import type { SequenceChart } from '../../src/view/sequence/view-model.ts';
import { cursorPlace } from '../../src/view/timeline/step-axis.ts';
import { findPointerTarget, layOutStepStrip, placeSteps } from '../../web/panes/timeline/lane-layout.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { chartAtCursor } from '../../web/worker/sequence-chart.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { expectTexts } from '../support/messages.ts';
import { chartAt, compareCharts, replayRun } from './chart-oracles.ts';
import { openLive, playTo } from './live-run.ts';
import { ALL, NOTHING, sessionAt } from './moment.ts';

const logOf = (session: Session) => activeBranch(session).eventLog;
const lastStep = (session: Session, kind: StepFacts['kind']): number =>
  logOf(session).live.steps.findLast(({ facts }) => facts.kind === kind)!.event;
const atLast = (session: Session, kind: StepFacts['kind']): SequenceChart => chartAt(session, lastStep(session, kind));
const played = (id: string): Session => playTo(sessionAt(id, 0), 30);
const killLeader = (session: Session): Session => playTo(session, 5, { kill: 'leader' });

function script(lines: string, head = 'ensemble: { servers: 3 }'): Session {
  const text = `name: Chart\n${head}\nclients: [{ name: alice, servers: [s3] }, { name: bob, servers: [s1] }]\nscript: [{ until: all serving }, { bob: ls / }, { alice: create /a }, ${lines}]`;
  return playTo(openSession({ text, file: 'chart.yaml', event: 0 }), 5);
}

function lastWrite(session: Session): SequenceChart {
  return chartAtCursor(session, { zxid: logOf(session).commits.proposals.at(-1)!.txn.zxid }).chart!;
}

function print({ title, summary, lines, rows }: SequenceChart): string[] {
  const printed = rows.map(({ name, detail, trouble, took, fold, arrows, saves }) => {
    const routes = arrows.map(
      ({ from, to, state }) => `${lines[from]!.name}→${lines[to]!.name}${state === 'received' ? '' : ` ${state}`}`,
    );
    const saved = saves.map(({ line, kind, value }) => `${lines[line]!.name} saves ${kind} ${value}`);
    return [`${name}: ${detail}`.trim(), trouble, took, fold === 'folded' ? 'folded' : routes.join(', '), ...saved]
      .filter((part) => part !== '')
      .join(' | ');
  });
  return [`${title}. ${summary}`, ...printed];
}

test('each kind of exchange has its rows', async () => {
  const unacked = script(
    '{ hold: { type: ACK, from: s1 } }, { hold: { type: ACK, from: s2 } }, { alice: set /a 1, async: true }, { wait: 50ms }, { kill: s3 }',
  );
  const charts = {
    takeover: atLast(playTo(killLeader(openLive()), 7), 'winner'),
    'five servers, whose first winner dies': atLast(
      playTo(playTo(killLeader(openLive(5)), 5.1, { kill: 's4' }), 8),
      'winner',
    ),
    'a takeover with a slow disk': atLast(script('{ disk: { server: s1, slow: 100 } }, { kill: s3 }'), 'winner'),
    'a takeover that fails': chartAtCursor(script('{ kill: s3 }, { wait: 100ms }, { kill: s2 }'), {}).chart!,
    DIFF: atLast(played('sync/old-leader-diff'), 'up-to-date'),
    TRUNC: atLast(played('sync/old-leader-trunc'), 'up-to-date'),
    SNAP: atLast(played('sync/old-leader-snap'), 'up-to-date'),
    read: atLast(script('{ bob: get /a }'), 'reply'),
    watch: atLast(played('basics/watch'), 'watch'),
    expiry: atLast(played('basics/ephemeral-znode'), 'watch'),
    observer: lastWrite(script('{ alice: set /a 1 }', 'ensemble: { servers: 3, observers: 1 }')),
    'a slow link and a slow disk': lastWrite(
      script('{ link: { from: s3, to: s2, latency: 1s } }, { disk: { server: s1, slow: 100 } }, { alice: set /a 1 }'),
    ),
    'behind a partition': lastWrite(script('{ partition: [[s1, s2, bob], [s3, alice]] }, { alice: set /a 1 }')),
    'a lost proposal': lastWrite(script('{ drop: { type: PROPOSAL, to: s2 } }, { alice: set /a 1 }')),
    'ZOOKEEPER-4643': atLast(played('bugs/zookeeper-4643'), 'winner'),
    'a write that all had logged': chartAtCursor(unacked, {
      zxid: logOf(unacked).commits.proposals.findLast(({ txn }) => txn.body.type === 'setData')!.txn.zxid,
    }).chart!,
    'all servers down': chartAtCursor(
      script(
        '{ kill: s3 }, { until: s2 noted sync-plan }, { kill: [s1, s2] }, { wait: 1s }, { start: s1 }, { wait: 50ms }, { kill: s1 }',
      ),
      {},
    ).chart!,
  };
  await expectTexts(
    'view/sequence-charts.txt',
    Object.fromEntries(Object.entries(charts).map(([name, chart]) => [name, print(chart)])),
  );
});

test.for([3, 5])('among %i servers, a connect shows no error, and the old session has its own start', (servers) => {
  const head = `ensemble: { servers: ${servers} }\nclients: [{ name: ann, servers: s1 }]`;
  const text = `${head}\nscript: [until: ann is connected, kill: s1, ann: connect s2, wait: 20s]`;
  const session = playTo(openSession({ text, file: 'connect.yaml', event: 0 }), 3);
  expect(JSON.stringify(frameAt(session, NOTHING))).not.toContain('CONNECTIONLOSS');
  expect(JSON.stringify(logOf(session).live.steps)).not.toContain('CONNECTIONLOSS');

  const [, first] = print(lastWrite(playTo(session, 16)));
  expect(first).toMatch(/^New session: s\d starts the timeout/);
});

test.for([
  ['failures/half-done-write-lost', 'is discarded'],
  ['failures/half-done-write-survives', 'survives'],
])('in %s, a write %s', ([id, fate]) => {
  const session = played(id!);
  const titles = logOf(session).commits.proposals.map(
    ({ txn }) => chartAtCursor(session, { zxid: txn.zxid }).chart!.title,
  );
  expect(titles).toContainEqual(expect.stringContaining(fate!));
});

test.for([
  ['{ partition: [[s1, s2, bob], [s3, alice]] }', '{ heal: all }', 's3’s message waits at the cut'],
  ['{ pause: s1 }', '{ resume: s1 }', 'waiting for s1 to resume'],
  ['{ hold: { type: PROPOSAL, to: s1 } }', '{ release: { type: PROPOSAL } }', 'held on its way to s1'],
])('after %s, each wait stands on its own side of the repair', ([fault, repair, words]) => {
  const session = script(`${fault}, { alice: set /a 1, async: true }, { wait: 1s }, ${repair}`);
  const { events } = replayRun(session);
  const repaired = logOf(session).faultSnapshots.at(-1)!;
  const waits = lastWrite(session).rows.filter(({ kind }) => kind === 'wait');

  const [blocked, ...later] = waits;
  expect(blocked!.detail).toBe(words);
  expect(blocked!.event).toBeLessThanOrEqual(repaired.event);
  expect(blocked!.durationUs / 1e6).toBeCloseTo(1, 1);
  for (const { event, durationUs } of later) {
    expect(events[event - 1]!.at - durationUs).toBeGreaterThanOrEqual(repaired.at);
  }
});

test('on a slow network, a write has the same rows as on a fast one, and a takeover is still true', () => {
  const lines = '{ alice: set /a 1 }, { wait: 200ms }';
  const [fast, slow] = ['200us', '40ms'].map(
    (latency) => lastWrite(script(lines, `network: { latency: ${latency} }`)).rows,
  );
  expect(slow!.map(({ name }) => name).toSorted()).toEqual(fast!.map(({ name }) => name).toSorted());
  expect(new Set(slow!.flatMap(({ arrows }) => arrows.map(({ state }) => state)))).toEqual(new Set(['received']));
  expect([...compareCharts(script(`${lines}, { kill: s3 }`, 'network: { latency: 40ms }'))]).toEqual([]);
});

test("Story keeps a takeover's chart open through its repairs and its clients' steps", () => {
  const session = played('basics/best-log-wins');
  const { steps } = logOf(session).live;
  const { sequence, event: end } = steps.findLast(({ facts }) => facts.kind === 'established')!;
  const won = steps.findLast(({ facts }) => facts.kind === 'winner')!.event;
  const during = steps.filter(({ event }) => event >= won && event <= end);
  expect(during.map((step) => step.sequence.topic)).toContain('sync');

  for (const { event } of during) {
    chartAt(session, event);
    const { rows, current, phase } = frameAt(session, ALL).live.progress;
    expect(findChartedStep(rows, current, phase)?.sequence.first).toBe(sequence.first);
  }
});

test('only finished phases can fold, and a takeover’s votes fold last', () => {
  const session = playTo(killLeader(openLive()), 7);
  const gists = (kind: StepFacts['kind']): string[] =>
    listFinishedPhases(atLast(session, kind).rows, 'takeover').map(({ gist }) => gist);
  expect(gists('vote')).toEqual([]);
  expect(gists('established')).toEqual(['s1 and s2 promised', 's1 and s2 vote for s2']);

  const { rows } = chartAtCursor(playTo(session, 9), { step: lastStep(session, 'established') }).chart!;
  expect(listFinishedPhases(rows, 'takeover').map(({ from }) => rows[from]!.name)).toEqual(['Discovery', 'Election']);
});

test('an ack on a connection that has closed is drawn as lost', () => {
  const { rows } = atLast(playTo(sessionAt('bugs/write-waits-for-old-voters', 0), 2), 'ack');
  expect(rows.filter(({ name }) => name === 'ACK').map(({ trouble }) => trouble)).toEqual(
    Array(2).fill('lost on its way to s3'),
  );
});

test('a paused server is marked', () => {
  const { lines } = lastWrite(script('{ pause: s1 }, { alice: set /a 1 }'));
  expect(lines.filter(({ role }) => role === 'paused')).toMatchObject([{ name: 's1' }]);
});

test('a large ensemble shares lines and rows', () => {
  const session = playTo(openLive(13), 3);
  for (const { lines, rows } of [lastWrite(session), atLast(session, 'winner')]) {
    expect(lines.length).toBeLessThanOrEqual(7);
    expect(lines.filter(({ role }) => role !== 'client').flatMap(({ nodes }) => nodes)).toHaveLength(13);
    expect(rows.length).toBeLessThan(30);
  }

  const names = atLast(session, 'winner').rows.flatMap(({ name }) => (/^[A-Z]{3}/.test(name) ? name : []));
  expect(names.map((name) => name.replace(/ ×\d+$/, ' ×'))).toEqual(
    ['FOLLOWERINFO', 'LEADERINFO', 'ACKEPOCH', 'DIFF', 'NEWLEADER', 'ACK', 'UPTODATE'].map((name) => `${name} ×`),
  );
});

test('a DIFF unfolds into its packets', () => {
  const session = played('sync/old-leader-diff');
  const { key } = atLast(session, 'up-to-date').rows.find(({ name }) => name === 'DIFF')!;
  const parts = chartAtCursor(session, { unfolded: [key] }).chart!.rows.filter(({ fold }) => fold === 'part');
  expect(parts.map(({ name, detail }) => `${name} ${detail}`)).toEqual([
    'PROPOSAL 2.1',
    'COMMIT 2.1',
    'PROPOSAL 2.2',
    'COMMIT 2.2',
  ]);
});

test('each concurrent write has its own messages, from request to reply', () => {
  const lines = Array.from(
    { length: 40 },
    (_, i) => `{ ${i % 2 === 0 ? 'alice' : 'bob'}: create /n${i} x, async: true }`,
  );

  const session = script(lines.join(), 'ensemble: { servers: 5 }');
  const { events } = replayRun(session);
  const replies = events.flatMap(notesOf).flatMap((note) => (note.type === 'replied' && note.txnZxid > 0 ? note : []));

  expect(replies).toHaveLength(41);
  for (const { txnZxid: zxid, xid, operation } of replies) {
    const { rows } = chartAtCursor(session, { zxid }).chart!;
    const sent = (name: string) =>
      rows
        .filter((row) => row.name === name)
        .flatMap(({ arrows }) => arrows.map((arrow) => events[arrow.sent - 1]!.effect));
    expect([...sent('create'), ...sent('REPLY')]).toMatchObject([{ packet: { xid, operation } }, { packet: { xid } }]);
    expect([...sent('PROPOSAL'), ...sent('ACK'), ...sent('COMMIT')]).toMatchObject(
      Array.from({ length: 12 }, () => ({ packet: { zxid } })),
    );
  }
});

test('later rows are muted and have no bars, and a question hides them and the outcome', () => {
  const plain = atLast(script('{ alice: set /a 1 }'), 'proposal');
  expect(plain.rows.find(({ name }) => name === 'COMMIT')).toMatchObject({ tense: 'future' });
  expect(plain.rows.flatMap(({ lines }) => lines)).not.toContain('applied');

  const asked = atLast(script('{ alice: set /a 1 }', 'ask: Will it commit?'), 'ack');
  expect(asked.rows.map(({ name }) => name)).toEqual(['set', 'PROPOSAL', 'ACK']);
  expect(asked.title).toContain('is waiting');
});

test.for(['lessons/04-who-gets-the-crown', 'lessons/05-two-crowns'])(
  'after a rewind, %s shows no more than it did the first time',
  (id) => {
    const [fresh, rewound] = [sessionAt(id, 0), played(id)];
    const { steps } = logOf(rewound).live;
    expect(steps.length).toBeGreaterThan(10);
    for (const { event } of steps) expect(chartAt(rewound, event)).toEqual(chartAt(fresh, event));
  },
);

test('despite a question, going back to a row keeps the rows that were showing, and adds none', () => {
  const session = script('{ alice: set /a 1 }', 'ask: Will it commit?');
  const { event: begun } = atLast(session, 'ack');
  const { rows } = chartAt(session, begun, { begun, seen: chartAtCursor(session, {}).seen });
  expect(rows.map(({ name, tense }) => `${name} ${tense}`)).toEqual(['set current', 'PROPOSAL future', 'ACK future']);
});

test('an election with thousands of votes only counts them', () => {
  const { rows } = atLast(playTo(openLive(31), 1), 'winner');
  expect(rows.map(({ detail }) => detail)).toContain('the last is for s31');
});

test('under traffic it shows the latest write, which stays for a while during playback', () => {
  const session = playTo(openLive(), 8);
  const shown = (holdUs: number): Set<string> => {
    const playing = openLive();
    return new Set(
      [4.1, 4.6, 5.1, 5.6].map((second) => chartAtCursor(playTo(playing, second), { holdUs }).chart!.title),
    );
  };

  expect(chartAtCursor(session, {}).chart).toEqual(lastWrite(session));
  expect(
    lastWrite(session)
      .rows.at(-1)!
      .lines.filter((state) => state === 'applied'),
  ).toHaveLength(3);

  expect(shown(0).size).toBeGreaterThan(2);
  expect(shown(2e6).size).toBe(1);
});

test('each branch has its own charts', () => {
  const session = script('{ alice: set /a 1 }');
  const { event, txn } = logOf(session).commits.proposals.at(-1)!;
  expect(chartAt(session, event).title).toContain('commits');
  performClick(session, '{"kill":"s3"}', 0);
  expect(chartAtCursor(playTo(session, 5), { zxid: txn.zxid }).chart!.title).toContain('is discarded');
});

test.for(['services/barrier', 'basics/ephemeral-znode'])(
  'on the strip of %s, the cursor and a click land on each evenly spaced step',
  (id) => {
    const { timeline, outlook } = frameAt(sessionAt(id, 0), ALL);
    const layout = layOutStepStrip(timeline!, { width: 500 }, outlook.stops);
    const badges = placeSteps(
      layout,
      outlook.stops.map((stop) => ({ ...stop, node: -1 })),
    );

    expect(badges.length).toBeGreaterThan(10);
    for (const [i, { step, left }] of badges.entries()) {
      const x = left - layout.left;
      expect(x).toBeCloseTo(((i + 1) * layout.width) / (badges.length + 0.5));
      expect(cursorPlace(layout.stepAxis!, step, null) * layout.width).toBeCloseTo(x);
      expect(cursorPlace(layout.stepAxis!, { ...step, at: step.at + 100 }, step.event) * layout.width).toBeCloseTo(x);
      expect(findPointerTarget(layout, x + 2, 22, String).event).toBe(step.event);
    }
  },
);

test("an expiry's chart doesn't say that a heartbeat reached a later leader", () => {
  const faults = '{ kill: s3 }, { until: new leader }, { wait: 15s }';
  const rows = print(atLast(playTo(script(faults), 20), 'expiry')).join('\n');
  expect(rows).toMatch(/last heartbeat to reach s3 \| alice→s3/);
});
