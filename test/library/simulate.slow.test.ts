// Programs around a simulated ensemble, as users of the package write them.

import { describe, expect, test, vi } from 'vitest';
import { hashText } from '../../src/base/hash.ts';
import { forSeeds, simulate, Violation, ZooKeeperError } from '../../src/index.ts';
import type { Client, Simulation } from '../../src/library/simulate-types.d.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { expectTexts, withoutFigures } from '../support/messages.ts';

/** Repeats a read-only call until it gets a reply. */
async function patient<T>(ask: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await ask();
    } catch (error) {
      if (!(error instanceof ZooKeeperError) || error.code !== 'CONNECTIONLOSS') throw error;
    }
  }
}

/** A common but faulty lock: the client with the lowest node holds it. It does not notice when its own session expires. */
async function withLock(client: Client, work: () => Promise<void>): Promise<void> {
  const own = await client.create('/lock/n-', '', { ephemeral: true, sequential: true });
  for (;;) {
    const names = [...(await patient(() => client.children('/lock')))].sort();
    const place = names.indexOf(own.slice('/lock/'.length));
    if (place === 0) break;
    await new Promise<void>((resolve, reject) => {
      const look = () => client.exists(`/lock/${names[place - 1]}`, () => resolve());
      patient(look).then((stat) => stat === null && resolve(), reject);
    });
  }
  await work();
  await client.delete(own);
}

async function lockTest(sim: Simulation, pauses: boolean): Promise<void> {
  const holders = new Set<string>();
  sim.always('one holder at a time', () => holders.size <= 1);
  const { alice, bob } = sim.clients as Record<string, Client>;
  const turn = (client: Client) =>
    withLock(client, async () => {
      holders.add(client.name);
      await client.sleep(1000);
      holders.delete(client.name);
    });

  await sim.run(async () => {
    await alice!.create('/lock');
    const turns = [turn(alice!), turn(bob!)];
    await sim.sleep(500);
    if (pauses) sim.pause([...holders][0] ?? 'alice');
    await Promise.all(turns);
  });
}

