/**
 * User-facing text for the settings in zoo.cfg and the system properties of a server: the effect and the default of
 * each.
 */

export interface SettingText {
  readonly does: string;
  /** Default as written in the file; '' if the setting is off by default or derived from others. */
  readonly default: string;
}

/** Settings of zoo.cfg that are not system properties. */
export const ZOO_CFG_SETTING_TEXT = {
  tickTime: {
    does: 'length of a tick in milliseconds, the unit for initLimit and syncLimit (default: 3000, or 2000 without a zoo.cfg)',
    default: '',
  },
  initLimit: {
    does: 'how many ticks a follower or observer has to connect to the leader and synchronize',
    default: '10',
  },
  syncLimit: {
    does: 'how many ticks of silence the leader and a follower or observer tolerate before they disconnect',
    default: '5',
  },
  minSessionTimeout: { does: 'minimum session timeout in milliseconds (default: 2 ticks)', default: '' },
  maxSessionTimeout: { does: 'maximum session timeout in milliseconds (default: 20 ticks)', default: '' },
  dataDir: {
    does: 'data directory reported by the AdminServer and `conf`; to keep data on disk, use `serve --data` instead',
    default: '/var/lib/zookeeper',
  },
  dataLogDir: { does: 'log directory reported by `conf` (default: dataDir)', default: '' },
  maxClientCnxns: { does: 'maximum connections per client address, or 0 for no limit', default: '60' },
  'autopurge.purgeInterval': {
    does: 'hours between purges of old snapshots and logs, or 0 to disable purging; 3.10 also accepts a duration such as 30m',
    default: '0',
  },
  'autopurge.snapRetainCount': { does: 'number of snapshots that a purge keeps (at least 3)', default: '3' },
  standaloneEnabled: { does: 'whether a single server runs in standalone mode, without elections', default: 'true' },
  reconfigEnabled: { does: "whether `reconfig` can change the ensemble's membership", default: 'false' },
  localSessionsEnabled: {
    does: 'whether new sessions are local to one server, so that opening one needs no transaction',
    default: 'false',
  },
  localSessionsUpgradingEnabled: {
    does: 'whether a local session becomes global when it creates an ephemeral znode; otherwise the create fails',
    default: 'false',
  },
  secureClientPort: {
    does: "the first server's TLS port, or 0 for any free ones; the others count up from it",
    default: '',
  },
  quorumListenOnAllIPs: {
    does: 'whether a server binds its ports without looking up its own host name',
    default: 'false',
  },
  electionAlg: { does: 'election algorithm; only 3 is supported', default: '3' },
  'metricsProvider.className': {
    does: "set this to the Prometheus provider's class to open a metrics port on each server",
    default: '',
  },
  'metricsProvider.httpPort': {
    does: "the first server's Prometheus port; the others count up from it. Real servers have no default from 3.10 on",
    default: '7000',
  },
} as const satisfies Readonly<Record<string, SettingText>>;

