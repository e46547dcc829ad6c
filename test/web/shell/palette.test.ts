import { expect, test, vi } from 'vitest';
import { LABS } from '../../../src/lab/labs.ts';
import { MUTATIONS } from '../../../src/mutations/catalog.ts';
import { fillLibrary, libraryScenarios } from '../../../web/run/scenarios.ts';
import { searchLibrary } from '../../../web/shell/palette/library-search.ts';
import { frameAt, runInfo } from '../../../web/worker/frame.ts';
import { NOTHING, sessionAt } from '../moment.ts';
import { SHIPPED } from '../../support/shipped-scenarios.ts';
import { isSuperseded } from '../../../src/scenario/legacy-names.ts';

// These modules read the page's address when they load.
vi.stubGlobal('location', { search: '', hash: '' });
const { commandsFromQuery } = await import('../../../web/shell/palette/typed-commands.ts');
const { INITIAL_STATE } = await import('../../../web/store/state.ts');
vi.unstubAllGlobals();

fillLibrary(Object.fromEntries(SHIPPED));
const session = sessionAt('failures/leader-crash', 400);
const state = { ...INITIAL_STATE, run: runInfo(session), stage: frameAt(session, NOTHING).stage };

test('every scenario and lesson is the first result for its title', () => {
  const current = libraryScenarios().filter(({ id }) => !isSuperseded(id));
  expect(current.length).toBeGreaterThan(150);
  expect(current.filter(({ id, title }) => searchLibrary(title)[0]?.scenario !== id).map(({ id }) => id)).toEqual([]);
});

test('every bug is the first result for its ID, and every lab for its title', () => {
  expect(MUTATIONS.map(({ id }) => id).filter((id) => searchLibrary(id)[0]?.key !== id)).toEqual([]);
  expect(LABS.map(({ title }) => searchLibrary(title)[0]?.key)).toEqual(LABS.map(({ id }) => id));
});

test.for([
  ['4643', 'ZOOKEEPER-4643'],
  ['leader in the mino', 'Leader in the minority'],
] as const)('"%s" finds %s', ([query, title]) => {
  expect(searchLibrary(query)[0]?.title).toContain(title);
});

test.for([
  ['2.1', ['Select zxid 2.1']],
  ['/app/config', ['Select znode /app/config']],
  ['12.4s', ['Jump to 12.4 s']],
  ['event 300', ['Jump to event 300']],
  ['cut: s1 > s3', ['cut: s1 > s3']],
  ['ZOOKEEPER-4643: Follower', []],
  ['3.8.4', []],
  ['5 servers', ['Start over with 5 servers']],
  ['2 observers', ['Start over with 3 servers and 2 observers']],
  ['100 servers', []],
  ['create /foo', ['alice: create /foo']],
  ['alice set /foo 1', ['alice: set /foo 1']],
  ['create a lock', []],
] as const)('typing "%s" offers %j', ([query, labels]) => {
  expect(commandsFromQuery(query, state).map(({ label }) => label)).toEqual(labels);
});
