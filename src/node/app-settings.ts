/**
 * Reads the settings of `takeOver` that scenarios don't have: system properties, and the authentication keys of
 * zoo.cfg.
 */

import type { SaslLogins } from '../gateway/secure/logins.ts';
import { checkRequiredAuthSchemes, readSaslConfig } from '../gateway/secure/security.ts';
import { readSettings, optionsToSettings, type ResolvedSettings } from '../zoocfg/zoo-cfg-settings.ts';
import type { TakeOverSetup } from './take-over-types.d.ts';

type Values = NonNullable<TakeOverSetup['config']>;

export interface AppSettings extends Pick<ResolvedSettings, 'zoo' | 'server'> {
  readonly logins: SaslLogins | null;
  /** The rest of `config`, which belongs in the scenario. */
  readonly config: Values;
}

const AUTHENTICATION = /^(?:authProvider|enforce\.auth|superUser|fips-mode|java\.security)|sasl/i;
const TLS = /^(?:zookeeper\.)?(?:secureClientPort|ssl\.|client\.portUnification)/;

/** Warnings that this process has printed. A test may call `takeOver` for thousands of seeds. */
const warned = new Set<string>();

export function warn(line: string): void {
  if (!warned.has(line)) process.emitWarning(line, 'Zablab');
  warned.add(line);
}

/** Throws an Error for an invalid setting. */
export function readAppSettings({ config = {}, properties = {}, preset = 'fixed' }: TakeOverSetup): AppSettings {
  const tls = Object.keys({ ...config, ...properties }).find((key) => TLS.test(key));
  if (tls !== undefined) {
    throw new TypeError(
      `${tls}: takeOver doesn't support TLS. Connect without it, or use startEnsemble from zablab/gateway.`,
    );
  }

  const system = optionsToSettings(properties);
  const settings = readSettings(
    optionsToSettings(config).filter(({ key }) => AUTHENTICATION.test(key)),
    system,
  );

  for (const warning of settings.warnings) warn(warning);
  checkRequiredAuthSchemes(settings.server, settings.secure);
  const rest = Object.fromEntries(Object.entries(config).filter(([key]) => !AUTHENTICATION.test(key)));
  return {
    ...settings,
    logins: readSaslConfig(settings, { properties: system, readBeside: () => null, preset }, warn),
    config: rest,
  };
}
