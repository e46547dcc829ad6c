import { describe, expect, test } from 'vitest';
import type { Effect } from '../../../src/base/step.ts';
import type { Submission } from '../../../src/zookeeper/client/items.ts';
import { application } from '../../../src/zookeeper/server/application.ts';
import type { ServerRequest } from '../../../src/zookeeper/server/processors/request.ts';
import { NO_SESSION, OPEN_ACL_UNSAFE } from '../../../src/zookeeper/server/protocol.ts';
import { CONTAINER_MANAGER } from '../../../src/zookeeper/server/thread-kinds.ts';
import { createNode, deleteNode, setNodeData } from '../../../src/zookeeper/server/tree/data-tree.ts';
import { CONTAINER_OWNER, ttlOwner } from '../../../src/zookeeper/server/tree/ephemeral-type.ts';
import {
  asPeer,
  enqueued,
  itemsFor,
  makeProcessors,
  step,
  type Processors,
  type ProcessorsOptions,
} from '../../support/processors-context.ts';
import { act, ask, call, exists, hush, makeServing, nodeOf, notesOf, runMs } from '../../support/serving-ensemble.ts';

/** Makes a leader whose container timer started at 10,000 ms and fires every second. */
function makeManager(options: ProcessorsOptions = {}): Processors {
  const ctx = makeProcessors('leader', { ...options, config: { containerCheckIntervalMs: 1000, ...options.config } });
  step(ctx, CONTAINER_MANAGER, { type: 'start' });
  return ctx;
}

/** Creates a node. `nth` is the number of creates below its parent, which becomes the parent's cversion. */
function make(ctx: Processors, path: string, owner: string, nth = 1): void {
  const made = {
    path,
    data: null,
    acl: OPEN_ACL_UNSAFE,
    owner,
    parentCVersion: nth,
    zxid: 0x1_0000_0001,
    time: 10_000,
  };
  createNode(ctx.parts, ctx.refs, made);
}

function pathsOf(effects: readonly Effect[]): unknown[] {
  return enqueued(effects)
    .map(({ item }) => (item as unknown as ServerRequest).operation as { path: string })
    .map(({ path }) => path);
}

/** Returns the delete requests up to time `ms`, each with its time in milliseconds. */
function askedUntil(ctx: Processors, ms: number): [number, unknown][] {
  const requested: [number, unknown][] = [];
  for (;;) {
    const { blockedOn } = ctx.thread;
    if (blockedOn?.on !== 'queue') throw new Error('the timer is not waiting');
    if (blockedOn.deadline > ms * 1000) return requested;

    ctx.now = blockedOn.deadline;
    for (const path of pathsOf(step(ctx, CONTAINER_MANAGER, { type: 'timeout' }))) {
      requested.push([ctx.now / 1000, path]);
    }
  }
}

describe('the container manager deletes [TREE-19]', () => {
  test('a container whose last child was deleted', () => {
    const ctx = makeManager();
    make(ctx, '/c', CONTAINER_OWNER);
    make(ctx, '/c/x', NO_SESSION);
    make(ctx, '/plain', NO_SESSION);
    expect(askedUntil(ctx, 12_000)).toEqual([]);
    deleteNode(ctx.parts, ctx.refs, '/c/x', 0x1_0000_0002, true);
    expect(askedUntil(ctx, 13_000)).toEqual([[13_000, '/c']]);
    expect(askedUntil(ctx, 14_000)).toEqual([[14_000, '/c']]); // The manager asks again until the node is deleted.
    deleteNode(ctx.parts, ctx.refs, '/c', 0x1_0000_0003, true);
    expect(askedUntil(ctx, 20_000)).toEqual([]);
  });

  test('a container that never had children, after the delay set by the release or configuration [CFG-52]', () => {
    const never = { server: { containerMaxNeverUsedIntervalMs: 0 } };
    const set = { ...never, config: { containerMaxNeverUsedIntervalMs: 3000 } };
    for (const [options, first] of [
      [{}, 311_000],
      [never, null],
      [set, 14_000],
    ] as const) {
      const ctx = makeManager(options);
      make(ctx, '/c', CONTAINER_OWNER);
      expect(askedUntil(ctx, 400_000)[0] ?? null).toEqual(first === null ? null : [first, '/c']);
    }
  });

  test('a childless TTL znode whose data is older than its TTL [TREE-20]', () => {
    const ctx = makeManager();
    make(ctx, '/t', ttlOwner(2000));
    make(ctx, '/t/x', NO_SESSION);
    expect(askedUntil(ctx, 14_000)).toEqual([]);
    setNodeData(ctx.parts, ctx.refs, '/t', null, 1, 0x1_0000_0002, 14_000);
    deleteNode(ctx.parts, ctx.refs, '/t/x', 0x1_0000_0003, true);
    expect(askedUntil(ctx, 16_000)).toEqual([]);
    expect(askedUntil(ctx, 17_000)).toEqual([[17_000, '/t']]);
  });
});

