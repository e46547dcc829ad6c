/**
 * Handlers that say what Zablab does with a ZooKeeper setting: apply it to the ensemble's configuration, refuse it, or
 * ignore it for a stated reason.
 */

import type { ZooConfig } from '../../ensemble/spec.ts';
import type { ServerConfig } from '../../zookeeper/server/config/config.ts';
import type { SourceLocation } from '../input-error.ts';

/** A setting as written, with where it came from: a line of a file, or a property on the command line. */
export interface RawSetting {
  readonly key: string;
  readonly value: string;
  readonly place: SourceLocation;
}

/** Server configuration in serializable form: the digest hash is given by its name. */
export type SerializableServerConfig = Omit<ServerConfig, 'digestHash'> & { readonly digestAlg: string };

export interface SettingsDraft {
  zoo: { -readonly [Name in keyof ZooConfig]?: ZooConfig[Name] };
  server: { -readonly [Name in keyof SerializableServerConfig]?: SerializableServerConfig[Name] };
  adminPort: number | null;
  /** admin.enableServer; null if it isn't set. */
  hasAdmin: boolean | null;
  metricsPort: number;
  enforcesAuth: boolean;
  secure: Map<string, RawSetting>;
}

/**
 * Applies a value to the draft. Throws InvalidSettingError if the value is invalid. Returns a warning if ZooKeeper
 * accepts the value but interprets it differently.
 */
type ApplySetting = (draft: SettingsDraft, value: string, setting: RawSetting) => string | void;

export type SettingHandler =
  /** `isServeOnly` marks what needs ports, files, or real clients. `words` are the values that turn a flag on and off. */
  | { readonly use: 'works'; readonly apply: ApplySetting; readonly isServeOnly?: true; readonly words?: FlagWords }
  /**
   * A setting for a feature that Zablab lacks. Values that match `allows` leave the feature off and are accepted. `off`
   * is an example of one, or '' if there is none.
   */
  | { readonly use: 'refused'; readonly off: string; readonly allows: RegExp; readonly reason: string }
  /** Setting without an effect. `isUsual` suppresses the warning, because many files contain it. */
  | { readonly use: 'ignored'; readonly reason: string; readonly isUsual: boolean };

type FlagWords = readonly [on: string, off: string];
type NumberField<T> = { [Name in keyof T]: T[Name] extends number | null ? Name : never }[keyof T];
type FlagField<T> = { [Name in keyof T]: T[Name] extends boolean ? Name : never }[keyof T];

/** Error for an invalid value. Its message describes a valid one. */
export class InvalidSettingError extends Error {}

export function supportedSetting(apply: ApplySetting): SettingHandler {
  return { use: 'works', apply };
}

export const PROMETHEUS_PROVIDER = 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider';

/** Default port of PrometheusMetricsProvider up to 3.9. */
export const METRICS_PORT = 7000;

export function makeSettingsDraft(): SettingsDraft {
  return {
    zoo: {},
    server: {},
    adminPort: null,
    hasAdmin: null,
    metricsPort: METRICS_PORT,
    enforcesAuth: false,
    secure: new Map(),
  };
}

export function serveOnlySetting(apply: ApplySetting): SettingHandler {
  return { use: 'works', apply, isServeOnly: true };
}

export function flagSetting(apply: ApplySetting, words: FlagWords = ['true', 'false']): SettingHandler {
  return { use: 'works', apply, words };
}

export function refusedSetting(off: string, reason: string, allows = new RegExp(`^${off}$`, 'i')): SettingHandler {
  return { use: 'refused', off, allows, reason };
}

export function ignoredSetting(reason: string, isUsual = false): SettingHandler {
  return { use: 'ignored', reason, isUsual };
}

export function parseInteger(value: string, min: number, max = 0x7fff_ffff): number {
  const n = /^[+-]?\d{1,10}$/.test(value) ? Number(value) : Number.NaN;
  if (n >= min && n <= max) return n;
  throw new InvalidSettingError(`a whole number from ${min} to ${max}`);
}

/** Parses a boolean as QuorumPeerConfig.parseBoolean does, which accepts only `true` and `false`. */
export function parseStrictBoolean(value: string): boolean {
  const word = value.toLowerCase();
  if (word === 'true' || word === 'false') return word === 'true';
  throw new InvalidSettingError('true or false');
}

/** Handles an integer that QuorumPeerConfig parses. A server with an invalid value doesn't start. */
export function zooIntegerSetting(field: NumberField<ZooConfig>, min: number): SettingHandler {
  return supportedSetting((draft, value) => void (draft.zoo[field] = parseInteger(value, min)));
}

/** Handles a property that Java reads with Integer.getInteger. Values below `least` are raised to it. */
export function zooIntegerProperty(field: NumberField<ZooConfig>, least: number, times = 1): SettingHandler {
  return supportedSetting((draft, value) =>
    withInteger(value, (n) => void (draft.zoo[field] = Math.max(least, n) * times)),
  );
}

export function serverIntegerProperty(field: NumberField<ServerConfig>, least: number): SettingHandler {
  return supportedSetting((draft, value) => withInteger(value, (n) => void (draft.server[field] = Math.max(least, n))));
}

export function withInteger(value: string, set: (n: number) => void): string | void {
  if (!/^[+-]?\d{1,10}$/.test(value)) return "isn't a whole number, so ZooKeeper uses its default";
  set(Number(value));
}

/** Handles a property that Java reads with Boolean.getBoolean: any text except `true` is false. */
export function zooBooleanProperty(field: FlagField<ZooConfig>): SettingHandler {
  return flagSetting((draft, value) => void (draft.zoo[field] = isTrue(value)));
}

/** Like `zooBooleanProperty`, for a field of the server configuration. */
export function serverBooleanProperty(field: FlagField<ServerConfig>): SettingHandler {
  return flagSetting((draft, value) => void (draft.server[field] = isTrue(value)));
}

export function isTrue(value: string): boolean {
  return value.toLowerCase() === 'true';
}