describe('a lock', () => {
  test('two clients hold it in turn', async () => {
    const sim = simulate({ clients: ['alice', 'bob'] });
    await lockTest(sim, false);
    expect(sim.tree()).toEqual({ '/lock': '' });
    expect(sim.now).toBeGreaterThan(2000);
  });

  test('a client paused past its session timeout still believes it holds the lock', async () => {
    const sim = simulate({ clients: ['alice', 'bob'], seed: 7 });
    const violation = await lockTest(sim, true).then(
      () => null,
      (error: unknown) => error as Violation,
    );

    expect(violation).toBeInstanceOf(Violation);
    expect(violation).toMatchObject({ property: 'one holder at a time', event: sim.events, seed: '7' });
    const [narration = ''] = violation!.message.split('\n\nLook at it');

    // The link's bytes depend on Node's zlib.
    await expectTexts('library/violation.txt', {
      'the message of a violation': withoutFigures(narration.replace(/#k=\S+/, '#LINK')),
    });

    for (const line of [...violation!.ledTo, ...violation!.answers]) expect(narration).toContain(`\n  ${line}`);
    expect(violation?.link).toContain(`&e=${sim.events}&h=`);

    // Repeats the run without the programs.
    const run = openRun(parseScenario(violation!.scenario, 'given-away.yaml'));
    let hash = '';
    const { ok } = runToEnd(run, ({ world }) => {
      if (world.events === sim.events) hash = hashText(world.hash);
    });
    expect(violation?.link).toContain(`&h=${hash}&`);
    expect(run.scenario.document.mark).toEqual({ event: sim.events, says: 'one holder at a time' });
    expect(ok).toBe(true);
  });
});

test("the violation says that a resumed client's session expired, and who took over", async () => {
  const sim = simulate({ clients: ['alice', 'bob'] });
  const { alice, bob } = sim.clients as Record<string, Client>;
  let isStale = false;
  sim.always('no write of an old holder', () => !isStale);
  await sim.run(() => alice!.create('/lock', 'alice', { ephemeral: true }));
  alice!.program(async (client) => {
    await client.sleep(1000);
    isStale = sim.tree()['/lock'] !== 'alice';
  });

  sim.pause('alice');
  await sim.until('/lock missing on all');
  await sim.run(() => bob!.create('/lock', 'bob', { ephemeral: true }));
  sim.resume('alice');
  const violation = await sim.advance(2000).catch((error: unknown) => error as Violation);
  await expectTexts('library/expired.txt', {
    'what led to a write of an old holder': violation!.ledTo.map(withoutFigures),
  });
});

describe('an exported run', () => {
  test('checks the same invariants', () => {
    const sim = simulate({ check: ['I-SYNC'] });
    expect(parseScenario(sim.toScenario(), 'given-away.yaml').document.check).toEqual(['I-SYNC']);
  });

  test('links to the configured page URL', async () => {
    expect(await simulate().toLink()).toMatch(/^http:\/\/127\.0\.0\.1:4173\/#/);
    vi.stubEnv('ZABLAB_PAGE', 'https://pages.example/zablab/');
    try {
      expect(await simulate().toLink()).toMatch(/^https:\/\/pages\.example\/zablab\/#/);
      expect(await simulate({ page: 'https://other.example/' }).toLink()).toMatch(/^https:\/\/other\.example\/#/);
    } finally {
      vi.unstubAllEnvs();
    }
  });
});

describe('many seeds', () => {
  const options = { clients: ['alice', 'bob'] };

  test('faults expose a lock without fencing, and are shrunk to a few', async () => {
    const test = async (sim: Simulation): Promise<void> => {
      await lockTest(sim, false).catch((error: unknown) => {
        // Faults may make a call fail or end a session. Only a Violation is a failure of the lock.
        if (error instanceof Violation) throw error;
      });
    };

    const violation = await forSeeds(200, options, test).then(
      () => null,
      (error: unknown) => error as Violation,
    );

    expect(String(violation?.message).slice(0, 900)).toContain('one holder at a time');
    const [, faultText = ''] = /Faults: (.*)/.exec(violation?.message ?? '') ?? [];
    expect(faultText.split(', ').length).toBeLessThanOrEqual(3);
    expect(faultText).toContain('is paused');
  });

  test('faults that the failure does not need are left out', async () => {
    const found = forSeeds(20, options, async (sim) => {
      sim.always('every server runs', () =>
        ['s1', 's2', 's3'].every((name) => !['down', 'off'].includes(sim.server(name).state)),
      );
      await sim.advance(10_000);
    });
    await expect(found).rejects.toThrow(/^every server runs\nFaults: [^,\n]*\nFailed at /);
  });

  test('a crash can hit the first requests of a short program', async () => {
    const join = async ({ clients }: Simulation): Promise<void> => {
      await patient(() => clients['alice']!.create('/member-', '', { sequential: true }));
      const members = await patient(() => clients['alice']!.children('/'));
      if (members.length > 2) throw new Error(`it joined as ${members.join(', ')}`);
    };
    const found = forSeeds(100, { clients: ['alice'] }, (sim) => sim.run(() => join(sim)));
    await expect(found).rejects.toThrow(/^it joined as .*\nFaults: .*s\d is killed/);
  });

  test('a violation is reported once', async () => {
    const found = forSeeds(1, options, async (sim) => {
      sim.always('nothing is written', () => Object.keys(sim.tree('s1')).length === 0);
      await sim.run(() => patient(() => sim.clients['alice']!.create('/a')));
      await sim.advance(10_000);
    });
    const violation = await found.catch((error: unknown) => error);
    expect(violation).toMatchObject({ property: 'nothing is written' });
    expect(violation).not.toHaveProperty('cause');
  });

  test('a failing program is reported by name, with its error', async () => {
    const found = forSeeds(1, options, async (sim) => {
      sim.clients['bob']!.program(() => Promise.reject(new RangeError('out of tokens')));
      await sim.advance(10);
    });
    const violation = await found.catch((error: unknown) => error);
    expect(violation).toMatchObject({ message: expect.stringMatching(/^bob's .*: RangeError: out of tokens\n/) });
    expect(violation).toHaveProperty('cause', new RangeError('out of tokens'));
  });

  test('a violation caused by a server bug shows the decisive event', async () => {
    const write = async ({ clients }: Simulation): Promise<void> => {
      for (const path of ['/a', '/b', '/c', '/d']) {
        await patient(() => clients['alice']!.exists(path));
        await clients['alice']!.create(path).catch(() => undefined);
        await clients['alice']!.sleep(500);
      }
    };
    const mutations = ['commit-with-minority'];
    const found = forSeeds([78], { clients: ['alice'], mutations, timing: 'simple' }, (sim) =>
      sim.run(() => write(sim)),
    );
    await expect(found).rejects.toMatchObject({
      property: 'I-LOSS',
      ledTo: expect.arrayContaining([expect.stringMatching(/ commits 1\.\d, acked by .*s\d$/)]),
    });
  });

  test('a test that uses outside randomness gets an error naming the call that differed', async () => {
    const random = Math.random;
    const test = async (sim: Simulation): Promise<void> => {
      await sim.clients['alice']?.create(`/n${random()}`);
    };
    await expect(forSeeds(1, options, (sim) => sim.run(() => test(sim)))).rejects.toThrow(
      /differ at call \d+\n.*create \/n0/,
    );
  });

  test('the message truncates a long scenario, but the error object keeps all of it', () => {
    const scenario = Array.from({ length: 300 }, (_, line) => `# line ${line}`).join('\n');
    const violation = new Violation(
      { property: 'mine', sentence: 'mine', event: 1, at: 1 },
      { ledTo: [], answers: [], seed: '1', link: 'link', scenario },
    );

    expect(violation.scenario).toBe(scenario);
    expect(violation.message).toContain('260');
    expect(violation.message).not.toContain('# line 40');
  });
});

test('servers can start on different releases, and an upgrade preserves their data', async () => {
  const sim = simulate({
    servers: [{ name: 's1', preset: '3.8.0' }, { name: 's2' }, { name: 's3' }],
    clients: ['alice'],
  });

  await sim.run(() => sim.clients.alice!.create('/a', '1'));
  expect(sim.upgrade('s1', '3.9.5')).toBe('s1');
  await sim.until('all serving');
  expect(sim.tree('s1')).toMatchObject({ '/a': '1' });
  expect(() => sim.upgrade('s1', '3.9')).toThrow('"3.9"');
  expect(sim.toScenario()).toMatch(/preset: "?3\.8\.0[\s\S]*upgrade: .*3\.9\.5/);
});
