/**
 * How Zablab handles every setting in ZooKeeper's administrator's guide, in the guide's order, plus a few others found
 * in practice.
 *
 * Both `serve` and scenarios read it. As in ZooKeeper, a line of zoo.cfg that the file format doesn't define becomes
 * the property `zookeeper.<key>`.
 */

import { hashNamed } from '../../zookeeper/server/tree/digest-hashes.ts';
import { addAuthProvider, securitySettingHandler } from './security-settings.ts';
import {
  InvalidSettingError,
  parseStrictBoolean,
  flagSetting,
  serveOnlySetting,
  ignoredSetting,
  isTrue,
  withInteger,
  PROMETHEUS_PROVIDER,
  refusedSetting,
  serverBooleanProperty,
  serverIntegerProperty,
  zooBooleanProperty,
  parseInteger,
  supportedSetting,
  zooIntegerSetting,
  zooIntegerProperty,
  type SettingHandler,
  type SettingsDraft,
} from './setting-handlers.ts';

export interface SettingRow {
  /** Key in the administrator's guide. A final `*` matches any ending. */
  readonly key: string;
  /** Name of the system property; null if the setting exists only in zoo.cfg. */
  readonly property: string | null;
  readonly meaning: SettingHandler;
}

const NO_HANDSHAKE_LIMIT = 'Zablab completes every TLS handshake';
const NO_REVOCATION = "Zablab doesn't check whether a certificate is revoked";
const BETWEEN_SERVERS = 'the connections between servers are simulated';
const NO_THREADS = "simulated servers don't have these threads, and their replies are the same without them";
const NO_CACHE = "caching doesn't change any reply";
const NO_FILES = "Zablab's logs and snapshots don't have this option";
const NO_SOCKETS = 'one process holds the sockets of all servers';
const NO_VISIBLE_EFFECT = 'it has no visible effect';
const NEEDS_THROTTLE_TOKENS = 'it only applies with connection_throttle_tokens';

function row(key: string, property: string | null, meaning: SettingHandler): SettingRow {
  return { key, property, meaning };
}

/** Setting that exists only in zoo.cfg. */
function fileOnlyRow(key: string, meaning: SettingHandler): SettingRow {
  return row(key, null, meaning);
}

/** Setting that exists both in zoo.cfg and as a system property. */
function setting(key: string, meaning: SettingHandler): SettingRow {
  return row(key, `zookeeper.${key}`, meaning);
}

/** Selects the Prometheus endpoint. With any other provider, the metrics are available from `mntr` and the AdminServer. */
function metricsProvider(draft: SettingsDraft, value: string): string | void {
  draft.server.hasPrometheus = value === PROMETHEUS_PROVIDER;
  if (
    !draft.server.hasPrometheus &&
    !/^org\.apache\.zookeeper\.metrics\.impl\.(Default|Null)MetricsProvider$/.test(value)
  ) {
    return "is ignored: Zablab supports only ZooKeeper's built-in providers";
  }
}

/** Session timeout in milliseconds; -1 selects the default. */
function sessionTimeout(field: 'minSessionTimeoutMs' | 'maxSessionTimeoutMs'): SettingHandler {
  return supportedSetting((draft, value) => {
    const n = parseInteger(value, -0x8000_0000);
    if (n !== -1) draft.server[field] = Math.max(1, n);
  });
}

/** Purge interval: a number of hours, or a time with a unit. Zero or less disables purging (CFG-16). */
function purgeInterval({ zoo }: SettingsDraft, value: string): void {
  const ms = parsePurgeIntervalMs(value);
  if (ms === null) throw new InvalidSettingError('hours, or a time such as 30m');
  zoo.purgeIntervalMs = Math.max(0, ms);
}

/** Returns null for an invalid value. */
export function parsePurgeIntervalMs(value: string): number | null {
  const [, number, unit = 'h'] = /^([+-]?\d+)(ms|s|m|h|d)?$/.exec(value.toLowerCase()) ?? [];
  const unitMs = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 }[unit];
  return number === undefined || unitMs === undefined ? null : Number(number) * unitMs;
}

