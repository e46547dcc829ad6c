/** What the startup scripts of the official, Bitnami, and Confluent images do with their environment variables. */

/** A variable counts as checked once an image has asked for it. */
interface Environment {
  readonly names: readonly string[];
  /** Undefined if the variable is unset or empty. */
  readonly get: (name: string) => string | undefined;
}

export interface ImageStart {
  /** Content of the myid file; null if the variables don't determine it. */
  readonly sid: string | null;
  /** Lines of the generated zoo.cfg. */
  readonly lines: readonly string[];
  /** Reasons for which the script exits before it starts the server. */
  readonly refusals: readonly string[];
  /** Whatever else could keep the server from starting. */
  readonly unchecked: readonly string[];
}

interface Image {
  readonly repository: RegExp;
  readonly isTaggedByRelease: boolean;
  readonly start: (env: Environment, release: string | null) => ImageStart;
}

const IMAGES: readonly Image[] = [
  {
    repository: /^(?:docker\.io\/|(?:.*\/)?(?:library|amd64|arm64v8)\/)?zookeeper$/,
    isTaggedByRelease: true,
    start: startOfficial,
  },
  { repository: /(?:^|\/)bitnami(?:legacy)?\/zookeeper$/, isTaggedByRelease: true, start: startBitnami },
  { repository: /(?:^|\/)cp-zookeeper$/, isTaggedByRelease: false, start: startConfluent },
];

/** Only the name decides, because Compose files often carry variables that were meant for another image. */
export function findImage(repository: string): Image | null {
  return IMAGES.find((image) => image.repository.test(repository)) ?? null;
}

/** For a mirror, a fork, or a local build: the known image that its variables seem to be meant for. */
export function guessRepository(variables: readonly string[]): string {
  const hasAny = (...names: string[]): boolean => names.some((name) => variables.includes(name));
  if (hasAny('ZOO_MY_ID')) return 'zookeeper';
  if (hasAny('ZOO_SERVER_ID', 'ALLOW_ANONYMOUS_LOGIN')) return 'bitnami/zookeeper';
  return hasAny('ZOOKEEPER_SERVER_ID', 'ZOOKEEPER_CLIENT_PORT') ? 'confluentinc/cp-zookeeper' : 'zookeeper';
}

/** A key of zoo.cfg, the variable that sets it, and its default. */
type Mapping = readonly [key: string, variable: string, usual?: string];

function linesOf(env: Environment, mappings: readonly Mapping[]): string[] {
  return mappings.flatMap(([key, variable, usual]) => {
    const value = env.get(variable) ?? usual;
    return value === undefined ? [] : `${key}=${value}`;
  });
}

function split(text: string | undefined, separator: RegExp): string[] {
  return (text ?? '').split(separator).filter((part) => part !== '');
}

function startOfficial(env: Environment, release: string | null): ImageStart {
  const isOld = release?.startsWith('3.4') === true;
  // Since 3.5, the image takes the client port only from the server lines.
  const own: readonly Mapping[] = isOld
    ? [['clientPort', 'ZOO_PORT', '2181']]
    : [
        ['standaloneEnabled', 'ZOO_STANDALONE_ENABLED'],
        ['admin.enableServer', 'ZOO_ADMINSERVER_ENABLED'],
      ];
  const lines = [
    ...linesOf(env, [
      ['dataDir', 'ZOO_DATA_DIR', '/data'],
      ['dataLogDir', 'ZOO_DATA_LOG_DIR'],
      ['tickTime', 'ZOO_TICK_TIME', '2000'],
      ['initLimit', 'ZOO_INIT_LIMIT', '5'],
      ['syncLimit', 'ZOO_SYNC_LIMIT', '2'],
      ['autopurge.snapRetainCount', 'ZOO_AUTOPURGE_SNAPRETAINCOUNT'],
      ['autopurge.purgeInterval', 'ZOO_AUTOPURGE_PURGEINTERVAL'],
      ['maxClientCnxns', 'ZOO_MAX_CLIENT_CNXNS'],
      ['4lw.commands.whitelist', 'ZOO_4LW_COMMANDS_WHITELIST'],
      ...own,
    ]),
    ...split(env.get('ZOO_SERVERS') ?? (isOld ? '' : 'server.1=localhost:2888:3888;2181'), /\s+/),
    ...split(env.get('ZOO_CFG_EXTRA'), /\s+/),
  ];
  return { sid: env.get('ZOO_MY_ID') ?? '1', lines, refusals: [], unchecked: [] };
}

