import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readZooCfg } from '../../src/gateway/zoo-cfg.ts';
import { checkConfigFile, type ConfigCheck } from '../../src/zoocfg/check.ts';

type Variables = Readonly<Record<string, string>>;

const check = (name: string, text: string, beside: Variables = {}): ConfigCheck[] =>
  checkConfigFile({ name, text, readFile: (file) => beside[file] ?? null }, null);
const said = (checks: readonly ConfigCheck[]): string =>
  checks.flatMap(({ verdict, warnings }) => [verdict, ...warnings]).join('\n');
const composeOf = (image: string, environment: Variables | string[], more = ''): string =>
  `services:\n  keeper:\n    image: ${image}\n    environment: ${JSON.stringify(environment)}\n${more}`;

const [OFFICIAL, BITNAMI, CONFLUENT] = [
  'zookeeper:3.8',
  'docker.io/bitnami/zookeeper:3.8',
  'confluentinc/cp-zookeeper:7.4.1',
];
const WORKING: Readonly<Record<string, Variables>> = {
  [OFFICIAL]: {},
  [BITNAMI]: { ALLOW_ANONYMOUS_LOGIN: 'yes' },
  [CONFLUENT]: { ZOOKEEPER_CLIENT_PORT: '2181' },
};

test.for<[string, Variables, RegExp]>([
  [BITNAMI, { ALLOW_ANONYMOUS_LOGIN: 'no' }, /^refused: .*ALLOW_ANONYMOUS_LOGIN=yes/],
  [BITNAMI, { ZOO_SERVERS: 'server.1=a:2888:3888 server.2=b:2888:3888' }, /^refused: .*ZOO_SERVERS/],
  [BITNAMI, { ZOO_SERVERS: 'a:2888:3888::4,b:2888:3888::9', ZOO_SERVER_ID: '9' }, /^starts$/],
  [BITNAMI, { ZOO_PORT_NUMBER: '8080', ZOO_ENABLE_ADMIN_SERVER: 'no' }, /^starts$/],
  [BITNAMI, { ZOO_PORT_NUMBER: '7000' }, /^refused: .* both 7000/],
  [BITNAMI, { ZOO_SERVER_USERS: 'a,b', ZOO_SERVER_PASSWORDS: 'x' }, /^refused: .*same number/],
  [BITNAMI, { ZOO_CFG_minSessionTimeout: '50000' }, /^refused: minSessionTimeout/],
  [BITNAMI, { ZOO_TLS_CLIENT_ENABLE: 'true' }, /^no errors found, but .*ssl\.keyStore\.location/],
  [CONFLUENT, { ZOOKEEPER_CLIENT_PORT: '' }, /^refused: the image needs ZOOKEEPER_CLIENT_PORT/],
  [CONFLUENT, { ZOOKEEPER_SERVERS: 'a:2888:3888;b:2888:3888' }, /^refused: .*ZOOKEEPER_SERVER_ID/],
  [CONFLUENT, { ZOOKEEPER_AUTOPURGE_SNAP_RETAIN_COUNT: 'many' }, /^refused: .*autopurge\.snapRetainCount/],
  [CONFLUENT, { ZOOKEEPER_QUORUM_LISTEN_ON_ALL_IPS: 'yes' }, /^refused: .*quorumListenOnAllIPs/],
  [OFFICIAL, { ZOO_SERVER_ID: '5' }, /^starts\n.*ZOO_SERVER_ID has no effect/],
  [OFFICIAL, { ZOO_MY_ID: 'one' }, /^refused: serverid one/],
  [OFFICIAL, { JVMFLAGS: '-Xmx1x' }, /^no errors found, but .*JVMFLAGS$/],
  ['example/zookeeper', {}, /^no errors found, but .* starts like/],
])('%s with %j', ([image, variables, verdict]) => {
  expect(said(check('compose.yml', composeOf(image, { ...WORKING[image], ...variables })))).toMatch(verdict);
});

test('a variable that no image knows is named, in either syntax and in any encoding', async () => {
  const name = fc.tuple(fc.constantFrom('ZOO_X', 'ZOOKEEPER_X', 'KAFKA_', 'JAVA_'), fc.stringMatching(/^[A-Z]{3,8}$/));
  const encoding = fc.constantFrom<BufferEncoding>('utf8', 'utf16le');
  await fc.assert(
    fc.property(
      fc.constantFrom(OFFICIAL, BITNAMI, CONFLUENT),
      name,
      fc.boolean(),
      encoding,
      (image, parts, isList, as) => {
        const variables = { ...WORKING[image], [parts.join('')]: '1' };
        const text = composeOf(image, isList ? Object.entries(variables).map((pair) => pair.join('=')) : variables);
        const checks = check('compose.yml', Buffer.from(`\ufeff${text}`, as).toString('latin1'));
        expect(said(checks)).toContain(parts.join(''));
        expect(checks.map(({ outcome }) => outcome)).toEqual([parts[0].startsWith('ZOO') ? 'starts' : 'partial']);
      },
    ),
    { seed: 1, numRuns: 40 },
  );
});

