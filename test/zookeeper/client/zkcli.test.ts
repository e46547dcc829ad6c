// Commands: parses every form of each command, reports invalid ones, and formats them as text again.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { bytesOfArray, bytesOfUtf8, type Bytes } from '../../../src/base/bytes.ts';
import { REQUESTS } from '../../../src/library/client/requests.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { CommandError } from '../../../src/zookeeper/client/command-error.ts';
import type { ClientOperation, SequenceOperation, Submission } from '../../../src/zookeeper/client/items.ts';
import { EXAMPLE_COMMANDS } from '../../../src/zookeeper/client/zkcli-examples.ts';
import { formatCommand, formatOperation } from '../../../src/zookeeper/client/zkcli-print.ts';
import { COMMAND_NAMES, parseCommand, type Command } from '../../../src/zookeeper/client/zkcli.ts';
import { OPEN_ACL_UNSAFE, type Acl, type CreateMode } from '../../../src/zookeeper/server/protocol.ts';
import { expectAnswers, refusalOf } from '../../support/messages.ts';
import { parseOperation } from '../../support/parse-operation.ts';

const text = (data: string): Bytes => bytesOfUtf8(data);

function create(path: string, data: string | null = null, mode: CreateMode = 'PERSISTENT'): ClientOperation {
  return { op: 'create', path, data: data === null ? null : text(data), acl: OPEN_ACL_UNSAFE, mode };
}

const acl: Acl = [
  { perms: 31, scheme: 'digest', id: 'u:h=' },
  { perms: 1, scheme: 'ip', id: '10.0.0.0/8' },
];

