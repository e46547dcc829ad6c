// Programs that use their client and receive its events.

import { describe, expect, test } from 'vitest';
import { simulate, ZooKeeperError } from '../../src/index.ts';
import type { Client } from '../../src/library/simulate-types.d.ts';

const open = (options = {}) => {
  const sim = simulate({ clients: ['alice', 'bob'], ...options });
  return { sim, alice: sim.clients['alice']!, bob: sim.clients['bob']! };
};

test('a client creates, reads, updates, and deletes znodes with arbitrary bytes', async () => {
  const { sim, alice, bob } = open();
  await sim.run(async () => {
    expect(await alice.create('/a', 'one')).toBe('/a');
    expect(await alice.create('/a/n-', new Uint8Array([0, 255, 10]), { sequential: true })).toBe('/a/n-0000000000');
    expect(await bob.get('/a')).toMatchObject({ text: 'one', stat: { version: 0, numChildren: 1 } });
    expect((await bob.get('/a/n-0000000000')).data).toEqual(new Uint8Array([0, 255, 10]));
    expect((await bob.set('/a', 'two', 0)).version).toBe(1);
    await expect(alice.set('/a', 'three', 0)).rejects.toMatchObject({
      name: 'ZooKeeperError',
      code: 'BADVERSION',
      path: '/a',
    });

    await expect(alice.delete('/a')).rejects.toBeInstanceOf(ZooKeeperError);
    expect(await alice.exists('/b')).toBeNull();
    expect(await alice.command('multi { create /b x; delete /a/n-0000000000 }')).toContain('Created /b');
    expect(await alice.children('/a')).toEqual([]);
    await alice.sync('/');
  });

  expect(sim.tree('s1')).toEqual({ '/a': 'two', '/b': 'x' });
  // Repeats the run from its scenario alone, without the program. Binary data must be preserved.
  const again = simulate({ scenario: sim.toScenario() });
  await again.advance(5000);
  expect(again.tree()).toEqual({ '/a': 'two', '/b': 'x' });
});

test('a watch fires once, on the first change after it is set', async () => {
  const { sim, alice, bob } = open();
  const received: unknown[] = [];
  await sim.run(async () => {
    await bob.exists('/a', (event) => received.push(event));
    await bob.children('/', (event) => received.push(event));
    await alice.create('/a');
    await alice.set('/a', 'x');
    await bob.get('/a', (event) => received.push(event));
    await alice.set('/a', 'y');
    await alice.set('/a', 'z');
  });
  expect(received).toEqual([
    { type: 'NodeCreated', path: '/a' },
    { type: 'NodeChildrenChanged', path: '/' },
    { type: 'NodeDataChanged', path: '/a' },
  ]);
});

describe('processes', () => {
  test('a program restarts with its client, and a crash cancels its pending waits', async () => {
    const { sim, alice } = open();
    const log: string[] = [];
    alice.program(async (client: Client) => {
      log.push('begins');
      await client.sleep(1000);
      log.push(`awakes at ${sim.now > 3000 ? 'the second time' : 'once'}`);
    });

    await sim.advance(500);
    sim.crash('alice');
    await sim.advance(3000);
    sim.restart('alice');
    await sim.advance(5000);
    expect(log).toEqual(['begins', 'begins', 'awakes at the second time']);
  });

  test("a paused client's timers stop, and other clients see its session expire", async () => {
    const { sim, alice, bob } = open();
    const states: string[] = [];
    alice.onState((state) => states.push(state));
    let woke = 0;
    await sim.run(() => alice.create('/here', '', { ephemeral: true }));
    void alice.sleep(1000).then(() => (woke = sim.now));
    sim.pause('alice');
    const before = sim.now;
    await sim.advance(20_000);
    expect(woke).toBe(0);
    expect(await sim.run(() => bob.exists('/here'))).toBeNull();
    sim.resume('alice');
    await sim.advance(1000);
    expect(woke).toBeGreaterThan(before + 20_000);
    expect(states.at(-1)).toBe('lost');
    alice.open();
    await sim.until('alice is connected');
    expect(alice.state).toBe('CONNECTED');
  });
});

test('crashing the leader throws when there is no leader', () => {
  const { sim } = open();
  sim.crash('leader');
  expect(() => sim.crash('leader')).toThrow("until('leader elected')");
});

test('the caller can inject faults, wait for conditions, and add invariants', async () => {
  const { sim, alice } = open({ servers: 5, config: { tickTime: 500 } });
  const leader = sim.leader();
  expect(sim.crash('leader')).toBe(leader);
  await sim.until('leader elected');
  expect(sim.leader()).not.toBe(leader);
  expect(sim.server(leader!)).toMatchObject({ state: 'down' });
  expect(sim.fault(`start: ${leader}`)).toMatchObject({ applied: true, already: false });
  expect(sim.fault('heal:')).toMatchObject({ applied: false, already: true });
  await expect(sim.until('s9 is LEADING')).rejects.toThrow(/s9/);
  sim.eventually('somebody writes', () => '/done' in sim.tree(), 1000);
  await sim.run(() => alice.create('/done'));
  await sim.advance(2000);
  sim.eventually('nobody writes that', () => '/never' in sim.tree(), 1000);
  await expect(sim.advance(2000)).rejects.toMatchObject({ property: 'nobody writes that' });
});

test('simulate accepts a custom mutation and rejects one that names an unknown plan', async () => {
  const { sim } = open({
    mutations: [{ id: 'mine', edits: [{ plan: 'flushPlan', move: 'pass-on', before: 'fsync' }] }],
  });
  expect(() => simulate({ mutations: [{ id: 'mine', edits: [{ plan: 'flushPlam', remove: 'fsync' }] }] })).toThrow(
    /flushPlan/,
  );
  await sim.advance(10);
  expect(sim.leader()).not.toBeNull();
});
