// Options and lines as objects. The type check is half of this test.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, expectTypeOf, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import * as library from '../../src/index.ts';
import type * as declared from '../../src/library/simulate-types.d.ts';
import { readPlainOrNull } from '../../src/scenario/yaml-text.ts';

const { files } = manifest;

const simulate = library.simulate as typeof declared.simulate;
const runExperiment = library.runExperiment as typeof declared.runExperiment;

test('objects give the same run as YAML', async () => {
  const typed = simulate({
    timing: 'realistic',
    config: { tickTime: 500 },
    ensemble: { servers: 5 },
    clients: [{ name: 'alice', curator: true, 'jute.maxbuffer': 2048 }],
    script: [{ until: 'all serving' }, { alice: 'create /a', expect: 'ok' }],
  });

  const written = simulate({
    scenario: `
      name: simulate
      ensemble: { servers: 5, tickTime: 500ms }
      clients: [{ name: alice, curator: true, jute.maxbuffer: 2048 }]
      timing: realistic
      script: [until: all serving, { alice: create /a, expect: ok }]`,
  });

  await Promise.all([typed.advance(3000), written.advance(3000)]);
  expect(typed.fault({ kill: 'leader', for: '1s' })).toEqual(written.fault('kill: leader, for: 1s'));
  await Promise.all([typed.advance(3000), written.advance(3000)]);
  expect([typed.events, typed.toScenario()]).toEqual([written.events, written.toScenario()]);
});

test('inherited options apply, at every level, and other members of a class are ignored', async () => {
  class Large {
    get ensemble() {
      return Object.create({ servers: 5, tickTime: '1s' });
    }
    get clients() {
      return [Object.create({ name: 'alice', timeout: '4s' })];
    }
    get label(): string {
      throw new Error('not an option');
    }
    until() {}
  }

  const plain = { ensemble: { servers: 5, tickTime: '1s' }, clients: [{ name: 'alice', timeout: '4s' }] };
  const written = (sim: Pick<declared.Simulation, 'toScenario'>) => ({
    ...(readPlainOrNull(sim.toScenario()) as object),
  });
  const expected = written(simulate(plain));

  for (const options of [new Large(), Object.create(plain)]) {
    expect(written(simulate(options))).toEqual(expected);
    await library.forSeeds(1, Object.create(options, { faults: { value: [] } }), async (sim) =>
      expect(written(sim)).toEqual(expected),
    );
    expect((await runExperiment(options)).runs[0]!.traceHash).toBe((await runExperiment(plain)).runs[0]!.traceHash);
  }

  expect(simulate().addClient(Object.create({ name: 'bob' })).name).toBe('bob');
});

test('every type of the published declarations can be imported from the package', () => {
  const textOf = (name: string): string => readFileSync(`src/library/${name}`, 'utf8');
  const entry = textOf('simulate-types.d.ts');
  const exported = [...entry.matchAll(/^export type \{([^}]*)\}/gm)].flatMap(([, names]) => names!.match(/\w+/g));

  const parts = readdirSync('src/library').filter((name) => name.endsWith('.d.ts') && name !== 'simulate-types.d.ts');
  const names = parts.flatMap((name) => textOf(name).match(/(?<=^(?:export )?(?:type|interface) )\w+/gm));
  expect(new Set(exported)).toEqual(new Set(names));
});

test('no published declaration imports a path that ends in .ts, which TypeScript 4 refuses', () => {
  const published = files.filter((path) => path.endsWith('.d.ts'));
  expect(published.filter((path) => /from '.*\.ts'/.test(readFileSync(path, 'utf8')))).toEqual([]);
});

test('a misspelled key neither compiles nor runs', async () => {
  const sim = simulate();
  // @ts-expect-error -- a verb
  expect(() => sim.fault({ kil: 'leader' })).toThrow('kil');

  // @ts-expect-error -- a modifier
  expect(() => sim.fault({ kill: 'leader', fro: '5s' })).toThrow('fro');
  // @ts-expect-error -- a verb's field
  expect(() => sim.fault({ disk: { server: 's1', slwo: 2 } })).toThrow('slwo');

  // @ts-expect-error -- a setting
  expect(() => simulate({ ensemble: { tickTme: '1s' } })).toThrow('tickTme');
  // @ts-expect-error -- a client's option
  expect(() => simulate({ clients: [{ name: 'a', curater: true }] })).toThrow('curater');

  // @ts-expect-error -- a client's name
  expect(() => simulate({ clients: ['alice'], script: [{ alcie: 'get /' }] })).toThrow('alcie');
  // @ts-expect-error -- a verb that could be a client
  await expect(runExperiment({ script: [{ kil: 'leader' }] })).rejects.toThrow('kil');
});

test('any string still compiles', () => {
  const [preset, role] = ['fixed', 'leader'] as [string, string];
  const config: Record<string, string | number | boolean> = { syncLimit: 4 };
  const network: Record<string, string> = { latency: '1ms' };
  const options: declared.SimulateOptions<'alice'> = { preset, config, network, clients: ['alice'] };
  const sim: declared.Simulation = simulate(options satisfies declared.SimulateOptions);

  expect(sim.server(sim.kill(role)).state).toBe('down');
});

test('the fields that programs read are plain strings, so a Record of them may be incomplete', () => {
  type Options = Required<declared.SeedsOptions>;
  const tables: [
    Record<declared.ZooKeeperError['code'], number>,
    Record<declared.ServerState['state'], number>,
    Record<declared.Note['type'], number>,
    Record<Parameters<declared.Watcher>[0]['type'], number>,
    Record<Options['preset'], number>,
  ] = [{}, {}, {}, {}, {}];

  expectTypeOf(tables).toExtend<Record<string, number>[]>();
  expectTypeOf<Options['faults'][number]>().toEqualTypeOf<declared.FaultKind>();
});

test('a list of one needs no brackets, as in a file', () => {
  const short = simulate({ mutations: 'fsync-lies', check: 'I-SYNC', clients: [{ name: 'a', servers: 's1' }] });
  expect(short.toScenario()).toMatch(/mutations: .*fsync-lies/);
});

test('a mistake in an object has a path instead of a line number', () => {
  expect(() => simulate({ script: [{ wait: '1s' }, { kill: 's9' }] })).toThrow(/^script\[1\]: unknown/);
  expect(() => simulate().fault({ kill: 's9' })).toThrow(/^fault: unknown/);
});
