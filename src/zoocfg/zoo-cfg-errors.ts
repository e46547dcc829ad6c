/**
 * Determines whether a real server would start with a zoo.cfg. It applies the checks of QuorumPeerConfig in the same
 * order and with the same messages. Each server of the file is checked, as if it had this file and its own `myid`.
 */

import { compareText } from '../base/text.ts';
import { isInReleases } from '../mutations/releases.ts';
import { isTrue, METRICS_PORT, PROMETHEUS_PROVIDER } from '../scenario/settings/setting-handlers.ts';
import {
  ConfigError,
  illegalArgument,
  parseInt32,
  parseInt64,
  readLine,
  trimmed,
} from '../zookeeper/server/config/config-error.ts';
import { isVoter } from '../zookeeper/server/config/config-text.ts';
import { loadProperties, type Property } from '../zookeeper/server/config/java-properties.ts';
import { readMembers, type MembersText } from '../zookeeper/server/config/members-text.ts';
import type { ServerLine } from '../zookeeper/server/config/server-line.ts';
import {
  chooseRelease,
  hasPurgeIntervalInMs,
  hasReconfig,
  hasSecurePortInLine,
  ignoresKey,
  namesSecurePort,
  needsMetricsPort,
} from './judged-release.ts';
import { countStaticVoters } from './static-members.ts';

type Check = (value: string, key: string) => void;

const checkInt32: Check = (value) => void parseInt32(value);
const checkInt64: Check = (value) => void parseInt64(value);

const checkBoolean: Check = (value, key) => {
  if (!/^(true|false)$/i.test(value)) {
    throw new ConfigError(`Invalid option ${value} for ${key}. Choose 'true' or 'false.'`);
  }
};

const checkPeerType: Check = (value) => {
  if (!/^(observer|participant)$/i.test(value)) throw new ConfigError(`Unrecognised peertype: ${value}`);
};

const checkElectionAlg: Check = (value) => {
  if (parseInt32(value) !== 3) throw new ConfigError('Invalid electionAlg value. Only 3 is supported.');
};

const INT32_KEYS = [
  'clientPort secureClientPort observerMasterPort clientPortListenBacklog tickTime maxClientCnxns minSessionTimeout maxSessionTimeout',
  'initLimit syncLimit connectToLearnerMasterLimit autopurge.snapRetainCount autopurge.purgeInterval quorum.cnxn.threads.size',
  'multiAddress.reachabilityCheckTimeoutMs',
];
const PURGE_INTERVAL = 'autopurge.purgeInterval';
const INT64_KEYS = ['jvm.pause.info-threshold.ms jvm.pause.warn-threshold.ms jvm.pause.sleep.time.ms'];
const BOOLEAN_KEYS = [
  'localSessionsEnabled localSessionsUpgradingEnabled quorumListenOnAllIPs syncEnabled standaloneEnabled reconfigEnabled sslQuorum',
  'portUnification sslQuorumReloadCertFiles jvm.pause.monitor multiAddress.enabled multiAddress.reachabilityCheckEnabled',
  'quorum.auth.enableSasl quorum.auth.serverRequireSasl quorum.auth.learnerRequireSasl',
];

/** Checks of single values, by key. */
const CHECKS: ReadonlyMap<string, Check> = new Map([
  ...pairKeysWithCheck(INT32_KEYS, checkInt32),
  ...pairKeysWithCheck(INT64_KEYS, checkInt64),
  ...pairKeysWithCheck(BOOLEAN_KEYS, checkBoolean),
  ['peerType', checkPeerType],
  ['electionAlg', checkElectionAlg],
]);

function pairKeysWithCheck(keys: readonly string[], check: Check): [string, Check][] {
  return keys.flatMap((line) => line.split(' ')).map((key) => [key, check]);
}

/**
 * Parses a time interval as Time.parseTimeInterval does. 3.10 uses it for the purge interval; releases up to 3.9
 * accept only whole hours.
 */
const checkTimeInterval: Check = (value) => {
  // QuorumPeerConfig looks at the last character first. The exception's message depends on the Java version.
  if (value === '') throw new ConfigError('StringIndexOutOfBoundsException');

  const [, number = value, unit = ''] = /^(.*?)(ms|MS|[^\d])?$/.exec(value) ?? [];
  if (!/^(ms|[smhd]|)$/i.test(unit)) throw new ConfigError(`Illegal time interval suffix: ${value}`);
  parseInt32(number);
};

/** Before 3.7, only these two switches have to be true or false. For the others, any other value means false. */
const EARLY_SWITCH_NAMES: ReadonlyMap<string, string> = new Map([
  ['standaloneEnabled', 'standalone mode'],
  ['reconfigEnabled', 'reconfigEnabled flag'],
]);

