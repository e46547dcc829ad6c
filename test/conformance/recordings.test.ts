// Checks that every recording and every known difference belongs to an existing case, and that the manual's figures are
// right.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { KNOWN, knownDifference } from './known-differences.ts';
import { readRecordings } from './recordings.ts';
import { RELEASES, subjectsOf } from './releases.ts';
import { SETUPS, type SetupName } from './setups.ts';
import { type Subject, SUBJECTS } from './subjects.ts';

const setups = Object.keys(SETUPS) as SetupName[];
const namesOf = ({ cases }: Subject): string[] => cases.map(({ name }) => name);

test.for(RELEASES)('the recordings of %s contain exactly the cases of each setup, in order', (release) => {
  for (const setup of setups) {
    for (const subject of subjectsOf(release, setup)) {
      expect(
        [...readRecordings(release, setup, subject.name).keys()],
        `${setup}/${subject.name}: npm run conformance:record`,
      ).toEqual(namesOf(subject));
    }
  }
});

test('there are at least 250 scripts, and their names are unique within each subject', () => {
  const scripts = SUBJECTS.flatMap((subject) => namesOf(subject).map((name) => `${subject.name}: ${name}`));
  expect(scripts.length).toBeGreaterThanOrEqual(250);
  expect(new Set(scripts).size).toBe(scripts.length);
});

test('every known difference refers to an existing case', () => {
  const isCase = (subject: string, name: string): boolean =>
    SUBJECTS.some((each) => each.name === subject && namesOf(each).includes(name));
  expect(KNOWN.filter((each) => !isCase(each.subject, each.case))).toEqual([]);
});

test.for(RELEASES)('the manual says how many scripts agree with %s', (release) => {
  const differences = setups.flatMap((setup) =>
    subjectsOf(release, setup).flatMap((subject) =>
      namesOf(subject).map((name) => knownDifference(setup, subject.name, name)),
    ),
  );
  const figure = `${differences.filter((each) => each === null).length} of ${differences.length}`;
  expect(readFileSync('docs/fidelity.md', 'utf8')).toMatch(new RegExp(`^\\| ${release} .* ${figure}`, 'm'));
  if (release === '3.8.0') expect(readFileSync('README.md', 'utf8')).toContain(`replies to ${figure}`);
});
