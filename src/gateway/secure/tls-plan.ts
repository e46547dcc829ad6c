/** Decides from the settings which ports speak TLS, and how. It doesn't open the stores. */

import { isInReleases, isRelease } from '../../mutations/releases.ts';
import { authProviderLine, type SecureSettings } from '../../scenario/settings/security-settings.ts';
import { isTrue } from '../../scenario/settings/setting-handlers.ts';
import { picksNettyForSecurePort } from '../../zoocfg/judged-release.ts';
import type { ResolvedSettings } from '../../zoocfg/zoo-cfg-settings.ts';
import type { RelativeFileReader } from './read-file.ts';

export interface TlsPlan {
  /** Secure port of each server, 0 for any free one. Empty without a secureClientPort. */
  readonly ports: readonly number[];
  /** Whether the servers have no plain client port. */
  readonly isOnly: boolean;
  /** Whether the plain client port accepts TLS as well (TLS-05). */
  readonly isUnified: boolean;
  readonly clientAuth: 'need' | 'want' | 'none';
  readonly versions: readonly TlsVersion[];
  /** Whether a client's certificate must name the address that it connects from (TLS-12). */
  readonly verifiesClientHost: boolean;
  readonly settings: SecureSettings;
  readonly readBeside: RelativeFileReader;
}

export interface TlsContext {
  /** For each server, the secure port in its server.N line, or null. */
  readonly linePorts: readonly (number | null)[];
  readonly hasPlainPort: boolean;
  /** Ports that the ensemble uses for other purposes. */
  readonly taken: readonly number[];
  readonly preset: string;
  readonly readBeside: RelativeFileReader;
}

const VERSIONS = ['TLSv1.2', 'TLSv1.3'] as const;
type TlsVersion = (typeof VERSIONS)[number];

const NETTY = 'org.apache.zookeeper.server.NettyServerCnxnFactory';

/** Returns null if no port speaks TLS. */
export function planTls(
  { secure: settings, server }: ResolvedSettings,
  context: TlsContext,
  warn: (line: string) => void,
): TlsPlan | null {
  const valueOf = (name: string): string => settings.get(name)?.value ?? '';
  const ports = assignSecurePorts(valueOf('secureClientPort'), context, warn);
  const isUnified = isTrue(valueOf('client.portUnification'));
  if (ports.length === 0 && !isUnified) {
    if (settings.has('ssl.keyStore.location')) {
      warn('TLS is off because neither secureClientPort nor client.portUnification is set');
    }
    return null;
  }

  const clientAuth =
    (['want', 'none'] as const).find((each) => each === valueOf('ssl.clientAuth').toLowerCase()) ?? 'need';
  const judged = isRelease(context.preset) ? context.preset : 'master';
  const factory = valueOf('serverCnxnFactory');
  const hasNetty = factory === '' ? !isUnified && picksNettyForSecurePort(judged) : factory === NETTY;
  if (!hasNetty) warn(`a real server needs serverCnxnFactory=${NETTY} for TLS`);
  if (ports.length === 0 && clientAuth !== 'none' && server.authProviders?.includes('x509') !== true) {
    warn(
      `clients with a certificate will be disconnected because port unification has no provider for it. Add ${authProviderLine('x509')}`,
    );
  }

  const isSince = (release: string): boolean => isInReleases(`${release}-master`, judged);
  const types = ['ssl.keyStore', 'ssl.trustStore']
    .map((name) => `${valueOf(`${name}.type`)} ${valueOf(`${name}.location`)}`)
    .join(' ');
  const features = [
    [ports.length > 0, 'secureClientPort', '3.5.1'],
    [/\bpem(?: |$)/i.test(types), 'PEM stores', '3.5.5'],
    [/\b(?:p12|pkcs12)(?: |$)/i.test(types), 'PKCS12 stores', '3.5.6'],
    [isUnified, 'client.portUnification', '3.5.7'],
  ] as const;

  for (const [isUsed, feature, release] of features) {
    if (isUsed && !isSince(release)) {
      warn(`a real ${context.preset} server can't do this, because ${feature} came with ${release}`);
    }
  }

  return {
    ports,
    isOnly: ports.length > 0 && !context.hasPlainPort,
    isUnified,
    clientAuth,
    versions: enabledTlsVersions(valueOf, isSince('3.9.6') ? null : isSince('3.9.2'), warn),
    verifiesClientHost:
      isSince('3.9.4') &&
      isTrue(valueOf('ssl.clientHostnameVerification')) &&
      isTrue(valueOf('ssl.hostnameVerification') || 'true'),
    settings,
    readBeside: context.readBeside,
  };
}

/** All servers share this host, so a server whose port is taken gets the next free one. */
function assignSecurePorts(value: string, { linePorts, taken }: TlsContext, warn: (line: string) => void): number[] {
  const isPort = /^\+?\d{1,5}$/.test(value) && Number(value) <= 65_535;
  if (value !== '' && !isPort) {
    warn(`secureClientPort is ignored: it must be a number from 0 to 65535, but got "${value}"`);
  }

  const first = isPort ? Number(value) : linePorts.find((port) => port !== null);
  if (first === undefined) return [];

  const used = new Set(taken);
  return linePorts.map((own) => {
    let port = own ?? first;
    if (port === 0) return 0;

    while (used.has(port)) port++;
    used.add(port);
    return port > 65_535 ? 0 : port;
  });
}

/**
 * A release speaks one version by default: TLS 1.3 since 3.9.2, and 1.2 before. An older one also needs ssl.protocol
 * for 1.3 (TLS-04). From 3.9.6, for which `defaultsTo13` is null, it speaks both (ZOOKEEPER-4912).
 */
function enabledTlsVersions(
  valueOf: (name: string) => string,
  defaultsTo13: boolean | null,
  warn: (line: string) => void,
): readonly TlsVersion[] {
  const protocol = valueOf('ssl.protocol') || (defaultsTo13 === false ? 'TLSv1.2' : 'TLSv1.3');
  const possible = defaultsTo13 === false && protocol === 'TLSv1.2' ? VERSIONS.slice(0, 1) : VERSIONS;
  const usual = defaultsTo13 === null && protocol !== 'TLSv1.2' ? VERSIONS.join() : protocol;
  const named = (valueOf('ssl.enabledProtocols') || usual).split(',').map((name) => name.trim());
  const versions = possible.filter((version) => named.includes(version));
  if (versions.length > 0) return versions;

  warn(
    `the servers use ${possible.join(' and ')}, because ssl.protocol and ssl.enabledProtocols leave no version that they support`,
  );

  return possible;
}