const BITNAMI_SETTINGS: readonly Mapping[] = [
  ['dataLogDir', 'ZOO_DATA_LOG_DIR'],
  ['clientPort', 'ZOO_PORT_NUMBER', '2181'],
  ['tickTime', 'ZOO_TICK_TIME', '2000'],
  ['initLimit', 'ZOO_INIT_LIMIT', '10'],
  ['syncLimit', 'ZOO_SYNC_LIMIT', '5'],
  ['preAllocSize', 'ZOO_PRE_ALLOC_SIZE'],
  ['snapCount', 'ZOO_SNAPCOUNT'],
  ['maxCnxns', 'ZOO_MAX_CNXNS'],
  ['maxClientCnxns', 'ZOO_MAX_CLIENT_CNXNS'],
  ['maxSessionTimeout', 'ZOO_MAX_SESSION_TIMEOUT', '40000'],
  ['autopurge.purgeInterval', 'ZOO_AUTOPURGE_INTERVAL'],
  ['autopurge.snapRetainCount', 'ZOO_AUTOPURGE_RETAIN_COUNT'],
  ['4lw.commands.whitelist', 'ZOO_4LW_COMMANDS_WHITELIST'],
  ['admin.serverPort', 'ZOO_ADMIN_SERVER_PORT_NUMBER'],
  ['peerType', 'ZOO_PEER_TYPE'],
];
const BITNAMI_SEPARATOR = /[\s,;]+/;
const NETTY_LINE = 'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory';

function isYes(env: Environment, name: string): boolean {
  return /^(?:1|yes|true)$/i.test(env.get(name) ?? '');
}

function startBitnami(env: Environment): ImageStart {
  const port = env.get('ZOO_PORT_NUMBER') ?? '2181';
  const addresses = split(env.get('ZOO_SERVERS'), BITNAMI_SEPARATOR);
  const when = (flag: string, lines: readonly string[]): readonly string[] => (isYes(env, flag) ? lines : []);
  const storeLines = (key: string, variable: string): string[] =>
    ['keyStore', 'trustStore'].flatMap((store) =>
      linesOf(env, [
        [`${key}.${store}.location`, `${variable}_${store.toUpperCase()}_FILE`, ''],
        [`${key}.${store}.password`, `${variable}_${store.toUpperCase()}_PASSWORD`],
      ]),
    );

  const lines = [
    'dataDir=/bitnami/zookeeper/data',
    ...linesOf(env, BITNAMI_SETTINGS),
    `reconfigEnabled=${isYes(env, 'ZOO_RECONFIG_ENABLED')}`,
    `quorumListenOnAllIPs=${isYes(env, 'ZOO_LISTEN_ALLIPS_ENABLED')}`,
    `admin.enableServer=${isYes(env, 'ZOO_ENABLE_ADMIN_SERVER')}`,
    // A single address is dropped, and the others are numbered from 1 unless "::ID" follows.
    ...(addresses.length < 2 ? [] : addresses).map(
      (address, i) => `server.${/::(\d+)$/.exec(address)?.[1] ?? i + 1}=${address.replace(/::\d+$/, '')};${port}`,
    ),
    ...when(
      'ZOO_ENABLE_PROMETHEUS_METRICS',
      linesOf(env, [['metricsProvider.httpPort', 'ZOO_PROMETHEUS_METRICS_PORT_NUMBER', '7000']]),
    ),
    ...when('ZOO_TLS_CLIENT_ENABLE', [
      NETTY_LINE,
      ...linesOf(env, [['secureClientPort', 'ZOO_TLS_PORT_NUMBER', '3181']]),
      ...storeLines('ssl', 'ZOO_TLS_CLIENT'),
    ]),
    ...when('ZOO_TLS_QUORUM_ENABLE', [NETTY_LINE, 'sslQuorum=true', ...storeLines('ssl.quorum', 'ZOO_TLS_QUORUM')]),
    ...linesOf(
      env,
      env.names
        .filter((name) => name.startsWith('ZOO_CFG_'))
        .map((name) => [name.slice('ZOO_CFG_'.length).replaceAll('_', '.'), name]),
    ),
  ];

  const mayClash =
    port === (env.get('ZOO_ADMIN_SERVER_PORT_NUMBER') ?? '8080') && env.get('ZOO_ENABLE_ADMIN_SERVER') === undefined;
  return {
    sid: env.get('ZOO_SERVER_ID') ?? '1',
    lines,
    refusals: [...bitnamiPortRefusals(env), ...bitnamiLoginRefusals(env), ...bitnamiSyntaxRefusals(env, addresses)],
    unchecked: [
      ...(mayClash ? [`whether this build also runs the AdminServer on port ${port}`] : []),
      ...(isYes(env, 'ZOO_ENABLE_AUTH') || isYes(env, 'ZOO_ENABLE_QUORUM_AUTH') ? ['the SASL logins'] : []),
    ],
  };
}

