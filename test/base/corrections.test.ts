import fc from 'fast-check';
import { expect, test } from 'vitest';
import { lacksAnyCorrection, lacksCorrection, mayHaveRunDifferently } from '../../src/base/corrections.ts';
import { predates, VERSION } from '../../src/base/version.ts';
import { withLinkedVersion } from '../../src/scenario/share/linked-version.ts';

test('versions are compared as numbers', () => {
  const parts = fc.tuple(fc.nat(12), fc.nat(12), fc.nat(12));
  const rank = ([major, minor, patch]: [number, number, number]) => major * 10_000 + minor * 100 + patch;
  fc.assert(fc.property(parts, parts, (a, b) => predates(a.join('.'), b.join('.')) === rank(a) < rank(b)));
});

test.each([null, undefined, '', 'next', VERSION, '0.16.1', '1.0.0'])(
  'a run of version %s has every correction',
  (version) => {
    expect(lacksAnyCorrection(version)).toBe(false);
  },
);

test('a run lacks only the corrections that came after its version', () => {
  expect(lacksCorrection('0.9.0', 'tcp-backoff')).toBe(false);
  expect(lacksCorrection('0.9.0', 'tcp-loss-recovery')).toBe(true);
  expect(mayHaveRunDifferently('0.9.0', 'timing: realistic')).toBe(true);
  expect(mayHaveRunDifferently('0.9.0', 'clients: [{ name: a, curator: true }]')).toBe(false);
});

const TEXT = 'name: Slow\ntiming: realistic\n';
const MOMENT = { event: null, hash: null, marks: [], lesson: null };
const LINK = { ...MOMENT, scenario: { name: 'slow' }, choices: { seed: '1' }, clicks: [], engine: '0.9.0' };

test.each([
  ['its own text', { scenario: { text: TEXT } }],
  ['another seed', { choices: { seed: '2' } }],
  ['another preset', { choices: { preset: '3.8.0' } }],
  ['a click', { clicks: [{ at: 0, after: 0, line: '{"kill":"s1"}' }] }],
])('an older link with %s gets its version', async (_, change) => {
  expect(await withLinkedVersion(TEXT, { ...LINK, ...change })).toBe(`${TEXT}traceVersion: 0.9.0\n`);
});

test('a built-in scenario as it was shipped keeps its text, and so does a current link', async () => {
  expect(await withLinkedVersion(TEXT, LINK)).toBe(TEXT);
  expect(await withLinkedVersion(TEXT, { ...LINK, scenario: { text: TEXT }, engine: VERSION })).toBe(TEXT);
});

test.for([
  [{ seed: '2' }, false],
  [{ preset: '3.9.4' }, true],
  [{ mutate: ['ZOOKEEPER-1496'] }, true],
] as const)("a link's choices count like its scenario's keys: %j", async ([choices, isVersioned]) => {
  const text = 'about: Each server has a disk.\n';
  const opened = await withLinkedVersion(text, { ...LINK, scenario: { text }, clicks: [], choices, engine: '0.10.0' });
  expect(opened.includes('traceVersion')).toBe(isVersioned);
});