/** CFG-26: a value above 1 selects the default. */
function snapshotSizeFactor({ zoo }: SettingsDraft, value: string): void {
  const factor = Number(value);
  if (!/^-?\d+(\.\d+)?$/.test(value)) throw new InvalidSettingError('a number such as 0.33');
  if (factor <= 1) zoo.snapshotSizePermille = factor < 0 ? -1 : Math.floor(factor * 1000);
}

/** FileTxnLog compares the value with `no` and nothing else. */
function forceSync({ zoo }: SettingsDraft, value: string): string | void {
  zoo.forceSync = value !== 'no';
  if (zoo.forceSync && !/^(?:yes|true)$/i.test(value)) return 'leaves fsync on, because only "no" turns it off';
}

function digestAlgorithm({ server }: SettingsDraft, value: string): void {
  if (hashNamed(value) === null) throw new InvalidSettingError('SHA1, SHA-256 or SHA-512');
  server.digestAlg = value;
}

function electionAlgorithm(_: SettingsDraft, value: string): void {
  if (value !== '3') throw new InvalidSettingError('3, the only supported election algorithm');
}

/** AuthenticationHelper: a server does not start if a scheme has no provider. */
function enforcedSchemes({ server }: SettingsDraft, value: string): void {
  const schemes = value.split(',').map((scheme) => scheme.trim());
  if (!schemes.every((scheme) => ['digest', 'ip', 'sasl', 'x509'].includes(scheme))) {
    throw new InvalidSettingError('a list of digest, ip, sasl, or x509');
  }
  server.enforceAuthSchemes = schemes.join(',');
}

function clientAuth(_: SettingsDraft, value: string): void {
  if (!/^(need|want|none|)$/i.test(value)) throw new InvalidSettingError('need, want, or none');
}

function electionPortBindRetry({ zoo }: SettingsDraft, value: string): string | void {
  if (value.startsWith('-')) return 'is negative, so ZooKeeper uses its default';
  return withInteger(value, (n) => void (zoo.electionPortBindRetry = n));
}

const saslSuperUser = serveOnlySetting(
  ({ server }, value) => void (server.saslSuperUsers = [...(server.saslSuperUsers ?? []), value]),
);

/** Rows for the key store or the trust store. */
function storeRows(name: string): SettingRow[] {
  return ['location', 'password', 'passwordPath', 'type'].map((key) =>
    setting(`${name}.${key}`, securitySettingHandler()),
  );
}

/** The key in zoo.cfg, or the full name of a property that the file can't set. */
export function settingName({ key, property }: SettingRow): string {
  return property === null ? key : property.replace(/^zookeeper\./, '');
}

export function matchesKey(pattern: string, key: string): boolean {
  return pattern.endsWith('*') ? key.startsWith(pattern.slice(0, -1)) : key === pattern;
}

/** A setting that Zablab refuses or ignores, with the reason. */
export interface UnsupportedSetting {
  /** Key in zoo.cfg, or the full name of a property that the file cannot set. */
  readonly name: string;
  readonly use: 'refused' | 'ignored';
  readonly reason: string;
}

/** Returns all settings that Zablab refuses or ignores. text/settings.ts describes the supported ones. */
export function unsupportedSettings(): UnsupportedSetting[] {
  return ZOOKEEPER_SETTINGS.flatMap((each): UnsupportedSetting[] => {
    const name = settingName(each);
    const { meaning } = each;
    if (meaning.use === 'works') return [];
    if (meaning.use === 'ignored') return [{ name, use: meaning.use, reason: meaning.reason }];
    return [
      {
        name,
        use: meaning.use,
        reason: `Zablab has ${meaning.reason}${meaning.off === '' ? '' : `; ${meaning.off} is accepted`}`,
      },
    ];
  });
}

/** Settings that define the servers. zoo-cfg.ts reads them, so there is nothing to apply here. */
const handledByZooCfg = serveOnlySetting(() => undefined);

