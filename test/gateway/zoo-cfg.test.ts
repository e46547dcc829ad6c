import { describe, expect, test } from 'vitest';
import { ZOO_DEFAULTS } from '../../src/ensemble/spec.ts';
import { readZooCfg, type ZooCfg } from '../../src/gateway/zoo-cfg.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import type { RawSetting } from '../../src/scenario/settings/setting-handlers.ts';
import { scenarioServers } from '../../src/simulation/ensemble-spec.ts';
import { ZOO_CFG_SETTING_TEXT, SYSTEM_PROPERTY_TEXT } from '../../src/text/settings.ts';
import { readSettings } from '../../src/zoocfg/zoo-cfg-settings.ts';
import { makeServerConfig } from '../../src/zookeeper/server/config/config.ts';
import { expectAnswers, expectTexts, refusalOf } from '../support/messages.ts';

const LIMITS = 'tickTime=500\ninitLimit=10\nsyncLimit=5\n';
const THREE = `${LIMITS}clientPort=2181\nserver.1=zoo1:2888:3888\nserver.2=zoo2:2888:3888\nserver.3=zoo3:2888:3888\n`;

function read(text: string, properties: readonly RawSetting[] = [], other: string | null = null): ZooCfg {
  return readZooCfg(text, 'zoo.cfg', properties, () => other);
}

function property(key: string, value: string): RawSetting {
  return { key, value, place: { file: `-D${key}`, line: 0, column: 0 } };
}

function servers({ scenario }: ZooCfg): string[] {
  return scenarioServers(parseScenario(scenario, 'zoo.cfg').document).map(
    ({ name, sid, learnerType }) => `${name} ${sid} ${learnerType}`,
  );
}

describe('the servers', () => {
  test('include every server in the file regardless of myid, with separate ports if they share a clientPort', () => {
    const cfg = read(THREE);
    expect(servers(cfg)).toEqual(['s1 1 PARTICIPANT', 's2 2 PARTICIPANT', 's3 3 PARTICIPANT']);
    expect(cfg.ports).toEqual([2181, 2182, 2183]);
    expect(cfg.portWarnings).toHaveLength(1);
  });

  test('are sorted by ID, include observers, and use the client port from their own line', () => {
    const cfg = read(
      `${LIMITS}server.10=[::1]:2888:3888:observer;0.0.0.0:2190\nserver.2=b:2888:3888:participant;2182\nserver.1=a:2888:3888;2181\n`,
    );
    expect(servers(cfg)).toEqual(['s1 1 PARTICIPANT', 's2 2 PARTICIPANT', 's10 10 OBSERVER']);
    expect(cfg).toMatchObject({ ports: [2181, 2182, 2190], portWarnings: [] });
  });

  test('run standalone with no server line or only one (CFG-09)', () => {
    expect(read('clientPort=2191\ndataDir=/tmp\n')).toMatchObject({ ports: [2191] });
    expect(servers(read('clientPort=2191\nserver.7=a:1:2\n'))).toEqual(['s7 7 PARTICIPANT']);
  });

  test('can come from a dynamic configuration file', () => {
    const dynamic = 'server.1=a:1:2;2181\nserver.2=b:1:2;2182\nversion=100000000\n';
    expect(servers(read(`${LIMITS}dynamicConfigFile=zoo.cfg.dynamic\n`, [], dynamic))).toEqual([
      's1 1 PARTICIPANT',
      's2 2 PARTICIPANT',
    ]);
  });

  test('are read from next to zoo.cfg when the dynamic configuration file has a container path', () => {
    const readFile = (name: string): string | null =>
      name === 'zoo.cfg.dynamic' ? 'server.0=a:1:2;2181\nserver.1001=b:1:2;2182\n' : null;
    const cfg = readZooCfg(
      `${LIMITS}reconfigEnabled=true\ndynamicConfigFile=/conf/zoo.cfg.dynamic\n`,
      'zoo.cfg',
      [],
      readFile,
    );
    expect(servers(cfg)).toEqual(['s0 0 PARTICIPANT', 's1001 1001 PARTICIPANT']);
    expect(cfg.zoo).toMatchObject({ reconfigEnabled: true });
  });

  test('groups and weights are part of the configuration (QV-02)', () => {
    const cfg = read(`${THREE}group.1=1\ngroup.2=2\ngroup.3=3\nweight.3=0\n`);
    expect(cfg.server.quorumConfig?.split('\n').slice(3)).toEqual([
      'group.1=1',
      'group.2=2',
      'group.3=3',
      'weight.3=0',
      'version=0',
    ]);
  });
});

