/**
 * Draws the settings of a `varied` run from everything that a scenario can set, including the table of ZooKeeper's
 * settings. A new flag or whole number is therefore hunted without any change here. Numbers are often at their lowest,
 * because most limits matter only once they're reached.
 */

import { streamOf, type DrawKey } from '../../base/random.ts';
import { SETTING_SCHEMAS } from '../../scenario/document.ts';
import { allowedSettingValues, type SettingSection } from '../../scenario/setting-values.ts';
import { tableOnlySettings } from '../../scenario/settings/ensemble-keys.ts';
import {
  between,
  EXCLUDED_SETTINGS,
  INTEGER_SPAN_MAX,
  OPT_IN,
  SETTING_RANGES,
  type ValueGenerator,
} from './generated-settings.ts';
import { drawLogUniform, makeRandomInt, pickFrom, type RandomInt } from './plan.ts';

type Settings = Readonly<Record<string, string>>;

export interface VariedSettings {
  readonly ensemble: Settings;
  readonly network: Settings;
  readonly clientOf: (name: string) => Settings;
}

const alias = (name: string): string => `it's another name for ${name}`;

/** Settings that aren't varied, with the reason. */
export const UNVARIED_SETTINGS: Readonly<Record<string, string>> = {
  ...Object.fromEntries(Object.entries(EXCLUDED_SETTINGS).filter(([, reason]) => reason !== OPT_IN)),
  'network.loss': 'lost packets are a fault, which has to end with the others',
  'ensemble.snapshot.trust.empty':
    "with it, a server whose snapshots are damaged starts with part of its data, which isn't a bug",
  'ensemble.electionAlg': 'it has only one valid value',
  'ensemble.autopurge.snapRetainCount': alias('snapRetainCount'),
  'ensemble.autopurge.purgeInterval': alias('purgeInterval'),
  'ensemble.fastleader.maxNotificationInterval': alias('maxNotificationInterval'),
  'ensemble.4lw.commands.whitelist': alias('fourLetterWhitelist'),
  'ensemble.DigestAuthenticationProvider.superDigest': alias('superDigest'),
  'ensemble.readonlymode.enabled': alias('readOnlyModeEnabled'),
  'ensemble.znode.container.checkIntervalMs': alias('containerCheckInterval'),
  'ensemble.znode.container.maxPerMinute': alias('containerMaxPerMinute'),
  'ensemble.znode.container.maxNeverUsedIntervalMs': alias('containerMaxNeverUsedInterval'),
  'ensemble.snapshotSizeFactor': alias('snapshotSizePermille'),
};

/**
 * Ranges beyond those of generated-settings.ts: for text and durations, and for timeouts that would fail without any
 * bug if they were tiny.
 */
const RANGES: Readonly<Record<string, ValueGenerator | undefined>> = {
  ...SETTING_RANGES,
  'ensemble.servers': (below) => pickFrom(below, ['1', '2', '3', '4', '4', '5', '5']),
  'ensemble.maxCounter': between(40, 400),
  'ensemble.purgeInterval': between(50, 1000, 'ms'),
  'ensemble.containerCheckInterval': between(20, 500, 'ms'),
  'ensemble.throttled_op_wait_time': between(1, 8, 'ms'),
  'ensemble.fastleader.minNotificationInterval': between(50, 400),
  'ensemble.nio.sessionlessCnxnTimeout': between(500, 4000),
  'client.address': () => '192.0.2.1',
};

/**
 * A run changes one setting in this many; 0 for none. Few changes leave the faults' own settings intact, and many let
 * rare pairs meet.
 */
const DENSITIES = [0, 0, 10, 4, 2] as const;
const DENSITY_STREAM = streamOf('varied-density');
const GROUPS_STREAM = streamOf('varied-groups');
/** A limit counts as small up to this much above its lowest value. */
const SMALL_SPAN = 4;

export function drawVariedSettings(key: DrawKey): VariedSettings {
  const oneIn = pickFrom(makeRandomInt(key, DENSITY_STREAM), DENSITIES);
  const draw = (section: SettingSection, owner = ''): Settings =>
    Object.fromEntries(
      (oneIn === 0 ? [] : generatorsOf(section)).flatMap(([name, generate]) => {
        // Each setting has its own stream, so adding one doesn't change the others.
        const below = makeRandomInt(key, streamOf(`varied ${section}.${name} ${owner}`));
        return below(oneIn) === 0 ? [[name, generate(below)]] : [];
      }),
    );

  const groups = makeRandomInt(key, GROUPS_STREAM);
  const ensemble = { ...draw('ensemble'), ...(oneIn > 0 && groups(2 * oneIn) === 0 ? drawQuorumGroups(groups) : {}) };
  return { ensemble, network: draw('network'), clientOf: (name) => draw('client', name) };
}

/** Hierarchical quorums are the only settings that depend on each other: every voter must be in one group. */
function drawQuorumGroups(below: RandomInt): Settings {
  const sids = Array.from({ length: 3 + below(4) }, (_, i) => i + 1);
  const count = pickFrom(below, [1, 3, 3]);
  const groupOf = sids.map((sid) => (sid <= count ? sid : 1 + below(count)));
  const groups = sids
    .slice(0, count)
    .map((group) => [`group.${group}`, sids.filter((_, i) => groupOf[i] === group).join(':')] as const);
  const weights = below(2) === 0 ? [] : sids.map((sid) => [`weight.${sid}`, String(1 + below(3))] as const);
  return { servers: String(sids.length), ...Object.fromEntries([...groups, ...weights]) };
}

type NamedGenerator = readonly [name: string, generate: ValueGenerator];

const generators = new Map<SettingSection, readonly NamedGenerator[]>();

function generatorsOf(section: SettingSection): readonly NamedGenerator[] {
  const known = generators.get(section);
  if (known !== undefined) return known;

  const { shape } = SETTING_SCHEMAS[section];
  const own = Object.keys(shape).map((name) => [name, allowedSettingValues(section, name)] as const);
  const fromTable = section === 'ensemble' ? tableOnlySettings(shape) : [];
  const allowed = [
    ...own,
    ...fromTable.map(({ name, handler }) => [name, handler.words === undefined ? ANY_COUNT : 'flag'] as const),
  ];

  const made = allowed.flatMap(([name, values]): NamedGenerator[] => {
    const path = `${section}.${name}`;
    const generate = path in UNVARIED_SETTINGS ? null : (RANGES[path] ?? generatorOf(values));
    return generate === null ? [] : [[name, generate]];
  });

  generators.set(section, made);
  return made;
}

/** The table raises a number that's too low to its lowest value, as ZooKeeper does. */
const ANY_COUNT = { minimum: 0, maximum: INTEGER_SPAN_MAX };

function generatorOf(values: ReturnType<typeof allowedSettingValues>): ValueGenerator | null {
  if (values === null) return null;
  if (values === 'flag') return (below) => pickFrom(below, ['true', 'false']);
  const span = Math.min(values.maximum - values.minimum, INTEGER_SPAN_MAX);
  return (below) =>
    String(values.minimum + (below(3) > 0 ? below(Math.min(span, SMALL_SPAN) + 1) : drawLogUniform(below, span)));
}