/** System properties. zoo.cfg also accepts those with the prefix `zookeeper.`, written without it. */
export const SYSTEM_PROPERTY_TEXT = {
  'jute.maxbuffer': { does: 'maximum packet size that a server accepts, in bytes', default: '1048575' },
  'readonlymode.enabled': {
    does: 'whether a server without a quorum serves reads to read-only clients',
    default: 'false',
  },
  'znode.container.checkIntervalMs': {
    does: 'milliseconds between checks for empty containers and expired TTL znodes',
    default: '60000',
  },
  'znode.container.maxPerMinute': {
    does: 'maximum number of containers that the leader deletes per minute',
    default: '10000',
  },
  'znode.container.maxNeverUsedIntervalMs': {
    does: 'milliseconds after which a container that has never had a child is deleted, or 0 to keep it',
    default: '',
  },
  'zookeeper.snapCount': { does: 'number of transactions between snapshots', default: '100000' },
  'zookeeper.commitLogCount': {
    does: 'number of committed transactions kept in memory for DIFF synchronization (at least 500)',
    default: '500',
  },
  'zookeeper.snapshotSizeFactor': {
    does: "largest amount of on-disk log that the leader sends instead of a snapshot, as a fraction of the snapshot's size; negative disables this",
    default: '0.33',
  },
  'zookeeper.forceSnapshotSync': {
    does: 'whether every learner is synchronized with a snapshot (for testing)',
    default: 'false',
  },
  'zookeeper.forceSync': { does: 'whether the transaction log is fsynced (yes or no)', default: 'yes' },
  'zookeeper.preAllocSize': { does: 'space preallocated for a new log file, in kilobytes', default: '65536' },
  'zookeeper.snapshot.trust.empty': {
    does: 'whether a server can start from a log that has no snapshot',
    default: 'false',
  },
  'zookeeper.maxBatchSize': { does: 'maximum number of transactions per fsync', default: '1000' },
  'zookeeper.cnxTimeout': { does: 'timeout for opening an election connection, in milliseconds', default: '5000' },
  'zookeeper.fastleader.minNotificationInterval': {
    does: 'milliseconds to wait before resending an unanswered vote',
    default: '200',
  },
  'zookeeper.fastleader.maxNotificationInterval': {
    does: 'upper limit on that wait, which doubles with each retry',
    default: '60000',
  },
  'zookeeper.leaderConnectDelayDuringRetryMs': {
    does: 'milliseconds between attempts to connect to the leader',
    default: '100',
  },
  'zookeeper.observer.election.DelayMs': {
    does: 'milliseconds that an observer waits before looking for a new leader',
    default: '200',
  },
  'zookeeper.commitProcessor.numWorkerThreads': {
    does: 'number of worker threads for reads, or 0 to run them on the CommitProcessor thread',
    default: '2',
  },
  'zookeeper.nio.sessionlessCnxnTimeout': {
    does: 'milliseconds that a connection can stay open without a session',
    default: '10000',
  },
  'zookeeper.globalOutstandingLimit': {
    does: 'number of outstanding requests at which servers temporarily stop reading from clients',
    default: '1000',
  },
  'zookeeper.request_throttle_max_requests': {
    does: 'maximum number of requests that a server processes at once, or 0 for no limit',
    default: '0',
  },
  'zookeeper.request_throttle_stall_time': {
    does: 'milliseconds that a request waits when request_throttle_max_requests is reached',
    default: '100',
  },
  'zookeeper.request_throttle_drop_stale': { does: 'whether stale requests are dropped', default: 'true' },
  'zookeeper.request_stale_connection_check': {
    does: 'whether a request is stale once its connection has closed',
    default: 'true',
  },
  'zookeeper.request_stale_latency_check': {
    does: 'whether a request is stale once it is older than its session timeout',
    default: 'false',
  },
  'zookeeper.throttled_op_wait_time': {
    does: 'milliseconds that a request can wait before it is rejected, or 0 for no limit',
    default: '0',
  },
  'zookeeper.maxCnxns': { does: 'maximum total number of connections, or 0 for no limit', default: '0' },
  'zookeeper.enforce.auth.enabled': {
    does: 'whether clients must authenticate with one of enforce.auth.schemes before their first request',
    default: 'false',
  },
  'zookeeper.enforce.auth.schemes': {
    does: 'comma-separated list of the accepted schemes: digest, ip, sasl, or x509',
    default: '',
  },
  'zookeeper.4lw.commands.whitelist': {
    does: 'comma-separated list of enabled four-letter words, or * for all',
    default: 'srvr',
  },
  'zookeeper.admin.serverPort': {
    does: "the first server's AdminServer port; the others count up from it",
    default: '',
  },
  'zookeeper.admin.enableServer': {
    does: 'whether the AdminServer is enabled; with the preset 3.10.0 or master, the default is false',
    default: 'true',
  },
  'zookeeper.enforceQuota': { does: 'whether writes that exceed a hard quota are rejected', default: 'false' },
  'zookeeper.enableEagerACLCheck': {
    does: 'whether a server checks ACLs before forwarding a write to the leader',
    default: 'false',
  },
  'zookeeper.leaderServes': { does: 'whether the leader accepts client connections (yes or no)', default: 'yes' },
  'zookeeper.skipACL': { does: 'whether ACL checks are skipped (yes or no)', default: 'no' },
  'zookeeper.electionPortBindRetry': {
    does: 'attempts to bind the election port before a server exits, or 0 for no limit',
    default: '3',
  },
  'zookeeper.extendedTypesEnabled': { does: 'whether TTL znodes are allowed', default: 'false' },
  'zookeeper.DigestAuthenticationProvider.superDigest': {
    does: "the superuser's credentials, as user:hash",
    default: '',
  },
  'zookeeper.DigestAuthenticationProvider.digestAlg': {
    does: 'hash algorithm for digest authentication: SHA1, SHA-256, or SHA-512',
    default: 'SHA1',
  },
  'java.security.auth.login.config': { does: 'JAAS file with the users of SASL DIGEST-MD5', default: '' },
  'zookeeper.sasl.serverconfig': { does: 'section of the JAAS file that the servers read', default: 'Server' },
  'zookeeper.authProvider.*': {
    does: "class of an authentication provider; ZooKeeper's SASL and X509 providers enable `sasl:` and `x509:` ACLs",
    default: '',
  },
  'zookeeper.sessionRequireClientSASLAuth': {
    does: 'whether clients must authenticate with SASL before their first request',
    default: 'false',
  },
  'zookeeper.allowSaslFailedClients': {
    does: 'whether a client stays connected after a failed SASL login, unless SASL is required',
    default: 'false',
  },
  'zookeeper.superUser': { does: 'SASL user who bypasses all ACLs', default: '' },
  'zookeeper.superUser.*': { does: 'more such users', default: '' },
  'zookeeper.fips-mode': {
    does: 'whether presets from 3.9.6 to master refuse DIGEST-MD5; other presets always accept it',
    default: 'true',
  },
  'zookeeper.SASLAuthenticationProvider.superPassword': {
    does: 'password that replaces that of `user_super` in the JAAS file',
    default: '',
  },
  'zookeeper.X509AuthenticationProvider.superUser': {
    does: 'certificate subject that bypasses all ACLs, such as `CN=admin`',
    default: '',
  },
  'zookeeper.serverCnxnFactory': {
    does: 'connection factory; all behave the same here, but real TLS needs NettyServerCnxnFactory, which 3.10 picks by itself for a secure port',
    default: '',
  },
  'zookeeper.client.portUnification': { does: 'whether clientPort also accepts TLS', default: 'false' },
  'zookeeper.ssl.clientAuth': {
    does: 'whether TLS clients must present a certificate: need, want, or none',
    default: 'need',
  },
  'zookeeper.ssl.keyStore.location': {
    does: "PEM, PKCS12, or JKS file with the servers' private key and certificate chain",
    default: '',
  },
  'zookeeper.ssl.keyStore.password': { does: "the key store's password", default: '' },
  'zookeeper.ssl.keyStore.passwordPath': { does: "file that holds the key store's password", default: '' },
  'zookeeper.ssl.keyStore.type': {
    does: "the key store's format, which a real server needs unless the name ends in .pem, .p12, or .jks",
    default: '',
  },
  'zookeeper.ssl.trustStore.location': {
    does: 'PEM, PKCS12, or JKS file with the certificates that the servers trust',
    default: '',
  },
  'zookeeper.ssl.trustStore.password': { does: "the trust store's password", default: '' },
  'zookeeper.ssl.trustStore.passwordPath': { does: "file that holds the trust store's password", default: '' },
  'zookeeper.ssl.trustStore.type': {
    does: "the trust store's format, which a real server needs unless the name ends in .pem, .p12, or .jks",
    default: '',
  },
  'zookeeper.ssl.protocol': {
    does: 'TLS version, unless ssl.enabledProtocols is set (default: TLSv1.2 for presets before 3.9.2, TLSv1.3 for later releases, and both otherwise)',
    default: '',
  },
  'zookeeper.ssl.enabledProtocols': {
    does: 'accepted versions: TLSv1.2, TLSv1.3, or both; presets before 3.9.2 also need ssl.protocol=TLSv1.3 for 1.3',
    default: '',
  },
  'zookeeper.ssl.clientHostnameVerification': {
    does: "whether a client's certificate must name its IP address (or localhost); presets before 3.9.4 ignore it",
    default: 'false',
  },
  'zookeeper.ssl.hostnameVerification': {
    does: 'set this to false to override ssl.clientHostnameVerification',
    default: 'true',
  },
} as const satisfies Readonly<Record<string, SettingText>>;
