/** Chooses the release by which a configuration is judged. */

import { isInReleases, isRelease, modeledRelease, NEWEST_RELEASE } from '../mutations/releases.ts';

/** Returns the release that a preset or an image's tag names. A line such as 3.8 stands for its last release. */
export function chooseRelease(named: string | null): string {
  if (named === null) return NEWEST_RELEASE;
  if (named === 'fixed') return 'master';
  if (isRelease(named)) return named;

  const lastOfLine = `${named}.99`;
  return isRelease(lastOfLine) ? modeledRelease(lastOfLine) : NEWEST_RELEASE;
}

/** Whether the release has dynamic configuration, which brought a new syntax for `server.N` lines. */
export function hasReconfig(release: string): boolean {
  return isInReleases('3.5.0-master', release);
}

/** Whether a `server.N` line may end in a TLS port (ZOOKEEPER-4276). */
export function hasSecurePortInLine(release: string): boolean {
  return isInReleases('3.10.0-master', release);
}

/** Whether this is a `server.N` line that ends in a TLS port. */
export function namesSecurePort(key: string, value: string): boolean {
  return key.startsWith('server.') && /;.*;./.test(value);
}

/** Whether the secure port gets Netty unless a class is named (ZOOKEEPER-4835). Port unification still doesn't. */
export function picksNettyForSecurePort(release: string): boolean {
  return isInReleases('3.10.0-master', release);
}

/** Whether the AdminServer starts only on request (ZOOKEEPER-5050). */
export function hasAdminServerOff(release: string): boolean {
  return isInReleases('3.10.0-master', release);
}

/** Whether the purge interval may have a unit, and is kept as 32-bit milliseconds (ZOOKEEPER-4829). */
export function hasPurgeIntervalInMs(release: string): boolean {
  return isInReleases('3.10.0-master', release);
}

/** Whether the Prometheus provider has no default port, and may have an HTTPS port. */
export function needsMetricsPort(release: string): boolean {
  return isInReleases('3.10.0-master', release);
}

const SASL_RELEASES = '3.4.10-3.4.14, 3.5.4-master';

/** The keys that QuorumPeerConfig hasn't always read. Other releases take any value for them. */
const RELEASES_BY_KEY: readonly (readonly [key: RegExp, releases: string])[] = [
  [/^(?:dynamicConfigFile|standaloneEnabled)$/, '3.5.0-master'],
  [/^secureClientPort(?:Address)?$/, '3.5.1-master'],
  [/^reconfigEnabled$/, '3.5.3-master'],
  [/^quorum\.(?:auth\.|cnxn\.threads\.size$)/, SASL_RELEASES],
  [/^(?:sslQuorum|portUnification)$/, '3.5.5-master'],
  [/^jvm\.pause\./, '3.5.10-master'],
  [/^(?:observerMasterPort|clientPortListenBacklog|connectToLearnerMasterLimit)$|^multiAddress\./, '3.6.0-master'],
];

export function ignoresKey(release: string, key: string): boolean {
  return RELEASES_BY_KEY.some(([keys, releases]) => keys.test(key) && !isInReleases(releases, release));
}
