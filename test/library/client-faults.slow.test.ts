// The faults that forSeeds draws only on request.

import { expect, test } from 'vitest';
import { forSeeds, retry } from '../../src/index.ts';
import type { ClientFaultKind, Simulation } from '../../src/library/simulate-types.d.ts';
import { forSeeds as forNodeSeeds } from '../../src/node/take-over.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

function countInMemory(sim: Simulation): Promise<void> {
  const issued = new Set<number>();
  sim.clients['counter']!.program(async (zk) => {
    for (let id = 1; ; id++) {
      await zk.sleep(500);
      zk.assert(!issued.has(id), `${id} was issued twice`);
      issued.add(id);
    }
  });
  return sim.advance(30_000);
}

test('only crash-client finds a counter that is kept in memory, unless the client rules it out', async () => {
  await forSeeds(3, { clients: ['counter'] }, countInMemory);
  await forSeeds(3, { clients: [{ name: 'counter', faults: ['pause'] }], faults: ['crash-client'] }, countInMemory);

  const crashing = forSeeds(3, { clients: ['counter'], faults: ['crash-client'] }, countInMemory);
  await expect(crashing).rejects.toThrow(/issued twice.*\nFaults: .*counter is killed/);
});

test.each<ClientFaultKind>(['cut-off', 'expire', 'lose-reply', 'lose-request'])(
  '%s fails calls, and its run replays',
  { tags: ['release'] },
  async (kind) => {
    let retries = 0;
    await forSeeds(2, { clients: ['alice'], faults: [kind] }, async (sim) => {
      const alice = sim.clients['alice']!;
      for (let i = 0; i < 20; i++) {
        await sim.run(() => retry(alice, () => alice.exists('/').finally(() => (retries += 1))));
        retries -= 1;
        await sim.advance(1000);
      }

      expect(sim.toScenario()).toContain(`${kind}:`);
      expect(runToEnd(openRun(parseScenario(sim.toScenario(), 'export'))).events).toBe(sim.events);
    });
    expect(retries).toBeGreaterThan(0);
  },
);

test('crash-client restarts a Node application', async () => {
  const crashing = forNodeSeeds(3, { faults: ['crash-client', 'expire', 'lose-reply', 'cut-off'] }, async (sim) => {
    let starts = 0;
    sim.program('app', () => (starts += 1));
    await sim.advance(60_000);
    if (starts > 1) throw new Error('it started again');
  });
  await expect(crashing).rejects.toThrow('it started again');
});
