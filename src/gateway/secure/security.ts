/**
 * Turns the SASL and TLS settings into what the gateway and the servers need. A problem that keeps a real server from
 * starting is only a warning here, as long as the ensemble is still useful without the feature.
 */

import { isInReleases, isRelease } from '../../mutations/releases.ts';
import { InputError } from '../../scenario/input-error.ts';
import { authProviderLine, requiresSasl, type SecureSettings } from '../../scenario/settings/security-settings.ts';
import { isTrue, type RawSetting } from '../../scenario/settings/setting-handlers.ts';
import type { ResolvedSettings } from '../../zoocfg/zoo-cfg-settings.ts';
import { readSaslLogins, type SaslLogins } from './logins.ts';
import type { RelativeFileReader } from './read-file.ts';

interface SaslContext {
  readonly properties: readonly RawSetting[];
  readonly readBeside: RelativeFileReader;
  readonly preset: string;
}

/** AuthenticationHelper: a server doesn't start if a required scheme has no provider (SASL-32). Throws InputError. */
export function checkRequiredAuthSchemes(
  { enforceAuthSchemes = '', authProviders = [] }: ResolvedSettings['server'],
  settings: SecureSettings,
): void {
  const missing = enforceAuthSchemes
    .split(',')
    .find((scheme) => ['sasl', 'x509'].includes(scheme) && !authProviders.includes(scheme));
  const setting = settings.get(requiresSasl(settings) ? 'sessionRequireClientSASLAuth' : 'enforce.auth.schemes');
  if (missing === undefined || setting === undefined) return;

  const { key, value, place } = setting;
  const prefix = key.startsWith('zookeeper.') ? 'zookeeper.' : '';
  throw new InputError(
    place,
    `${key}=${value} needs a provider for ${missing}. Set ${prefix}${authProviderLine(missing)}`,
  );
}

/**
 * Returns null if SASL is off. Throws InputError for an unusable JAAS file, if the SASL provider is configured and so
 * depends on it.
 */
export function readSaslConfig(
  { secure: settings, server }: ResolvedSettings,
  { properties, readBeside, preset }: SaslContext,
  warn: (line: string) => void,
): SaslLogins | null {
  const setting = settings.get('java.security.auth.login.config');
  const hasProvider = server.authProviders?.includes('sasl') === true;
  if (setting === undefined) {
    if (hasProvider) {
      warn('nobody can log in with SASL because there is no JAAS file. Name one with java.security.auth.login.config');
    }
    return null;
  }

  const section = settings.get('sasl.serverconfig')?.value ?? 'Server';
  const superPassword = settings.get('SASLAuthenticationProvider.superPassword')?.value;
  try {
    const logins = readSaslLogins({ setting, section, superPassword, properties, readBeside }, warn);
    if (logins === null || logins === 'kerberos') return logins;

    const refusesMd5InFipsMode = isRelease(preset) && isInReleases('3.9.6-master', preset); // ZOOKEEPER-5043
    if (refusesMd5InFipsMode && isTrue(settings.get('fips-mode')?.value ?? 'true')) {
      warn(
        `nobody can log in with SASL, because ${preset} refuses DIGEST-MD5 in FIPS mode, which is its default. Add fips-mode=false`,
      );
      return 'fips-mode';
    }

    if (!hasProvider) {
      warn(
        `clients can log in with SASL, but sasl: ACLs are invalid without a provider. Add ${authProviderLine('sasl')}`,
      );
    }

    return logins;
  } catch (error) {
    if (!(error instanceof InputError) || hasProvider) throw error;
    warn(`${error.message} SASL is off, and a real server wouldn't start`);
    return null;
  }
}