describe('the settings', () => {
  test('limits and tickTime come from the file, and other keys become system properties', () => {
    const cfg = read(`${THREE}snapCount=50\npreAllocSize=64\nminSessionTimeout=300\nenforceQuota=true\n`);
    expect(cfg.zoo).toEqual({ tickTimeMs: 500, initLimit: 10, syncLimit: 5, snapCount: 50, preAllocBytes: 65_536 });
    expect(cfg.server).toMatchObject({
      minSessionTimeoutMs: 300,
      enforceQuota: true,
      initialConfig: expect.stringContaining('snapCount=50'),
    });

    const lines =
      'server.1=zoo1:2888:3888:participant\nserver.2=zoo2:2888:3888:participant\nserver.3=zoo3:2888:3888:participant';
    expect(cfg.server).toMatchObject({ serverLines: lines, quorumConfig: `${lines}\nversion=0` });
  });

  test('the command line overrides the file', () => {
    const options = [
      property('zookeeper.snapCount', '7'),
      property('jute.maxbuffer', '1000'),
      property('zookeeper.skipACL', 'yes'),
    ];
    expect(read(`${THREE}snapCount=50\n`, options)).toMatchObject({
      zoo: { snapCount: 7, juteMaxBuffer: 1000 },
      server: { skipACL: true },
    });
  });

  test.each([
    ['snapshotSizeFactor=0.5', { snapshotSizePermille: 500 }],
    ['snapshotSizeFactor=-1', { snapshotSizePermille: -1 }],
    ['snapshotSizeFactor=7', {}],
    ['commitLogCount=5', { commitLogCount: 500 }],
  ])('%s is interpreted as in ZooKeeper (CFG-25, CFG-26)', (line, zoo) => {
    expect(read(`tickTime=9\n${line}\n`).zoo).toEqual({ tickTimeMs: 9, ...zoo });
  });

  test('every documented default matches the actual default', () => {
    const usual = { zoo: ZOO_DEFAULTS, server: { ...makeServerConfig(2_000_000), digestAlg: 'SHA1' } };
    for (const words of [ZOO_CFG_SETTING_TEXT, SYSTEM_PROPERTY_TEXT]) {
      for (const [key, { default: value }] of Object.entries(words)) {
        if (value === '') continue;
        const { zoo, server } = readSettings([], []);
        const one =
          words === ZOO_CFG_SETTING_TEXT
            ? readSettings([property(key, value)], [])
            : readSettings([], [property(key, value)]);

        expect(usual, key).toMatchObject({ zoo: one.zoo, server: one.server });
        expect({ key, ...one, zoo, server, warnings: one.warnings }).toMatchObject({
          key,
          adminPort: null,
          warnings: [],
        });
      }
    }
  });

  test("tickTime defaults to QuorumPeerConfig's value [CFG-01]", () => {
    expect(read('clientPort=2181\n').zoo.tickTimeMs).toBe(3000);
  });

  test('out-of-range values are adjusted as in ZooKeeper', () => {
    const lines =
      'snapCount=1\nautopurge.purgeInterval=-1\nmaxClientCnxns=-1\nminSessionTimeout=-1\npreAllocSize=2048M\nautopurge.snapRetainCount=0\n';
    const { zoo, server } = read(lines);
    expect(zoo).toEqual({ tickTimeMs: 3000, snapCount: 2, purgeIntervalMs: 0, snapRetainCount: 3 });
    expect([server.maxClientCnxns, server.minSessionTimeoutMs]).toEqual([0, undefined]);
  });

  test('enforce.auth and maxCnxns are supported', () => {
    const lines = 'enforce.auth.enabled=true\nenforce.auth.schemes=digest, ip\nmaxCnxns=2\n';
    expect(read(lines).server).toMatchObject({ enforceAuthSchemes: 'digest,ip', maxCnxns: 2 });
    expect(read('enforce.auth.schemes=digest\n').server.enforceAuthSchemes).toBeUndefined();
  });

  test('an unknown or ignored setting produces a warning with the closest known name', async () => {
    const rows = [
      ['one client port for all servers', THREE],
      [
        'unknown names beside those that every file has',
        'dataDir=/d\nautopurge.purgeInterval=1\nsnapcount=9\nfsync.warningthresholdms=5\n',
      ],
      ['names of the guide that ZooKeeper does not look for', 'jute.maxbuffer=9\nrequestThrottleLimit=9\n'],
      ['a value that ZooKeeper does not take', 'preAllocSize=2048M\n'],
      [
        'what concerns only machines that are not there',
        'clientPort=2181\nsslQuorum=true\nquorum.auth.enableSasl=true\nssl.quorum.keyStore.location=/k\nreconfigEnabled=true\n',
      ],
    ] as const;
    const answers = rows.map(([what, input]) => ({
      what,
      input,
      answer: [...read(input).warnings, ...read(input).portWarnings],
    }));
    const line = {
      what: 'a line of zoo.cfg as a property',
      input: '-DtickTime=9',
      answer: read('', [property('tickTime', '9')]).warnings,
    };
    await expectAnswers('gateway/zoo-cfg-warnings.txt', [...answers, line]);
  });
});

