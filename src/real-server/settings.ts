/** Translates a scenario's ensemble settings into a real server's zoo.cfg and Java system properties. */

import { join } from 'node:path';
import type { EnsembleSpec } from '../ensemble/spec.ts';
import type { ServerPorts } from './ports.ts';

export type RealServerSettings = Pick<EnsembleSpec, 'zoo' | 'server'>;

const HOUR_MS = 3_600_000;

/** In lockstep, a real server may receive nothing from its peers for this long while virtual time is paused. */
const SILENCE_MS_MAX = 120_000;
/** Minimum initLimit, in milliseconds, for scenarios in which the real server's initLimit must expire. */
const INIT_MS_MIN = 15_000;

/**
 * Returns the settings with timeouts long enough not to expire while virtual time is paused. With `needsInitLimit`,
 * initLimit still expires eventually.
 */
export function withExtendedTimeouts({ zoo, server }: RealServerSettings, needsInitLimit: boolean): RealServerSettings {
  const atLeast = (ticks: number, ms: number): number => Math.max(ticks, Math.ceil(ms / zoo.tickTimeMs));
  const initLimit = atLeast(zoo.initLimit, needsInitLimit ? INIT_MS_MIN : SILENCE_MS_MAX);
  return { server, zoo: { ...zoo, initLimit, syncLimit: atLeast(zoo.syncLimit, SILENCE_MS_MAX) } };
}

export function formatZooCfg(
  { zoo, server }: RealServerSettings,
  directory: string,
  sid: number,
  ports: readonly ServerPorts[],
): string {
  const own = ports.find((each) => each.sid === sid);
  const optional = {
    minSessionTimeout: server.minSessionTimeoutMs,
    maxSessionTimeout: server.maxSessionTimeoutMs,
    maxClientCnxns: server.maxClientCnxns,
    localSessionsEnabled: server.localSessionsEnabled,
    localSessionsUpgradingEnabled: server.localSessionsUpgradingEnabled,
    // ZooKeeper counts this interval in whole hours. It also purges once at each start, and no run lasts long enough
    // for another purge.
    'autopurge.purgeInterval': Math.ceil(zoo.purgeIntervalMs / HOUR_MS),
    'autopurge.snapRetainCount': zoo.snapRetainCount,
  };
  const lines = [
    `dataDir=${escapePropertyValue(join(directory, 'data'))}`,
    `clientPort=${own?.client ?? 0}`,
    'clientPortAddress=127.0.0.1',
    `tickTime=${zoo.tickTimeMs}`,
    `initLimit=${zoo.initLimit}`,
    `syncLimit=${zoo.syncLimit}`,
    // The model lets a single voter have observers, which ZooKeeper accepts only without standalone mode.
    `standaloneEnabled=${zoo.standaloneEnabled && ports.length === 1}`,
    'admin.enableServer=false',
    '4lw.commands.whitelist=*',
    ...Object.entries(optional).flatMap(([key, value]) => (value === undefined ? [] : [`${key}=${String(value)}`])),
    ...(own?.role === 'observer' ? ['peerType=observer'] : []),
    ...ports.map((each) => `server.${each.sid}=127.0.0.1:${each.quorum}:${each.election}:${each.role}`),
  ];
  return `${lines.join('\n')}\n`;
}

/**
 * Java reads zoo.cfg as Latin-1 and treats a backslash as an escape, so a Windows path or an accented user name must be
 * escaped.
 */
function escapePropertyValue(text: string): string {
  return text
    .replaceAll('\\', '\\\\')
    .replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Options of the `java` command that set the system properties. */
export function javaPropertyFlags({ zoo, server }: RealServerSettings): string[] {
  const properties = {
    // Delay between attempts to connect to a new leader. The real server finishes an election before the simulated ones
    // do (run.ts). With the default of 100 ms, its attempts would run out before a simulated leader accepts
    // connections.
    'zookeeper.leaderConnectDelayDuringRetryMs': '500',
    'zookeeper.cnxTimeout': String(zoo.cnxTimeoutMs),
    'zookeeper.fastleader.maxNotificationInterval': String(zoo.maxNotificationIntervalMs),
    // Must match the simulated servers: a leader compares file sizes to choose between a log and a snapshot.
    'zookeeper.preAllocSize': String(Math.min(64, zoo.preAllocBytes / 1024)),
    'zookeeper.snapshotSizeFactor': String(zoo.snapshotSizePermille / 1000),
    'zookeeper.snapCount': String(zoo.snapCount),
    'zookeeper.commitLogCount': String(zoo.commitLogCount),
    'zookeeper.extendedTypesEnabled': String(server.extendedTypesEnabled ?? false),
    'readonlymode.enabled': String(zoo.readOnlyModeEnabled),
    'zookeeper.skipACL': server.skipACL === true ? 'yes' : 'no',
    'zookeeper.enforceQuota': String(server.enforceQuota ?? false),
    'zookeeper.forceSnapshotSync': String(zoo.forceSnapshotSync),
    'zookeeper.forceSync': zoo.forceSync ? 'yes' : 'no',
    'zookeeper.globalOutstandingLimit': server.globalOutstandingLimit,
    'zookeeper.maxCnxns': server.maxCnxns,
    'zookeeper.request_throttle_max_requests': server.requestThrottleMaxRequests,
    'zookeeper.throttled_op_wait_time': server.throttledOpWaitTimeMs,
    'zookeeper.request_throttle_stall_time': server.requestThrottleStallTimeMs,
    'zookeeper.request_throttle_drop_stale': server.requestThrottleDropStale,
    'zookeeper.request_stale_latency_check': server.requestStaleLatencyCheck,
    'zookeeper.request_stale_connection_check': server.requestStaleConnectionCheck,
    'zookeeper.enableEagerACLCheck': server.enableEagerACLCheck,
    'zookeeper.commitProcessor.numWorkerThreads': server.commitWorkers,
    'zookeeper.nio.sessionlessCnxnTimeout': server.sessionlessCnxnTimeoutMs,
    'zookeeper.leaderServes': zoo.leaderServes ? 'yes' : 'no',
    'zookeeper.maxBatchSize': zoo.maxBatchSize,
    'zookeeper.snapshot.trust.empty': zoo.trustsEmptySnapshot,
    'zookeeper.fastleader.minNotificationInterval': zoo.minNotificationIntervalMs,
    'zookeeper.observer.election.DelayMs': zoo.observerElectionDelayMs,
    'jute.maxbuffer': zoo.juteMaxBuffer,
    'zookeeper.DigestAuthenticationProvider.superDigest': server.superDigest,
    'znode.container.checkIntervalMs': server.containerCheckIntervalMs,
    'znode.container.maxPerMinute': server.containerMaxPerMinute,
    'znode.container.maxNeverUsedIntervalMs': server.containerMaxNeverUsedIntervalMs,
  };
  return Object.entries(properties).flatMap(([key, value]) =>
    value === undefined || value === null ? [] : [`-D${key}=${value}`],
  );
}
