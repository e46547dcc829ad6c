import { beforeAll, expect, test } from 'vitest';
import { MUTATIONS } from '../../src/mutations/catalog.ts';
import { isInReleases, NEWEST_RELEASE, releasesSince } from '../../src/mutations/releases.ts';
import { allBugs, findBug, searchBugs } from '../../web/pages/bugs/catalog.ts';
import { listBugEndings } from '../../web/panes/violation/bug-endings.ts';
import { fillLibrary } from '../../web/run/scenarios.ts';
import { BUG_PAGE_TEXT, BUGS_PAGE_TEXT } from '../../web/text/bugs.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';

beforeAll(() => fillLibrary(Object.fromEntries(SHIPPED)));

test('every harmful bug has a title without its ID, and a symptom that leaves the fix to its own section', () => {
  expect(allBugs()).toHaveLength(MUTATIONS.filter(({ harm }) => harm !== 'none').length);
  const wrong = allBugs().filter(
    ({ id, title, symptom }) => title.includes(id) || symptom === '' || symptom.includes('. The fix '),
  );
  expect(wrong.map(({ id }) => id)).toEqual([]);
  expect(findBug('ZOOKEEPER-4643')?.fix).toMatch(/^The fix /);
});

test('a bug is found by its ID in any case, its ticket number, or a line of a log', () => {
  expect(['zookeeper-4643', '4643', 'nope'].map((name) => findBug(name)?.id)).toEqual([
    'ZOOKEEPER-4643',
    'ZOOKEEPER-4643',
    undefined,
  ]);
  expect(searchBugs('No snapshot found, but there are log entries').map(({ id }) => id)).toContain(
    'first-snapshot-not-fsynced',
  );
});

test("an application's own bug isn't described as a teaching example, or as a bug of a release", () => {
  const [mistake, teaching] = [findBug('lock-without-fencing')!, findBug('commit-with-minority')!];
  expect([BUGS_PAGE_TEXT.origin(mistake), BUGS_PAGE_TEXT.origin(teaching)]).toEqual([
    'Client mistake',
    'Teaching example',
  ]);
  expect(BUG_PAGE_TEXT.releasesText(mistake)).toContain('any release');
});

test("a story ends with a bug's description only in the scenario that it describes, and with its fix in any run", () => {
  const { id, scenario, symptom, fix } = findBug('no-ahead-check')!;
  const { text } = scenario!;
  expect(listBugEndings(['vote-without-epoch', id], text, [])).toMatchObject([{ id, symptom, fix }]);

  const edited = text.replace('script:', 'script:\n  - kill: s1');
  expect(listBugEndings([id], edited, [])).toMatchObject([{ id, symptom: null, fix }]);
  expect(listBugEndings([id], text, [{ after: 1, at: 0, line: 'kill: s1' }])).toMatchObject([
    { id, symptom: null, fix },
  ]);
});

test('the advice to upgrade reaches the newest release if that has the fix, and covers no affected release', () => {
  const fixed = allBugs().filter(
    ({ versions, isInMaster }) => versions !== '' && !isInMaster && !isInReleases(versions, NEWEST_RELEASE),
  );
  expect(fixed.map(({ id }) => id)).toContain('pending-acl-ignored');

  for (const bug of fixed) {
    const text = BUG_PAGE_TEXT.releasesText(bug);
    const advised = releasesSince(/from (\S+) to/.exec(text)?.[1] ?? NEWEST_RELEASE);
    expect(text).toContain(`to ${NEWEST_RELEASE}.`);
    expect(advised.filter((release) => isInReleases(bug.versions, release))).toEqual([]);
  }
});

test("the catalog marks the bugs that the releases command doesn't count", () => {
  const unexpected = allBugs().filter(({ isExpectedInProduction }) => !isExpectedInProduction);
  expect(unexpected.map(({ id }) => id).toSorted()).toEqual(['log-kept-beyond-snapshot', 'truncation-across-epochs']);
});
