/**
 * Settings of a server with ZooKeeper's defaults. They are constant during a run. Names that end in Ms are in virtual
 * milliseconds.
 */

import { sha1 } from '@noble/hashes/legacy.js';
import type { AuthConfig } from '../tree/auth-provider.ts';

export interface ServerConfig extends AuthConfig {
  /** QuorumVerifier.toString, as /zookeeper/config shows it (TREE-22); '' leaves that node empty. */
  readonly quorumConfig: string;
  /** Limits for the session timeout that a client requests (CFG-06). */
  readonly minSessionTimeoutMs: number;
  readonly maxSessionTimeoutMs: number;
  /** Number of threads that run reads; 0 runs them on the CommitProcessor's main thread (CFG-41). */
  readonly commitWorkers: number;
  /** Time until a connection without a session is closed (CFG-55). */
  readonly sessionlessCnxnTimeoutMs: number;
  /** Maximum number of connections per client host; 0 for no limit (CFG-07). */
  readonly maxClientCnxns: number;
  /** Maximum number of connections of all hosts together; 0 for no limit. */
  readonly maxCnxns: number;
  /**
   * Authentication schemes, separated by commas. A client must authenticate with one of them before its first request;
   * '' requires none (ERR-31).
   */
  readonly enforceAuthSchemes: string;
  /** Whether a connection stays open after a failed SASL exchange, unless SASL is required (SASL-14). */
  readonly allowSaslFailedClients: boolean;
  /** SASL users who bypass every ACL (SASL-20). */
  readonly saslSuperUsers: readonly string[];
  /** Certificate subject that bypasses every ACL; null for none (TLS-16). */
  readonly x509SuperUser: string | null;
  /** Enabled four-letter words, separated by commas; `*` enables all (CFG-56). */
  readonly fourLetterWhitelist: string;
  /** Version text of this server, `<version>-<revision>, built on <date>`; null for that of the simulated release. */
  readonly version: string | null;
  /**
   * Client ports of all servers in their order, separated by commas, as `conf` shows them (ADM-17). '' stands for 2181,
   * 2182 and so on.
   */
  readonly clientPorts: string;
  /** Secure client ports of all servers in their order, separated by commas; '' without a secureClientPort. */
  readonly secureClientPorts: string;
  /** Whether metricsProvider.className selects the Prometheus provider. */
  readonly hasPrometheus: boolean;
  /** The release that this server runs. */
  readonly preset: string;
  /**
   * Whether the server reports the version of the release in `preset` and has only that release's features
   * (features.ts).
   */
  readonly matchesRelease: boolean;
  readonly dataDir: string;
  /** Directory of the transaction logs; null for dataDir. */
  readonly dataLogDir: string | null;
  /**
   * The `server.<sid>=<host>:<quorumPort>:<electionPort>:<type>` lines of zoo.cfg; '' for the defaults of an ensemble
   * on one machine.
   */
  readonly serverLines: string;
  /** Configuration text that the server started with; only the AdminServer shows it. */
  readonly initialConfig: string | null;
  /** Limit of outstanding requests before the division by the number of followers (CFG-35, THR-01). */
  readonly globalOutstandingLimit: number;
  /** Number of requests in process above which the RequestThrottler holds others back; 0 for no limit (CFG-36, THR-03). */
  readonly requestThrottleMaxRequests: number;
  /** Longest time between two checks whether a held request may pass. */
  readonly requestThrottleStallTimeMs: number;
  /** Whether the RequestThrottler drops stale requests, as the two `requestStale…Check` settings define them. */
  readonly requestThrottleDropStale: boolean;
  /** Whether requests of closed connections count as stale (CFG-37). */
  readonly requestStaleConnectionCheck: boolean;
  /** Whether requests older than their session timeout count as stale (CFG-37). */
  readonly requestStaleLatencyCheck: boolean;
  /** Age at which a request is answered with THROTTLEDOP; 0 for never (CFG-38, THR-04). */
  readonly throttledOpWaitTimeMs: number;
  /** Whether new sessions are local to their server (CFG-11). */
  readonly localSessionsEnabled: boolean;
  /** Whether creating an ephemeral node makes a local session global (CFG-11). */
  readonly localSessionsUpgradingEnabled: boolean;
  /** Whether writes beyond a hard quota are refused (CFG-48). */
  readonly enforceQuota: boolean;
  /** Whether ACLs are ignored (CFG-49). */
  readonly skipACL: boolean;
  /** Whether a server checks ACLs against its own tree before it forwards a write (CFG-50). */
  readonly enableEagerACLCheck: boolean;
  /** Whether nodes with a time to live can be created (CFG-51). */
  readonly extendedTypesEnabled: boolean;
  /** Interval between the ContainerManager's checks (CFG-52). */
  readonly containerCheckIntervalMs: number;
  /** Maximum number of containers and TTL nodes that the ContainerManager deletes per minute. */
  readonly containerMaxPerMinute: number;
  /** Lifetime of a container that never had a child; 0 for unlimited, null for the release's default. */
  readonly containerMaxNeverUsedIntervalMs: number | null;
}

export const DEFAULT_MAX_CLIENT_CNXNS = 60;

/** Returns the default settings. The session timeout is limited to 2 to 20 ticks. */
export function makeServerConfig(tickUs: number): ServerConfig {
  return {
    quorumConfig: '',
    minSessionTimeoutMs: Math.floor((2 * tickUs) / 1000),
    maxSessionTimeoutMs: Math.floor((20 * tickUs) / 1000),
    commitWorkers: 2,
    sessionlessCnxnTimeoutMs: 10_000,
    maxClientCnxns: DEFAULT_MAX_CLIENT_CNXNS,
    maxCnxns: 0,
    enforceAuthSchemes: '',
    allowSaslFailedClients: false,
    saslSuperUsers: [],
    x509SuperUser: null,
    fourLetterWhitelist: 'srvr',
    version: null,
    clientPorts: '',
    secureClientPorts: '',
    hasPrometheus: false,
    preset: 'fixed',
    matchesRelease: false,
    dataDir: '/var/lib/zookeeper',
    dataLogDir: null,
    serverLines: '',
    initialConfig: null,
    globalOutstandingLimit: 1000,
    requestThrottleMaxRequests: 0,
    requestThrottleStallTimeMs: 100,
    requestThrottleDropStale: true,
    requestStaleConnectionCheck: true,
    requestStaleLatencyCheck: false,
    throttledOpWaitTimeMs: 0,
    digestHash: sha1,
    superDigest: null,
    authProviders: [],
    localSessionsEnabled: false,
    localSessionsUpgradingEnabled: false,
    enforceQuota: false,
    skipACL: false,
    enableEagerACLCheck: false,
    extendedTypesEnabled: false,
    containerCheckIntervalMs: 60_000,
    containerMaxPerMinute: 10_000,
    containerMaxNeverUsedIntervalMs: null,
  };
}
