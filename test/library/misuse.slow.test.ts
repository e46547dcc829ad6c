// Wrong arguments that JavaScript itself would accept. Each is rejected with the cause.

import { expect, test } from 'vitest';
import { forSeeds, simulate } from '../../src/index.ts';
import { expectTexts, refusalOf } from '../support/messages.ts';

test('invalid arguments are rejected with the reason', async () => {
  const sim = simulate({ clients: ['alice'] });
  const alice = sim.clients['alice']!;
  const promise = (async () => false) as never;
  const nothing = undefined as never;
  const checked = simulate();
  checked.always('never true', promise);
  const simulated = (options: object) => refusalOf(() => simulate(options));
  await expectTexts('library/misuse.txt', {
    'until: a condition that returns a promise, which is always true': await refusalOf(() => sim.until(promise)),
    'always: a condition that returns a promise': await refusalOf(() => checked.advance(1000)),
    'until: what does not come in time': await refusalOf(() => sim.until(() => false, 100)),
    'fault: a check': await refusalOf(() => sim.fault('check: all serving')),
    'fault: no line': await refusalOf(() => sim.fault(nothing)),
    'simulate: timing beside a scenario': await simulated({ scenario: 'name: a', timing: 'realistic' }),
    'simulate: a key for experiments': await simulated({ seeds: '1..3' }),
    'simulate: servers twice': await simulated({ servers: 3, ensemble: { servers: 5 } }),
    'on: sesion-expired': await refusalOf(() => sim.on('sesion-expired', () => undefined)),
    'create: { ephemral: true }': await refusalOf(() =>
      sim.run(() => alice.create('/b', '', { ephemral: true } as object)),
    ),
    'multi: { creat: /done }': await refusalOf(() => sim.run(() => alice.multi([{ creat: '/done' } as never]))),
    'get: a call that nobody lets time go on for': await refusalOf(() => alice.get('/')),
    'crash: s9': await refusalOf(() => sim.crash('s9')),
    'simulate: { servers: "3" }': await simulated({ servers: '3' }),
    'simulate: { serves: 3 }': await simulated({ serves: 3 }),
    'simulate: { clients: [{ name: a, timout: 4s }] }': await simulated({ clients: [{ name: 'a', timout: '4s' }] }),
    'simulate: { preset: 3.8.00 }': await simulated({ preset: '3.8.00' }),
    'simulate: { config: { tickTme: 500 } }': await simulated({ config: { tickTme: 500 } }),
    'forSeeds: { faults: [crashes] }': await refusalOf(() =>
      forSeeds(1, { faults: ['crashes'] as never }, () => Promise.resolve()),
    ),
    'get: no path': await refusalOf(() => alice.get(nothing)),
    'multi: { delete: undefined }': await refusalOf(() => alice.multi([{ delete: nothing }])),
    'create: a number as data': await refusalOf(() => alice.create('/n', 5 as never)),
    'set: no data': await refusalOf(() => alice.set('/n', nothing)),
    'advance: 30s': await refusalOf(() => sim.advance('30s' as never)),
    'always: no condition': await refusalOf(() => sim.always('one holder', nothing)),
    'forSeeds: no test': await refusalOf(() => forSeeds(1, {}, nothing)),
  });

  expect(await sim.run(() => alice.create('/n'))).toBe('/n');
});

test('a transaction rejects with the error of the step that failed, and resolves with a result for each', async () => {
  const sim = simulate({ clients: ['alice'] });
  const alice = sim.clients['alice']!;
  await sim.run(async () => {
    await alice.create('/n', '0');
    await expect(alice.command('multi { set -v 7 /n 1; create /done }')).rejects.toMatchObject({
      code: 'BADVERSION',
      path: '/n',
    });

    await expect(alice.multi([{ create: '/done' }, { delete: '/nope' }])).rejects.toMatchObject({
      code: 'NONODE',
      path: '/nope',
    });

    const made = await alice.multi([
      { check: '/n', version: 0 },
      { create: '/q-', sequential: true },
      { set: '/n', data: '1' },
    ]);

    expect(made).toEqual([null, '/q-0000000001', expect.objectContaining({ version: 1 })]);
  });
  expect(sim.tree()).toEqual({ '/n': '1', '/q-0000000001': '' });
});

test('a program can wait for a condition while the simulation advances', async () => {
  const sim = simulate({ clients: ['alice'] });
  await sim.run(async () => {
    await sim.clients['alice']!.create('/lock', '', { ephemeral: true });
    sim.pause('alice');
    await sim.until('/lock missing on all');
    expect(sim.now).toBeLessThan(20_000);
  });
});

test('a violation is reported even if the run is too large for a scenario', async () => {
  const sim = simulate({ clients: ['alice'] });
  await sim.run(async () => {
    for (const path of ['/a', '/b']) await sim.clients['alice']!.create(path, 'x'.repeat(600_000));
  });
  sim.always('never', () => false);
  await expect(sim.advance(2000)).rejects.toMatchObject({
    name: 'Violation',
    message: expect.stringMatching(/can't be opened as a scenario: the text has \d+ characters.* seed 1\.$/),
  });
});