/** The script checks the metrics port even if metrics are off. */
function bitnamiPortRefusals(env: Environment): string[] {
  const ports = Object.entries({
    ZOO_PORT_NUMBER: '2181',
    ZOO_PROMETHEUS_METRICS_PORT_NUMBER: '7000',
    ...(isYes(env, 'ZOO_ENABLE_ADMIN_SERVER') ? { ZOO_ADMIN_SERVER_PORT_NUMBER: '8080' } : {}),
  }).map(([name, usual]) => ({ name, port: env.get(name) ?? usual }));
  return ports.flatMap(({ name, port }, i) => {
    if (!/^\d+$/.test(port) || Number(port) < 1024 || Number(port) > 65_535) {
      return `${name} must be from 1024 to 65535, but got "${port}"`;
    }
    const other = ports.slice(0, i).find((each) => each.port === port);
    return other === undefined ? [] : `${other.name} and ${name} are both ${port}`;
  });
}

function bitnamiLoginRefusals(env: Environment): string[] {
  const isOpen = ['ALLOW_ANONYMOUS_LOGIN', 'ZOO_ENABLE_AUTH'].filter((name) => isYes(env, name)).length > 0;
  const hasQuorumAuth = isYes(env, 'ZOO_ENABLE_QUORUM_AUTH');
  const unset = ['LEARNER_USER', 'LEARNER_PASSWORD', 'SERVER_USERS', 'SERVER_PASSWORDS']
    .map((name) => `ZOO_QUORUM_${name}`)
    .filter((name) => env.get(name) === undefined);
  const uneven = (prefix: string): string[] => {
    const [users, passwords] = [env.get(`${prefix}_USERS`), env.get(`${prefix}_PASSWORDS`)];
    // A reference to a shell variable may stand for any number of passwords.
    if (
      passwords?.startsWith('$') === true ||
      split(users, BITNAMI_SEPARATOR).length === split(passwords, BITNAMI_SEPARATOR).length
    ) {
      return [];
    }
    return [`${prefix}_USERS and ${prefix}_PASSWORDS must have the same number of entries`];
  };

  // Only the JAAS file uses these, and any value is valid there.
  for (const name of ['ZOO_CLIENT_USER', 'ZOO_CLIENT_PASSWORD']) env.get(name);
  return [
    ...(isOpen ? [] : ['the image needs ALLOW_ANONYMOUS_LOGIN=yes or ZOO_ENABLE_AUTH=yes']),
    ...(hasQuorumAuth
      ? [...unset.map((name) => `ZOO_ENABLE_QUORUM_AUTH needs ${name}`), ...uneven('ZOO_QUORUM_SERVER')]
      : []),
    ...uneven('ZOO_SERVER'),
  ];
}

function bitnamiSyntaxRefusals(env: Environment, addresses: readonly string[]): string[] {
  const hasIds = addresses.some((address) => address.includes('::'));
  const form = hasIds
    ? /^[^=]+:\d+:\d+(?::observer|:participant)?::\d+$/
    : /^[^=]+:\d+:\d+(?::observer|:participant)?$/;
  const wrong = addresses.find((address) => !form.test(address));
  const choice = (name: string, allowed: readonly string[]): string[] =>
    [undefined, ...allowed].includes(env.get(name)) ? [] : [`${name} must be one of ${allowed.join(', ')}`];
  return [
    ...(wrong === undefined
      ? []
      : [`each entry of ZOO_SERVERS must look like zk1:2888:3888${hasIds ? '::1' : ''}, but got "${wrong}"`]),
    ...['ZOO_TLS_CLIENT_AUTH', 'ZOO_TLS_QUORUM_CLIENT_AUTH'].flatMap((name) => choice(name, ['none', 'want', 'need'])),
    ...choice('ZOO_PEER_TYPE', ['observer', 'participant']),
  ];
}

