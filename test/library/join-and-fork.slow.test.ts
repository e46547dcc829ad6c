// Clients that join during a run, and forks of a run.

import { expect, test } from 'vitest';
import { simulate } from '../../src/index.ts';
import type { Client } from '../../src/library/simulate-types.d.ts';

const open = () => {
  const sim = simulate({ clients: ['alice'] });
  return { sim, alice: sim.clients['alice']! };
};

test('a client can join while programs run, and the exported run includes it', async () => {
  const { sim, alice } = open();
  const received: string[] = [];
  await sim.run(async () => {
    await alice.create('/a', 'one');
    const rings = new Promise<void>((resolve) => void alice.exists('/b', () => resolve()));
    await sim.sleep(300);
    sim.fault('calm: all');
    const before = { now: sim.now, events: sim.events };
    const carol = sim.addClient({ name: 'carol', timeout: '4s' });
    expect(sim.now - before.now).toBeLessThan(1);
    expect(sim.events).toBeGreaterThan(before.events);
    carol.onState((state) => received.push(state));
    expect((await carol.get('/a')).text).toBe('one');
    await carol.create('/b');
    await rings;
  });

  expect(received).toEqual(['connected']);
  expect(sim.clients['carol']?.state).toBe('CONNECTED');
  const again = simulate({ scenario: sim.toScenario() });
  await again.advance(sim.now - again.now);
  expect(again.tree()).toEqual({ '/a': 'one', '/b': '' });
  expect(again.events).toBe(sim.events);
});

test('addClient rejects a duplicate name or an unknown option', () => {
  const { sim } = open();
  sim.addClient('bob');
  expect(() => sim.addClient('bob')).toThrow(/"bob"/);
  expect(() => sim.addClient({ name: 'carol', timout: '4s' } as never)).toThrow(/timeout/);
});

test('a fork continues independently, with its own programs', async () => {
  const { sim, alice } = open();
  await sim.run(() => alice.create('/a', 'one'));
  let isOver = false;
  sim.always('not over', () => !isOver);
  const other = sim.fork();
  other.restart(other.crash('leader'));
  isOver = true;
  await other.until('all serving');
  await other.run(async () => void (await (other.clients['alice'] as Client).set('/a', 'two')));
  isOver = false;
  await sim.advance(1000);
  expect(other.tree()).toEqual({ '/a': 'two' });
  expect(sim.tree()).toEqual({ '/a': 'one' });
  const again = simulate({ scenario: other.toScenario() });
  await again.advance(other.now - again.now);
  expect(again.tree()).toEqual({ '/a': 'two' });
});

test('adding a client after adding a server leaves that server unaffected', async () => {
  const { sim } = open();
  sim.fault('add: s4');
  await sim.advance(1000);
  sim.crash('s4');
  const carol = sim.addClient('carol');
  await sim.run(() => carol.create('/c'));
  expect(sim.server('s4').state).toBe('down');
});
