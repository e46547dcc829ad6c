// Scenarios and `serve` share one table of settings.

import { expect, test } from 'vitest';
import { SETTING_SCHEMAS } from '../../src/scenario/document.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { settingName, ZOOKEEPER_SETTINGS } from '../../src/scenario/settings/setting-table.ts';
import { buildScenarioEnsemble } from '../../src/simulation/scenario-ensemble.ts';
import { optionsToSettings, readSettings } from '../../src/zoocfg/zoo-cfg-settings.ts';

const specWith = (setting: string) => buildScenarioEnsemble(parseScenario(`name: x\nensemble: { ${setting} }`, 'x')).ensemble.spec;

/** Values for a zoo.cfg and for a scenario, where they aren't both 5000 or both true. */
const VALUES: Readonly<Record<string, readonly [string, string]>> = {
  electionAlg: ['3', '3'],
  snapshotSizeFactor: ['0.5', '0.5'],
  leaderServes: ['no', 'false'],
  forceSync: ['no', 'false'],
  skipACL: ['yes', 'true'],
};

test('a scenario applies each setting as serve does, or says why it has none', () => {
  for (const row of ZOOKEEPER_SETTINGS) {
    const { meaning, property } = row;
    const name = settingName(row).replace('*', '1');
    if (meaning.use !== 'works' || meaning.isServeOnly === true) {
      expect(() => specWith(`${name}: 1`), name).toThrow(meaning.use === 'works' ? 'only zablab serve' : "isn't modeled");
      continue;
    }
    const usual = meaning.words !== undefined || /Enabled$|Sync$/.test(name) ? 'true' : '5000';
    const unit = name in SETTING_SCHEMAS.ensemble.shape && /time/i.test(name) ? 'ms' : '';
    const [inFile, inScenario] = VALUES[name] ?? [usual, usual + unit];
    const settings = optionsToSettings({ [property ?? name]: inFile });
    const { zoo, server } = property === null ? readSettings(settings, []) : readSettings([], settings);
    expect(specWith(`${name}: ${inScenario}`), name).toMatchObject({ zoo, server });
  }
});

test.for([
  ['leaderServes: maybe', 'must be yes or no'],
  ['maxBatchSize: many', 'must be a whole number'],
  ['zookeeper.leaderServes: no', 'as "leaderServes"'],
  ['leaderServs: no', 'Did you mean leaderServes?'],
] as const)('%s is refused', ([setting, message]) => {
  expect(() => specWith(setting)).toThrow(message);
});