const CONFLUENT_TLS_KEYS = [
  'clientAuth keyStore.location keyStore.password keyStore.type trustStore.location trustStore.password trustStore.type enabledProtocols',
  'context.supplier.class ciphersuites hostnameVerification crl ocsp handshakeDetectionTimeoutMillis',
].flatMap((line) => line.split(' '));

const CONFLUENT_KEYS = [
  ...[
    'clientPort clientPortAddress secureClientPort client.portUnification tickTime initLimit syncLimit minSessionTimeout maxSessionTimeout',
    'globalOutstandingLimit preAllocSize snapCount traceFile maxClientCnxns fsync.warningthresholdms syncEnabled electionAlg leaderServes',
    'autopurge.snapRetainCount autopurge.purgeInterval cnxTimeout forceSync jute.maxbuffer skipACL quorumListenOnAllIPs sslQuorum',
    'clientCnxnSocket serverCnxnSocket serverCnxnFactory X509AuthenticationProvider.superUser ssl.authProvider authProvider.x509',
    'authProvider.sasl admin.enableServer admin.serverAddress admin.serverPort admin.idleTimeout admin.commandURL 4lw.commands.whitelist',
  ].flatMap((line) => line.split(' ')),
  ...CONFLUENT_TLS_KEYS.flatMap((key) => [`ssl.${key}`, `ssl.quorum.${key}`]),
];

/** Words that the template spells differently in a variable's name. */
const CONFLUENT_SPELLINGS: Readonly<Record<string, string>> = {
  keyStore: 'keystore',
  trustStore: 'truststore',
  ciphersuites: 'cipherSuites',
  maxbuffer: 'maxBuffer',
  warningthresholdms: 'warningThresholdms',
  ocsp: 'ocps',
};

function confluentVariable(key: string): string {
  const words = key.split('.').map((word) => (CONFLUENT_SPELLINGS[word] ?? word).replace(/([a-z\d])([A-Z])/g, '$1_$2'));
  return ['zookeeper', ...words].join('_').toUpperCase();
}

function startConfluent(env: Environment): ImageStart {
  const numbered = (key: string, name: string): string[] =>
    env
      .get(name)
      ?.split(';')
      .map((value, i) => `${key}.${i + 1}=${value}`) ?? [];

  const servers = numbered('server', 'ZOOKEEPER_SERVERS');
  const sid = env.get('ZOOKEEPER_SERVER_ID');
  const lines = [
    'dataDir=/var/lib/zookeeper/data',
    ...(servers.length === 0 ? [] : ['initLimit=10', 'syncLimit=5']),
    ...linesOf(
      env,
      CONFLUENT_KEYS.map((key) => [key, confluentVariable(key)]),
    ),
    ...servers,
    ...numbered('group', 'ZOOKEEPER_GROUPS'),
    ...numbered('weight', 'ZOOKEEPER_WEIGHTS'),
  ];

  const hasPort = (env.get('ZOOKEEPER_CLIENT_PORT') ?? env.get('ZOOKEEPER_SECURE_CLIENT_PORT')) !== undefined;
  const refusals = [
    ...(hasPort ? [] : ['the image needs ZOOKEEPER_CLIENT_PORT or ZOOKEEPER_SECURE_CLIENT_PORT']),
    ...(servers.length > 0 && sid === undefined ? ['ZOOKEEPER_SERVERS needs ZOOKEEPER_SERVER_ID'] : []),
    ...(env.get('ZOOKEEPER_SERVERS')?.includes('=') === true
      ? ['ZOOKEEPER_SERVERS must look like zk1:2888:3888;zk2:2888:3888']
      : []),
  ];

  return { sid: sid ?? '1', lines, refusals, unchecked: [] };
}
