/** Reads settings of a zoo.cfg and of the command line. setting-table.ts defines the meaning of each. */

import { closestMatch } from '../base/text.ts';
import { InputError, type SourceLocation } from '../scenario/input-error.ts';
import { requiresSasl, type SecureSettings } from '../scenario/settings/security-settings.ts';
import {
  InvalidSettingError,
  makeSettingsDraft,
  type RawSetting,
  type SettingsDraft,
} from '../scenario/settings/setting-handlers.ts';
import { matchesKey, ZOOKEEPER_SETTINGS, type SettingRow } from '../scenario/settings/setting-table.ts';
import { parseProperties } from '../zookeeper/server/config/java-properties.ts';

export interface ResolvedSettings {
  readonly zoo: Readonly<SettingsDraft['zoo']>;
  readonly server: Readonly<SettingsDraft['server']>;
  /** Value of admin.serverPort; null if it is not set or the AdminServer is disabled. */
  readonly adminPort: number | null;
  /** Whether admin.enableServer is set to true. */
  readonly requestsAdmin: boolean;
  /** Value of metricsProvider.httpPort; null without the Prometheus provider. */
  readonly metricsPort: number | null;
  readonly secure: SecureSettings;
  /** Warnings about settings that have no effect, one line each. */
  readonly warnings: readonly string[];
}

/**
 * Applies the settings of the file, then those of the command line, which take precedence. Throws InputError for an
 * invalid value.
 */
export function readSettings(file: readonly RawSetting[], properties: readonly RawSetting[]): ResolvedSettings {
  const draft = makeSettingsDraft();
  const warnings = [
    ...file.flatMap((setting) => apply(draft, setting, rowOfLine(setting.key))),
    ...properties.flatMap((setting) => apply(draft, setting, rowOfProperty(setting.key))),
  ];

  checkTimeouts(draft, file);
  checkAuth(draft, [...file, ...properties]);
  const { zoo, server, adminPort, hasAdmin, metricsPort, secure } = draft;
  return {
    zoo,
    server,
    adminPort: hasAdmin === false ? null : adminPort,
    requestsAdmin: hasAdmin === true,
    metricsPort: server.hasPrometheus === true ? metricsPort : null,
    secure,
    warnings,
  };
}

/** Splits a zoo.cfg into settings. `text` has one character per byte, as in Java. */
export function parseSettings(text: string, file: string): RawSetting[] {
  return parseProperties(text).map(({ key, value, line, column }) => ({
    key: key.trim(),
    value: value.trim(),
    place: { file, line, column },
  }));
}

/** Converts the `config` or `properties` option of the library API to settings. */
export function optionsToSettings(values: Readonly<Record<string, string | number | boolean>>): RawSetting[] {
  return Object.entries(values).map(([key, value]) => ({
    key,
    value: String(value),
    place: { file: key, line: 0, column: 0 },
  }));
}

const NO_LOCATION: SourceLocation = { file: 'settings', line: 0, column: 0 };

function checkTimeouts({ zoo, server }: SettingsDraft, file: readonly RawSetting[]): void {
  const { minSessionTimeoutMs, maxSessionTimeoutMs } = server;
  const tickMs = zoo.tickTimeMs ?? 2000;
  if ((minSessionTimeoutMs ?? 2 * tickMs) <= (maxSessionTimeoutMs ?? 20 * tickMs)) return;

  const { place } = file.find(({ key }) => key === 'minSessionTimeout' || key === 'maxSessionTimeout') ?? {
    place: NO_LOCATION,
  };
  throw new InputError(
    place,
    'minSessionTimeout is greater than maxSessionTimeout. Lower the minimum, or raise the maximum.',
  );
}

/**
 * Checks the authentication schemes. They apply only with enforce.auth.enabled, which in turn requires them. Required
 * SASL overrides both.
 */
