// forSeeds: the bugs that many seeds reveal, the faults that remain after minimization, and the report about a test
// that is not repeatable.

import { expect, test } from 'vitest';
import { forSeeds } from '../../src/library/for-seeds.ts';
import type { Client, forSeeds as promised, Simulation } from '../../src/library/simulate-types.d.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

const run = forSeeds as typeof promised;
const LOST = ['CONNECTIONLOSS', 'SESSIONEXPIRED', 'NODEEXISTS', 'NONODE'];

async function patient<T>(client: Client, call: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await call();
    } catch (error) {
      const { code } = error as { readonly code?: string };
      if (code === undefined || !LOST.includes(code)) throw error;
      if (code === 'SESSIONEXPIRED') client.open();
      await client.sleep(100);
    }
  }
}

/** A faulty cache: it reads first and sets the watch in a second call. A change between the two is lost. */
async function cacheTest(sim: Simulation<'reader' | 'writer'>): Promise<void> {
  const { reader, writer } = sim.clients;
  let cached = '';
  reader.program(async (client) => {
    for (;;) {
      let changed = (): void => undefined;
      const change = new Promise<void>((resolve) => (changed = resolve));
      client.onState((state) => state === 'lost' && changed());
      await patient(client, async () => {
        cached = (await client.get('/config')).text;
        await client.exists('/config', changed);
      });

      await change;
    }
  });

  await sim.run(async () => {
    await patient(writer, async () => (await writer.exists('/config')) ?? writer.create('/config'));
    for (let n = 0; n < 100; n++) {
      await patient(writer, () => writer.set('/config', String(n)));
      await writer.sleep(n % 10 === 0 ? 1000 : 3);
    }
  });

  sim.fault('calm: all');
  await sim
    .until(() => cached === '99', 60_000)
    .catch(() => {
      throw new Error(`the cache still has ${cached}, not 99`);
    });
}

test(
  'forSeeds finds a watch set by a separate call within a few seeds, and reports the original failure',
  { tags: ['release'] },
  async () => {
    const failures: string[] = [];
    const found = run(10, { clients: ['reader', 'writer'] }, (sim) =>
      cacheTest(sim).catch((error: unknown) => {
        failures.push(String(error));
        throw error;
      }),
    );
    await expect(found).rejects.toThrow(/^the cache still has \d+, not 99\n/);
    expect(failures[0]).toMatch(/the cache still has/);
  },
);

test("shrinking keeps the same failure, and keeps each fault's recovery", async () => {
  const found = run([1], { clients: ['alice'], faults: ['crash'] }, async (sim) => {
    const down = new Set<string>();
    sim.on('node-down', ({ at }) => down.add(at));
    await sim.advance(119_000);
    if (down.size === 0) throw new Error('without any crash it fails in another way');

    const states = ['s1', 's2', 's3'].map((name) => sim.server(name).state);
    if (states.includes('down')) throw new Error('a server stays down');

    throw new Error('a server was down');
  });
  await expect(found).rejects.toThrow(/^a server was down\nFaults: .* (is killed|begins a clean shutdown), .* started/);
});

test('forSeeds injects only the selected kinds of faults, none after a calm, and ends them within two minutes', async () => {
  const seen = new Set<string>();
  let isCalm = false;
  const late: string[] = [];
  await run(6, { clients: ['alice'], faults: ['partition'] }, async (sim) => {
    isCalm = false;
    sim.on('acted', ({ action }) => {
      const { type } = action as { readonly type: string };
      if (isCalm) late.push(type);
      else seen.add(type);
    });

    await sim.advance(2000);
    sim.fault('calm: all');
    isCalm = true;
    await sim.advance(130_000);
  });

  expect(
    [...seen].filter((type) => ['kill', 'stop', 'power-loss', 'pause', 'disk', 'message-rule', 'break'].includes(type)),
  ).toEqual([]);

  expect(seen).toContain('partition');
  expect(late).toEqual([]);
  const ends: number[] = [];
  await run(1, { clients: ['alice'] }, async (sim) => {
    sim.on('calm', () => ends.push(sim.now));
    await sim.advance(130_000);
  });

  expect(ends.at(-1)).toBeLessThan(121_000);
});

test('forSeeds reports state that leaks between runs when the third run matches the second', async () => {
  let hasOne = false;
  const shared = async ({ clients: { alice } }: Simulation<'alice'>): Promise<void> => {
    if (!hasOne) await alice.create('/shared');
    hasOne = true;
    await alice.exists('/shared');
  };
  await expect(run(1, { clients: ['alice'], faults: [] }, (sim) => sim.run(() => shared(sim)))).rejects.toThrow(
    /survived/,
  );
});

test('forSeeds works without clients, and with sites', async () => {
  const finished = run(6, { sites: { east: ['s1', 's2'], west: ['s3'] } }, (sim) => sim.advance(5000));
  await expect(finished).resolves.toBeUndefined();
});

test('a test without clients keeps the trace that it had in 0.11.0, and can be replayed', async () => {
  await run([31], { faults: ['partition', 'disconnect'] }, async (sim) => {
    await sim.advance(300);
    expect(sim.events).toBe(399);
    expect(sim.toScenario()).toContain('partition: [[s3]]');
  });
});

test.for([
  { seed: 1, events: 32 },
  { seed: 6, events: 52 },
])(
  "a fault on a missing client's link stays in the trace, and doesn't hide the test's failure: $seed",
  async ({ seed, events }) => {
    const counts: number[] = [];
    const failed = run([seed], { servers: 1, timing: 'simple', faults: ['partition', 'slow'] }, async (sim) => {
      await sim.advance(1000);
      counts.push(sim.events);
      expect(sim.warnings()).toEqual([]);
      await sim.until('s1 is down', 100);
    });

    await expect(failed).rejects.toThrow(/^timed out[^]*Open it in the web UI/);
    expect(counts[0]).toBe(events);
  },
);

test.for([
  ['3', ['1', '2', '3']],
  ['10x', ['10x']],
] as const)('the string %s is a count or one seed', async ([seeds, expected]) => {
  const seen = new Set<string>();
  await run(
    seeds,
    { servers: 1, faults: [] },
    async (sim) => void seen.add(String(parseScenario(sim.toScenario(), 't').document.seed)),
  );
  expect([...seen]).toEqual(expected);
});

test('a run with one server and no clients exports faults that can be loaded', async () => {
  const exported = new Set<string>();
  await run([1, 2], { servers: 1, faults: ['partition', 'disconnect', 'slow'] }, async (sim) => {
    await sim.advance(3000);
    exported.add(sim.toScenario());
  });
  expect([...exported].join()).toContain('partition:');
  for (const text of exported) expect(runToEnd(openRun(parseScenario(text, 't'))).ok).toBe(true);
});
