// Tests I-WORK on short scenarios: each broken client or server is a violation, and the same script with a correct one
// isn't.

import { expect, test } from 'vitest';
import { own, peek, type Parts } from '../../src/base/parts.ts';
import { makeTable } from '../../src/base/table.ts';
import type { Ensemble } from '../../src/ensemble/ensemble.ts';
import { clientRefAt } from '../../src/ensemble/memory.ts';
import { BUG_FREE_DECISIONS } from '../../src/ensemble/spec.ts';
import { addCustomMutation } from '../../src/mutations/custom-mutations.ts';
import type { DecisionEdit } from '../../src/mutations/mutation.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import type { ClientDecisions } from '../../src/zookeeper/client/decisions.ts';
import { releaseLock } from '../../src/zookeeper/client/lock-recipe.ts';
import type { ServerRefs } from '../../src/zookeeper/server/server-state.ts';

const LOCKING = `
  - alice: create /lock
  - alice: lock /lock
  - { bob: lock /lock, async: true }
  - wait: 3s
  - { alice: unlock /lock, async: true }
  - wait: 3s`;

/** The leader crashes, and `pause` after its restart both clients open new sessions and run the script. */
function run(
  script: string,
  edit: DecisionEdit | null,
  pause: string,
  onEvent?: (ensemble: Ensemble) => void,
  timeout = '1s',
) {
  const mutations =
    edit === null ? [] : [addCustomMutation({ id: 'broken', edits: [edit] }, '', BUG_FREE_DECISIONS).id];
  const text = `name: test
check: I-WORK
ensemble: { tickTime: 200ms, syncLimit: 3, initLimit: 25 }
clients: [{ name: alice, servers: s1, timeout: ${timeout} }, { name: bob, servers: s2, timeout: ${timeout} }]
script:
  - until: all serving
  - kill: s3
  - calm: all
  - until: all serving
  - wait: ${pause}
  - open: alice
  - open: bob
  - wait: 100ms${script}
`;
  const { properties } = runToEnd(openRun(parseScenario(text, 'test.yaml'), { mutations }), onEvent);
  return properties.find(({ id }) => id === 'I-WORK');
}

function check(script: string, edit: DecisionEdit | null = null, pause = '2s') {
  const report = run(script, edit, pause);
  return report?.violation?.kind ?? report?.status;
}

const releases = (to: ClientDecisions['releases']): DecisionEdit => ({ layer: 'client', set: 'releases', to });

test('a client may wait for a lock for as long as another one holds it', () => {
  expect(check(LOCKING)).toBe('held');
});

test('an unlock may not fail, return early, or hang', () => {
  const fails = releases(() => releaseLock(null));
  const missesZnode = releases((held) => releaseLock(`${held}x`));
  const hangs = releases(function* () {
    yield { op: 'await', path: '/never', before: '/never' };
    return { error: 'OK', output: [] };
  });
  expect([fails, missesZnode, hangs].map((edit) => check(LOCKING, edit))).toEqual([
    'recipe-failed',
    'recipe-succeeded',
    'recipe-hangs',
  ]);
});

test('a thread that spins while time stands still ends the run', () => {
  const spins = releases(function* () {
    yield { op: 'await', path: '/never', before: '/never', forUs: Number.NaN };
    return { error: 'OK', output: [] };
  });
  expect(check(LOCKING, spins)).toBe('spinning');
});

test('a fault that has ended is no excuse for expiring a new session', () => {
  const idle = '\n  - alice: create /a\n  - wait: 2s';
  expect(check(idle)).toBe('held');
  expect(check(idle, { layer: 'server', set: 'learnersTellTouches', to: false })).toMatch(/^(disconnected|expired)$/);
});

test('sessions that are opened before the ensemble has settled, or that meet a new fault, may fail', () => {
  expect(check('\n  - alice: create /a', null, '1ms')).toBe('not-exercised');
  expect(check('\n  - alice: create /a\n  - kill: s1\n  - wait: 3s')).toBe('held');
});

type Damage = (parts: Parts, refs: ServerRefs) => unknown;

/** Changes the leader's state soon after the last reply. */
function checkDamaged(damage: Damage) {
  let dueAt = Infinity;
  const report = run('\n  - bob: create /a\n  - wait: 4s', null, '2s', ({ world, servers }) => {
    const { now, record, parts } = world;
    if (record.notes.some(({ type }) => type === 'client-returned')) dueAt = now + 10_000;
    if (now < dueAt) return;

    dueAt = Infinity;
    for (const { refs } of servers) if (peek(parts, refs.peer).state === 'LEADING') damage(parts, refs);
  });
  const operands = report?.violation?.operands ?? {};
  return 'what' in operands ? operands.what : (report?.violation?.kind ?? report?.status);
}

test.for<[string, Damage]>([
  ['held', () => null],
  ['requests', (parts, refs) => own(parts, refs.processors).chains.forEach((chain) => (chain.requestsInProcess += 3))],
  [
    'transactions',
    (parts, refs) => own(parts, refs.outstanding).forPath.set('/a', { zxid: 1, key: '/a', node: null, treeDigest: 0 }),
  ],
  ['old-role', (parts, refs) => own(parts, refs.sync).instances.unshift(...oldInstances(parts, refs))],
  ['learner-handlers', (parts, refs) => (own(parts, refs.leader).diffSyncs += 1)],
  ['connection-threads', (parts, refs) => own(parts, refs.cnx).senders.push({ sid: 9, generation: 0 })],
  ['connection-counts', (parts, refs) => own(parts, refs.connections).perHost.set('gone', 1)],
  [
    'sessions',
    (parts, refs) =>
      own(parts, refs.trackers)
        .trackers.at(-1)
        ?.buckets.set('999000000', makeTable([['gone', true]])),
  ],
  ['size of the last proposal', (parts, refs) => (own(parts, refs.stats).proposal.last += 1)],
])('an idle server is checked for what it still holds: %s', ([what, damage]) => {
  expect(checkDamaged(damage)).toBe(what);
});

function oldInstances(parts: Parts, { sync }: ServerRefs) {
  return peek(parts, sync).instances.map((instance) => ({ ...instance, incarnation: 0 }));
}

test("a client may not ping before it's been idle", () => {
  const report = run(
    '\n  - bob: create /a\n  - wait: 3s',
    null,
    '2s',
    ({ world }) => {
      const client = own(world.parts, clientRefAt(world, 4));
      if (client.state === 'CONNECTED') client.timeoutMs = 600;
    },
    '4s',
  );
  expect(report?.violation?.kind).toBe('needless-ping');
});