test.for<[string, ClientOperation]>([
  ['create /a', create('/a')],
  ['create /a 1', create('/a', '1')],
  ['create /a ""', create('/a', '')],
  ['create -e /a 1', create('/a', '1', 'EPHEMERAL')],
  ['create -s /a', create('/a', null, 'PERSISTENT_SEQUENTIAL')],
  ['create -s -e /a 1', create('/a', '1', 'EPHEMERAL_SEQUENTIAL')],
  ['create -es /a 1', create('/a', '1', 'EPHEMERAL_SEQUENTIAL')],
  ['create /a 1 -e', create('/a', '1', 'EPHEMERAL')],
  ['create -- /a -1', create('/a', '-1')],
  ['create -e /a -- -s', create('/a', '-s', 'EPHEMERAL')],
  ['create -- /a --', create('/a', '--')],
  ['create /a "--"', create('/a', '--')],
  ['set -v 2 -- /a -v', { op: 'setData', path: '/a', data: text('-v'), version: 2 }],
  ['create -s /q/', create('/q/', null, 'PERSISTENT_SEQUENTIAL')],
  ['create -s /', create('/', null, 'PERSISTENT_SEQUENTIAL')],
  [
    'create -b /a AP8=',
    { op: 'create', path: '/a', data: bytesOfArray([0, 255]), acl: OPEN_ACL_UNSAFE, mode: 'PERSISTENT' },
  ],
  ['delete /a', { op: 'delete', path: '/a', version: -1 }],
  ['delete -v 3 /a', { op: 'delete', path: '/a', version: 3 }],
  ['delete /a -v -1', { op: 'delete', path: '/a', version: -1 }],
  ['set /a x', { op: 'setData', path: '/a', data: text('x'), version: -1 }],
  ['set -v 2147483647 /a x', { op: 'setData', path: '/a', data: text('x'), version: 2147483647 }],
  ['set /a x -v 0', { op: 'setData', path: '/a', data: text('x'), version: 0 }],
  ['set -n /a', { op: 'setData', path: '/a', data: null, version: -1 }],
  ['set -b /a Zm9v', { op: 'setData', path: '/a', data: text('foo'), version: -1 }],
  ['get /a', { op: 'getData', path: '/a', watch: false }],
  ['get -w /a', { op: 'getData', path: '/a', watch: true }],
  ['stat /a', { op: 'exists', path: '/a', watch: false }],
  ['stat /a -w', { op: 'exists', path: '/a', watch: true }],
  ['ls /', { op: 'getChildren2', path: '/', watch: false }],
  ['ls -w /a', { op: 'getChildren2', path: '/a', watch: true }],
  ['sync /', { op: 'sync', path: '/' }],
  ['close', { op: 'closeSession' }],
  ['create2 -e /a 1', { ...create('/a', '1', 'EPHEMERAL'), op: 'create2' } as ClientOperation],
  ['create -c /a', { op: 'createContainer', path: '/a', data: null, acl: OPEN_ACL_UNSAFE, mode: 'CONTAINER' }],
  [
    'create -t 5000 /a x',
    { op: 'createTTL', path: '/a', data: text('x'), acl: OPEN_ACL_UNSAFE, mode: 'PERSISTENT_WITH_TTL', ttlMs: 5000 },
  ],
  [
    'create -s /a- -t 1099511627775',
    {
      op: 'createTTL',
      path: '/a-',
      data: null,
      acl: OPEN_ACL_UNSAFE,
      mode: 'PERSISTENT_SEQUENTIAL_WITH_TTL',
      ttlMs: 1_099_511_627_775,
    },
  ],
  ['create /a x digest:u:h=:cdrwa,ip:10.0.0.0/8:r', { ...create('/a', 'x'), acl } as ClientOperation],
  ['create -n /a digest:u:h=:cdrwa,ip:10.0.0.0/8:r', { ...create('/a'), acl } as ClientOperation],
  ['exit', { op: 'closeSession' }],
  ['deletecontainer /a', { op: 'deleteContainer', path: '/a' }],
  ['getAcl /a', { op: 'getACL', path: '/a' }],
  ['setAcl -v 2 /a digest:u:h=:adcwr,ip:10.0.0.0/8:r', { op: 'setACL', path: '/a', acl, version: 2 }],
  ['setAcl /a auth::16', { op: 'setACL', path: '/a', acl: [{ perms: 16, scheme: 'auth', id: '' }], version: -1 }],
  [
    'setAcl /a world:anyone:',
    { op: 'setACL', path: '/a', acl: [{ perms: 0, scheme: 'world', id: 'anyone' }], version: -1 },
  ],
  ['addauth digest alice:secret', { op: 'auth', scheme: 'digest', auth: text('alice:secret') }],
  ['addauth ip', { op: 'auth', scheme: 'ip', auth: null }],
  ['whoami', { op: 'whoAmI' }],
  ['getChildren -w /a', { op: 'getChildren', path: '/a', watch: true }],
  ['getAllChildrenNumber /', { op: 'getAllChildrenNumber', path: '/' }],
  ['getEphemerals', { op: 'getEphemerals', prefix: '/' }],
  ['getEphemerals /a', { op: 'getEphemerals', prefix: '/a' }],
  ['addWatch /a', { op: 'addWatch', path: '/a', mode: 1 }],
  ['addWatch -m persistent /a', { op: 'addWatch', path: '/a', mode: 0 }],
  ['removewatches /a', { op: 'removeWatches', path: '/a', watcherType: 3 }],
  ['removewatches -c /a', { op: 'removeWatches', path: '/a', watcherType: 1 }],
  ['removewatches -d /a', { op: 'removeWatches', path: '/a', watcherType: 2 }],
  ['removewatches /a -p', { op: 'removeWatches', path: '/a', watcherType: 4 }],
  ['removewatches /a -r', { op: 'removeWatches', path: '/a', watcherType: 5 }],
  ['check -v 2 /a', { op: 'check', path: '/a', version: 2 }],
  ['checkwatches -d /a', { op: 'checkWatches', path: '/a', watcherType: 2 }],
  ['config', { op: 'getData', path: '/zookeeper/config', watch: false }],
  [
    'reconfig -v 1000000ab -add server.5=h:1:2;3 -remove 3,4',
    {
      op: 'reconfig',
      joiningServers: 'server.5=h:1:2;3',
      leavingServers: '3,4',
      newMembers: null,
      curConfigId: 0x1_0000_00ab,
    },
  ],
  [
    'multiread { get /a; getChildren /b }',
    {
      op: 'multiRead',
      ops: [
        { op: 'getData', path: '/a', watch: false },
        { op: 'getChildren', path: '/b', watch: false },
      ],
    },
  ],
  ['multi { }', { op: 'multi', ops: [] }],
  ['multi {}', { op: 'multi', ops: [] }],
  [
    'multi { create /a 1; set -v 2 /b x; delete /c; check -v 0 /d }',
    {
      op: 'multi',
      ops: [
        create('/a', '1'),
        { op: 'setData', path: '/b', data: text('x'), version: 2 },
        { op: 'delete', path: '/c', version: -1 },
        { op: 'check', path: '/d', version: 0 },
      ],
    },
  ],
  ['multi {create /a 1;create /b;}', { op: 'multi', ops: [create('/a', '1'), create('/b')] }],
  ['multi { create /a "1;2}" }', { op: 'multi', ops: [create('/a', '1;2}')] }],
])('parses %s', ([command, operation]) => {
  expect(parseOperation(command)).toEqual(operation);
});

