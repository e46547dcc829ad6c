import { expect, test } from 'vitest';
import { simulate } from '../../src/library/simulate.ts';
import { RELEASE_PRESETS } from '../../src/mutations/presets.ts';
import { runText } from '../support/run-text.ts';

test('"all serving" is enough before the first write', () => {
  const heads = [
    'ensemble: { servers: 1 }',
    'ensemble: { servers: 1 }\nmode: coarse',
    'ensemble: { servers: 1 }\nnetwork: { latency: 10us..30us }',
    'ensemble: { servers: 1 }\nnetwork: { latency: 1ms..50ms }',
    'ensemble: { servers: 1 }\npreset: 3.8.0',
    'network: { latency: 20ms..200ms }',
  ];
  const script = [
    'until: all serving',
    '{ bob: create /b, async: true }',
    'alice: create /a',
    'wait: 3s',
    'check: /a exists on all',
    'check: /b exists on all',
  ];
  const failed = heads.flatMap((head) =>
    Array.from({ length: 12 }, (_, seed) => String(seed)).flatMap((seed) =>
      runText(`${head}\nclients: [alice, bob]`, script, { seed, traced: false }).result.ok
        ? []
        : [`${head}, seed ${seed}`],
    ),
  );
  expect(failed).toEqual([]);
});

test('it is enough in a program too', async () => {
  for (let seed = 0; seed < 12; seed++) {
    const sim = simulate({ seed, servers: 1, preset: '3.8.0', clients: ['alice'] });
    await sim.until('all serving');
    await sim.run(async () => sim.clients['alice']?.create('/a'));
  }
});

test('only a 3.9.3 client gives up before it has a session [CLI-03]', () => {
  const script = [
    'start: alice',
    'wait: 30s',
    'start: s1, s2, s3',
    'until: all serving',
    'wait: 5s',
    'check: alice is connected',
  ];
  const presets = RELEASE_PRESETS.filter((preset) => !/^3\.[4-8]\.[1-9]/.test(preset));
  const givesUp = (preset: string): boolean =>
    runText('start: none\nclients: [{ name: alice, timeout: 6s }]', script, { preset }).notes.some(
      ({ type }) => type === 'client-expired',
    );
  expect(presets.filter(givesUp)).toEqual(['3.9.3']);
});
