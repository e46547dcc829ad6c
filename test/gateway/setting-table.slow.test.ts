import { expect, test } from 'vitest';
import { unsupportedSettings, ZOOKEEPER_SETTINGS } from '../../src/scenario/settings/setting-table.ts';
import { ZOO_CFG_SETTING_TEXT, SYSTEM_PROPERTY_TEXT } from '../../src/text/settings.ts';

/**
 * Every key in the administrator's guide of the master branch. A system property may follow after a colon; by default
 * it is `zookeeper.<key>`.
 */
const GUIDE = `
  clientPort secureClientPort observerMasterPort dataDir tickTime dataLogDir globalOutstandingLimit: preAllocSize: snapCount:
  commitLogCount: snapSizeLimitInKb: txnLogSizeLimitInKb: maxCnxns: maxClientCnxns clientPortAddress minSessionTimeout maxSessionTimeout
  fsync.warningthresholdms: maxResponseCacheSize: maxGetChildrenResponseCacheSize: autopurge.snapRetainCount autopurge.purgeInterval
  syncEnabled:zookeeper.observer.syncEnabled extendedTypesEnabled: emulate353TTLNodes: watchManagerName: watcherCleanThreadsNum:
  watcherCleanThreshold: watcherCleanIntervalInSeconds: maxInProcessingDeadWatchers: bitHashCacheSize: fastleader.minNotificationInterval:
  fastleader.maxNotificationInterval: connectionMaxTokens:zookeeper.connection_throttle_tokens
  connectionTokenFillTime:zookeeper.connection_throttle_fill_time connectionTokenFillCount:zookeeper.connection_throttle_fill_count
  connectionFreezeTime:zookeeper.connection_throttle_freeze_time connectionDropIncrease:zookeeper.connection_throttle_drop_increase
  connectionDropDecrease:zookeeper.connection_throttle_drop_decrease connectionDecreaseRatio:zookeeper.connection_throttle_decrease_ratio
  connection_throttle_weight_enabled: connection_throttle_global_session_weight: connection_throttle_local_session_weight:
  connection_throttle_renew_session_weight: clientPortListenBacklog serverCnxnFactory: flushDelay: maxWriteQueuePollTime: maxBatchSize:
  enforceQuota: requestThrottleLimit:zookeeper.request_throttle_max_requests
  requestThrottleStallTime:zookeeper.request_throttle_stall_time requestThrottleDropStale:zookeeper.request_throttle_drop_stale
  requestStaleLatencyCheck:zookeeper.request_stale_latency_check requestStaleConnectionCheck:zookeeper.request_stale_connection_check
  request_throttler.shutdownTimeout: advancedFlowControlEnabled:zookeeper.netty.advancedFlowControl.enabled enableEagerACLCheck:
  maxConcurrentSnapSyncs:zookeeper.leader.maxConcurrentSnapSyncs maxConcurrentDiffSyncs:zookeeper.leader.maxConcurrentDiffSyncs
  digest.enabled: snapshot.compression.method: snapshot.trust.empty: audit.enable: audit.impl.class: largeRequestMaxBytes:
  largeRequestThreshold: outstandingHandshake.limit:zookeeper.netty.server.outstandingHandshake.limit
  netty.server.earlyDropSecureConnectionHandshakes: throttledOpWaitTime:zookeeper.throttled_op_wait_time learner.closeSocketAsync:
  leader.closeSocketAsync: learner.asyncSending: forward_learner_requests_to_commit_processor_disabled:
  serializeLastProcessedZxid.enabled: electionAlg maxTimeToWaitForEpoch:zookeeper.leader.maxTimeToWaitForEpoch initLimit
  connectToLearnerMasterLimit: leaderServes: server.1 syncLimit group.1 weight.1 cnxTimeout: quorumCnxnTimeoutMs: standaloneEnabled
  reconfigEnabled 4lw.commands.whitelist: tcpKeepAlive: clientTcpKeepAlive: electionPortBindRetry: observer.reconnectDelayMs:
  observer.election.DelayMs: localSessionsEnabled localSessionsUpgradingEnabled DigestAuthenticationProvider.enabled:
  DigestAuthenticationProvider.superDigest: DigestAuthenticationProvider.digestAlg: IPAuthenticationProvider.usexforwardedfor:
  X509AuthenticationProvider.superUser: superUser: ssl.authProvider: ensembleAuthName: sessionRequireClientSASLAuth: enforce.auth.enabled:
  enforce.auth.schemes: sslQuorum: ssl.keyStore.location ssl.keyStore.password ssl.quorum.keyStore.location ssl.quorum.keyStore.password
  ssl.keyStore.passwordPath ssl.quorum.keyStore.passwordPath ssl.keyStore.type ssl.quorum.keyStore.type ssl.trustStore.location
  ssl.trustStore.password ssl.quorum.trustStore.location ssl.quorum.trustStore.password ssl.trustStore.passwordPath
  ssl.quorum.trustStore.passwordPath ssl.trustStore.type ssl.quorum.trustStore.type ssl.protocol ssl.quorum.protocol ssl.enabledProtocols
  ssl.quorum.enabledProtocols: ssl.ciphersuites ssl.quorum.ciphersuites: ssl.context.supplier.class ssl.quorum.context.supplier.class
  ssl.hostnameVerification ssl.quorum.hostnameVerification ssl.clientHostnameVerification ssl.quorum.clientHostnameVerification
  ssl.allowReverseDnsLookup ssl.quorum.allowReverseDnsLookup ssl.crl ssl.quorum.crl ssl.ocsp ssl.quorum.ocsp ssl.clientAuth
  ssl.quorum.clientAuth ssl.handshakeDetectionTimeoutMillis ssl.quorum.handshakeDetectionTimeoutMillis ssl.sslProvider:
  sslQuorumReloadCertFiles client.certReload: client.portUnification: authProvider: kerberos.removeHostFromPrincipal:
  kerberos.removeRealmFromPrincipal: kerberos.canonicalizeHostNames: multiAddress.enabled: multiAddress.reachabilityCheckTimeoutMs:
  fips-mode: readonlymode.enabled:readonlymode.enabled follower.skipLearnerRequestToNextProcessor: forceSync:
  jute.maxbuffer:jute.maxbuffer jute.maxbuffer.extrasize: skipACL: quorumListenOnAllIPs multiAddress.reachabilityCheckEnabled:
  nio.numSelectorThreads: nio.numWorkerThreads: commitProcessor.numWorkerThreads: commitProcessor.maxReadBatchSize:
  commitProcessor.maxCommitBatchSize: znode.container.checkIntervalMs:znode.container.checkIntervalMs
  znode.container.maxPerMinute:znode.container.maxPerMinute znode.container.maxNeverUsedIntervalMs:znode.container.maxNeverUsedIntervalMs
  messageTracker.BufferSize: messageTracker.Enabled: admin.rateLimiterIntervalInMS: admin.snapshot.enabled: admin.restore.enabled:
  admin.needClientAuth: admin.forceHttps: admin.portUnification: admin.enableServer: admin.serverAddress: admin.serverPort:
  admin.idleTimeout: admin.commandURL:
`;

