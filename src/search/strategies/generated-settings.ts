/**
 * Draws random settings from the scenario schema. Booleans and integers take their range from their definition, so a
 * new setting is varied without any change here. Each setting has its own random stream, so adding one doesn't change
 * the values of the others.
 */

import { streamOf, type DrawKey } from '../../base/random.ts';
import { SETTING_SCHEMAS } from '../../scenario/document.ts';
import { allowedSettingValues, type SettingSection } from '../../scenario/setting-values.ts';
import { makeRandomInt, pickFrom, drawLogUniform, type RandomInt } from './plan.ts';

type SettingName = {
  [S in SettingSection]: `${S}.${keyof (typeof SETTING_SCHEMAS)[S]['shape'] & string}`;
}[SettingSection];
export type ValueGenerator = (below: RandomInt) => string;

export const OPT_IN = "drawing it would change this strategy's released runs, so only `varied` does";

/** Settings that aren't drawn here, with the reason. */
export const EXCLUDED_SETTINGS: Readonly<Partial<Record<SettingName, string>>> = {
  'ensemble.fourLetterWhitelist': 'simulated clients send only isro, which read-only mode always allows',
  'ensemble.forceSync': "without it, a power loss loses committed writes, which isn't a bug",
  'ensemble.maxCnxns': OPT_IN,
  'ensemble.request_throttle_max_requests': OPT_IN,
  'ensemble.throttled_op_wait_time': OPT_IN,
  'ensemble.jute.maxbuffer': OPT_IN,
  'client.address': OPT_IN,
  'ensemble.electionPortBindRetry': 'it matters only with the dns fault, which runs lack',
  'ensemble.quorumListenOnAllIPs': 'it matters only with the dns fault, which runs lack',
  'network.between': 'runs have no sites, and slow down single links instead',
  'client.count': 'each plan names its own clients',
  'client.name': 'a name has no effect on behavior',
  'client.canBeReadOnly': 'runs with readOnlyModeEnabled add a client that has it',
  'client.start': 'runs kill and start clients anyway',
  'client.servers': 'runs move clients between servers anyway',
};

export function between(low: number, high: number, unit = ''): ValueGenerator {
  return (below) => `${low + drawLogUniform(below, high - low)}${unit}`;
}

function latency(lowUs: number, highUs: number): ValueGenerator {
  return (below) => {
    const from = lowUs + drawLogUniform(below, highUs - lowUs);
    return `${from}us..${from * (1 + below(4))}us`;
  };
}

/**
 * Ranges for durations and text, which the schema doesn't bound, and for numbers whose full range would make runs too
 * large. Together they keep timeouts well above latencies, because an ensemble that is configured otherwise fails
 * without any bug.
 */
export const SETTING_RANGES: Readonly<Partial<Record<SettingName, ValueGenerator>>> = {
  'ensemble.servers': between(1, 7),
  'ensemble.observers': between(0, 2),
  'ensemble.tickTime': between(150, 400, 'ms'),
  'ensemble.initLimit': between(5, 40),
  'ensemble.syncLimit': between(2, 10),
  'ensemble.cnxTimeout': between(200, 1000, 'ms'),
  'ensemble.maxNotificationInterval': between(400, 3000, 'ms'),
  'ensemble.purgeInterval': between(300, 5000, 'ms'),
  'ensemble.maxCounter': between(8, 200),
  'ensemble.fsync': latency(50, 4000),
  'ensemble.minSessionTimeout': between(600, 2000, 'ms'),
  'ensemble.maxSessionTimeout': between(2000, 6000, 'ms'),
  'ensemble.superDigest': () => 'super:ehhq9PbE1+/z6FzQsT0JipJspT0=', // the password is "p"
  'ensemble.containerCheckInterval': between(100, 2000, 'ms'),
  'ensemble.containerMaxPerMinute': between(600, 100_000),
  'ensemble.containerMaxNeverUsedInterval': between(0, 2000, 'ms'),
  'network.latency': latency(20, 2000),
  'network.loss': (below) => `0.${below(10)}%`,
  'network.keepalive': between(500, 5000, 'ms'),
  'network.retransmit': between(10, 60, 'ms'),
  'client.timeout': between(600, 10_000, 'ms'),
  'client.connectDelay': between(1, 300, 'ms'),
};

/** Returns the generator of a setting, or null if it is excluded or its definition gives no range. */
function generatorOf(section: SettingSection, name: string): ValueGenerator | null {
  const path = `${section}.${name}`;
  if (path in EXCLUDED_SETTINGS) return null;

  const given = Object.entries(SETTING_RANGES).find(([each]) => each === path);
  if (given !== undefined) return given[1];

  const allowed = allowedSettingValues(section, name);
  if (allowed === 'flag') return (below) => pickFrom(below, ['true', 'false']);
  return allowed === null
    ? null
    : between(allowed.minimum, Math.min(allowed.maximum, allowed.minimum + INTEGER_SPAN_MAX));
}

/** Runs have at most a few hundred requests, so larger limits all behave alike. */
export const INTEGER_SPAN_MAX = 1000;

/** Draws a value for about one in three of a section's settings. `owner` gives each client its own values. */
export function drawSettings(key: DrawKey, section: SettingSection, owner = ''): Record<string, string> {
  return Object.fromEntries(
    Object.keys(SETTING_SCHEMAS[section].shape).flatMap((name) => {
      const below = makeRandomInt(key, streamOf(`setting ${section}.${name} ${owner}`));
      const generate = below(3) === 0 ? generatorOf(section, name) : null;
      return generate === null ? [] : [[name, generate(below)]];
    }),
  );
}
