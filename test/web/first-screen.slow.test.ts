// The workbench's first screen: a group of members, whose znodes outlive a leader, but not their sessions.

import { expect, test } from 'vitest';
import { addSpareClients, resizeEnsemble } from '../../src/scenario/resize.ts';
import { listStoryRows } from '../../src/view/live/story-rows.ts';
import { memberMenuItems } from '../../web/panes/ensemble/menus.ts';
import { addClientLines } from '../../web/panes/ensemble/traffic.ts';
import { foldedText } from '../../web/text/process-steps.ts';
import { rowText } from '../../web/text/story.ts';
import { znodeCaption } from '../../web/text/znodes.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { playTo } from './live-run.ts';
import { NOTHING, scenarioText, treeOf } from './moment.ts';

const GROUP = scenarioText('basics/live-group');
const ownedBy = (...names: string[]): string[] => names.map((name) => `/online/${name}: ephemeral, owned by ${name}`);
const registers = (name: string): string =>
  `${name} registers as /online/${name}, an ephemeral znode that lasts as long as its session.`;

const open = (text = GROUP): Session => openSession({ text, file: 'group.yaml' });

function storyOf(session: Session): string[] {
  const rows = listStoryRows(frameAt(session, NOTHING).live.progress.rows);
  return rows.map((row) => `${rowText(row, null)} ${foldedText(row)}`.trim());
}

function membersOf(session: Session): string[] {
  const rows = treeOf(session, -1).rows.filter(({ parent }) => parent === '/online');
  return rows.map((row) => `${row.key}: ${znodeCaption(row, String)}`);
}

function addClient(session: Session, second: number): Session {
  for (const [verb, value] of addClientLines(frameAt(session, NOTHING).live)) {
    playTo(session, second, { [verb]: value });
  }
  return playTo(session, second + 2);
}

test.for([3, 1, 5, 9])('with %i servers, it opens on two members, and the setup takes one row', (servers) => {
  const session = open(servers === 3 ? GROUP : resizeEnsemble(GROUP, ['s1', 's2', 's3'], servers, 0).text);
  expect(membersOf(session)).toEqual(ownedBy('alice', 'bob'));
  expect(storyOf(session)).toEqual([`${registers('alice')} Likewise for bob.`]);

  // The scoreboard counts the script's two requests, but none for registering.
  const { requests } = activeBranch(session).eventLog.live.requests;
  expect(requests.filter(({ workload }) => workload !== 'traffic')).toHaveLength(2);
});

test('the znodes survive a failover, and never look as if they might not', () => {
  const session = playTo(open(), 3, { kill: 'leader' });
  for (let second = 3.25; second < 16; second += 0.25) {
    expect(membersOf(playTo(session, second))).toEqual(ownedBy('alice', 'bob'));
  }
  expect(storyOf(session).filter((text) => text.includes('/online'))).toHaveLength(1);
});

test.for([
  ['kill', 'killed', 'start'],
  ['isolate', 'isolated', 'let-back'],
] as const)('after "%s: bob", its znode counts down to its deletion, and returns with bob', ([verb, past, repair]) => {
  const session = playTo(open(), 3, { [verb]: 'bob' });
  const promised = [3.1, 7, 12].map((second) => {
    const [alice, bob = ''] = membersOf(playTo(session, second));
    expect([alice]).toEqual(ownedBy('alice'));
    return second + Number(/^\/online\/bob: its session expires in (\d+) s$/.exec(bob)?.[1]);
  });

  expect(membersOf(playTo(session, 15))).toEqual(ownedBy('alice'));
  const expiredAt = activeBranch(session).eventLog.live.steps.find(({ facts }) => facts.kind === 'expiry')!.at / 1e6;
  expect(promised.map((second) => Math.floor(second - expiredAt))).toEqual([0, 0, 0]);

  playTo(session, 15, { [repair]: 'bob' });
  expect(membersOf(playTo(session, 25))).toEqual(ownedBy('alice', 'bob'));
  expect(storyOf(session).filter((text) => text.includes('/online/bob'))).toEqual([
    `You ${past} bob. Its session still owns /online/bob.`,
    'bob’s session expires, so ZooKeeper deletes /online/bob.',
    registers('bob'),
  ]);
});

test('after a quick restart, Story says what bob waits for', () => {
  const session = playTo(playTo(open(), 3, { kill: 'bob' }), 4, { start: 'bob' });
  expect(membersOf(playTo(session, 5))[1]).toContain('its session expires in');
  expect(storyOf(playTo(session, 15)).slice(-3)).toEqual([
    '/online/bob already exists, and doesn’t belong to bob’s session, so bob waits for its deletion.',
    'bob’s old session expires, so ZooKeeper deletes /online/bob.',
    registers('bob'),
  ]);
});

test('a client that’s added under Traffic registers, also if the scenario had no spare one', () => {
  const withoutSpares = GROUP.replaceAll(/^.*start: none }\n/gm, '');
  for (const text of [GROUP, addSpareClients(withoutSpares, ['alice', 'bob'])]) {
    const session = addClient(playTo(open(text), 2), 2);
    expect(membersOf(session)).toEqual(ownedBy('alice', 'bob', 'carol'));
    expect(storyOf(session).slice(1)).toEqual([registers('carol')]);
  }
});

test('the fault bar offers to kill a running member, and no other client', () => {
  const offersOf = (session: Session) => memberMenuItems(frameAt(session, NOTHING).stage).map(({ label }) => label);
  const session = open();
  expect(offersOf(session)).toEqual(['Kill bob']);
  expect(offersOf(playTo(session, 2, { kill: 'bob' }))).toEqual(['Kill alice']);
  expect(offersOf(open(scenarioText('basics/live-ensemble')))).toEqual([]);
});
