// The view model of servers, clients and the network on the stage. Messages have their own test.

import { expect, test } from 'vitest';
import { frameAt } from '../../web/worker/frame.ts';
import { inspectSelection } from '../../web/worker/inspect.ts';
import { performClick } from '../../web/worker/perform-action.ts';
import { ALL, NOTHING, sessionAt, stepUntil, treeOf } from './moment.ts';

test("a session's timeout counts down on the leader, and not at all while there is no leader", () => {
  const session = sessionAt('basics/first-steps', 650);
  const { stage, cursor } = frameAt(session, NOTHING);
  const [alice] = stage.clients;
  expect(alice!.expiresAt).toBeGreaterThan(cursor.time + (alice!.timeoutMs / 2) * 1000);
  performClick(session, '{"kill":"leader"}', session.time);
  expect(frameAt(session, NOTHING).stage.clients[0]!.expiresAt).toBeNull();
});

test('a disk shows what its files hold, and what only the page cache has', () => {
  const session = sessionAt('basics/first-steps', 0);
  const { stage } = stepUntil(
    session,
    ({ stage: { servers } }) => servers[0]!.disk.unsynced > 0 && servers[0]!.disk.tail.length > 1,
  );

  const { disk } = stage.servers[0]!;
  expect(disk).toMatchObject({ acceptedEpoch: 1, currentEpoch: 1, snapshot: '0.0', faults: [] });
  expect(disk.tail.filter(({ storage }) => storage === 'logged')).toHaveLength(disk.unsynced);
  performClick(session, '{"disk":{"server":"s1","slow":"100","full":"true"}}', session.time);
  expect(frameAt(session, NOTHING).stage.servers[0]!.disk.faults).toEqual(['full', '100× slower']);
});

test('a server with a fast clock is marked', () => {
  const session = sessionAt('basics/first-steps', 650);
  performClick(session, '{"clock":{"server":"s1","speed":"1000%"}}', session.time);
  expect(frameAt(session, NOTHING).stage.servers.map(({ clock }) => clock)).toEqual([1000, 100, 100]);
});

test('nodes are in the same partition as long as a path connects them, even in one direction', () => {
  const session = sessionAt('basics/first-steps', 650);
  const islands = (): unknown => frameAt(session, NOTHING).stage.islands;
  expect(islands()).toEqual([[0, 1, 2, 3, 4]]);
  performClick(session, '{"partition":[["s1","alice"]]}', session.time);
  expect(islands()).toEqual([
    [0, 3],
    [1, 2, 4],
  ]);

  performClick(session, '{"mend":"s1 > s2"}', session.time);
  expect(islands()).toEqual([[0, 1, 2, 3, 4]]);
});

test('a node restarted after a kill or power loss shows none of its earlier state', () => {
  const session = sessionAt('basics/first-steps', 740);
  for (const line of [
    '{"kill":"s3"}',
    '{"power-loss":"s1"}',
    '{"kill":"alice"}',
    '{"start":"s3"}',
    '{"start":"s1"}',
    '{"start":"alice"}',
  ]) {
    performClick(session, line, session.time);
  }

  const { stage, logs } = frameAt(session, ALL);
  expect(stage.servers.map(({ label }) => label)).toEqual(['STARTING', 'FOLLOWING', 'STARTING']);
  expect(stage.clients[0]).toMatchObject({ state: 'STARTING', server: -1, pending: 0 });
  expect(logs!.rows[2]!.cells.some(({ applied }) => applied)).toBe(false);
  expect(treeOf(session, 2).rows).toEqual([]);
  const found = inspectSelection(session, { selection: { kind: 'server', node: 2 }, isFromNarration: false });
  expect(found).toMatchObject({ kind: 'details', details: { sections: [{ key: 'data' }, { key: 'log' }] } });
});
