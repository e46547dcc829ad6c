// The releases that a mutation names. They are parsed as ranges of version numbers, and presets are derived from them.

import { expect, test } from 'vitest';
import { MUTATIONS } from '../../src/mutations/catalog.ts';
import { presetMutations, RELEASE_PRESETS } from '../../src/mutations/presets.ts';
import { isInReleases, isRelease, fixingReleasesAfter } from '../../src/mutations/releases.ts';
import { unknownNameMessage } from '../../src/scenario/input-error.ts';

const RELEASES = [
  '3.4.9',
  '3.4.10',
  '3.4.14',
  '3.5.9',
  '3.5.10',
  '3.6.2',
  '3.6.3',
  '3.7.0',
  '3.8.0',
  '3.8.4',
  '3.8.6',
  '3.9.1',
  '3.9.2',
  '3.9.3',
  '3.9.4',
  '3.9.5',
];

test('a release range includes both ends and can be a single release', () => {
  const inside = (versions: string): string[] => RELEASES.filter((release) => isInReleases(versions, release));
  expect(inside('3.5.10, 3.6.3-3.8.4')).toEqual(['3.5.10', '3.6.3', '3.7.0', '3.8.0', '3.8.4']);
  expect(inside('3.4.0-3.4.9, 3.9.5-master')).toEqual(['3.4.9', '3.9.5']);
  expect(inside('')).toEqual([]);
});

test('versions are ordered by number: 3.5.10 comes after 3.5.9, master after all', () => {
  expect(isInReleases('3.5.2-3.5.9', '3.5.10')).toBe(false);
  expect(isInReleases('3.5.9-3.6.0', '3.5.10')).toBe(true);
  expect(isInReleases('3.9.4-master', 'master')).toBe(true);
  expect(isInReleases('3.9.4-3.9.5', 'master')).toBe(false);
});

test('a bug counts as fixed in the first later release outside its ranges, on any branch', () => {
  expect(fixingReleasesAfter('3.5.10, 3.6.3-3.8.4, 3.9.0-3.9.1', '3.8.0')).toEqual(['3.8.5', '3.9.2']);
  // The bug comes back in 3.5.3, so 3.5.0 isn't a fix.
  expect(fixingReleasesAfter('3.4.10-3.4.14, 3.5.3-3.8.4, 3.9.0-3.9.1', '3.4.14')).toEqual(['3.8.5', '3.9.2']);
  expect(fixingReleasesAfter('3.4.10-3.4.14, 3.5.3-master', '3.4.14')).toEqual([]);
  expect(fixingReleasesAfter('3.5.3-3.8.8, 3.9.0-3.9.2', '3.8.0')).toEqual(['3.9.3']);
  expect(fixingReleasesAfter('3.0.0-3.10.0', '3.8.0')).toEqual(['master']);
  expect(fixingReleasesAfter('3.4.0-master', '3.8.0')).toEqual([]);
});

test.each(['3.4.15', '3.9', 'trunk', '3.5.0-alpha', '3.5.2-3.5.1', '3.4.0-3.4.1-3.4.2', '3.4.0,3.4.1'])(
  '%s is rejected as a release range',
  (versions) => {
    expect(() => isInReleases(versions, '3.9.4')).toThrow(/is no/);
    // A user may name a later patch release, but a bug's range may not.
    expect(isRelease(versions)).toBe(versions === '3.4.15');
  },
);

// From the tags' source and Apache's advisories. The columns are 3.8.6 to 3.8.8, 3.9.5 to 3.9.7, 3.10.0, and master.
test.for([
  ['pending-acl-ignored', 'xx. xx. ..'],
  ['delete-container-unchecked', 'x.. x.. ..'],
  ['set-watches-unchecked', 'x.. x.. ..'],
  ['delete-container-undecoded', 'x.. ... ..'],
  ['ZOOKEEPER-5091', 'xxx xx. ..'],
  ['ZOOKEEPER-4743', 'xxx xxx ..'],
  ['ZOOKEEPER-4915', 'xxx xxx ..'],
  ['ZOOKEEPER-4712', 'xxx ... ..'],
  ['child-lost-on-replay', 'xxx xxx xx'],
  ['truncation-of-acked', 'xxx xxx xx'],
])('the recent releases that have %s are %s', ([bug, expected]) => {
  const lines = [
    ['3.8.6', '3.8.7', '3.8.8'],
    ['3.9.5', '3.9.6', '3.9.7'],
    ['3.10.0', 'master'],
  ];
  const mark = (preset: string): string => (presetMutations(preset)?.some(({ id }) => id === bug) ? 'x' : '.');
  expect(lines.map((line) => line.map(mark).join('')).join(' ')).toBe(expected);
});

test('every mutation has a valid release range', () => {
  for (const { id, versions } of MUTATIONS) expect(() => isInReleases(versions, 'master'), id).not.toThrow();
});

test('the presets are fixed, master, and every release since 3.4.9, newest first', () => {
  expect(RELEASE_PRESETS.slice(0, 12)).toEqual([
    'fixed',
    'master',
    '3.10.0',
    '3.9.7',
    '3.9.6',
    '3.9.5',
    '3.9.4',
    '3.9.3',
    '3.9.2',
    '3.9.1',
    '3.9.0',
    '3.8.8',
  ]);
  expect(RELEASE_PRESETS).toEqual(expect.arrayContaining([...RELEASES, '3.5.6', '3.6.1', '3.7.1', '3.8.1', '3.8.3']));
  expect([RELEASE_PRESETS.length, RELEASE_PRESETS.at(-1)]).toEqual([45, '3.4.9']);
  expect(presetMutations('3.3.6')).toBeNull();
});

test.each([
  ['3.4.8', '3.4.9'],
  ['v3.6.9', '3.6.4'],
  ['3.12.0', '3.10.0'],
  ['3.8', '3.8.0'],
])('for %s the nearest release is suggested: %s', (requested, near) => {
  expect(unknownNameMessage('preset', requested, RELEASE_PRESETS)).toMatch(`did you mean ${near}?`);
});

test("a preset has its release's mutations, except the one that Debian's 3.8.0 package fixes", () => {
  for (const preset of RELEASE_PRESETS) {
    if (preset === 'fixed') continue;
    const named = MUTATIONS.filter(({ versions }) => isInReleases(versions, preset)).map(({ id }) => id);
    const repaired = preset === '3.8.0' ? ['ZOOKEEPER-4799'] : [];
    expect(presetMutations(preset)?.map(({ id }) => id)).toEqual(named.filter((id) => !repaired.includes(id)));
    for (const id of repaired) expect(named).toContain(id);
  }
});
