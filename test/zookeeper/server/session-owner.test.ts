// A session should be owned by one connection. In ZooKeeper, up to the master branch, the owner is only a server. A
// late request from an abandoned connection can then be accepted after newer requests from another connection. Random
// runs found this; it is not confirmed on a real ensemble.

import { expect, test } from 'vitest';
import { threadId } from '../../../src/base/step.ts';
import { runInput, runNext } from '../../../src/kernel/run.ts';
import { postItem } from '../../../src/kernel/thread.ts';
import type { ClientItem } from '../../../src/zookeeper/client/items.ts';
import { SEND_THREAD } from '../../../src/zookeeper/client/thread-kinds.ts';
import { CLIENT_READER, FOLLOWER_REQUEST, PREP } from '../../../src/zookeeper/server/thread-kinds.ts';
import {
  act,
  call,
  hush,
  makeServing,
  nodeOf,
  notesOf,
  returned,
  runMs,
  type Serving,
} from '../../support/serving-ensemble.ts';

interface Fixture {
  readonly it: Serving;
  readonly c1: number;
  readonly s1: number;
  readonly s2: number;
  readonly s3: number;
}

/** Starts an ensemble led by s3, with a client on s1 that may connect to any server. */
function begin(ownerIsConnection: boolean): Fixture {
  const it = makeServing({ clients: [['s1', 's2', 's3']], decisions: { ownerIsConnection } });
  expect(call(it, 'c1', 'create /x start')).toMatchObject({ error: 'OK' });
  hush(it);
  const [c1, s1, s2, s3] = ['c1', 's1', 's2', 's3'].map((name) => nodeOf(it, name)) as [number, number, number, number];
  return { it, c1, s1, s2, s3 };
}

/** Moves the client by a direct message. The action `move` would do nothing if the client is already on that server. */
function move({ it, c1 }: Fixture, server: number, ms: number): void {
  const { world } = it.ensemble;
  const item: ClientItem = { type: 'move', server };
  runInput(world, world.now, { type: 'move-client' }, () => postItem(world, c1, threadId(SEND_THREAD, 0), item));
  runMs(it, ms);
}

function stall({ it }: Fixture, node: number, kind: number): void {
  act(it, { type: 'stall', node, kind, forUs: null, onlyLiving: true });
}

function unstall({ it }: Fixture, node: number, kind: number): void {
  act(it, { type: 'unstall', node, kind });
}

/** Runs up to the event that produces a note of this type. */
function runToNote({ it }: Fixture, type: string, name: string): void {
  const { world } = it.ensemble;
  for (const last = world.events + 10_000; notesOf(it, type, name).length === 0; runNext(world)) {
    expect(world.events).toBeLessThan(last);
  }
}

/**
 * Returns the value that the client finally reads. Its older write must have lost its reply, and the newer one must
 * have succeeded.
 */
function settled({ it }: Fixture, older: number, newer: number): unknown {
  expect(returned(it, older)).toMatchObject({ error: 'CONNECTIONLOSS' });
  expect(returned(it, newer)).toMatchObject({ error: 'OK' });
  runMs(it, 3000);
  return call(it, 'c1', 'get /x', 500)?.['result'];
}

const both = [
  { ownerIsConnection: true, left: 'new' },
  { ownerIsConnection: false, left: 'old' },
];

test.for(both)(
  'there and back, while the old write is still in the FollowerRequestProcessor: $left is left [SESS-25]',
  ({ ownerIsConnection, left }) => {
    const scene = begin(ownerIsConnection);
    const { it, s1, s2 } = scene;
    stall(scene, s1, FOLLOWER_REQUEST);
    const older = it.calls;
    call(it, 'c1', 'set /x old', 20);
    move(scene, s2, 100);
    const newer = it.calls;
    call(it, 'c1', 'set /x new', 100);
    move(scene, s1, 100);
    unstall(scene, s1, FOLLOWER_REQUEST);
    expect(settled(scene, older, newer)).toMatchObject({ data: left });
  },
);

test.for(both)(
  'an abandoned attempt is revalidated late, before PREP has seen the old write: $left is left [SESS-13] [SESS-25]',
  ({ ownerIsConnection, left }) => {
    const scene = begin(ownerIsConnection);
    const { it, s1, s2, s3 } = scene;
    act(it, {
      type: 'message-rule',
      match: { from: s1, to: s3, packet: 'REQUEST' },
      action: 'hold',
      delayUs: 0,
      skip: 0,
      times: 1,
    });

    const older = it.calls;
    call(it, 'c1', 'set /x old', 20);
    move(scene, s1, 20); // The REVALIDATE of s1 is queued behind the old write.
    move(scene, s2, 100);
    const newer = it.calls;
    call(it, 'c1', 'set /x new', 100);
    stall(scene, s3, PREP);
    act(it, { type: 'packets', match: { from: s1, to: s3, packet: 'REQUEST' }, action: 'release', skip: 0, times: 1 });
    runMs(it, 20);
    unstall(scene, s3, PREP);
    expect(settled(scene, older, newer)).toMatchObject({ data: left });
  },
);

test.for(both)(
  'a leader answers its client before it owns the session, and the client is gone again: $left is left [SESS-12]',
  ({ ownerIsConnection, left }) => {
    const scene = begin(ownerIsConnection);
    const { it, s2, s3 } = scene;
    move(scene, s3, 0);
    runToNote(scene, 'session-attached', 's3');
    stall(scene, s3, CLIENT_READER);
    runMs(it, 50);
    const older = it.calls;
    call(it, 'c1', 'set /x old', 20);
    move(scene, s2, 100);
    const newer = it.calls;
    call(it, 'c1', 'set /x new', 100);
    unstall(scene, s3, CLIENT_READER);
    expect(settled(scene, older, newer)).toMatchObject({ data: left });
  },
);

test.for(both)(
  "a connection gets the answer to an earlier one's question, ahead of its own: $left is left [SESS-13]",
  ({ ownerIsConnection, left }) => {
    const scene = begin(ownerIsConnection);
    const { it, s1, s2, s3 } = scene;
    act(it, {
      type: 'message-rule',
      match: { from: s1, to: s3, packet: 'REVALIDATE' },
      action: 'hold',
      delayUs: 0,
      skip: 0,
      times: 1,
    });

    move(scene, s1, 20);
    hush(it);
    move(scene, s1, 0);
    runToNote(scene, 'connection-closed', 's1'); // The second connection closes the first (SESS-05) before it sends its own REVALIDATE.
    stall(scene, s1, CLIENT_READER);
    act(it, {
      type: 'packets',
      match: { from: s1, to: s3, packet: 'REVALIDATE' },
      action: 'release',
      skip: 0,
      times: 1,
    });

    runMs(it, 50);
    const isAttached = notesOf(it, 'session-attached', 's1').length > 0;
    expect(isAttached).toBe(!ownerIsConnection);
    const older = it.calls;
    call(it, 'c1', 'set /x old', 20);
    move(scene, s2, 100);
    const newer = it.calls;
    call(it, 'c1', 'set /x new', 100);
    unstall(scene, s1, CLIENT_READER);
    expect(settled(scene, older, newer)).toMatchObject({ data: left });
  },
);
