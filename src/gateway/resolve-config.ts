/**
 * Resolves the input of `zablab serve` into a configuration. The input is a scenario, a zoo.cfg, or neither, plus
 * system properties that override it.
 */

import { describeAssumedReleases, isRelease } from '../mutations/releases.ts';
import { parseScenario } from '../scenario/parse-scenario.ts';
import { withAuthProvider } from '../scenario/settings/security-settings.ts';
import type { RawSetting } from '../scenario/settings/setting-handlers.ts';
import { scenarioClients, scenarioServers, tableSettingsOf } from '../simulation/ensemble-spec.ts';
import { createRecordingHeader, type RecordingHeader } from '../simulation/recording-file.ts';
import { describeLaterPatches } from '../simulation/releases.ts';
import { hasAdminServerOff } from '../zoocfg/judged-release.ts';
import { readSettings, type ResolvedSettings } from '../zoocfg/zoo-cfg-settings.ts';
import { validateAppNames, type ClientApplication } from './app-ports.ts';
import type { SaslLogins } from './secure/logins.ts';
import { checkRequiredAuthSchemes, readSaslConfig } from './secure/security.ts';
import { planTls, type TlsPlan } from './secure/tls-plan.ts';
import type { ListenAddress } from './start-serving.ts';
import { readZooCfg, type ZooCfg } from './zoo-cfg.ts';

export interface ServeRequest {
  /**
   * Text of the scenario or zoo.cfg; null for three default servers. A zoo.cfg has one character per byte, as Java
   * reads it.
   */
  readonly source: { readonly text: string; readonly file: string } | null;
  /** Reads a file that the zoo.cfg names, also with one character per byte. Returns null if it does not exist. */
  readonly readFile: (name: string) => string | null;
  /** zoo.cfg settings to apply when `source` is a scenario or null. */
  readonly config?: readonly RawSetting[];
  readonly properties: readonly RawSetting[];
  readonly host: string;
  /**
   * Client port of the first server; the others count up from it. 0 means any free ports, and null means the ports in
   * `source`.
   */
  readonly firstPort: number | null;
  /** AdminServer port of the first server. If it is null or absent, the source decides. */
  readonly adminPort?: number | null;
  readonly apps?: readonly ClientApplication[];
  readonly version: string;
  readonly seed: string | null;
  readonly preset: string | null;
  readonly mutations: readonly string[] | null;
}

export interface ServeConfig {
  readonly head: RecordingHeader;
  readonly addresses: readonly ListenAddress[];
  readonly apps: readonly ClientApplication[];
  /** AdminServer port of each server, 0 for any free one. Empty for no AdminServers. */
  readonly adminPorts: readonly number[];
  /** Prometheus port of each server, 0 for any free one. Empty for no endpoints. */
  readonly metricsPorts: readonly number[];
  /** Who may log in with SASL; null without a JAAS file. */
  readonly logins: SaslLogins | null;
  readonly tls: TlsPlan | null;
  readonly warnings: readonly string[];
}

export const DEFAULT_CLIENT_PORT = 2181;
const THREE_SERVERS = { text: 'name: three servers\n', file: 'three servers' };

/**
 * Approximate length of the first election, in microseconds. It's fast-forwarded, so virtual time starts this much
 * before the wall clock.
 */
const ELECTION_US = 700_000;

/**
 * Default purge interval in milliseconds. Simulated disks are in memory, which old snapshots and logs would fill.
 *
 * The default does not apply if the source names a release, a bug or an interval of its own: some releases purge files
 * that they still need.
 */
const PURGE_INTERVAL_MS = 60_000;

/** Resolves the request. Throws InputError if it is invalid. */
export function resolveServeConfig(requested: ServeRequest): ServeConfig {
  const { host, firstPort, version, seed, preset, mutations, apps = [] } = requested;
  const source = parseSource(requested);
  const { scenario, file, settings, ports, isPlain, differences } = source;
  const { zoo } = settings;
  const admin = resolveAdminPort(requested, source);
  const adminPorts = consecutivePorts(admin.port, ports.length);
  const metricsPorts = consecutivePorts(settings.metricsPort, ports.length);
  const chosen = firstPort === null ? null : consecutivePorts(firstPort, ports.length);
  const taken = [...(source.hasPlainPort ? (chosen ?? ports) : []), ...adminPorts, ...metricsPorts];
  const { server, logins, tls, warnings } = resolveSecurity(requested, source, taken);
  if (apps.length > 0) {
    validateAppNames(
      apps,
      scenarioClients(parseScenario(scenario, file).document).map(({ name }) => name),
    );
  }

  const head = createRecordingHeader({
    version,
    file,
    scenario,
    seed,
    preset,
    mutations: mutations === null ? null : [...mutations],
    startUs: Date.now() * 1000 - ELECTION_US,
    zoo: isPlain && preset === null && mutations === null ? { purgeIntervalMs: PURGE_INTERVAL_MS, ...zoo } : zoo,
    server,
    ...(apps.length === 0 ? {} : { apps: apps.map(({ name }) => name) }),
  });

  const addresses = (chosen ?? (tls?.isOnly === true ? tls.ports : ports)).map((port) => ({ host, port }));
  return {
    head,
    addresses,
    apps,
    adminPorts,
    metricsPorts,
    logins,
    tls,
    warnings: [
      ...differences,
      ...settings.warnings,
      ...(chosen === null ? source.portWarnings : []),
      ...admin.warnings,
      ...warnings,
    ],
  };
}

