// What the workbench says in states that last only a moment, or that take several steps to reach.

import { expect, test } from 'vitest';
import { makeZxid } from '../../src/base/zxid.ts';
import { clientView, logView } from '../../src/ensemble/views.ts';
import { sessionOwner } from '../../src/view/lesson/client-activity.ts';
import { listStoryRows } from '../../src/view/live/story-rows.ts';
import { faultMenu } from '../../web/panes/ensemble/menus.ts';
import { conditionText, statusCaptions } from '../../web/text/captions.ts';
import { rowText } from '../../web/text/story.ts';
import { znodeCaption } from '../../web/text/znodes.ts';
import { branchInfo } from '../../web/worker/branches.ts';
import { compareWith } from '../../web/worker/compare.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { nameVariedSetting } from '../../web/worker/saved-run/varied-setting.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { chartAtCursor } from '../../web/worker/sequence-chart.ts';
import { activeBranch, eventCount, type Session } from '../../web/worker/session.ts';
import { playTo } from './live-run.ts';
import { NOTHING, scenarioText, stepUntil, treeOf } from './moment.ts';

function openGroup(servers = 3, seed = 1): Session {
  const text = scenarioText('basics/live-group').replace('servers: 3', `servers: ${servers}`);
  return openSession({ text, file: 'group.yaml', seed: String(seed) });
}

const captionOf = (session: Session): string => statusCaptions(frameAt(session, NOTHING))[0].text;

/** `hasRoom` tells whether a caption fits. */
function znodeCaptions(session: Session, hasRoom = true): string[] {
  const nameOf = (node: number): string => `s${node + 1}`;
  return treeOf(session, -1).rows.map((row) => `${row.key}: ${znodeCaption(row, nameOf, () => hasRoom)}`);
}

test('a znode stays in Znodes if the only running server has deleted it without a commit', () => {
  const text =
    'name: t\nclients: [{ name: bob, servers: s3, timeout: 40s }]\nscript: [until: all serving, bob: create /k, wait: 60s]';
  const session = playTo(openSession({ text, file: 't.yaml', seed: '1' }), 4, { 'power-loss': ['s1', 's2'] });
  playTo(playTo(session, 4.1, { bob: 'delete /k' }), 18);

  expect(znodeCaptions(session)).toContain('/k: deletion uncommitted');
});

test.for([3, 5])(
  "while %i servers' majority elects, the caption tells that, and Znodes names who deleted",
  (servers) => {
    const session = playTo(playTo(openGroup(servers), 3, { partition: [['leader']] }), 12);
    stepUntil(session, ({ stage }) => stage.servers.filter(({ role }) => role === 'looking').length === servers - 1);
    expect(captionOf(session)).toMatch(/waiting for a leader|enough votes/);

    const deletions = znodeCaptions(playTo(session, 16), false).filter((caption) => caption.includes('deletion'));
    expect(deletions.length).toBeGreaterThan(0);
    expect(deletions.filter((caption) => !caption.includes(`s${servers}`))).toEqual([]);
  },
);

test('a destroyed leader is missed only later, and a menu then removes it from the voters', () => {
  const session = playTo(openGroup(), 3, { remove: 's3' });
  expect(captionOf(session)).toBe('s3 is gone for good.');

  const [first] = faultMenu(frameAt(session, NOTHING).stage).flat();
  expect(first!.label).toBe('Remove s3 from the ensemble');
  expect(JSON.stringify(first)).toContain('reconfig -remove 3');
});

test("a client's old session keeps its name in Znodes, and its new one is its second", () => {
  const session = playTo(openGroup(), 3, { 'cut-off': 'bob' });
  playTo(playTo(session, 3.1, { pause: 's3' }), 3.2, { pause: ['s1', 's2'] });
  expect(znodeCaptions(playTo(session, 19)).join()).not.toContain('0x');

  const { ensemble } = playTo(playTo(session, 19, { calm: 'all' }), 35).cursor;
  const bob = clientView(ensemble, ensemble.clients[1]!.node);
  expect(sessionOwner(ensemble, bob.session)).toEqual({ client: 'bob', number: 2 });
});