test("differences from a real server's behavior are reported", async () => {
  const utf16 = `\u00ff\u00fe${`dataDir=/d\n${THREE}`
    .split('')
    .map((unit) => `${unit}\0`)
    .join('')}`;
  expect(read(utf16).ports).toEqual([2181, 2182, 2183]);
  const rows = [
    ['a blank behind the port', `dataDir=/d\n${THREE}server.4=d:2888:3888 \n`],
    ['no clientPort', 'dataDir=/d\n'],
  ] as const;
  await expectAnswers('gateway/zoo-cfg-differences.txt', [
    ...rows.map(([what, input]) => ({ what, input, answer: read(input).differences })),
    { what: 'UTF-16', answer: read(utf16).differences },
  ]);
});

test('a byte order mark hides the first key, as it does in ZooKeeper', async () => {
  const { warnings, zoo, differences } = read(
    `\u00ef\u00bb\u00bftickTime=500\ninitLimit=9\ndataDir=/d\nclientPort=1\n`,
  );
  expect({ zoo, differences }).toEqual({ zoo: { tickTimeMs: 3000, initLimit: 9 }, differences: [] });
  await expectTexts('gateway/zoo-cfg-mark.txt', { 'a byte-order mark': warnings });
});

test('bad input is rejected with its location and what was expected', async () => {
  const inputs = [
    'tickTime=fast\n',
    '\n  clientPort=70000\n',
    'server.x=a:1:2\n',
    'server.1=a:1:2 server.2=b:1:2\n',
    'server.1=a:1\n',
    'server.1=a:1:2:king\n',
    'server.1=a:1:1\n',
    'server.1=a:1:2|b:1:2\n',
    'server.1=a:1:2\nserver.2=a:1:2\nsyncLimit=5\n',
    'server.1=a:1:2\nserver.2=a:1:2:observer\n',
    `${THREE}group.1=1:2\n`,
    'admin.forceHttps=true\n',
    `${LIMITS}clientPort=7\nserver.1=a:1:2;8\nserver.2=b:1:2;9\n`,
    'enforce.auth.enabled=true\n',
    'enforce.auth.schemes=kerberos\n',
    'DigestAuthenticationProvider.enabled=false\n',
    'authProvider.1=com.example.OwnProvider\n',
    'ssl.clientAuth=true\n',
    'electionAlg=2\n',
    'tickTime=10\nminSessionTimeout=900\n',
    'dynamicConfigFile=gone\n',
    'dynamicConfigFile=d\nserver.1=a:1:2\n',
  ];
  const refused = inputs.map(async (input) => ({
    what: JSON.stringify(input),
    answer: await refusalOf(() => read(input)),
  }));
  const file = {
    what: 'the dynamic file "tickTime=5"',
    answer: await refusalOf(() => read('dynamicConfigFile=d\n', [], 'tickTime=5\n')),
  };
  await expectAnswers('gateway/zoo-cfg-refused.txt', [...(await Promise.all(refused)), file]);
});

test('a disabled feature produces no warning', () => {
  expect(read('reconfigEnabled=false\nadmin.forceHttps=false\n').warnings).toEqual([]);
});