/**
 * Returns the first AdminServer's port, or null for none. From 3.10, a server starts one only on request
 * (ZOOKEEPER-5050).
 */
function resolveAdminPort(
  { adminPort = null, preset }: ServeRequest,
  { settings, preset: named }: ParsedSource,
): { readonly port: number | null; readonly warnings: readonly string[] } {
  const release = preset ?? named ?? 'fixed';
  const isOffByDefault = isRelease(release) && hasAdminServerOff(release);
  const isOff = adminPort === null && settings.adminPort !== null && isOffByDefault && !settings.requestsAdmin;
  return isOff
    ? {
        port: null,
        warnings: [
          `admin.serverPort has no effect, because ${release}'s AdminServer is off by default. Add admin.enableServer=true`,
        ],
      }
    : { port: adminPort ?? settings.adminPort, warnings: [] };
}

/** Resolves the SASL and TLS settings. `taken` lists the ports that the ensemble uses for other purposes. */
function resolveSecurity(
  { properties, readFile: readBeside, preset }: ServeRequest,
  { settings, securePorts: linePorts, hasPlainPort, preset: named }: ParsedSource,
  taken: readonly number[],
): Pick<ServeConfig, 'logins' | 'tls' | 'warnings'> & Pick<ResolvedSettings, 'server'> {
  const warnings: string[] = [];
  const warn = (line: string): void => void warnings.push(line);
  const release = preset ?? named ?? 'fixed';
  const tls = planTls(settings, { linePorts, hasPlainPort, taken, preset: release, readBeside }, warn);

  // Configuring a secure port also enables the X.509 authentication provider (TLS-15).
  const hasSecurePort = tls !== null && tls.ports.length > 0;
  const server = {
    ...settings.server,
    ...(hasSecurePort ? { authProviders: withAuthProvider(settings.server.authProviders, 'x509') } : {}),
  };

  checkRequiredAuthSchemes(server, settings.secure);
  return { server, logins: readSaslConfig(settings, { properties, readBeside, preset: release }, warn), tls, warnings };
}

function consecutivePorts(first: number | null, count: number): number[] {
  return first === null ? [] : Array.from({ length: count }, (_, i) => (first === 0 ? 0 : first + i));
}

interface ParsedSource extends Pick<ZooCfg, 'portWarnings' | 'securePorts' | 'hasPlainPort'> {
  readonly scenario: string;
  readonly file: string;
  readonly settings: ResolvedSettings;
  readonly ports: readonly number[];
  readonly preset: string | undefined;
  /** Whether the source names no release, no bug and no purge interval. */
  readonly isPlain: boolean;
  /** Ways in which a real server would treat the zoo.cfg differently. */
  readonly differences: readonly string[];
}

function parseSource({ source, readFile, config = [], properties, preset }: ServeRequest): ParsedSource {
  const { text, file } = source ?? THREE_SERVERS;
  if (looksLikeZooCfg(text, file)) {
    const cfg = readZooCfg(text, file, properties, readFile, preset);
    const differences = [...cfg.differences, ...describeAssumedReleases([preset ?? 'fixed'])];
    return { ...cfg, file, settings: cfg, preset: undefined, isPlain: true, differences };
  }

  const scenario = parseScenario(text, file);
  const { document } = scenario;
  const servers = scenarioServers(document);
  return {
    scenario: text,
    file,
    settings: readSettings(config, properties),
    ports: servers.map((_, i) => DEFAULT_CLIENT_PORT + i),
    portWarnings: [],
    securePorts: servers.map(() => null),
    hasPlainPort: true,
    preset: document.preset,
    isPlain: [
      document.preset,
      document.mutations,
      document.ensemble?.purgeInterval,
      tableSettingsOf(document).zoo.purgeIntervalMs,
      ...servers.map(({ preset }) => preset),
    ].every((said) => said === undefined),
    differences: describeLaterPatches(scenario, preset),
  };
}

/** Whether the text is a zoo.cfg, going by the file name or by a line that only a zoo.cfg has. */
export function looksLikeZooCfg(text: string, file: string): boolean {
  if (/\.(cfg|properties)$/.test(file)) return true;
  return (
    !/\.ya?ml$/.test(file) &&
    /^[ \t]*(tickTime|clientPort|dataDir|server\.\d+)[ \t]*[=:]/m.test(text) &&
    !/^(?:name|ensemble|script):/m.test(text)
  );
}
