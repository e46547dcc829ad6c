// A ZooKeeper error that escapes `sim.run` says where it came from, and is otherwise the same error.

import { inspect } from 'node:util';
import { expect, test, vi } from 'vitest';
import { simulate, ZooKeeperError } from '../../src/index.ts';
import type { Client, Simulation } from '../../src/library/simulate-types.d.ts';
import { readFragment } from '../../src/scenario/share/read-fragment.ts';

async function fail(program: (sim: Simulation, alice: Client) => Promise<unknown>, seed = 7) {
  const sim = simulate({ seed, clients: [{ name: 'alice', servers: ['s1'] }] });
  const error: unknown = await sim.run(() => program(sim, sim.clients['alice']!)).catch((thrown: unknown) => thrown);
  if (!(error instanceof ZooKeeperError)) throw new Error(`expected a ZooKeeperError, but got ${String(error)}`);
  return { sim, error, context: (error.cause as Error).message };
}

test('the error keeps its class, code, and message, and shows its client, request, time, seed, and link once', async () => {
  const { sim, error, context } = await fail((_, alice) => alice.set('/nope', 'x'));
  expect([error.code, error.message]).toEqual(['NONODE', 'NONODE: /nope']);
  expect(error).toEqual(new ZooKeeperError('NONODE', '/nope'));
  const [request, moment, link, ...more] = context.split('\n');
  expect([request, more]).toEqual(['alice: set /nope x → NONODE', []]);
  expect(moment).toBe(`Failed at ${Math.round(sim.now * 1000) / 1e6} s (event ${sim.events}, seed 7)`);
  expect(link).toContain(await sim.toLink());
  expect(inspect(error).split(moment!)).toHaveLength(2);
});

test.each([
  ['kill: s1', 's1 was killed'],
  ['pause: s1', 's1 is paused'],
  ['partition: [[alice]]', 'cut off'],
  ['lose-request: { client: alice }', 'lose-request'],
  ['lose-reply: { client: alice }', 'lose-reply'],
  ['kill: s2, s3', 'quorum'],
  ['expire: alice', 'expire'],
])('a connection that is lost to "%s" gets its cause', async (fault, cause) => {
  for (const delayMs of [0, 3000]) {
    const { context } = await fail(async (sim, alice) => {
      sim.fault(fault);
      await sim.sleep(delayMs);
      for (;;) await alice.set('/', 'x');
    });
    expect(
      context
        .split('\n')
        .filter((line) => /^ {2}[\d.]+ s /.test(line))
        .join('\n'),
    ).toContain(cause);
  }
});

test('an earlier loss, which the client got over, is not the cause', async () => {
  const { context } = await fail(async (sim, alice) => {
    sim.fault('lose-reply: { client: alice }');
    await alice.get('/').catch(() => undefined);
    await sim.until('alice is connected');
    sim.kill('s1');
    await alice.get('/');
  });
  expect(context).toContain('s1 was killed');
  expect(context).not.toContain('lose-reply');
});

test('an error that a test expects exports nothing until its cause is read, and the link then opens where it escaped', async () => {
  const sim = simulate({ clients: ['alice'] });
  const exported = vi.spyOn(sim, 'toScenario');
  const error = (await sim.run(() => sim.clients['alice']!.get('/nope')).catch((thrown: unknown) => thrown)) as Error;
  const { events } = sim;
  await sim.run(() => sim.clients['alice']!.set('/', 'later'));
  expect(exported).not.toHaveBeenCalled();
  const decoded = await readFragment(/#\S+$/.exec((error.cause as Error).message)![0]);
  expect([decoded?.link.event, decoded?.isChanged]).toEqual([events, false]);
});

test('no virtual time passes for another waiter while the explanation loads', async () => {
  const sim = simulate({ clients: ['alice'] });
  await sim.until('alice is connected');
  sim.fault('lose-reply: { client: alice }');
  const other = sim.advance(60_000);
  let failedAt = 0;
  const read = sim.run(() => sim.clients['alice']!.get('/nope').finally(() => (failedAt = sim.now)));
  expect(await read.catch(() => sim.now)).toBe(failedAt);
  await other;
});
