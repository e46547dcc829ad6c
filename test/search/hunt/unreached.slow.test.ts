import { expect, test } from 'vitest';
import { NODE_CHUNK_HOST } from '../../../src/cli/workers/watchdog.ts';
import { runChunk } from '../../../src/search/hunt/chunk.ts';
import { findUnreachedSituations } from '../../../src/search/hunt/unreached.ts';

test('unreached pairs are ranked first when both halves occurred with almost everything else', () => {
  const roles = ['role A', 'role B', 'role C', 'role D'];
  const situations = new Set([
    ...roles.slice(0, 3).map((role) => `fault kill + ${role}`),
    ...roles.slice(1).map((role) => `fault pause + ${role}`),
    ...roles.map((role) => `fault stop + ${role}`),
    'fault isolate + role B',
  ]);

  const { reached, never, pairs } = findUnreachedSituations(situations);
  expect(reached).toBe(11);
  expect(never).toContain('rule zab.voteBeats');
  expect(pairs.slice(0, 2)).toEqual(['fault kill + role D', 'fault pause + role A']);
  expect(pairs).toHaveLength(5);
});

test('a hunt records the situations its faults occurred in only when asked to', () => {
  const settings = {
    preset: 'fixed',
    mutations: [],
    without: [],
    strategy: 'mixed',
    properties: [],
    ensemble: null,
  } as const;

  const situationsOf = (situations: boolean): ReadonlySet<string> =>
    runChunk({ settings: { ...settings, situations }, first: 1, last: 4 }, NODE_CHUNK_HOST).totals.situations;
  const seen = situationsOf(true);
  expect(seen).toContain('role LEADING BROADCAST + thread LearnerHandler');
  expect(seen).toContain('role LOOKING ELECTION + rule zab.voteBeats');
  expect([...seen].some((pair) => /^fault kill \+ files .*, /.test(pair))).toBe(true);
  expect(situationsOf(false).size).toBe(0);
});