test("a service's key that isn't known to be harmless is named", async () => {
  await fc.assert(
    fc.property(
      fc.oneof(
        fc.constantFrom('enviroment', 'user', 'read_only', 'mem_limit'),
        fc.stringMatching(/^[a-z]{3}_[a-z]{3}$/),
      ),
      (key) => {
        expect(
          said(check('compose.yml', composeOf(OFFICIAL, {}, `    ${key}: 1\n    restart: always\n    x-note: 1\n`))),
        ).toBe(`no errors found, but Zablab didn't check its "${key}"`);
      },
    ),
    { seed: 1, numRuns: 20 },
  );
  expect(said(check('compose.yml', composeOf(OFFICIAL, {}, 'include: [more.yml]\n')))).toMatch(
    /^starts\nskipped the files under "include"/,
  );
});

test.for([
  ['"2181:2181"', true],
  ['"0.0.0.0:2181:2181/tcp"', true],
  ['{ target: 2181, published: 2181 }', true],
  ['"2182:2181"', false],
  ['"2181"', false],
  ['"2181:2181/udp"', false],
] as const)("a second service that publishes %s beside the host's port 2181 is refused: %s", ([port, isRefused]) => {
  const more = `    ports: ["2181:2181"]\n  second: { image: zookeeper, ports: [${port}] }\n`;
  expect(
    check('compose.yml', composeOf(OFFICIAL, {}, more))
      .slice(0, 2)
      .map(({ outcome }) => outcome),
  ).toEqual(['starts', isRefused ? 'refused' : 'starts']);
});

test('an application that names its ZooKeeper servers is skipped', () => {
  const more = '  shop: { image: example/shop, environment: { ZOOKEEPER_SERVERS: "keeper:2181" } }\n';
  expect(said(check('compose.yml', composeOf(OFFICIAL, {}, more)))).toMatch(/^starts\nskipped shop,/);
});

test.for(['env_file: a.env', 'volumes: [{ source: ./c, target: /conf }]'])(
  'a service with %s gets no verdict',
  (line) => {
    expect(check('compose.yml', composeOf(OFFICIAL, {}, `    ${line}\n`))).toMatchObject([{ outcome: 'unchecked' }]);
  },
);

