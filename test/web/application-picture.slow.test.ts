// What an application's picture shows in particular situations.

import { expect, test } from 'vitest';
import { listRepairs } from '../../web/panes/ensemble/application/repairs.ts';
import { cardState, describeRow, tieLabels } from '../../web/text/application-picture.ts';
import { applicationStateText, spanLabels } from '../../web/text/application.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, goTo, type Session } from '../../web/worker/session.ts';
import { scenarioWith } from '../programs/run-program.ts';
import { NOTHING } from './moment.ts';
import { appText, cardOf, CROWD, pictureOf, play, playOn, tiesOf } from './play-application.ts';

const FREEZE = ['SendThread', 'EventThread'].map((thread) => ({ stall: { server: 'master1', thread, for: '12s' } }));

const labelsOf = (session: Session, name: string) => tiesOf(session, name).map((tie) => tieLabels(tie)[0]);
const rowsOf = (session: Session) => pictureOf(session).znodes.flatMap((row) => (row === null ? [] : describeRow(row)));

/** The picture at each step after this second. */
function stepPictures(session: Session, since: number) {
  const steps = activeBranch(session).eventLog.live.steps.filter(
    ({ at, isFolded }) => at > since * 1e6 && isFolded !== true,
  );
  return steps.map(({ event }) => {
    goTo(session, event);
    return pictureOf(session);
  });
}

function arrowsSince(session: Session, since: number): string {
  const arrows = stepPictures(session, since).flatMap(({ ties }) =>
    ties.filter(({ kind }) => kind === 'step' || kind === 'earlier'),
  );
  return arrows.map((tie) => `${tieLabels(tie)[0]} ${tie.rows.join()}`).join('\n');
}

