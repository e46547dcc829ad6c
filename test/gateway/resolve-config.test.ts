// The ensembles that `serve` and the library create from their options and files.

import { expect, test } from 'vitest';
import { resolveServeConfig, type ServeRequest } from '../../src/gateway/resolve-config.ts';

const REQUESTED: ServeRequest = {
  source: null,
  readFile: () => null,
  properties: [],
  host: '127.0.0.1',
  firstPort: 0,
  version: '0',
  seed: null,
  preset: null,
  mutations: null,
};

function purgeIntervalMs(requested: Partial<ServeRequest>): unknown {
  return resolveServeConfig({ ...REQUESTED, ...requested }).head.zoo.purgeIntervalMs;
}

function file(name: string, text: string): Partial<ServeRequest> {
  return { source: { file: name, text } };
}

test('old snapshots and logs are purged every minute, unless the settings say otherwise', () => {
  expect(purgeIntervalMs({})).toBe(60_000);
  expect(purgeIntervalMs(file('x.yaml', 'name: x\n'))).toBe(60_000);
  expect(purgeIntervalMs(file('zoo.cfg', 'clientPort=0\n'))).toBe(60_000);
  expect(purgeIntervalMs(file('zoo.cfg', 'clientPort=0\nautopurge.purgeInterval=0\n'))).toBe(0);
  expect(purgeIntervalMs(file('x.yaml', 'name: x\nensemble: { purgeInterval: 1h }\n'))).toBeUndefined();
});

test('purging is off for release presets, which might purge files they still need', () => {
  expect(purgeIntervalMs({ preset: '3.8.0' })).toBeUndefined();
  expect(purgeIntervalMs({ mutations: ['ZOOKEEPER-3231'] })).toBeUndefined();
  expect(purgeIntervalMs(file('x.yaml', 'name: x\npreset: 3.8.0\n'))).toBeUndefined();
  expect(
    purgeIntervalMs(file('x.yaml', 'name: x\nensemble: { servers: [{ name: s1, preset: 3.8.0 }] }\n')),
  ).toBeUndefined();
});

test.for([
  [null, [expect.stringContaining('they listen on ports 2181 to 2182')]],
  [0, []],
  [3000, []],
] as const)(
  "with the first port %s, a warning names the file's ports only if they're used",
  ([firstPort, warnings]) => {
    const text = 'dataDir=d\nclientPort=2181\ninitLimit=5\nsyncLimit=2\nserver.1=a:1:2\nserver.2=b:1:2\n';
    expect(resolveServeConfig({ ...REQUESTED, ...file('zoo.cfg', text), firstPort }).warnings).toEqual(warnings);
  },
);