test('without its dynamic file, the rest of a zoo.cfg is checked', () => {
  const text = 'dataDir=/d\ninitLimit=5\nsyncLimit=2\nstandaloneEnabled=false\ndynamicConfigFile=/etc/zk/members\n';
  expect(said(check('zoo.cfg', text))).toMatch(/^no errors found, but Zablab didn't check the members [^\n]*$/);
  expect(said(check('zoo.cfg', text.replace('initLimit=5\n', '')))).toBe('refused: initLimit is not set');
  expect(said(check('zoo.cfg', text, { members: 'server.1=a:2888:3888;2181' }))).toBe('starts');
});

test.for([
  ['prod', 'replicaCount: 5\ninitLimit: 10\n'],
  ['prod.yaml', 'dataDir: /data\nclientPort: 2181\n'],
  ['values.yaml', 'zookeeper:\n  image: zookeeper:3.9\n'],
])('Helm values in %s get no verdict', ([name = '', text = '']) => {
  expect(check(name, text)).toMatchObject([
    { outcome: 'unchecked', verdict: expect.stringMatching(/Helm values.*kubectl exec/) },
  ]);
});

test.for([
  [OFFICIAL, 'command: sh start.sh', 'its "command"'],
  [OFFICIAL, 'build: .', 'its "build"'],
  ['""', 'build: .', 'starts like "zookeeper"'],
  [BITNAMI, 'entrypoint: /own.sh', 'ALLOW_ANONYMOUS_LOGIN'],
  [OFFICIAL, 'volumes: ["./id:/data/myid"]', "the server's ID"],
  ['registry.example.com:5000/mirror/zookeeper:3.9', '', 'starts like "zookeeper"'],
] as const)('the variables of the image %s with "%s" are still checked', ([image, line, doubt]) => {
  const withTick = (tick: string) =>
    check('compose.yml', composeOf(image, { ZOO_MY_ID: '1', ZOO_TICK_TIME: tick }, `    ${line}\n`));
  expect(withTick('2000')).toMatchObject([{ outcome: 'partial', verdict: expect.stringContaining(doubt) }]);
  expect(withTick('soon')).toMatchObject([{ outcome: 'refused' }]);
});

test('a weight whose server is gone gets a warning from the check and from serve', () => {
  const servers = [1, 2, 3].map((sid) => `server.${sid}=zk${sid}:2888:3888\nweight.${sid}=1\n`).join('');
  const text = `tickTime=500\ninitLimit=10\nsyncLimit=5\ndataDir=data\nclientPort=2181\n${servers}group.1=1:2:3:4\nweight.4=1\n`;
  expect(said(check('zoo.cfg', text))).toMatch(/^starts\n.*group\.1 lists 4, but there's no server\.4/);
  expect(readZooCfg(text, 'zoo.cfg', [], () => null).differences).toEqual([expect.stringContaining('larger quorum')]);
  expect(said(check('zoo.cfg', text.replace(':3:4', ':3')))).toBe('starts');
});

test("containers at one address share a client port only on their host's network", () => {
  const environment = { ...WORKING[BITNAMI], ZOO_SERVERS: '192.0.2.1:12881:13881,192.0.2.1:12882:13882' };
  const saidWith = (more: string) => said(check('compose.yml', composeOf(BITNAMI, environment, more)));

  expect(saidWith('')).not.toContain('both use');
  expect(saidWith('    network_mode: host\n')).toContain('both use 192.0.2.1:2181');
});

const RELEASES = ['3.4.6', '3.4.14', '3.5.10', '3.6.4', '3.7.0', '3.9.7', '3.10.0'];
const ENSEMBLE = 'dataDir=d\nclientPort=2181\ninitLimit=5\nsyncLimit=2\nserver.1=a:2888:3888\nserver.2=b:2888:3888\n';

// From each release's QuorumPeerConfig. The columns are RELEASES, and x marks a refusal.
test.for([
  ['', '.......'],
  ['server.3=c:2888:3888 ', '..xxxxx'],
  ['server.3=c:2888:3888;2181', 'xx.....'],
  ['server.3=c:2888:3888:observer;2181', 'xx.....'],
  ['server.3=c:2888:3888;2181;2281', 'xxxxxx.'],
  ['server.3=c:2888:3888;;c:2281', 'xxxxxx.'],
  ['server.3=c:2888:3888;2181;tls', 'xxxxxxx'],
  ['autopurge.purgeInterval=30m', 'xxxxxx.'],
  ['server.3=c:2888', 'xxxxxxx'],
  ['server.3=c:2888:70000', 'xxxxxxx'],
  ['server.3=c:2888\nelectionAlg=0', '..xxxxx'],
  ['server.2=b:2888:3888:observer', 'xxxxxxx'],
  ['group.1=1', 'xxxxxxx'],
  ['electionAlg=1', '...xxxx'],
  ['clientPort=0', 'xx.....'],
  ['minSessionTimeout=4000', 'xx.....'],
  ['maxSessionTimeout=1000', '..xxxxx'],
  ['syncLimit=0', 'xxxxxxx'],
  ['syncEnabled=yes', '....xxx'],
  ['standaloneEnabled=no', '..xxxxx'],
  ['observerMasterPort=none', '...xxxx'],
  ['dynamicConfigFile=members', '..xxxxx'],
  ['quorum.auth.learnerRequireSasl=true', '.xxxxxx'],
])('the releases that refuse %j are %s', ([lines, refusals]) => {
  const file = { name: 'zoo.cfg', text: `${ENSEMBLE}${lines}\n`, readFile: () => null };
  const checks = RELEASES.flatMap((release) => checkConfigFile(file, release));

  expect(checks.map(({ outcome }) => (outcome === 'refused' ? 'x' : '.')).join('')).toBe(refusals);
  expect(checks.map(({ release }) => release)).toEqual(RELEASES);
});

const PROMETHEUS = 'metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider';
const HTTPS = `${PROMETHEUS}\nmetricsProvider.httpsPort=7443`;
const KEY_STORE = 'metricsProvider.ssl.keyStore.location=k';

const saidBy = (release: string, lines: string): string =>
  said(checkConfigFile({ name: 'zoo.cfg', text: `${ENSEMBLE}${lines}\n`, readFile: () => null }, release));

test.for([
  ['3.10.0', 'secureClientPort=2281', /^starts$/],
  ['3.9.7', 'secureClientPort=2281', /whether the JVM selects Netty/],
  ['3.10.0', 'secureClientPort=2281\nserverCnxnFactory=org.apache.zookeeper.server.NIOServerCnxnFactory', /Netty/],
  ['3.10.0', 'server.3=c:2888:3888;2181;2281', /^starts$/],
  ['3.9.7', 'server.3=c:2888:3888;2181;2281', /a TLS port after a second ";" needs 3\.10/],
  ['3.10.0', 'server.3=c:2888:3888;2181;2181', /port 2181 is both the client port and the secure client port/],
  ['3.10.0', 'secureClientPort=1\nserver.1=a:2888:3888;;2\nserver.2=b:2888:3888;;2', /^refused: secure client address/],
  ['3.10.0', 'autopurge.purgeInterval=596', /^starts$/],
  ['3.10.0', 'autopurge.purgeInterval=597', /^starts\n.* will never purge/],
  ['3.10.0', 'autopurge.purgeInterval=30d', /^starts\n.* will never purge/],
  ['3.10.0', 'autopurge.purgeInterval=1200', /^starts\n.* will purge every 7\.0 hours/],
  ['3.9.7', 'autopurge.purgeInterval=720', /^starts$/],
  ['3.10.0', 'autopurge.purgeInterval=', /^refused: StringIndexOutOfBoundsException .*purgeInterval is empty/],
  ['3.9.7', 'autopurge.purgeInterval=', /^refused: For input string: ""/],
  ['3.10.0', PROMETHEUS, /^refused: Either httpPort or httpsPort .* add metricsProvider.httpPort=7000/],
  ['3.10.0', `${PROMETHEUS}\nmetricsProvider.httpPort=-1`, /^refused: Either/],
  ['3.10.0', `${PROMETHEUS}\nmetricsProvider.httpPort=7000`, /^starts$/],
  ['3.10.0', HTTPS, /^refused: .*'ssl.keyStore.location' is not set/],
  ['3.10.0', `${HTTPS}\n${KEY_STORE}`, /^refused: .*'ssl.trustStore.location' is not set/],
  ['3.10.0', `${HTTPS}\n${KEY_STORE}\nmetricsProvider.ssl.need.client.auth=false`, /^no errors found/],
  ['3.9.7', PROMETHEUS, /^starts$/],
  ['3.9.7', `${PROMETHEUS}\nmetricsProvider.httpPort=x`, /^refused: For input string: "x"/],
  ['3.9.7', `${PROMETHEUS}\nclientPort=7000`, /port 7000 is both the client port and the metrics port/],
  ['3.10.0', 'admin.enableServer=true\nadmin.serverPort=2181', /^starts\n.* runs without its AdminServer/],
  ['3.10.0', 'admin.enableServer=true\nadmin.serverPort=3888', /can't open one of them/],
  ['3.10.0', 'multiRead.maxOps=10\nssl.client.keyStore.type=PEM', /^starts$/],
] as const)('%s judges %j as %s', ([release, lines, expected]) => {
  expect(saidBy(release, lines)).toMatch(expected);
});

test('serve warns about a purge interval that overflows, too', () => {
  const { differences } = readZooCfg(`${ENSEMBLE}autopurge.purgeInterval=720\n`, 'zoo.cfg', [], () => null, '3.10.0');
  expect(differences).toEqual([expect.stringContaining('will never purge')]);
});

test.for([
  ['3.4.14', null, '3.4.14', 'refused'],
  ['3.4', null, '3.4.14', 'refused'],
  ['3.8-jre-17', null, '3.8.8', 'starts'],
  ['latest', null, '3.10.0', 'starts'],
  ['3.9', '3.4.14', '3.4.14', 'refused'],
] as const)('the tag %s with the preset %s is judged as %s', ([tag, preset, release, outcome]) => {
  const text = composeOf(`zookeeper:${tag}`, { ZOO_SERVERS: 'server.1=a:2888:3888;2181 server.2=b:2888:3888;2181' });
  expect(checkConfigFile({ name: 'compose.yml', text, readFile: () => null }, preset)).toMatchObject([
    { release, outcome },
  ]);
});

test('a setting that the release lacks gets a warning', () => {
  const file = { name: 'zoo.cfg', text: `${ENSEMBLE}secureClientPort=2281\n`, readFile: () => null };
  expect(said(checkConfigFile(file, '3.4.14'))).toMatch(/^starts\n.*secureClientPort has no effect in 3\.4\.14\.$/);
});
