import { makeKey } from '../../../src/base/random.ts';
import { SETTING_SCHEMAS } from '../../../src/scenario/document.ts';
import { tableOnlySettings } from '../../../src/scenario/settings/ensemble-keys.ts';
import { drawVariedSettings, UNVARIED_SETTINGS } from '../../../src/search/strategies/varied-settings.ts';

const named = (section: string, names: string[]) =>
  names.map((name) => `${section}.${name.replace(/^(group|weight)\.\d+$/, 'group')}`);

/** Everything that a scenario can set. */
export const ALL_SETTINGS = [
  ...Object.entries(SETTING_SCHEMAS).flatMap(([section, { shape }]) => named(section, Object.keys(shape))),
  ...tableOnlySettings(SETTING_SCHEMAS.ensemble.shape).map(({ name }) => `ensemble.${name}`),
  'ensemble.group',
];

export const VARIED_SETTINGS = ALL_SETTINGS.filter((name) => !(name in UNVARIED_SETTINGS));

/** The settings that a seed of `varied` draws, apart from those that its faults bring. */
export function settingsDrawnFor(seed: number): string[] {
  const { ensemble, network, clientOf } = drawVariedSettings(makeKey(`varied ${seed}`));
  const client = { ...clientOf('c1'), ...clientOf('c2'), ...clientOf('c3') };
  return [
    ...new Set(
      Object.entries({ ensemble, network, client }).flatMap(([section, values]) => named(section, Object.keys(values))),
    ),
  ];
}
