/** Reads the settings for SASL and TLS. The gateway opens the files that they name. */

import {
  InvalidSettingError,
  isTrue,
  serveOnlySetting,
  type RawSetting,
  type SettingHandler,
  type SettingsDraft,
} from './setting-handlers.ts';

/** Security settings by name, without the prefix `zookeeper.`. They may hold passwords, so they stay in the gateway. */
export type SecureSettings = ReadonlyMap<string, RawSetting>;

/** Returns a handler that stores a setting for `readSaslConfig` or `planTls`, after `check` has accepted its value. */
export function securitySettingHandler(
  check: (draft: SettingsDraft, value: string) => void = () => undefined,
): SettingHandler {
  return serveOnlySetting((draft, value, setting) => {
    check(draft, value);
    draft.secure.set(setting.key.replace(/^zookeeper\./, ''), setting);
  });
}

const PROVIDER_PACKAGE = 'org.apache.zookeeper.server.auth';
const PROVIDERS = ['SASL', 'X509', 'Digest', 'IP'];

function providerClass(name: string): string {
  return `${PROVIDER_PACKAGE}.${name}AuthenticationProvider`;
}

/** Handles an authProvider.N line. Every server has the digest and IP providers anyway. */
export function addAuthProvider({ server }: SettingsDraft, value: string): void {
  if (value === '') return;
  const name = PROVIDERS.find((each) => providerClass(each) === value);
  if (name === undefined) {
    throw new InvalidSettingError(`${providerClass('SASL')}, or the X509, Digest, or IP provider in that package`);
  }
  if (name === 'SASL' || name === 'X509') {
    server.authProviders = withAuthProvider(server.authProviders, name.toLowerCase());
  }
}

export function withAuthProvider(providers: readonly string[] = [], scheme: string): readonly string[] {
  return providers.includes(scheme) ? providers : [...providers, scheme];
}

/** Returns the line of zoo.cfg that enables a scheme. */
export function authProviderLine(scheme: string): string {
  return `authProvider.${scheme}=${providerClass(scheme.toUpperCase())}`;
}

export function requiresSasl(settings: SecureSettings): boolean {
  return isTrue(settings.get('sessionRequireClientSASLAuth')?.value ?? '');
}
