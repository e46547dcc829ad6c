// Scenarios and `serve` share one table of settings.

import { expect, test } from 'vitest';
import { formatZooCfg, javaPropertyFlags } from '../../src/real-server/settings.ts';
import { SETTING_SCHEMAS } from '../../src/scenario/document.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { allowedSettingValues } from '../../src/scenario/setting-values.ts';
import { settingName, ZOOKEEPER_SETTINGS } from '../../src/scenario/settings/setting-table.ts';
import { buildScenarioEnsemble } from '../../src/simulation/scenario-ensemble.ts';
import { optionsToSettings, readSettings } from '../../src/zoocfg/zoo-cfg-settings.ts';

const specWith = (setting: string) =>
  buildScenarioEnsemble(parseScenario(`name: x\nensemble: { ${setting} }`, 'x')).ensemble.spec;

/** Values for a zoo.cfg and for a scenario, where they aren't both 5000 or both true. */
const VALUES: Readonly<Record<string, readonly [string, string]>> = {
  electionAlg: ['3', '3'],
  snapshotSizeFactor: ['0.5', '0.5'],
  leaderServes: ['no', 'false'],
  forceSync: ['no', 'no'],
  skipACL: ['yes', 'yes'],
};

/** A real server has one election algorithm and fixed members, and binds only to loopback. */
const NOT_FOR_REAL_SERVERS = ['electionAlg', 'reconfigEnabled', 'quorumListenOnAllIPs', 'electionPortBindRetry'];

test('a scenario applies each setting as serve does and passes it to a real server, or says why it has none', () => {
  for (const row of ZOOKEEPER_SETTINGS) {
    const { meaning, property } = row;
    const name = settingName(row).replace('*', '1');
    // These depend on the servers, so rehearsals.slow.test.ts covers them.
    if (/^(group|weight)\./.test(name)) continue;

    if (meaning.use !== 'works' || meaning.isServeOnly === true) {
      expect(() => specWith(`${name}: 1`), name).toThrow(
        meaning.use === 'works' ? 'only zablab serve' : "isn't modeled",
      );
      continue;
    }

    const usual = meaning.words !== undefined || /Enabled$|Sync$/.test(name) ? 'true' : '5000';
    const unit = name in SETTING_SCHEMAS.ensemble.shape && /time/i.test(name) ? 'ms' : '';
    const [inFile, inScenario] = VALUES[name] ?? [usual, usual + unit];
    const settings = optionsToSettings({ [property ?? name]: inFile });
    const { zoo, server } = property === null ? readSettings(settings, []) : readSettings([], settings);
    const spec = specWith(`${name}: ${inScenario}`);
    expect(spec, name).toMatchObject({ zoo, server });
    const ofRealServer = formatZooCfg(spec, '', 1, []) + javaPropertyFlags(spec).join(' ');
    if (!NOT_FOR_REAL_SERVERS.includes(name)) expect.soft(ofRealServer.includes(`${name}=`), name).toBe(true);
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

test("a negative electionPortBindRetry means ZooKeeper's default, and not unlimited attempts", () => {
  expect(readSettings(optionsToSettings({ electionPortBindRetry: -1 }), []).zoo).toEqual({});
});

test('hunts draw skipACL as a flag', () => {
  expect(allowedSettingValues('ensemble', 'skipACL')).toBe('flag');
});