export const ZOOKEEPER_SETTINGS: readonly SettingRow[] = [
  fileOnlyRow('clientPort', handledByZooCfg),
  fileOnlyRow('secureClientPort', securitySettingHandler()),
  fileOnlyRow('observerMasterPort', ignoredSetting('observers always connect to the leader')),
  fileOnlyRow(
    'dataDir',
    serveOnlySetting((draft, value) => void (draft.server.dataDir = value)),
  ),
  fileOnlyRow('tickTime', zooIntegerSetting('tickTimeMs', 1)),

  fileOnlyRow(
    'dataLogDir',
    serveOnlySetting((draft, value) => void (draft.server.dataLogDir = value)),
  ),
  setting('globalOutstandingLimit', serverIntegerProperty('globalOutstandingLimit', 1)),
  setting('preAllocSize', zooIntegerProperty('preAllocBytes', 0, 1024)),
  setting('snapCount', zooIntegerProperty('snapCount', 2)),
  setting('commitLogCount', zooIntegerProperty('commitLogCount', 500)),
  setting('snapSizeLimitInKb', ignoredSetting(NO_FILES)),
  setting('txnLogSizeLimitInKb', ignoredSetting(NO_FILES)),
  setting('maxCnxns', serverIntegerProperty('maxCnxns', 0)),
  fileOnlyRow(
    'maxClientCnxns',
    supportedSetting(
      (draft, value) => void (draft.server.maxClientCnxns = Math.max(0, parseInteger(value, -0x8000_0000))),
    ),
  ),
  fileOnlyRow('clientPortAddress', ignoredSetting('use serve --host to choose the address to listen on', true)),
  fileOnlyRow('minSessionTimeout', sessionTimeout('minSessionTimeoutMs')),
  fileOnlyRow('maxSessionTimeout', sessionTimeout('maxSessionTimeoutMs')),
  setting('fsync.warningthresholdms', ignoredSetting(NO_FILES)),
  setting('maxResponseCacheSize', ignoredSetting(NO_CACHE)),
  setting('maxGetChildrenResponseCacheSize', ignoredSetting(NO_CACHE)),
  // Java raises smaller values to 3.
  fileOnlyRow(
    'autopurge.snapRetainCount',
    supportedSetting(
      (draft, value) => void (draft.zoo.snapRetainCount = Math.max(3, parseInteger(value, -0x8000_0000))),
    ),
  ),
  fileOnlyRow('autopurge.purgeInterval', supportedSetting(purgeInterval)),
  row('syncEnabled', 'zookeeper.observer.syncEnabled', ignoredSetting('an observer always writes a log')),
  setting('extendedTypesEnabled', serverBooleanProperty('extendedTypesEnabled')),
  setting('emulate353TTLNodes', ignoredSetting('there are no TTL znodes from 3.5.3 to read')),
  setting('watchManagerName', ignoredSetting('all watch managers behave the same')),
  setting('watcherCleanThreadsNum', ignoredSetting(NO_THREADS)),
  setting('watcherCleanThreshold', ignoredSetting(NO_THREADS)),
  setting('watcherCleanIntervalInSeconds', ignoredSetting(NO_THREADS)),
  setting('maxInProcessingDeadWatchers', ignoredSetting(NO_THREADS)),
  setting('bitHashCacheSize', ignoredSetting(NO_CACHE)),
  setting('fastleader.minNotificationInterval', zooIntegerProperty('minNotificationIntervalMs', 1)),
  setting('fastleader.maxNotificationInterval', zooIntegerProperty('maxNotificationIntervalMs', 1)),
  row('connectionMaxTokens', 'zookeeper.connection_throttle_tokens', refusedSetting('0', 'no connection throttling')),
  row('connectionTokenFillTime', 'zookeeper.connection_throttle_fill_time', ignoredSetting(NEEDS_THROTTLE_TOKENS)),
  row('connectionTokenFillCount', 'zookeeper.connection_throttle_fill_count', ignoredSetting(NEEDS_THROTTLE_TOKENS)),
  row('connectionFreezeTime', 'zookeeper.connection_throttle_freeze_time', ignoredSetting(NEEDS_THROTTLE_TOKENS)),
  row('connectionDropIncrease', 'zookeeper.connection_throttle_drop_increase', ignoredSetting(NEEDS_THROTTLE_TOKENS)),
  row('connectionDropDecrease', 'zookeeper.connection_throttle_drop_decrease', ignoredSetting(NEEDS_THROTTLE_TOKENS)),
  row('connectionDecreaseRatio', 'zookeeper.connection_throttle_decrease_ratio', ignoredSetting(NEEDS_THROTTLE_TOKENS)),
  setting('connection_throttle_weight_enabled', ignoredSetting(NEEDS_THROTTLE_TOKENS)),
  setting('connection_throttle_global_session_weight', ignoredSetting(NEEDS_THROTTLE_TOKENS)),
  setting('connection_throttle_local_session_weight', ignoredSetting(NEEDS_THROTTLE_TOKENS)),
  setting('connection_throttle_renew_session_weight', ignoredSetting(NEEDS_THROTTLE_TOKENS)),
  fileOnlyRow('clientPortListenBacklog', ignoredSetting(NO_SOCKETS, true)),
  setting('serverCnxnFactory', securitySettingHandler()),
  setting('flushDelay', ignoredSetting('the log is flushed as soon as its queue is empty')),
  setting('maxWriteQueuePollTime', ignoredSetting('the log is flushed as soon as its queue is empty')),
  setting('maxBatchSize', zooIntegerProperty('maxBatchSize', 1)),
  setting('enforceQuota', serverBooleanProperty('enforceQuota')),
  row(
    'requestThrottleLimit',
    'zookeeper.request_throttle_max_requests',
    serverIntegerProperty('requestThrottleMaxRequests', 0),
  ),
  row(
    'requestThrottleStallTime',
    'zookeeper.request_throttle_stall_time',
    serverIntegerProperty('requestThrottleStallTimeMs', 1),
  ),
  row(
    'requestThrottleDropStale',
    'zookeeper.request_throttle_drop_stale',
    serverBooleanProperty('requestThrottleDropStale'),
  ),
  row(
    'requestStaleLatencyCheck',
    'zookeeper.request_stale_latency_check',
    serverBooleanProperty('requestStaleLatencyCheck'),
  ),
  row(
    'requestStaleConnectionCheck',
    'zookeeper.request_stale_connection_check',
    serverBooleanProperty('requestStaleConnectionCheck'),
  ),
  setting('request_throttler.shutdownTimeout', ignoredSetting(NO_THREADS)),
  row('advancedFlowControlEnabled', 'zookeeper.netty.advancedFlowControl.enabled', ignoredSetting(NO_SOCKETS)),
  setting('enableEagerACLCheck', serverBooleanProperty('enableEagerACLCheck')),
  row(
    'maxConcurrentSnapSyncs',
    'zookeeper.leader.maxConcurrentSnapSyncs',
    ignoredSetting('a leader synchronizes any number of servers at once'),
  ),
  row(
    'maxConcurrentDiffSyncs',
    'zookeeper.leader.maxConcurrentDiffSyncs',
    ignoredSetting('a leader synchronizes any number of servers at once'),
  ),
  setting('digest.enabled', ignoredSetting('the data tree digest is always enabled')),
  setting('snapshot.compression.method', ignoredSetting(NO_FILES)),
  setting('snapshot.trust.empty', zooBooleanProperty('trustsEmptySnapshot')),
  setting('audit.enable', ignoredSetting('there is no audit log')),
  setting('audit.impl.class', ignoredSetting('there is no audit log')),
  setting('largeRequestMaxBytes', ignoredSetting("the memory used by requests isn't modeled")),
  setting('largeRequestThreshold', ignoredSetting("the memory used by requests isn't modeled")),
  setting('multiRead.maxOps', ignoredSetting("a multiRead's size isn't limited here")),
  setting('multiRead.maxResponseBytes', ignoredSetting("a multiRead's size isn't limited here")),
  row(
    'outstandingHandshake.limit',
    'zookeeper.netty.server.outstandingHandshake.limit',
    ignoredSetting(NO_HANDSHAKE_LIMIT),
  ),
  setting('netty.server.earlyDropSecureConnectionHandshakes', ignoredSetting(NO_HANDSHAKE_LIMIT)),
  row('throttledOpWaitTime', 'zookeeper.throttled_op_wait_time', serverIntegerProperty('throttledOpWaitTimeMs', 0)),
  setting('learner.closeSocketAsync', ignoredSetting(BETWEEN_SERVERS)),
  setting('leader.closeSocketAsync', ignoredSetting(BETWEEN_SERVERS)),
  setting('learner.asyncSending', ignoredSetting(BETWEEN_SERVERS)),
  setting('forward_learner_requests_to_commit_processor_disabled', ignoredSetting(NO_VISIBLE_EFFECT)),
  setting('serializeLastProcessedZxid.enabled', ignoredSetting(NO_FILES)),

  fileOnlyRow('electionAlg', supportedSetting(electionAlgorithm)),
  row(
    'maxTimeToWaitForEpoch',
    'zookeeper.leader.maxTimeToWaitForEpoch',
    ignoredSetting('a new leader always waits up to initLimit'),
  ),
  fileOnlyRow('initLimit', zooIntegerSetting('initLimit', 1)),
  setting('connectToLearnerMasterLimit', ignoredSetting(BETWEEN_SERVERS)),
  setting(
    'leaderServes',
    flagSetting((draft, value) => void (draft.zoo.leaderServes = value !== 'no'), ['yes', 'no']),
  ),
  fileOnlyRow('server.*', handledByZooCfg),
  fileOnlyRow('syncLimit', zooIntegerSetting('syncLimit', 1)),
  fileOnlyRow('group.*', handledByZooCfg),
  fileOnlyRow('weight.*', handledByZooCfg),
  setting('cnxTimeout', zooIntegerProperty('cnxTimeoutMs', 1)),
  setting('quorumCnxnTimeoutMs', ignoredSetting(BETWEEN_SERVERS)),
  fileOnlyRow(
    'standaloneEnabled',
    supportedSetting((draft, value) => void (draft.zoo.standaloneEnabled = parseStrictBoolean(value))),
  ),
  fileOnlyRow(
    'reconfigEnabled',
    supportedSetting((draft, value) => void (draft.zoo.reconfigEnabled = parseStrictBoolean(value))),
  ),
  setting(
    '4lw.commands.whitelist',
    supportedSetting((draft, value) => void (draft.server.fourLetterWhitelist = value)),
  ),
  setting('tcpKeepAlive', ignoredSetting(BETWEEN_SERVERS)),
  setting('clientTcpKeepAlive', ignoredSetting(NO_SOCKETS)),
  setting('electionPortBindRetry', supportedSetting(electionPortBindRetry)),
  setting('observer.reconnectDelayMs', ignoredSetting(BETWEEN_SERVERS)),
  setting('observer.election.DelayMs', zooIntegerProperty('observerElectionDelayMs', 0)),
  fileOnlyRow(
    'localSessionsEnabled',
    supportedSetting((draft, value) => void (draft.server.localSessionsEnabled = parseStrictBoolean(value))),
  ),
  fileOnlyRow(
    'localSessionsUpgradingEnabled',
    supportedSetting((draft, value) => void (draft.server.localSessionsUpgradingEnabled = parseStrictBoolean(value))),
  ),

  setting('DigestAuthenticationProvider.enabled', refusedSetting('true', 'no way to disable digest authentication')),
  setting(
    'DigestAuthenticationProvider.superDigest',
    supportedSetting((draft, value) => void (draft.server.superDigest = value)),
  ),
  setting('DigestAuthenticationProvider.digestAlg', serveOnlySetting(digestAlgorithm)),
  setting('IPAuthenticationProvider.usexforwardedfor', ignoredSetting('it only affects an AdminServer behind a proxy')),
  setting(
    'X509AuthenticationProvider.superUser',
    serveOnlySetting((draft, value) => void (draft.server.x509SuperUser = value)),
  ),
  setting('superUser', saslSuperUser),
  setting('superUser.*', saslSuperUser),
  setting('ssl.authProvider', ignoredSetting('a client certificate always gives an x509 identity')),
  setting('ensembleAuthName', refusedSetting('', 'no check of the ensemble name')),
  setting('sessionRequireClientSASLAuth', securitySettingHandler()),
  setting(
    'enforce.auth.enabled',
    serveOnlySetting((draft, value) => void (draft.enforcesAuth = isTrue(value))),
  ),
  setting('enforce.auth.schemes', securitySettingHandler(enforcedSchemes)),
  setting('sslQuorum', ignoredSetting(BETWEEN_SERVERS)),
  setting('ssl.quorum.*', ignoredSetting(BETWEEN_SERVERS)),
  setting('ssl.clientAuth', securitySettingHandler(clientAuth)),
  ...storeRows('ssl.keyStore'),
  ...storeRows('ssl.trustStore'),
  setting('ssl.client.keyStore.*', ignoredSetting('the servers use ssl.keyStore in every role')),
  setting('ssl.server.trustStore.*', ignoredSetting('the servers use ssl.trustStore in every role')),
  setting('ssl.protocol', securitySettingHandler()),
  setting('ssl.enabledProtocols', securitySettingHandler()),
  setting('ssl.hostnameVerification', securitySettingHandler()),
  setting('ssl.clientHostnameVerification', securitySettingHandler()),
  setting('ssl.allowReverseDnsLookup', ignoredSetting('Zablab never looks up host names')),
  setting('ssl.ciphersuites', ignoredSetting("the servers offer Node's default cipher suites")),
  setting('ssl.crl', ignoredSetting(NO_REVOCATION)),
  setting('ssl.ocsp', ignoredSetting(NO_REVOCATION)),
  setting('ssl.context.supplier.class', ignoredSetting("simulated servers don't run on Java")),
  setting('ssl.sslProvider', ignoredSetting("simulated servers don't run on Java")),
  setting('ssl.handshakeDetectionTimeoutMillis', ignoredSetting(BETWEEN_SERVERS)),
  fileOnlyRow('sslQuorumReloadCertFiles', ignoredSetting(BETWEEN_SERVERS)),
  setting('client.certReload', ignoredSetting('the stores are read once, at startup')),
  setting('client.portUnification', securitySettingHandler()),
  setting('authProvider', ignoredSetting('ZooKeeper reads only keys with a suffix, such as authProvider.1')),
  setting('authProvider.*', serveOnlySetting(addAuthProvider)),
  setting('kerberos.*', ignoredSetting("Zablab doesn't support Kerberos")),
  setting('multiAddress.*', ignoredSetting(BETWEEN_SERVERS)),
  setting('fips-mode', securitySettingHandler()),
  row('readonlymode.enabled', 'readonlymode.enabled', zooBooleanProperty('readOnlyModeEnabled')),
  setting('follower.skipLearnerRequestToNextProcessor', ignoredSetting(NO_VISIBLE_EFFECT)),
  setting('forceSync', supportedSetting(forceSync)),
  row(
    'jute.maxbuffer',
    'jute.maxbuffer',
    supportedSetting((draft, value) => void (draft.zoo.juteMaxBuffer = parseInteger(value, 0))),
  ),
  setting(
    'jute.maxbuffer.extrasize',
    ignoredSetting('a transaction may always exceed jute.maxbuffer by as much again'),
  ),
  setting(
    'skipACL',
    supportedSetting((draft, value) => void (draft.server.skipACL = value === 'yes')),
  ),
  fileOnlyRow('quorumListenOnAllIPs', zooBooleanProperty('quorumListenOnAllIPs')),
  setting('datadir.autocreate', ignoredSetting(NO_FILES)),
  setting('db.autocreate', ignoredSetting('a server without data always starts with an empty database')),
  setting('nio.numSelectorThreads', ignoredSetting(NO_THREADS)),
  setting('nio.numWorkerThreads', ignoredSetting(NO_THREADS)),
  setting('commitProcessor.numWorkerThreads', serverIntegerProperty('commitWorkers', 0)),
  setting('commitProcessor.maxReadBatchSize', ignoredSetting(NO_THREADS)),
  setting('commitProcessor.maxCommitBatchSize', ignoredSetting(NO_THREADS)),
  row(
    'znode.container.checkIntervalMs',
    'znode.container.checkIntervalMs',
    serverIntegerProperty('containerCheckIntervalMs', 1),
  ),
  row(
    'znode.container.maxPerMinute',
    'znode.container.maxPerMinute',
    serverIntegerProperty('containerMaxPerMinute', 1),
  ),
  row(
    'znode.container.maxNeverUsedIntervalMs',
    'znode.container.maxNeverUsedIntervalMs',
    serverIntegerProperty('containerMaxNeverUsedIntervalMs', 0),
  ),
  setting('messageTracker.BufferSize', ignoredSetting(BETWEEN_SERVERS)),
  setting('messageTracker.Enabled', ignoredSetting(BETWEEN_SERVERS)),
  setting('admin.rateLimiterIntervalInMS', ignoredSetting("the simulated AdminServer can't take or restore snapshots")),
  setting('admin.snapshot.enabled', ignoredSetting("the simulated AdminServer can't take or restore snapshots")),
  setting('admin.restore.enabled', ignoredSetting("the simulated AdminServer can't take or restore snapshots")),
  setting('admin.needClientAuth', refusedSetting('false', 'no TLS for the AdminServer')),
  setting('admin.forceHttps', refusedSetting('false', 'no TLS for the AdminServer')),
  setting('admin.portUnification', ignoredSetting('the AdminServer has no TLS')),
  setting(
    'admin.enableServer',
    serveOnlySetting((draft, value) => void (draft.hasAdmin = isTrue(value))),
  ),
  setting('admin.serverAddress', ignoredSetting('use serve --host to choose the address to listen on', true)),
  setting(
    'admin.serverPort',
    serveOnlySetting((draft, value) => void (draft.adminPort = parseInteger(value, 0, 65_535))),
  ),
  setting('admin.idleTimeout', ignoredSetting(NO_SOCKETS)),
  setting('admin.commandURL', ignoredSetting('the commands are always under /commands')),

  // Settings that the guide does not list.
  fileOnlyRow('dynamicConfigFile', handledByZooCfg),
  fileOnlyRow('version', handledByZooCfg),
  fileOnlyRow('secureClientPortAddress', ignoredSetting('use serve --host to choose the address to listen on', true)),
  row('java.security.auth.login.config', 'java.security.auth.login.config', securitySettingHandler()),
  setting('sasl.serverconfig', securitySettingHandler()),
  setting('SASLAuthenticationProvider.superPassword', securitySettingHandler()),
  setting(
    'allowSaslFailedClients',
    serveOnlySetting((draft, value) => void (draft.server.allowSaslFailedClients = isTrue(value))),
  ),
  fileOnlyRow('peerType', ignoredSetting('the server.N lines determine which servers are observers', true)),
  fileOnlyRow('portUnification', ignoredSetting(BETWEEN_SERVERS)),
  fileOnlyRow('oraclePath', refusedSetting('', 'no oracle quorum')),
  fileOnlyRow('metricsProvider.className', serveOnlySetting(metricsProvider)),
  fileOnlyRow(
    'metricsProvider.httpPort',
    serveOnlySetting((draft, value) => void (draft.metricsPort = parseInteger(value, 0, 65_535))),
  ),
  fileOnlyRow('metricsProvider.httpHost', ignoredSetting('use serve --host to choose the address to listen on', true)),
  fileOnlyRow('metricsProvider.exportJvmInfo', ignoredSetting("simulated servers don't run on Java", true)),
  fileOnlyRow('metricsProvider.*', ignoredSetting(NO_THREADS)),
  fileOnlyRow('quorum.*', ignoredSetting(BETWEEN_SERVERS)),
  fileOnlyRow('jvm.*', ignoredSetting(NO_THREADS)),
  setting('nio.sessionlessCnxnTimeout', serverIntegerProperty('sessionlessCnxnTimeoutMs', 1)),
  setting('leaderConnectDelayDuringRetryMs', zooIntegerProperty('leaderConnectDelayMs', 0)),
  setting('snapshotSizeFactor', supportedSetting(snapshotSizeFactor)),
  setting(
    'forceSnapshotSync',
    supportedSetting((draft, value) => void (draft.zoo.forceSnapshotSync = isTrue(value))),
  ),
  row('java.*', 'java.*', ignoredSetting("simulated servers don't run on Java")),
  row('log4j.*', 'log4j.*', ignoredSetting("simulated servers don't run on Java")),
  row('org.apache.*', 'org.apache.*', ignoredSetting("simulated servers don't run on Java")),
];