test.for<[string, SequenceOperation]>([
  ['deleteall /a', { op: 'deleteall', path: '/a', batchSize: 1000 }],
  ['deleteall -b 0 /a', { op: 'deleteall', path: '/a', batchSize: 0 }],
  ['ls -R /', { op: 'ls-recursive', path: '/', watch: false }],
  ['ls -Rw /a', { op: 'ls-recursive', path: '/a', watch: true }],
  ['setAcl -R -v 1 /a ip:10.0.0.0/8:r', { op: 'setAcl-recursive', path: '/a', acl: acl.slice(1), version: 1 }],
  ['setquota -n 5 /a', { op: 'setquota', path: '/a', limit: 'count', value: 5 }],
  ['setquota -b 0 /a', { op: 'setquota', path: '/a', limit: 'bytes', value: 0 }],
  ['setquota /a -N 5', { op: 'setquota', path: '/a', limit: 'countHardLimit', value: 5 }],
  [
    'setquota -B 9007199254740991 /a',
    { op: 'setquota', path: '/a', limit: 'byteHardLimit', value: 9_007_199_254_740_991 },
  ],
  ['listquota /a', { op: 'listquota', path: '/a' }],
  ['delquota /a', { op: 'delquota', path: '/a', limit: null }],
  ['delquota -N /a', { op: 'delquota', path: '/a', limit: 'countHardLimit' }],
])('parses a command that takes several requests: %s', ([command, operation]) => {
  expect(parseOperation(command)).toEqual(operation);
});

test.for<[string, string]>([
  ['create /a "two words"', 'two words'],
  ["create /a 'two words'", 'two words'],
  ['create /a "it\'s"', "it's"],
  ["create /a it's", "it's"],
  ['create /a \'say "x"\'', 'say "x"'],
  ['create /a {"a":1}', '{"a":1}'],
  ['create /a a;b}', 'a;b}'],
  ['create /a "-e"', '-e'],
  ['create /a -', '-'],
  ['create /a a-b', 'a-b'],
  ['create /a "it\'s"\'"\'', 'it\'s"'],
  ['create /a ""', ''],
  ['create /a \\n', '\\n'],
  ['  create\t/a   ü  ', 'ü'],
])('parses data with quotes: %s', ([command, data]) => {
  expect(parseOperation(command)).toEqual(create('/a', data));
});

test('a path may be quoted', () => {
  expect(parseOperation('get "/a b"')).toEqual({ op: 'getData', path: '/a b', watch: false });
  expect(parseOperation("get '/-w'")).toEqual({ op: 'getData', path: '/-w', watch: false });
});

