import { expect, test } from 'vitest';
import { forkEnsemble } from '../../src/ensemble/ensemble.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { answerShellCommand } from '../../src/text/zkcli-help.ts';
import { completeCommand } from '../../src/view/console/completion.ts';
import { answerFourLetterWord } from '../../src/view/console/four-letter-words.ts';
import { consoleViewModel } from '../../src/view/console/view-model.ts';
import { COMMAND_NAMES } from '../../src/zookeeper/client/zkcli.ts';
import { rewriteErrorForConsole, splitCommands } from '../../web/panes/console/console-syntax.ts';
import { performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { sessionAt } from './moment.ts';

const ALICE = 3;

/** Submits the client's operations one after another, and waits for each. */
function ask(session: Session, client: string, ...commands: readonly string[]): void {
  for (const command of commands) {
    performClick(session, JSON.stringify({ [client]: command }), session.time);
    moveTo(session, { time: session.time + 50_000 });
  }
}

const linesOf = (session: Session, node: number): readonly string[] =>
  consoleViewModel(session.cursor.ensemble, activeBranch(session).eventLog, node)!.entries.flatMap(({ kind, lines }) =>
    kind === 'state' ? [] : lines,
  );

test('the console prints replies as zkCli does', () => {
  const session = sessionAt('basics/first-steps', 900);
  const before = linesOf(session, ALICE).length;
  ask(
    session,
    'alice',
    'create /zoo lions',
    'create /zoo lions',
    'get -w /zoo',
    'set /zoo tigers',
    'ls /',
    'delete -v 7 /zoo',
    'getAcl /zoo',
  );

  expect(linesOf(session, ALICE).slice(before)).toEqual([
    'create /zoo lions',
    'Created /zoo',
    'create /zoo lions',
    'Node already exists: /zoo',
    'get -w /zoo',
    'lions',
    'set /zoo tigers',
    'WATCHER::',
    expect.stringMatching(/^WatchedEvent state:SyncConnected type:NodeDataChanged path:\/zoo zxid: 42949673\d\d$/),
    'ls /',
    '[greeting, members, zoo, zookeeper]',
    'delete -v 7 /zoo',
    'version No is not valid : /zoo',
    'getAcl /zoo',
    "'world,'anyone",
    ': cdrwa',
  ]);

  const { prompt, entries } = consoleViewModel(session.cursor.ensemble, activeBranch(session).eventLog, ALICE)!;
  expect(prompt).toMatch(/^\[zk: s\d\(CONNECTED\) \d+\]$/);
  expect(entries.find(({ lines }) => lines[0] === 'lions')!.stat).toContainEqual(['dataVersion', '0']);
});

test('each reply appears under its own command, even if the next command was sent first', () => {
  const session = sessionAt('basics/first-steps', 740);
  const before = linesOf(session, ALICE).length;
  for (const command of ['delete /nope', 'get /greeting']) {
    performClick(session, JSON.stringify({ alice: command }), session.time);
  }

  moveTo(session, { time: session.time + 50_000 });
  expect(linesOf(session, ALICE).slice(before)).toEqual([
    'delete /nope',
    'Node does not exist: /nope',
    'get /greeting',
    'welcome',
  ]);
});

test('-s prints the Stat, as zkCli does, and is remembered in a run that branches', () => {
  const session = sessionAt('basics/first-steps', 900);
  const before = linesOf(session, ALICE).length;
  ask(session, 'alice', 'get -s /greeting', 'ls -s /members', 'getAcl -s /greeting', 'set -s /greeting hi');
  moveTo(session, { step: -1, node: -1 });
  ask(session, 'alice', 'get /greeting');
  const lines = linesOf(session, ALICE).slice(before);
  expect(lines.filter((line) => !line.includes(' = '))).toEqual([
    'get -s /greeting',
    'welcome',
    'ls -s /members',
    '[bob]',
    'getAcl -s /greeting',
    "'world,'anyone",
    ': cdrwa',
    'set -s /greeting hi',
    'get /greeting',
    'hi',
  ]);

  expect(lines.filter((line) => line.startsWith('dataVersion = '))).toHaveLength(4);
  expect(lines.slice(2, 4)).toEqual([
    expect.stringMatching(/^cZxid = 0x1/),
    expect.stringMatching(/^ctime = Thu Jan 01 00:00:01 UTC 1970$/),
  ]);
});

test('a command that sends several requests has one entry and one reply', () => {
  const session = sessionAt('basics/first-steps', 900);
  const before = linesOf(session, ALICE).length;
  ask(session, 'alice', 'ls -R /members', 'deleteall /nope');
  expect(linesOf(session, ALICE).slice(before)).toEqual([
    'ls -R /members',
    '/members',
    '/members/bob',
    'deleteall /nope',
    'Node does not exist: /nope',
  ]);
});

test.for([
  [
    'replaces the session',
    '{ alice: connect s3:2181 }, { alice: stat /mine, expect: NONODE }, check: alice is connected to s3',
  ],
  ['accepts the end of options', '{ alice: connect -- s3 }, until: alice is connected to s3'],
  [
    'continues after quit',
    '{ alice: quit }, { alice: connect localhost:2181, expect: ok }, { alice: stat /mine, expect: NONODE }',
  ],
  [
    'may follow a close at once',
    '{ alice: close, async: true }, { alice: connect s2 }, until: alice is connected to s2',
  ],
  [
    'works without a quorum',
    'kill: [s2, s3], wait: 1s, { alice: connect, expect: CONNECTIONLOSS }, start: s2, until: alice is connected',
  ],
] as const)("a script's connect %s", ([, lines]) => {
  const text = `clients: [{ name: alice, servers: [s1] }]\nscript: [until: all serving, alice: create -e /mine, ${lines}]`;
  expect(runToEnd(openRun(parseScenario(text, 'run'))).ok).toBe(true);
});

test.for([
  ['its server is down', 3, 'kill: s1'],
  ['its session has expired', 5, 'cut-off: alice, until: session of alice expired, let-back: alice'],
] as const)("a connect doesn't fail because %s", ([, servers, fault]) => {
  const head = `ensemble: { servers: ${servers} }\nclients: [{ name: alice, servers: [s1] }]`;
  for (const line of ['alice: connect s2', '{ alice: connect s2, expect: ok }']) {
    const text = `${head}\nscript: [until: alice is connected, ${fault}, ${line}, until: alice is connected to s2]`;
    const { ok, warnings } = runToEnd(openRun(parseScenario(text, 'run')));
    expect({ ok, warnings }).toEqual({ ok: true, warnings: [] });
  }
});

test.for([
  ['alice: Connect s2', /Did you mean connect\?[^]*alice: connect s2/],
  ['alice: conect s2', /Did you mean connect\?[^]*alice: connect s2/],
  ['alice: connect localhost:2183', /names instead of ports[^]*alice: connect s3/],
  ['kill: server of alice', /Put "move: { client: alice, to: s1 }"/],
] as const)('"%s" is refused with what to write', ([line, advice]) => {
  expect(() => openRun(parseScenario(`clients: [alice]\nscript:\n  - ${line}`, 'run'))).toThrow(advice);
});

test('a connect survives a checkpoint while its session is closing', () => {
  const session = sessionAt('basics/first-steps', 900);
  performClick(session, 'alice: connect s2', session.time);
  moveTo(session, { step: 1, node: ALICE });
  forkEnsemble(session.cursor.ensemble, null);
  moveTo(session, { time: session.time + 50_000 });
  expect(consoleViewModel(session.cursor.ensemble, activeBranch(session).eventLog, ALICE)!.prompt).toContain(
    's2(CONNECTED)',
  );
});

test('config says why it lists no servers', () => {
  const session = sessionAt('basics/first-steps', 900);
  ask(session, 'alice', 'config');
  expect(linesOf(session, ALICE).at(-1)).toContain('reconfigEnabled: true');
});

test('help explains every command', () => {
  const explained = [...answerShellCommand('help')!.matchAll(/^(\S+).*\n {2}\w/gm)].map(([, name]) => name!);
  expect(explained.toSorted()).toEqual([...COMMAND_NAMES, 'connect', 'move', 'mntr'].toSorted());
});

test("a line that's copied from a tutorial loses zkCli's prompt", () => {
  expect(splitCommands('[zk: localhost:2181(CONNECTED) 0] ls /\n[zkshell: 9] get /a')).toEqual(['ls /', 'get /a']);
});

test.for([
  ['cre', 0, ['create', 'create2']],
  ['get /g', 4, ['/greeting']],
  ['ls /members/', 3, ['/members/bob']],
  ['create -', 7, ['-s', '-e', '-c', '-t', '-b', '-n']],
  ['multi { set /greeting 1; del', 25, ['delete', 'deleteall', 'deletecontainer', 'delquota']],
  ['connect s', 8, ['s1', 's2', 's3']],
  ['set /greeting he', 14, []],
] as const)('the console completes command names, options, and paths: %s', ([text, from, words]) => {
  expect(completeCommand(sessionAt('basics/first-steps', 900).cursor.ensemble, ALICE, text)).toEqual({ from, words });
});

test.for<[object, string]>([
  [{ alice: 'crate /a x' }, 'create /a x'],
  [{ alice: 'get x$&' }, 'get /x$&'],
  [{ move: { client: 'alice', to: 'S1' } }, 'move s1'],
  [{ alice: 'connect S1:2181' }, 'connect s1:2181'],
  [{ alice: 'connect s1:2181,s2:2181/app' }, 'connect s1:2181'],
  [{ alice: 'set /a y -1' }, 'set -v -1 /a y'],
])('the example for %j can be typed into the console', ([line, example]) => {
  let error = '';
  try {
    performClick(sessionAt('basics/first-steps', 0), JSON.stringify(line), 0);
  } catch (thrown) {
    error = String(thrown);
  }
  expect(rewriteErrorForConsole(error).split('For example: ')[1]).toBe(example);
});

test("a four-letter word goes to the named server, the selected one, or the client's", () => {
  const session = sessionAt('basics/live-ensemble', 1000);
  const answer = (text: string, selected: number | null = null): string | null =>
    answerFourLetterWord(session.cursor.ensemble, { text, selected, client: ALICE });
  expect(answer('mntr')).toMatch(/^mntr on s1 .*zk_server_state\tfollower/s);
  expect(answer('stat', 2)).toContain('Mode: leader');
  expect(answer('ruok s2', 2)).toMatch(/on s2 .*\nimok$/);
  for (const word of 'conf cons dirs dump envi gtmk srvr wchc wchp wchs isro hash'.split(' ')) {
    expect(answer(word, 2)).toContain(' on s3 ');
  }

  expect([answer('stat /alice'), answer('sync')]).toEqual([null, null]);
  performClick(session, 'kill: s2', session.time);
  expect(answer('ruok s2')).toContain("isn't running");
});

test('pasted text has a command for each line, unless quotes or the braces of a multi span several', () => {
  const commands = [
    'ls /',
    `set /a it's`,
    'set /a {"k":"v}',
    `set /a "one\n\ntwo"'"\n'`,
    'multi {\n  create /b "}\n";\n  delete /a\n}',
    'multiread\n{ get /a }',
    'create /multi {',
  ];
  for (const first of commands) {
    for (const second of commands) expect(splitCommands(` ${first} \r\n\n${second}\n`)).toEqual([first, second]);
  }
});
