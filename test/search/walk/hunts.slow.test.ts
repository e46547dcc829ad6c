import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listSeedScenarios } from '../../../src/search/effect/seed-scenarios.ts';
import { listWalkKinds, makeSeedRunner, type HuntSettings } from '../../../src/search/hunt/campaign.ts';
import { HUNT_STRATEGIES, takesWalks } from '../../../src/search/strategies/strategy.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';

const FIXED: HuntSettings = {
  preset: 'fixed',
  mutations: [],
  without: [],
  strategy: 'walks',
  properties: [],
  ensemble: null,
};

const hunt = (line: string, ...more: string[]) => zablab(['hunt', '--jobs', '1', ...line.split(' '), ...more]);
const huntJson = async (line: string, ...more: string[]) => JSON.parse((await hunt(line, ...more, '--json')).out);

test('the default takes walks from seed 33, and no other strategy adds any', () => {
  const seeds = Array.from({ length: 110 }, (_, seed) => seed);
  expect(seeds.filter((seed) => takesWalks('thorough', seed))).toEqual([33, 69, 105]);
  expect(HUNT_STRATEGIES.filter((strategy) => takesWalks(strategy, 33))).toEqual(['thorough', 'syncs', 'walks']);
});

test('the default adds failing steps wherever it walks, and `walks` at every fourth seed', () => {
  const seeds = Array.from({ length: 110 }, (_, seed) => seed);
  const failing = (settings: HuntSettings) => seeds.filter((seed) => listWalkKinds(settings, seed).includes('failing'));
  expect(failing({ ...FIXED, strategy: 'thorough' })).toEqual([33, 69, 105]);
  expect(failing(FIXED).slice(0, 3)).toEqual([1, 5, 9]);
  expect(listWalkKinds(FIXED, 33)).toEqual(['interrupting', 'failing']);
});

test.for([
  ['ended-session-writes', 16, 'I-SESS'],
  ['leader-keeps-unlogged-write', 43, 'I-LOG'],
  ['promoted-observer-skips-log', 60, 'I-LOSS'],
] as const)('walks find %s, and blame only that bug', { tags: ['release'] }, ([bug, seed, property]) => {
  const mutations = ['ended-session-writes', 'leader-keeps-unlogged-write', 'promoted-observer-skips-log'];
  const { find } = makeSeedRunner({ ...FIXED, mutations })(seed);
  expect(find).toMatchObject({ property, mutations: [bug], repro: expect.any(String) });
});

test("the default hunt minimizes a walk's find, and saves a scenario that replays", { tags: ['release'] }, async () => {
  const out = newFolder();
  const { strategy, found } = await huntJson('--bug leader-keeps-unlogged-write --seed 33 --out', out);
  expect(strategy).toBe('thorough');
  expect(found).toMatchObject([{ strategy: 'walks', shrunk: true, brokenRule: 'I-SPEC' }]);
  expect(found[0].deviations).toBeLessThan(found[0].deviationsBefore);

  const file = readdirSync(out).find((name) => name.endsWith('.yaml'))!;
  expect((await zablab(['replay', join(out, file), '--quiet'])).out).toContain(`Reproduced ${found[0].property}`);
});

test("a violation in a seed's earlier runs is reported as it was without walks", () => {
  const settings: HuntSettings = { ...FIXED, strategy: 'thorough', mutations: ['commit-with-minority'] };
  const { find } = makeSeedRunner(settings)(33);
  expect(find).not.toBeNull();
  expect(find).toEqual(makeSeedRunner({ ...settings, strategy: 'varied' })(33).find);
});

test('a hunt of 0.10.0 merges and resumes, and only its new seeds count as walked', { tags: ['release'] }, async () => {
  const folder = newFolder();
  cpSync('test/kept/hunt-0.10.0', folder, { recursive: true });
  const expected = {
    strategy: 'thorough',
    runs: 2,
    rareStates: { 'walks added': 1 },
  };

  expect(await huntJson('--seeds 32..33 --resume --out', folder)).toMatchObject(expected);
  expect(JSON.parse((await zablab(['hunt', '--json', '--merge', 'test/kept/hunt-0.10.0', folder])).out)).toMatchObject(
    expected,
  );
});

test('walks count toward coverage', () => {
  expect(
    makeSeedRunner({ ...FIXED, situations: true, mutations: ['ended-session-writes'] })(16).result.situations.size,
  ).toBeGreaterThan(100);
});

test('a walk can be shown as the run that a change altered', () => {
  const [write] = listSeedScenarios({ ...FIXED, mutations: ['ended-session-writes'] }, 16).forks;
  expect(write?.()['script']).toContainEqual(expect.objectContaining({ calm: 'all' }));
});

test('a hunt from a script refuses to take walks', async () => {
  const refused = await hunt('failures/leader-crash --from-script --strategy walks');
  expect(refused).toMatchObject({ code: 2, err: expect.stringContaining('continue a script') });
});