const matches = (pattern: string, name: string): boolean =>
  pattern === name || (pattern.endsWith('*') && name.startsWith(pattern.slice(0, -1)));

test('the settings table has every key in the admin guide, with its system property', () => {
  const missing = GUIDE.trim()
    .split(/\s+/)
    .filter((entry) => {
      const [key = '', property] = entry.split(':');
      const name = property === '' ? `zookeeper.${key}` : property;
      return !ZOOKEEPER_SETTINGS.some(
        (row) =>
          matches(row.key, key) && (name === undefined || (row.property !== null && matches(row.property, name))),
      );
    });
  expect(missing).toEqual([]);
});

test('each setting appears once, with a description if supported and a reason if not', () => {
  const names = ZOOKEEPER_SETTINGS.map(({ key, property }) => property ?? key);
  expect(names.filter((name, i) => names.indexOf(name) !== i)).toEqual([]);
  const working = ZOOKEEPER_SETTINGS.filter(({ meaning }) => meaning.use === 'works').map(
    ({ key, property }) => property ?? key,
  );
  const worded = [...Object.keys(ZOO_CFG_SETTING_TEXT), ...Object.keys(SYSTEM_PROPERTY_TEXT)];

  // Settings that define the members of the ensemble.
  const ofServers = ['clientPort', 'server.*', 'group.*', 'weight.*', 'dynamicConfigFile', 'version'];
  expect(working.filter((name) => !ofServers.includes(name)).toSorted()).toEqual(worded.toSorted());
  expect(unsupportedSettings().filter(({ reason }) => reason === '')).toEqual([]);
});
