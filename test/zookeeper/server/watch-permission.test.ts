// Events of nodes that the watching client may not read.

import { expect, test } from 'vitest';
import { ownConnection } from '../../../src/zookeeper/server/connections.ts';
import { OPEN_ACL_UNSAFE, PERMS, type Acl } from '../../../src/zookeeper/server/protocol.ts';
import { applyTxn } from '../../../src/zookeeper/server/tree/process-txn.ts';
import type { TxnBody } from '../../../src/zookeeper/server/tree/txn-body.ts';
import { addWatch, watchesSummary } from '../../../src/zookeeper/server/watch-manager.ts';
import { resetWatches } from '../../../src/zookeeper/server/watch-operations.ts';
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

function makeScene(checksReadOfWatchers = true): Scene {
  const ctx = makeProcessors('follower', { server: { checksReadOfWatchers } });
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

test('setWatches fires events without checking ACLs [WATCH-22, WATCH-23]', () => {
  const scene = makeScene();
  triggered(scene, created('/p', PRIVATE));
  const lists = { data: ['/p'], exist: ['/p'], child: [] };
  const watcher = { connection: scene.stranger, session: sessionId(1) };
  expect(resetWatches(scene.ctx, { op: 'setWatches', relativeZxid: 0, ...lists }, watcher)).toHaveLength(2);
});

test('before ZOOKEEPER-4799, watch events ignore ACLs [WATCH-23]', () => {
  const scene = makeScene(false);
  watchBoth(scene, '/', 'PERSISTENT_RECURSIVE');
  expect(triggered(scene, created('/p', PRIVATE))).toEqual(['stranger NodeCreated /p', 'owner NodeCreated /p']);
});