test("the caption forgets a link's latency once it's restored", () => {
  const session = playTo(playTo(openGroup(), 3, { network: { latency: '150ms' } }), 9);
  expect(frameAt(session, NOTHING).live.latencyUs).toBeGreaterThan(300_000);

  playTo(playTo(session, 9, { calm: 'all' }), 9.1);
  expect(frameAt(session, NOTHING).live.latencyUs ?? 0).toBeLessThan(300_000);
});

test('a countdown never reads zero', () => {
  const wait = { kind: 'countdown', timer: 'vote', names: ['s1'], peer: 's2', endsAt: 1e6, lengthUs: 1e6 } as const;
  expect(conditionText(wait, 0.96e6)).toContain('send it again in a moment,');
  expect(conditionText(wait, 0.95e6)).toContain('send it again in 0.1 s,');
});

test("a full disk's failed attempts share a row, and its repair isn't a strength to vary", () => {
  const session = playTo(playTo(openGroup(), 5, { disk: { server: 's1', full: 'true' } }), 7);
  const rows = listStoryRows(frameAt(session, NOTHING).live.progress.rows).map((row) => rowText(row, null));
  expect(rows.filter((text) => text.startsWith('s1 leaves its leader'))).toHaveLength(1);

  playTo(session, 7, { disk: { server: 's1', full: 'false', slow: '1' } });
  expect(nameVariedSetting(activeBranch(session), eventCount(session))).toBe('tickTime');
});

test('a branch that begins with a repair has a short name', () => {
  const session = playTo(playTo(openGroup(), 3, { partition: [['leader']] }), 6);
  moveTo(session, { jumpTo: 5e6 });
  performClick(session, 'heal: all', 5e6);

  expect(branchInfo(session).branches[1]!.firstClick).toBe('heal the network');
});

type Clicks = [second: number, line: object][];

function playClicks(session: Session, clicks: Clicks, end: number): Session {
  for (const [second, line] of clicks) playTo(session, second, line);
  return playTo(session, end);
}

const lastResult = (session: Session) => activeBranch(session).eventLog.live.faults.results.at(-1)!;

test("a client that reconnects to the deposed leader doesn't end the downtime", () => {
  // Both clients know the leader, s5.
  const text = scenarioText('basics/live-group')
    .replace('servers: 3', 'servers: 5')
    .replaceAll(/(servers: \[s\d, s\d)\]/g, '$1, s4, s5]');
  const clicks: Clicks = [
    [2.856612, { dns: { server: 's3', resolves: false } }],
    [22.897612, { cut: 's5 > all except s5' }],
    [31.787612, { disk: { server: 's4', fail: 'fsync' } }],
    [32.101612, { alice: 'create /w2 v2' }],
  ];
  const session = playClicks(openSession({ text, file: 'group.yaml', seed: '745' }), clicks, 45);
  const { requests } = activeBranch(session).eventLog.live.requests;
  const { to } = lastResult(session).downtime!;

  const firstAnswer = requests
    .flatMap(({ end }) => (end?.error === 'OK' && end.at > 24e6 ? end.at : []))
    .sort((a, b) => a - b)[0]!;
  expect(firstAnswer - to).toBeLessThan(500_000);
});

test('a leader that nobody has joined waits for followers, and a lying disk is not slow', () => {
  const session = playClicks(
    openGroup(3, 807),
    [
      [3.790063, { disk: { server: 's2', lying: true } }],
      [4.798063, { alice: 'create /w0 v0' }],
      [7.197543, { 'cut-off': 'bob' }],
      [8.753543, { alice: 'create /w1 v1' }],
      [25.650343, { 'power-loss': 's3' }],
      [26.845343, { alice: 'create /w2 v2' }],
      [29.575443, { start: 's3' }],
    ],
    35,
  );

  const step = activeBranch(session).eventLog.live.steps.findLast(
    ({ sequence }) => sequence.topic === 'election',
  )!.event;
  const details = [{ step }, { zxid: makeZxid(2, 1) }].flatMap((request) =>
    chartAtCursor(session, request).chart!.rows.map(({ detail }) => detail),
  );
  expect(details).toContain('s3 waits for followers');
  expect(details.join()).toContain('fsyncs it');
  expect(details.join()).not.toMatch(/trying to connect|slow disk/);
});