const checkEarlyBoolean: Check = (value, key) => {
  const name = EARLY_SWITCH_NAMES.get(key);
  if (name !== undefined) checkBoolean(value, name);
};

function checkOf(key: string, release: string): Check | undefined {
  const check = CHECKS.get(key);
  if (key === PURGE_INTERVAL && hasPurgeIntervalInMs(release)) return checkTimeInterval;
  if (check === checkElectionAlg && !isInReleases('3.6.0-master', release)) return checkInt32;
  if (check === checkBoolean && !isInReleases('3.7.0-master', release)) return checkEarlyBoolean;
  return check;
}

type Values = ReadonlyMap<string, string>;

export interface StartupError {
  /** Error message of the real server. */
  readonly reason: string;
  /** A hint that points to the faulty line if the message doesn't name it; '' for none. */
  readonly hint: string;
}

/** Formats the error as `reason (hint)`. */
export function formatStartupError({ reason, hint }: StartupError): string {
  return hint === '' ? reason : `${reason} (${hint})`;
}

/**
 * Returns the reason why a real server of release `preset` would not start; null if it would. A `preset` of null stands
 * for the newest. `text` has one character per byte, as in Java.
 */
export function findStartupError(
  text: string,
  readFile: (name: string) => string | null,
  preset: string | null = null,
): StartupError | null {
  const release = chooseRelease(preset);
  try {
    const properties = loadProperties(text).filter(({ key }) => !ignoresKey(release, trimmed(key)));
    const values = new Map(properties.map(({ key, value }) => [trimmed(key), trimmed(value)]));
    checkValues(values, release);
    checkStatic(values, release);
    if (!hasReconfig(release)) {
      if (countStaticVoters(values) > 1) checkLimits(values);
      return null;
    }

    const standaloneEnabled = values.get('standaloneEnabled')?.toLowerCase() !== 'false';
    const dynamic = values.get('dynamicConfigFile');
    const members = readMembers(dynamic === undefined ? properties : dynamicProperties(dynamic, readFile), {
      standaloneEnabled,
      mayHaveOthers: dynamic === undefined,
      mayHaveSecurePort: hasSecurePortInLine(release),
    });

    checkClientPort(members, values, 'client');
    checkClientPort(members, values, 'secureClient');
    if (!standaloneEnabled || members.servers.filter(isVoter).length > 1) checkLimits(values);
    checkPrometheus(values, release);
    return null;
  } catch (error) {
    if (error instanceof ConfigError) return { reason: error.message, hint: hintOf(error, release) };
    throw error;
  }
}

function hintOf({ message, at }: ConfigError, release: string): string {
  if (at === null) return '';
  const { key, value } = at;
  if (/\sserver\.\d+=/.test(value)) return `several servers stand on the line of ${key}`;
  if (key.startsWith('server.') && value.includes(';') && !hasReconfig(release)) {
    return `${key}: a client port after ";" needs 3.5 or later, so set clientPort instead`;
  }
  if (namesSecurePort(key, value) && !hasSecurePortInLine(release)) {
    return `${key}: a TLS port after a second ";" needs 3.10 or later, so set secureClientPort instead`;
  }
  if (trimmed(value) !== value) return `a blank ends the line of ${key}`;

  if (key === PURGE_INTERVAL && /^\d+(ms|[smhd])$/i.test(trimmed(value))) {
    return `${key}: releases up to 3.9 take whole hours`;
  }

  if (key === PURGE_INTERVAL && value === '') return `${key} is empty`;
  if (message === NO_METRICS_PORT) return `3.10 has no default port, so add ${HTTP_PORT}=${METRICS_PORT}`;

  return message.includes(key) ? '' : key;
}

/** Checks the values in the order of their keys. With several errors, the real server may report any of them. */
function checkValues(values: Values, release: string): void {
  for (const [key, value] of [...values].sort(([a], [b]) => compareText(a, b))) {
    readLine(key, value, () => checkOf(key, release)?.(value, key));
    if (values.has('dynamicConfigFile') && /^(server\.|group|weight)/.test(key)) {
      throw new ConfigError(`parameter: ${key} must be in a separate dynamic config file`);
    }
  }
}

function checkStatic(values: Values, release: string): void {
  checkSasl(values);
  if (!values.has('dataDir')) throw illegalArgument('dataDir is not set');
  if (!hasReconfig(release) && numberOf(values, 'clientPort', 0) === 0) throw illegalArgument('clientPort is not set');

  for (const name of ['clientPort', 'secureClientPort']) {
    const port = numberOf(values, name, 0);
    if (port === 0 && values.has(`${name}Address`)) {
      throw illegalArgument(`${name}Address is set but ${name} is not set`);
    }
    if (port < 0 || port > 65_535) throw illegalArgument(`port out of range:${port}`);
  }

  const tickTime = numberOf(values, 'tickTime', 3000);
  if (tickTime === 0) throw illegalArgument('tickTime is not set');

  const min = numberOf(values, 'minSessionTimeout', -1);
  const max = numberOf(values, 'maxSessionTimeout', -1);
  const exceedsMax = (min === -1 ? tickTime * 2 : min) > (max === -1 ? tickTime * 20 : max);

  // 3.4 compares them before it fills in the defaults, so it refuses a minimum without a maximum.
  if (hasReconfig(release) ? exceedsMax : min > max) {
    throw illegalArgument('minSessionTimeout must not be larger than maxSessionTimeout');
  }
}

