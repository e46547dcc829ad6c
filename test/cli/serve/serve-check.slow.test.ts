import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { expectTexts } from '../../support/messages.ts';

const HEAD = 'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n';
const TWO = 'server.1=a:2888:3888\nserver.2=b:2888:3888\n';

function filesOf(texts: Readonly<Record<string, string>>): (name: string) => string {
  const folder = newFolder();
  for (const [name, text] of Object.entries(texts)) writeFileSync(join(folder, name), text, 'latin1');
  return (name) => join(folder, name);
}

test("serve --check prints one line per file, using the real server's error messages", async () => {
  const at = filesOf({
    'good.cfg': `# \u00e0 c\u00f4t\u00e9\n${HEAD}${TWO}`,
    'blank.cfg': HEAD + TWO.replace('b:2888:3888', 'b:2888:3888 '),
    'unit.cfg': `${HEAD}tickTime=2s\n`,
    'line.cfg': 'dataDir=/data\ndynamicConfigFile=members\n',
    members: TWO.replaceAll('3888', '3888;2181').replace('\n', ' '),
  });
  const { code, out, err } = await zablab([
    'serve',
    '--check',
    at('good.cfg'),
    at('blank.cfg'),
    at('unit.cfg'),
    at('line.cfg'),
    at('gone'),
  ]);
  expect({ code, err }).toEqual({ code: 1, err: '' });
  await expectTexts('cli/serve-check.txt', { 'zablab serve --check FILES': out.replaceAll(`${at('')}/`, '') });
});

test('serve --check exits with 0 when every config would start', async () => {
  const at = filesOf({ 'zoo.cfg': HEAD + TWO });
  expect(await zablab(['serve', '--check', at('zoo.cfg')])).toMatchObject({ code: 0, err: '' });
});

test('serve --check accepts a purge interval with a unit only from 3.10', async () => {
  const at = filesOf({ 'zoo.cfg': `${HEAD}${TWO}autopurge.purgeInterval=24h\n` });
  const check = (...flags: readonly string[]) => zablab(['serve', '--check', at('zoo.cfg'), ...flags]);
  for (const flags of [[], ['--preset', 'master']]) expect(await check(...flags)).toMatchObject({ code: 0, err: '' });
  expect(await check('--preset', '3.9.7')).toMatchObject({
    code: 1,
    out: expect.stringMatching(/: refused: .*"24h" \(autopurge\.purgeInterval: /),
  });

  expect(await check('--preset', '3.12.0')).toMatchObject({ code: 2 });
});

test('serve --check warns about unknown keys alongside its result', async () => {
  const at = filesOf({ 'zoo.cfg': `\xef\xbb\xbf${HEAD}${TWO}snapcount=9\nsnapCount=9\n` });
  const { code, out, err } = await zablab(['serve', '--check', at('zoo.cfg')]);
  expect({ code, out }).toEqual({ code: 0, out: `${at('zoo.cfg')}: starts [judged as 3.10.0]\n` });
  expect(err.split('\n')).toEqual([expect.stringContaining(' tickTime'), expect.stringContaining(' snapcount '), '']);
});

const LIMITS = 'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\n';
const WILDCARD = `${HEAD}server.1=0.0.0.0:2888:3888\nserver.2=b:2888:3888\n`;

test.for<[string, string, RegExp, ...string[]]>([
  [
    'the client port is the quorum port',
    HEAD + TWO.replaceAll('2888', '2181'),
    /port 2181 is both the client port and the quorum port/,
  ],
  ["the client port is the AdminServer's", `${LIMITS}clientPort=8080\n`, /port 8080 is both/, '--preset', '3.9.7'],
  ['nothing, for that port where the AdminServer is off', `${LIMITS}clientPort=8080\n`, /^$/],
  ['there is no client port', LIMITS + TWO, /no port for clients/],
  ['two servers share an address', HEAD + TWO.replace('=b:', '=a:'), /server\.1 and server\.2 both use a:2888/],
  ['only one server is on localhost', HEAD + TWO.replace('=a:', '=localhost:'), /loopback/],
  ['0.0.0.0 is used in an affected release', WILDCARD, /ZOOKEEPER-2164/, '--preset', '3.5.6'],
  ['nothing, for 0.0.0.0 in a fixed release', WILDCARD, /^$/, '--preset', '3.5.8'],
])('serve --check warns when %s', async ([, text, warning, ...flags]) => {
  const { code, out, err } = await zablab(['serve', '--check', filesOf({ 'zoo.cfg': text })('zoo.cfg'), ...flags]);
  expect([code, out.includes(': starts [judged as ')]).toEqual([0, true]);
  expect(err).toMatch(warning);
});

const SERVERS = 'server.1=k1:2888:3888;2181 server.2=k2:2888:3888;2181';
const composeOf = (image: string, ...environments: readonly string[]): string =>
  `services:\n  app: { image: nginx }\n${environments.map((each, i) => `  k${i + 1}:\n    image: ${image}\n    environment: ${each}\n`).join('')}`;
const official = (id: number, servers = SERVERS): string => `{ ZOO_MY_ID: ${id}, ZOO_SERVERS: "${servers}" }`;

test.for<[string, string, number, RegExp]>([
  [
    'a working ensemble',
    composeOf('zookeeper:3.9', official(1), official(2)),
    0,
    /^[^\n]*\(k1\): starts \[judged as 3\.9\.7\]\n[^\n]*\(k2\): starts .*\n[^\n]*k1 and k2 form an ensemble of 2 servers\n[^\n]*skipped app,[^\n]*\n$/,
  ],
  ['a duplicate ID', composeOf('zookeeper:3.9', official(1), official(1)), 0, /\(k2\): warning: k1 also has the ID 1/],
  ['an unlisted ID', composeOf('zookeeper:3.9', official(1), official(7)), 1, /\(k2\): refused: My id 7/],
  [
    'server lines without a client port',
    composeOf('zookeeper', official(1, SERVERS.replaceAll(';2181', ''))),
    0,
    /no port for clients/,
  ],
  [
    "Bitnami's variables",
    composeOf(
      'bitnami/zookeeper',
      '[ALLOW_ANONYMOUS_LOGIN=yes, ZOO_SERVER_ID=1, "ZOO_SERVERS=k1:2181:3888,k2:2888:3888"]',
    ),
    0,
    /port 2181 is both/,
  ],
  [
    "Confluent's variables",
    composeOf(
      'confluentinc/cp-zookeeper',
      '{ ZOOKEEPER_CLIENT_PORT: 2181, ZOOKEEPER_SERVER_ID: 1, ZOOKEEPER_SERVERS: "k1:2888;k2:2888" }',
    ),
    1,
    /refused/,
  ],
  ['an unresolved variable', composeOf('zookeeper', official(1, '$SERVERS')), 2, /docker compose config/],
  ['a Compose file without ZooKeeper', composeOf(''), 2, /no ZooKeeper service/],
  ['a Kubernetes manifest', 'apiVersion: v1\nkind: ConfigMap\n', 2, /Kubernetes manifest/],
  ["another program's settings", 'broker.id=1\nlog.dirs=/tmp\n', 2, /isn't a ZooKeeper configuration/],
])('serve --check understands %s', async ([, text, expected, says]) => {
  const { code, out, err } = await zablab(['serve', '--check', filesOf({ file: text })('file')]);
  expect(out + err).toMatch(says);
  expect(code).toBe(expected);
});