test('a wait counts only the time up to the cursor', () => {
  const text = 'clients: [{ name: bob, servers: s3, timeout: 40s }]\nscript: [until: all serving, wait: 60s]';
  const clicks: Clicks = [
    [3, { partition: [['s3', 'bob']] }],
    [3.1, { bob: 'create /w' }],
  ];
  const session = playClicks(openSession({ text, file: 't.yaml', seed: '1' }), clicks, 8);
  const { zxid } = logView(session.cursor.ensemble, 2).at(-1)!;
  const waitedUs = (): number => chartAtCursor(session, { zxid }).chart!.rows.at(-1)!.durationUs;

  const atHead = waitedUs();
  moveTo(session, { jumpTo: 5e6 });
  expect(atHead - waitedUs()).toBe(3e6);
});

test("a card's comparison covers the requests since its first fault", () => {
  const session = playClicks(
    openGroup(3, 169),
    [
      [4.412631, { cut: 's2 > all except s2' }],
      [7.594632, { disk: { server: 's3', lateNames: true } }],
      [30.984771, { disk: { server: 's3', lateNames: false } }],
    ],
    38,
  );

  const { comparison, writes } = lastResult(session);
  expect(writes.unknown).toBeGreaterThan(0);
  expect(comparison!.during).toMatchObject({ unknown: writes.unknown });
});

test("a card neither blames a disk for an isolated client's requests, nor leaves them out of its table", () => {
  const clicks: Clicks = [
    [17.491385, { 'cut-off': 'alice' }],
    [33.453385, { disk: { server: 's3', lying: true } }],
  ];
  const { impact, comparison, writes } = lastResult(playClicks(openGroup(3, 856), clicks, 51));

  expect(impact).toMatchObject({ kind: 'interrupted', clients: ['alice'], isEarlier: true });
  expect(comparison!.during).toMatchObject({ failed: writes.failed });
});

test("a heal's links leave out the spare clients", () => {
  const session = playTo(playTo(openGroup(), 3, { partition: [['s1']] }), 4, {
    mend: ['s1 <> s2', 's1 <> alice', 's1 <> carol'],
  });
  const rows = listStoryRows(frameAt(session, NOTHING).live.progress.rows).map((row) => rowText(row, null));
  expect(rows.at(-1)).toContain('s1’s links with s2 and alice');
});

test("a wiped server has no epoch in Compare's State", () => {
  const session = playTo(openGroup(), 4);
  moveTo(session, { jumpTo: 3e6 });
  playTo(playTo(playTo(session, 3, { kill: 's1' }), 3, { wipe: 's1' }), 4);

  const { fields } = compareWith(session, { branch: 0, since: null })!;
  expect(fields).toContainEqual({ server: 's1', field: 'currentEpoch', mine: '–', theirs: '1' });
});

test.for([
  [3.2, 'because s3 lost power'],
  [7.5, 'because it heard nothing from s3'],
] as const)("a client's timeout after a power loss at %s s is told as %s", ([second, cause]) => {
  const text = 'clients: [{ name: bob, servers: s3, timeout: 10s }]\nscript: [until: all serving, wait: 60s]';
  const clicks: Clicks = [
    [3, { pause: 's3' }],
    [second, { 'power-loss': 's3' }],
  ];
  const session = playClicks(openSession({ text, file: 't.yaml', seed: '1' }), clicks, 11);

  const rows = listStoryRows(frameAt(session, NOTHING).live.progress.rows).map((row) => rowText(row, null));
  expect(rows.join(' ')).toContain(cause);
});
