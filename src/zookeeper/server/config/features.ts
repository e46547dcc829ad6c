/**
 * Features that ZooKeeper gained over time. A preset always has its release's bugs. It's limited to that release's
 * features only when it serves real clients, so that any scenario can run with any preset.
 */

import type { Operation } from '../protocol.ts';
import type { ServerConfig } from './config.ts';

type Config = Pick<ServerConfig, 'preset' | 'matchesRelease'>;

/** First release with each feature. */
const FEATURES = {
  adminServer: '3.5.0',
  /** The fields that `conf` and `envi` gained with dynamic reconfiguration. */
  longConf: '3.5.0',
  dirs: '3.5.1',
  hash: '3.6.0',
  /** The metrics system, which also made the average latency a decimal number. */
  metrics: '3.6.0',
  hardQuotas: '3.7.0',
  /** Builds are dated 2021-03-17 instead of 03/17/2021. */
  isoBuildDate: '3.7.0',
  laterMetrics: '3.7.0',
  adminSnapshots: '3.9.0',
  /** ZOOKEEPER-5015. */
  shedConnections: '3.10.0',
} as const;

const OPERATIONS: Readonly<Partial<Record<Operation['op'], string>>> = {
  create2: '3.5.0',
  reconfig: '3.5.0',
  checkWatches: '3.5.0',
  removeWatches: '3.5.0',
  createContainer: '3.5.1',
  deleteContainer: '3.5.1',
  createTTL: '3.5.3',
  multiRead: '3.6.0',
  getEphemerals: '3.6.0',
  getAllChildrenNumber: '3.6.0',
  addWatch: '3.6.0',
  setWatches2: '3.6.0',
  whoAmI: '3.7.0',
};

/** Returns the release that the server is limited to; null if it has every feature. */
export function releaseOf({ preset, matchesRelease }: Config): string | null {
  return matchesRelease && preset.startsWith('3.') ? preset : null;
}

export function hasFeature(config: Config, feature: keyof typeof FEATURES): boolean {
  return isAtLeast(config, FEATURES[feature]);
}

export function hasOperation(config: Config, op: Operation['op']): boolean {
  return !config.matchesRelease || isAtLeast(config, OPERATIONS[op] ?? '3.0.0');
}

/**
 * Whether monitoring has the names of 3.10: those of version 1 of the Prometheus client, and `jvm.memory` in `envi`.
 * `fixed` keeps the earlier ones.
 */
export function hasNewMonitoringNames({ preset }: Config): boolean {
  return preset === 'master' || (preset.startsWith('3.') && rankOf(preset) >= rankOf('3.10.0'));
}

function isAtLeast(config: Config, first: string): boolean {
  const release = releaseOf(config);
  return release === null || rankOf(release) >= rankOf(first);
}

function rankOf(release: string): number {
  const [, minor, patch] = release.split('.');
  return Number(minor) * 100 + Number(patch);
}