function checkAuth({ enforcesAuth, server, secure }: SettingsDraft, all: readonly RawSetting[]): void {
  if (!enforcesAuth) delete server.enforceAuthSchemes;
  if (requiresSasl(secure)) server.enforceAuthSchemes = 'sasl';
  if (!enforcesAuth || server.enforceAuthSchemes !== undefined) return;

  const { place } = all.findLast(({ key }) => key.endsWith('enforce.auth.enabled')) ?? { place: NO_LOCATION };
  throw new InputError(place, 'enforce.auth.enabled=true needs a list of schemes. Add enforce.auth.schemes=digest.');
}

function rowOfLine(key: string): SettingRow | null {
  const name = `zookeeper.${key}`;
  return find((row) => (row.property === null ? matchesKey(row.key, key) : matchesKey(row.property, name)));
}

function rowOfProperty(key: string): SettingRow | null {
  return find(({ property }) => property !== null && matchesKey(property, key));
}

function find(isMeant: (row: SettingRow) => boolean): SettingRow | null {
  return ZOOKEEPER_SETTINGS.find(isMeant) ?? null;
}

/** Returns warnings about the lines of a zoo.cfg that no ZooKeeper server recognizes, such as misspelled ones. */
export function unknownSettingWarnings(file: readonly RawSetting[]): string[] {
  return file.flatMap((setting) => (rowOfLine(setting.key) === null ? [ignoredSettingMessage(setting)] : []));
}

function ignoredSettingMessage({ key, place }: RawSetting): string {
  return `${formatLocation(place)}: ${key} is ignored: ${unknownKeyMessage(key)}`;
}

function formatLocation({ file, line }: SourceLocation): string {
  return line === 0 ? file : `${file}:${line}`;
}

/** Applies one setting and returns the resulting warnings. */
function apply(draft: SettingsDraft, setting: RawSetting, row: SettingRow | null): string[] {
  if (row === null) return [ignoredSettingMessage(setting)];
  const { key, value, place } = setting;
  const at = `${formatLocation(place)}: ${key}`;
  const { meaning } = row;
  if (meaning.use === 'ignored') return meaning.isUsual ? [] : [`${at} is ignored: ${meaning.reason}`];

  if (meaning.use === 'refused') {
    if (value === meaning.off || meaning.allows.test(value)) return [];
    const remedy = meaning.off === '' ? 'Remove this line' : `Use ${key}=${meaning.off}`;
    throw new InputError(place, `${key}=${value} isn't supported, because Zablab has ${meaning.reason}. ${remedy}.`);
  }

  try {
    const warning = meaning.apply(draft, value, setting);
    return typeof warning === 'string' ? [`${at}=${value} ${warning}`] : [];
  } catch (error) {
    if (!(error instanceof InvalidSettingError)) throw error;
    throw new InputError(place, `${key} must be ${error.message}, but got "${value}".`);
  }
}

/** Byte-order mark: one character, or the three bytes that Java sees. */
const BYTE_ORDER_MARK = /^(?:\ufeff|\xef\xbb\xbf)/;

/** Explains an unknown key. For some settings the guide gives a name that ZooKeeper does not read. */
function unknownKeyMessage(key: string): string {
  const bare = key.replace(BYTE_ORDER_MARK, '');
  if (bare !== key) {
    return `ZooKeeper doesn't recognize ${bare} because a byte order mark comes before it. Save the file without one`;
  }

  const named = find((row) => row.key === key);
  if (named !== null && named.property !== null) {
    const line = named.property.replace(/^zookeeper\./, '');
    return line === named.property ? `set it with -D${line}` : `ZooKeeper reads it as ${line}`;
  }

  if (named !== null) return 'it belongs in zoo.cfg';
  const near = closestMatch(
    key,
    ZOOKEEPER_SETTINGS.flatMap((row) => [row.key, ...(row.property === null ? [] : [row.property])]),
  );

  return `there's no such setting${near === null ? '' : `. Did you mean ${near}?`}`;
}