test('a program that neither writes nor watches stands behind the others', () => {
  const { cards } = pictureOf(play(appText('shard-assignment'), 2));
  expect(cards.filter(({ isNear }) => !isNear)).toMatchObject([
    { names: ['user'], lastRead: expect.stringMatching(/^\/shards\//) },
  ]);
});

test('a deleted znode and old values are struck out for a while, and no row moves', () => {
  const session = play(appText('shard-assignment'), 2);
  const keysOf = () => pictureOf(session).znodes.map((row) => row?.key);
  const before = keysOf();

  playOn(session, { kill: 'worker1' }, 7.7);
  const struck = pictureOf(session);
  expect(keysOf()).toEqual(before);
  expect(rowsOf(session)).toContain('/workers/worker1, deleted');
  expect(struck.znodes).toContainEqual(
    expect.objectContaining({ path: '/shards/a', oldValue: 'worker1', value: 'worker2' }),
  );

  expect(struck.pulses.map(({ row, isWatchEvent }) => `${row} ${isWatchEvent}`)).toEqual(
    expect.arrayContaining(['/workers true', '/shards/a false']),
  );

  playOn(session, 12);
  expect(keysOf()).toEqual(before.map((key) => (key === '/workers/worker1' ? undefined : key)));
  expect(pictureOf(session).znodes.filter((row) => row?.kind === 'znode' && row.oldValue !== null)).toEqual([]);
  moveTo(session, { jumpTo: 7.7e6 });
  expect(pictureOf(session)).toEqual(struck);
});

test('each step of a reaction is an arrow', () => {
  expect(arrowsSince(play(appText('shard-assignment'), 2, { kill: 'worker1' }, 9), 2)).toMatch(
    /watch fires: list changed \/workers\nlists 2 children \/workers\nsets 4 at once \/shards\/a,/,
  );
});

test('a lost reply is an arrow', () => {
  const session = play(appText('lock'), 2, { 'lose-reply': { client: 'worker1', op: 'create' } }, 9);
  expect(arrowsSince(session, 2)).toContain('reply lost /lock');
});

test('a delayed read waits on its line, and then stands beside the read before it', () => {
  const session = play(
    appText('configuration'),
    2,
    { delay: { from: 'worker1', op: 'get', path: '/password', by: '3200ms' } },
    5,
  );
  expect(labelsOf(session, 'worker1')).toContain('read: no reply yet');
  expect(arrowsSince(playOn(session, 8), 5)).toMatch(/reads \S*3\S* \/password\nread \S*2\S* before \/host/);
});

test('a frozen process looks it, and counts down until it thaws', () => {
  const session = play(appText('master-failover'), 2, ...FREEZE, 3);
  expect([cardState(cardOf(session, 'master1')), labelsOf(session, 'master1')]).toEqual([
    ['frozen'],
    ['session ends in'],
  ]);
  expect(cardState(cardOf(playOn(session, 18), 'master1'))).toEqual([]);
});

test.for(
  [[{ kill: 'master1' }], [{ pause: 'master1' }], [{ isolate: 'master1' }], FREEZE, FREEZE.slice(1)].map((faults) => ({
    faults,
  })),
)('the caption calls a process what its card does (case %#)', ({ faults }) => {
  const session = play(appText('master-failover'), 2, ...faults, 2.1);
  const caption = applicationStateText(frameAt(session, NOTHING).live.application!);
  expect(caption).toBe(`master1 is ${cardState(cardOf(session, 'master1'))[0]}.`);
});

test('an application’s outage names who got stuck, and has no table of latencies', () => {
  const session = play(appText('master-failover'), 5, ...FREEZE, 18);
  const { timeline, live } = frameAt(session, { ...NOTHING, timeline: { view: 'whole', cells: 100 } });
  expect(timeline!.strip[0]!.spans.map((span) => spanLabels(span)[0])).toEqual(['user got stuck']);
  expect(live.results.at(-1)!.comparison).toBeNull();
});

test('a countdown stops without a quorum, and says that a new leader has restarted it', () => {
  const session = play(appText('master-failover'), 2, { kill: 'master1' }, 4, { kill: ['s1', 's3'] }, 12);
  expect([pictureOf(session).service, labelsOf(session, 'master1')]).toEqual(['no-quorum', ['owns']]);
  expect(labelsOf(playOn(session, { start: 's1' }, 14), 'master1')).toEqual(['timer reset: session ends in']);
});

test('a restarted process’s znode belongs to its old session', () => {
  const session = play(appText('service-registry'), 2, { kill: 'provider2' }, { start: 'provider2' }, 4);
  expect(labelsOf(session, 'provider2')).toEqual(['old session ends in', 'watches']);
  expect(labelsOf(playOn(session, { kill: 'leader' }, 7), 'provider2')).toContain('old session ends in');
});

test('a paused process’s watch goes unheard, and is lost with its session', () => {
  const session = play(appText('master-failover'), 2, { pause: 'master2' }, 3);
  expect(labelsOf(session, 'master2')).toEqual(['watches, but can’t hear']);
  expect(labelsOf(playOn(session, 12), 'master2')).toEqual(['watch lost']);
});

test('watches on the root and on missing znodes have rows', () => {
  const source = `export async function w(zk) {
    await zk.children('/', () => {});
    for (const path of ['/ready', '/a/b/c']) await zk.exists(path, () => {});
  }`;
  const session = play(scenarioWith(source), 4);
  expect(rowsOf(session)).toEqual(['/ready, doesn’t exist', '/a/b/c, doesn’t exist', '/']);
  expect(tiesOf(session, 'w')[0]?.rows).toHaveLength(3);
});

test('twenty processes and 500 znodes fold, except for a victim and the current step', () => {
  const session = play(CROWD, 4, { kill: 'w17' }, 4.5);
  expect(pictureOf(session).cards.map(({ names }) => names.length)).toEqual([1, 1, 1, 1, 1, 15]);
  expect(pictureOf(session).znodes).toHaveLength(12);
  expect(rowsOf(session)).toEqual(expect.arrayContaining(['17 more under /members', '478 more under /jobs']));
  expect(tiesOf(session, 'w17')).toMatchObject([{ session: 'silent', rows: ['/members/w17'] }]);

  const arrows = stepPictures(playOn(session, 12), 0).flatMap(({ ties }) => ties.filter((tie) => tie.kind === 'step'));
  expect(arrows).not.toEqual([]);
  expect(arrows.filter(({ members, rows, paths }) => members !== null || rows[0] !== paths[0])).toEqual([]);
});

test.for([
  [FREEZE, ['Unfreeze master1']],
  [
    [{ cut: 'master1 <> all' }, { cut: 'master2 <> all' }],
    ['Reconnect master1', 'Reconnect master2'],
  ],
  [[{ 'cut-off': 'master1' }], ['Reconnect master1']],
  [
    [{ kill: ['s1', 's2', 's3'] }, { kill: 'user' }],
    ['Restart s1 and 2 more', 'Restart user'],
  ],
  [[{ kill: ['s1', 's2'] }], ['Restart s1 and s2']],
] as const)('each fault has one plain repair (%#)', ([faults, labels]) => {
  const { stage } = frameAt(play(appText('master-failover'), 2, ...faults, 2.1), NOTHING);
  expect(listRepairs(stage).map(({ label }) => label)).toEqual(labels);
});