test('deletions are requested one at a time, limited by containerMaxPerMinute [TREE-20]', () => {
  const ctx = makeManager({ config: { containerMaxPerMinute: 120 } });
  for (const path of ['/b', '/a', '/c']) make(ctx, path, ttlOwner(1));
  expect(askedUntil(ctx, 12_000)).toEqual([
    [11_000, '/a'],
    [11_500, '/b'],
    [12_000, '/c'],
    [12_000, '/a'], // First request of the next check.
  ]);

  const fast = makeManager({ config: { containerMaxPerMinute: 100_000 } });
  for (const path of ['/b', '/a']) make(fast, path, ttlOwner(1));
  fast.now = 11_000_000;
  const effects = step(fast, CONTAINER_MANAGER, { type: 'timeout' });
  expect(effects).toMatchObject([{ type: 'enqueue' }, { type: 'continue', item: { type: 'delete-next' } }]);
});

test('the container timer runs only on the server in charge and stops when its role ends [TREE-19]', () => {
  for (const [role, has] of [
    ['leader', true],
    ['standalone', true],
    ['follower', false],
    ['observer', false],
  ] as const) {
    const ctx = makeProcessors(role);
    expect(
      ctx.started.some(
        (effect) => effect.type === 'start' && Math.floor(effect.thread / 0x40000000000) === CONTAINER_MANAGER,
      ),
    ).toBe(has);
    expect(
      itemsFor(
        asPeer(ctx, () => application.stopProcessors(ctx)),
        CONTAINER_MANAGER,
      ),
    ).toEqual(has ? ['stop'] : []);
  }

  const ctx = makeManager();
  step(ctx, CONTAINER_MANAGER, { type: 'stop' });
  expect(ctx.thread.ending).toBe(true);
  step(ctx, CONTAINER_MANAGER, { type: 'start' }, 0, 8);
  step(ctx, CONTAINER_MANAGER, { type: 'timeout' });
  expect(ctx.thread.ending).toBe(true);
});

const container = (path: string): Submission => ({
  op: 'createContainer',
  path,
  data: null,
  acl: OPEN_ACL_UNSAFE,
  mode: 'CONTAINER',
});
const ttl = (path: string, ttlMs: number): Submission => {
  return { op: 'createTTL', path, data: null, acl: OPEN_ACL_UNSAFE, mode: 'PERSISTENT_WITH_TTL', ttlMs };
};

test.for([1, 3])(
  'with %i servers, unused znodes are deleted on all of them, even under a new leader [TREE-19]',
  (voters) => {
    const it = makeServing({
      voters,
      clients: [['s1']],
      server: { containerCheckIntervalMs: 1000, extendedTypesEnabled: true },
    });

    expect(ask(it, 'c1', container('/c'))).toMatchObject({
      error: 'OK',
      result: { op: 'createContainer', stat: { ephemeralOwner: NO_SESSION } },
    });

    expect(ask(it, 'c1', ttl('/t', 2500))).toMatchObject({
      error: 'OK',
      result: { op: 'createTTL', stat: { ephemeralOwner: NO_SESSION } },
    });

    call(it, 'c1', 'create /c/x');
    runMs(it, 1500);
    expect(exists(it, 's1', '/t')).toBe(true);
    if (voters > 1) {
      act(it, { type: 'kill', node: nodeOf(it, 's3') });
      runMs(it, 2000);
    }

    runMs(it, 3500);
    expect([exists(it, 's1', '/t'), exists(it, 's1', '/c')]).toEqual([false, true]);
    call(it, 'c1', 'delete /c/x');
    hush(it);
    runMs(it, 1500);
    expect(exists(it, 's1', '/c')).toBe(false);
    expect(notesOf(it, 'request-prepared')).toMatchObject([
      { operation: 'deleteContainer', session: NO_SESSION, error: 'OK' },
    ]);
  },
);