function checkSasl(values: Values): void {
  const isOn = (name: string): boolean => values.get(`quorum.auth.${name}`)?.toLowerCase() === 'true';
  const pairs = [
    ['enableSasl', 'serverRequireSasl'],
    ['enableSasl', 'learnerRequireSasl'],
    ['learnerRequireSasl', 'serverRequireSasl'],
  ] as const;
  for (const [needed, wanted] of pairs) {
    if (isOn(wanted) && !isOn(needed)) {
      throw illegalArgument(`quorum.auth.${needed} is disabled, so cannot enable quorum.auth.${wanted}`);
    }
  }
}

const HTTP_PORT = 'metricsProvider.httpPort';
const NO_METRICS_PORT = 'Either httpPort or httpsPort must be configured for Prometheus exporter.';

/** PrometheusMetricsProvider.configure and createSslContextFactory. A port of -1 stands for none. */
function checkPrometheus(values: Values, release: string): void {
  const provider = values.get('metricsProvider.className');
  if (provider !== PROMETHEUS_PROVIDER || !isInReleases('3.6.0-master', release)) return;

  const hasPort = (key: string): boolean => {
    const value = values.get(key) ?? '-1';
    return readLine(key, value, () => parseInt32(value)) !== -1;
  };

  const hasHttp = hasPort(HTTP_PORT);
  if (!needsMetricsPort(release)) return;

  if (hasPort('metricsProvider.httpsPort')) {
    readLine('metricsProvider.httpsPort', '', () => checkMetricsStores(values));
  } else if (!hasHttp) {
    readLine(HTTP_PORT, '', () => {
      throw new ConfigError(NO_METRICS_PORT);
    });
  }
}

function checkMetricsStores(values: Values): void {
  const lacks = (store: string): boolean => (values.get(`metricsProvider.ssl.${store}.location`) ?? '') === '';
  if (lacks('keyStore')) throw illegalArgument("SSL/TLS is enabled, but 'ssl.keyStore.location' is not set.");

  if (isTrue(values.get('metricsProvider.ssl.need.client.auth') ?? 'true') && lacks('trustStore')) {
    throw illegalArgument("'ssl.need.client.auth' is true, but 'ssl.trustStore.location' is not set.");
  }
}

function numberOf(values: Values, key: string, usual: number): number {
  return Number(values.get(key) ?? usual);
}

/** Reads the dynamic configuration file. If its path does not exist, a file of that name next to the zoo.cfg is used. */
export function dynamicProperties(name: string, readFile: (name: string) => string | null): Property[] {
  const text = readFile(name) ?? readFile(name.replace(/^.*[\\/]/, ''));
  if (text === null) throw illegalArgument(`${name} (No such file or directory)`);

  const properties = loadProperties(text);
  if (properties.some(({ key }) => key === 'version')) {
    throw new ConfigError("dynamic file shouldn't have version inside");
  }

  return properties;
}

/**
 * QuorumPeerConfig.setupClientPort and setupSecureClientPort: the file is invalid if that port matches none of its
 * servers.
 */
function checkClientPort({ servers }: MembersText, values: Values, kind: 'client' | 'secureClient'): void {
  const port = numberOf(values, `${kind}Port`, 0);
  const namedHost = values.get(`${kind}PortAddress`);
  const host = namedHost ?? ANY_HOST;
  const [first] = servers;
  const fits = ({ [kind]: address = null }: ServerLine): boolean =>
    address === null || (address.port === port && (host === ANY_HOST || address.host === host));
  if (port === 0 || first === undefined || servers.some(fits)) return;

  const name = kind === 'client' ? 'client address' : 'secure client address';
  throw new ConfigError(
    `${name} for this server (id = ${first.sid}) in static config file is ${namedHost === undefined ? host : ''}/${host}:${port} is different from ${name} found in dynamic file: /${first[kind]?.host}:${first[kind]?.port}`,
  );
}

const ANY_HOST = '0.0.0.0';

function checkLimits(values: Values): void {
  for (const key of ['initLimit', 'syncLimit']) {
    if (numberOf(values, key, 0) === 0) throw illegalArgument(`${key} is not set`);
  }
}