test.for<[string, boolean]>([
  ['get -s /a', true],
  ['get -sw /a', true],
  ['get /a', false],
  ['ls -s /a', true],
  ['set -s /a x', true],
  ['getAcl -s /a', true],
  ['setAcl -s /a world:anyone:r', true],
  ['setAcl -s -R /a world:anyone:r', false],
  ['create2 -s /a', false],
  ['set /a x', false],
  ['stat /a', false],
  ['create -s /a', false],
])('-s asks for the Stat: %s', ([command, showsStat]) => {
  expect(parseCommand(command).showsStat).toBe(showsStat);
});

const REFUSED = [
  '',
  '   ',
  ' craete /a',
  'getacl /a',
  'rmr /a',
  'xyzzy',
  'constructor',
  'create',
  'create -e',
  'get ""',
  'get a',
  'get /a/',
  'get /a//b',
  'get /a/../b',
  'get "/a/."',
  'get /a\u0007b',
  'get /a\ue000',
  'get /a b',
  'set /a',
  'set /a two words',
  'set /a x -v',
  'set /a x -v y',
  'delete -v 2147483648 /a',
  'delete -v 1.5 /a',
  'set -n /a x',
  'create -x /a',
  'create /a -5',
  'create -c -e /a',
  'create -e -t 5 /a',
  'create -t 0 /a',
  'create -t 1099511627776 /a',
  'create /a x anyone',
  'create /a x ""',
  'setAcl /a world:anyone:rx',
  'setAcl /a world:anyone:r,ip:::q',
  'addauth',
  'addWatch -m once /a',
  'setquota /a',
  'setquota -n 0 /a',
  'setquota -b -1 /a',
  'setquota -n 1 -b 2 /a',
  'setquota -n 1 /',
  'delquota /zookeeper/quota/a',
  'reconfig',
  'reconfig -v xyz -remove 1',
  'multiread { stat /a }',
  'delete -w /a',
  'sync -w /a',
  'close now',
  'set -b /a x',
  'create /a "x',
  "create /a 'x",
  'create /a "x"y',
  'multi',
  'multi create /a',
  'multi { create /a',
  'multi { create /a } x',
  'multi { create; delete /a }',
  'multi { set /a }',
  'multi { get /a }',
  'multi { crate /a }',
  'multi { multi { } }',
];

test('an invalid command is rejected with its column and what was expected', async () => {
  const answers = [];
  for (const command of REFUSED) {
    expect(() => parseCommand(command), command).toThrowError(CommandError);
    answers.push({ what: JSON.stringify(command), answer: await refusalOf(() => REQUESTS.command(command)) });
  }
  await expectAnswers('client/zkcli-refused.txt', answers);
});

test('a command error has structured fields for column, input, expectation, and suggestion', () => {
  try {
    parseCommand('craete /a');
    expect.unreachable();
  } catch (error) {
    expect(error).toBeInstanceOf(CommandError);
    expect((error as CommandError).fault).toMatchObject({
      column: 1,
      found: 'craete',
      expected: 'command',
      nearest: 'create',
    });
  }
});

test.for<[ClientOperation, string]>([
  [create('/a'), 'create /a'],
  [create('/a', ''), 'create /a ""'],
  [create('/a', 'x y'), 'create /a "x y"'],
  [create('/a', 'say "x"'), 'create /a \'say "x"\''],
  [create('/a', 'it\'s "x"'), `create /a "it's "'"'"x"'"'""`],
  [create('/a', '-e', 'EPHEMERAL'), 'create -e /a "-e"'],
  [create('/a', 'a\nb'), 'create -b /a YQpi'],
  [create('/a', null, 'EPHEMERAL_SEQUENTIAL'), 'create -s -e /a'],
  [{ op: 'setData', path: '/a', data: null, version: 3 }, 'set -v 3 -n /a'],
  [{ op: 'setData', path: '/a', data: bytesOfArray([255]), version: -1 }, 'set -b /a /w=='],
  [
    { op: 'multi', ops: [create('/a', '1;'), { op: 'check', path: '/b', version: 0 }] },
    'multi { create /a "1;"; check -v 0 /b }',
  ],
  [{ op: 'getData', path: '/a b', watch: true }, 'get -w "/a b"'],
  [{ op: 'closeSession' }, 'close'],
  [
    { op: 'setACL', path: '/a', acl: [{ perms: 63, scheme: 'world', id: 'anyone' }], version: -1 },
    'setAcl /a world:anyone:63',
  ],
  [{ op: 'auth', scheme: 'digest', auth: text('a b') }, 'addauth digest "a b"'],
])('%j is written as %s', ([operation, command]) => {
  expect(formatOperation(operation)).toBe(command);
  expect(parseOperation(command)).toEqual(operation);
});

