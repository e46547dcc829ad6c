import { expect, test, vi } from 'vitest';
import { frameAt, runInfo } from '../../../web/worker/frame.ts';
import { NOTHING, sessionAt } from '../moment.ts';

// These modules read the page's address when they load.
vi.stubGlobal('location', { search: '', hash: '' });
const { commandsFromQuery } = await import('../../../web/shell/palette/typed-commands.ts');
const { znodeCommands } = await import('../../../web/shell/palette/znode-commands.ts');
const { INITIAL_STATE } = await import('../../../web/store/state.ts');
vi.unstubAllGlobals();

const session = sessionAt('failures/leader-crash', 400);
const state = { ...INITIAL_STATE, run: runInfo(session), stage: frameAt(session, NOTHING).stage };

test.for([
  ['2.1', ['Select zxid 2.1']],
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

test('a new size keeps a destroyed voter', () => {
  const stage = { ...state.stage, servers: state.stage.servers.slice(1) };
  expect(commandsFromQuery('1 observer', { ...state, stage })[0]!.label).toBe(
    'Start over with 3 servers and 1 observer',
  );
});

test.for([
  ['/app/config', [], ['/app/config']],
  ['/pay', ['/topics/payments'], ['/topics/payments', '/pay']],
  ['/config', ['/app/config', '/config'], ['/config', '/app/config']],
  ['pay', ['/topics/payments'], ['/topics/payments']],
] as const)('typing "%s" with the matches %j offers the znodes %j', ([query, matches, paths]) => {
  expect(znodeCommands(query, matches).map(({ label }) => label)).toEqual(paths.map((path) => `Select znode ${path}`));
});
