// Events of nodes that the watching client may not read.

import { expect, test } from 'vitest';
import { ownConnection } from '../../../src/zookeeper/server/connections.ts';
import { OPEN_ACL_UNSAFE, PERMS, type Acl } from '../../../src/zookeeper/server/protocol.ts';
import { applyTxn } from '../../../src/zookeeper/server/tree/process-txn.ts';
import type { TxnBody } from '../../../src/zookeeper/server/tree/txn-body.ts';
import { addWatch, watchesSummary } from '../../../src/zookeeper/server/watch-manager.ts';
import { resetWatches } from '../../../src/zookeeper/server/watch-operations.ts';
import { readableMissedEvents } from '../../../src/zookeeper/server/watch-permission.ts';
import { attach, makeProcessors, sessionId, type Processors } from '../../support/processors-context.ts';

const OWNER = { scheme: 'digest', id: 'u:x' };
const PRIVATE: Acl = [{ perms: PERMS.ALL, ...OWNER }];
const WRITABLE: Acl = [
  { perms: PERMS.ALL, ...OWNER },
  { perms: PERMS.WRITE + PERMS.CREATE + PERMS.DELETE + PERMS.ADMIN, scheme: 'world', id: 'anyone' },
];

interface Scene {
  readonly ctx: Processors;
  readonly stranger: number;
  readonly owner: number;
  zxid: number;
}

function makeScene(checksReadOfWatchers = true, setWatchesChecksAcl = true): Scene {
  const ctx = makeProcessors('follower', { server: { checksReadOfWatchers, setWatchesChecksAcl } });
  const [stranger, owner] = [attach(ctx, sessionId(1), 51), attach(ctx, sessionId(2), 52)];
  const connection = ownConnection(ctx, owner);
  connection.authInfo = [...connection.authInfo, OWNER];
  return { ctx, stranger, owner, zxid: 0x1_0000_0000 };
}

function created(path: string, acl: Acl = OPEN_ACL_UNSAFE): TxnBody {
  return { type: 'create', path, data: null, acl, ephemeral: false, parentCVersion: 1 };
}

/** Returns the events that a transaction triggers, with their receivers. */
function triggered(scene: Scene, body: TxnBody): string[] {
  const zxid = ++scene.zxid;
  const { events } = applyTxn(scene.ctx, {
    type: 'txn',
    zxid,
    session: sessionId(9),
    cxid: 1,
    timeMs: 0,
    body,
    digest: '',
    bytes: 0,
  });
  return events.map(
    ({ connection, event, path }) => `${connection === scene.owner ? 'owner' : 'stranger'} ${event} ${path}`,
  );
}

function watchBoth(
  { ctx, stranger, owner }: Scene,
  path: string,
  mode: 'STANDARD' | 'PERSISTENT' | 'PERSISTENT_RECURSIVE',
): void {
  for (const connection of [stranger, owner]) {
    for (const table of ['data', 'child'] as const) {
      addWatch(ctx.parts, ctx.refs.watches, { table, path, connection }, mode, false);
    }
  }
}

test('a watcher needs READ on a znode to get its events, and on the parent to get child events [WATCH-23]', () => {
  const scene = makeScene();
  watchBoth(scene, '/', 'PERSISTENT_RECURSIVE');
  watchBoth(scene, '/p', 'PERSISTENT');
  expect(triggered(scene, created('/p', PRIVATE))).toEqual(['owner NodeCreated /p']);
  expect(triggered(scene, created('/p/open'))).toEqual([
    'stranger NodeCreated /p/open',
    'owner NodeCreated /p/open',
    'owner NodeChildrenChanged /p',
  ]);

  expect(triggered(scene, { type: 'setData', path: '/p', data: null, version: 1 })).toEqual([
    'owner NodeDataChanged /p',
  ]);

  expect(triggered(scene, { type: 'delete', path: '/p/open' })).toEqual([
    'stranger NodeDeleted /p/open',
    'owner NodeDeleted /p/open',
    'owner NodeChildrenChanged /p',
  ]);

  expect(triggered(scene, { type: 'delete', path: '/p' })).toEqual(['owner NodeDeleted /p']);
});

test("NodeChildrenChanged checks the parent's ACL, not the child's [WATCH-23]", () => {
  const scene = makeScene();
  watchBoth(scene, '/', 'STANDARD');
  expect(triggered(scene, created('/secret', PRIVATE))).toEqual([
    'stranger NodeChildrenChanged /',
    'owner NodeChildrenChanged /',
  ]);
});

test('with only WRITE permission, a one-shot watch is consumed without an event, and this is recorded [WATCH-23]', () => {
  const scene = makeScene();
  watchBoth(scene, '/w', 'STANDARD');
  scene.ctx.notes.length = 0;
  expect(triggered(scene, created('/w', WRITABLE))).toEqual(['owner NodeCreated /w']);
  expect(scene.ctx.notes.filter(({ type }) => type === 'watch-withheld')).toEqual([
    { type: 'watch-withheld', session: sessionId(1), event: 'NodeCreated', path: '/w', zxid: scene.zxid },
  ]);

  expect(watchesSummary(scene.ctx.parts, scene.ctx.refs.watches).watches).toBe(0);
});

test("a deletion event withheld from a data watch isn't delivered through the child watch [WATCH-13] [WATCH-23]", () => {
  const scene = makeScene();
  triggered(scene, created('/p', PRIVATE));
  watchBoth(scene, '/p', 'STANDARD');
  expect(triggered(scene, { type: 'delete', path: '/p' })).toEqual(['owner NodeDeleted /p']);
});

/** Returns the events of a setWatches for a private, an open, and a missing znode in each of its lists. */
function restored(scene: Scene, connection: number): string[] {
  const paths = ['/p', '/open', '/none'];
  const operation = { op: 'setWatches', relativeZxid: 0, data: paths, exist: paths, child: paths } as const;
  const events = resetWatches(scene.ctx, operation, { connection, session: sessionId(1) });
  return readableMissedEvents(scene.ctx, events).map(({ event, path }) => `${event} ${path}`);
}

test.for([true, false])('with setWatchesChecksAcl %s, the events of setWatches follow it [WATCH-23]', (checks) => {
  const scene = makeScene(true, checks);
  triggered(scene, created('/p', PRIVATE));
  triggered(scene, created('/open'));

  const all = restored(scene, scene.owner);
  expect(all).toHaveLength(8);
  expect(restored(scene, scene.stranger)).toEqual(all.filter((event) => !checks || !event.endsWith(' /p')));
  // Only the two watches on the missing znode's creation are registered.
  expect(watchesSummary(scene.ctx.parts, scene.ctx.refs.watches).watchCount).toBe(2);
});

test('before ZOOKEEPER-4799, watch events ignore ACLs [WATCH-23]', () => {
  const scene = makeScene(false);
  watchBoth(scene, '/', 'PERSISTENT_RECURSIVE');
  expect(triggered(scene, created('/p', PRIVATE))).toEqual(['stranger NodeCreated /p', 'owner NodeCreated /p']);
});