const name = fc
  .string({
    unit: fc.constantFrom('a', 'B', '0', '-', ' ', '"', "'", ';', '{', '}', '.', '#', 'é', '\u00a0'),
    minLength: 1,
    maxLength: 6,
  })
  .filter((each) => each !== '.' && each !== '..');
const path = fc.array(name, { maxLength: 3 }).map((names) => `/${names.join('/')}`);
const data = fc.option(
  fc.oneof(
    fc.string({ unit: 'binary', maxLength: 8 }).map(text),
    fc.uint8Array({ maxLength: 8 }).map((array) => bytesOfArray(array)),
    name.map(text),
  ),
);
const version = fc.oneof(fc.constant(-1), fc.integer({ min: -0x8000_0000, max: 0x7fff_ffff }));
const mode = fc.constantFrom<CreateMode>('PERSISTENT', 'EPHEMERAL', 'PERSISTENT_SEQUENTIAL', 'EPHEMERAL_SEQUENTIAL');
const ttlMode = fc.constantFrom<CreateMode>('PERSISTENT_WITH_TTL', 'PERSISTENT_SEQUENTIAL_WITH_TTL');
/** Characters of an id. A comma is excluded, because it ends an entry. */
const id = fc.string({ unit: fc.constantFrom('a', ':', '/', '.', '=', ' ', '"', '-'), maxLength: 6 });
const scheme = fc.constantFrom('world', 'auth', 'digest', 'ip', '');
const entry = fc.record({ perms: fc.oneof(fc.integer({ min: 0, max: 31 }), fc.integer()), scheme, id });
const someAcl = fc.oneof(fc.constant(OPEN_ACL_UNSAFE), fc.array(entry, { minLength: 1, maxLength: 3 }));
const watcherType = fc.integer({ min: 1, max: 5 });
const watch = fc.boolean();
const part: fc.Arbitrary<ClientOperation> = fc.oneof(
  fc.record({ op: fc.constantFrom('create' as const, 'create2' as const), path, data, acl: someAcl, mode }),
  fc.record({
    op: fc.constant('createContainer' as const),
    path,
    data,
    acl: someAcl,
    mode: fc.constant('CONTAINER' as const),
  }),
  fc.record({
    op: fc.constant('createTTL' as const),
    path,
    data,
    acl: someAcl,
    mode: ttlMode,
    ttlMs: fc.integer({ min: 1, max: 0xff_ffff_ffff }),
  }),
  fc.record({ op: fc.constant('setData' as const), path, data, version }),
  fc.record({ op: fc.constant('delete' as const), path, version }),
  fc.record({ op: fc.constant('deleteContainer' as const), path }),
  fc.record({ op: fc.constant('check' as const), path, version }),
);
const readPart = fc.record({ op: fc.constantFrom('getData' as const, 'getChildren' as const), path, watch });
const quotaPath = path.filter((each) => each !== '/' && !each.startsWith('/zookeeper'));
const limit = fc.constantFrom('count' as const, 'bytes' as const, 'countHardLimit' as const, 'byteHardLimit' as const);
const operation: fc.Arbitrary<Submission> = fc.oneof(
  part.filter(({ op }) => op !== 'check'),
  fc.record({
    op: fc.constantFrom('getData' as const, 'exists' as const, 'getChildren' as const, 'getChildren2' as const),
    path,
    watch,
  }),
  fc.record({ op: fc.constantFrom('sync' as const, 'getAllChildrenNumber' as const, 'getACL' as const), path }),
  fc.record({ op: fc.constant('setACL' as const), path, acl: someAcl, version }),
  fc.record({ op: fc.constant('getEphemerals' as const), prefix: path }),
  fc.record({ op: fc.constant('auth' as const), scheme: name, auth: fc.option(name.map(text)) }),
  fc.record({ op: fc.constant('addWatch' as const), path, mode: fc.integer({ min: 0, max: 1 }) }),
  fc.record({ op: fc.constantFrom('removeWatches' as const, 'checkWatches' as const), path, watcherType }),
  fc.record({ op: fc.constant('multi' as const), ops: fc.array(part, { maxLength: 4 }) }),
  fc.record({ op: fc.constant('multiRead' as const), ops: fc.array(readPart, { maxLength: 4 }) }),
  fc.record({ op: fc.constant('deleteall' as const), path, batchSize: fc.nat() }),
  fc.record({ op: fc.constant('ls-recursive' as const), path, watch }),
  fc.record({ op: fc.constant('setAcl-recursive' as const), path, acl: someAcl, version }),
  fc.record({
    op: fc.constant('setquota' as const),
    path: quotaPath,
    limit,
    value: fc.integer({ min: 1, max: 0x7fff_ffff }),
  }),
  fc.record({ op: fc.constant('listquota' as const), path }),
  fc.record({ op: fc.constant('delquota' as const), path: quotaPath, limit: fc.option(limit) }),
  fc.record({
    op: fc.constantFrom('lock', 'unlock', 'elect', 'resign', 'take', 'leave'),
    path,
  }) as fc.Arbitrary<Submission>,
  fc.record({ op: fc.constant('guarded-set' as const), path, target: path, data: name.map(text) }),
  fc.record({ op: fc.constant('offer' as const), path, data: fc.option(name.map(text)) }),
  fc.record({ op: fc.constant('enter' as const), path, size: fc.integer({ min: 1, max: 0x7fff_ffff }) }),
  fc.constant({ op: 'closeSession' as const }),
  fc.constant({ op: 'whoAmI' as const }),
);

test('every formatted command fits on one line and parses back', async () => {
  await fc.assert(
    fc.property(operation, fc.boolean(), (operation, showsStat) => {
      const canShow = ['getData', 'getChildren2', 'setData', 'getACL', 'setACL'].includes(operation.op);
      const command: Command = { operation, showsStat: showsStat && canShow };
      const line = formatCommand(command);
      expect(line).not.toMatch(/[\n\r]/);
      expect(parseCommand(line)).toEqual(command);
    }),
    { numRuns: 1000 },
  );
});

test('any text is either a command or an error with a column inside it', async () => {
  const unit = fc.constantFrom(
    'create ',
    'set ',
    'multi ',
    '/',
    'a',
    '-',
    'v',
    ' ',
    '"',
    "'",
    ';',
    '{',
    '}',
    '1',
    '\\',
    'é',
    '\u0000',
  );
  await fc.assert(
    fc.property(fc.string({ unit, maxLength: 12 }), (line) => {
      try {
        parseCommand(line);
      } catch (error) {
        expect(error).toBeInstanceOf(CommandError);
        const { column } = (error as CommandError).fault;
        expect(column).toBeGreaterThanOrEqual(1);
        expect(column).toBeLessThanOrEqual(line.length + 1);
      }
    }),
    { numRuns: 2000 },
  );
});

test('every command has an example that parses', () => {
  const names = new Set(EXAMPLE_COMMANDS.map((command) => command.split(' ', 1)[0]));
  expect(names).toEqual(new Set(COMMAND_NAMES));
  for (const command of EXAMPLE_COMMANDS) expect(() => parseCommand(command)).not.toThrow();
});

test('data that starts with a dash gets advice that zkCli accepts too', () => {
  const script = 'clients: [ann]\nscript: [ann: set -v 2 /n -1]';
  expect(() => parseScenario(script, 'a.yaml')).toThrow(/For example: .*set -v 2 -- \/n -1/);
});
