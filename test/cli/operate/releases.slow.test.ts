import { expect, test } from 'vitest';
import { releasesJson } from '../../../src/cli/operate/releases-json.ts';
import { RELEASE_PRESETS } from '../../../src/mutations/presets.ts';
import { zablab } from '../../support/command-line.ts';

test('releases compares two releases: their bugs, the fix versions, and what upgrading changes', async () => {
  const { code, out } = await zablab(['releases', '3.8.0', '3.9.4', '--json']);
  expect(code).toBe(0);
  const { releases, defects, upgrades } = releasesJson.parse(JSON.parse(out));
  expect(releases.map(({ release, losesData }) => [release, losesData])).toEqual([
    ['3.8.0', true],
    ['3.9.4', true],
  ]);

  expect(defects).toContainEqual(
    expect.objectContaining({
      id: 'ZOOKEEPER-4643',
      harm: 'lost-data',
      in: [{ release: '3.8.0', repairedIn: '3.8.5', fixedIn: ['3.8.5', '3.9.2'] }],
      run: 'bugs/zookeeper-4643',
    }),
  );

  expect(defects).toContainEqual(
    expect.objectContaining({ id: 'child-lost-on-replay', in: [{ release: '3.9.4', repairedIn: null, fixedIn: [] }] }),
  );

  const notInProduction = defects.filter(({ shownOnlyBy }) => shownOnlyBy !== null).map(({ id }) => id);
  expect(notInProduction.toSorted()).toEqual(['log-kept-beyond-snapshot', 'truncation-across-epochs']);
  const [upgrade] = upgrades;
  expect(upgrade).toMatchObject({ from: '3.8.0', to: '3.9.4', brings: ['child-lost-on-replay'] });
  expect(upgrade?.repairs).toContain('ZOOKEEPER-4643');
  expect(upgrade?.keeps).toContain('truncation-of-acked');
});

test('the details lead with the answer, and give the evidence and the fix for each bug', async () => {
  const { out } = await zablab(['releases', '3.8.0', '--level', 'detail']);
  const lines = out.trimEnd().split('\n');
  expect(lines[0]).toMatch(/^Zablab models 22 bugs in 3.8.0 that can lose data/);
  expect(out).toMatch(/^Of the modeled bugs, upgrading from 3.8.0 /m);
  expect(out).toContain('\n\nData loss: ');
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(100);
  const factsOf = (id: string): string | undefined =>
    new RegExp(`^ {2}${id}: .*?\\n {6}([^\\n]*)`, 'ms').exec(out)?.[1];
  expect(factsOf('ZOOKEEPER-4643')).toContain('Reproduced on 3.6.3 and 3.8.0; fixed in 3.8.5 and 3.9.2.');
  expect(factsOf('database-kept-after-log-failure')).toContain('Known upstream; ticket ZOOKEEPER-4882; not fixed.');
  expect(factsOf('sequence-number-sticks')).toContain('Seen only in the model; no known ticket; not fixed.');
  expect(factsOf('ZOOKEEPER-4925')).toContain('Upstream lists only 3.9.3');
  expect(out).toMatch(/^Not expected in production: .*\blog-kept-beyond-snapshot \(/ms);
});

test('ACL bypasses are listed as security bugs, and keep their harm in JSON', async () => {
  const security = (await zablab(['releases', '3.8.0', '--level', 'detail'])).out
    .split('\n\n')
    .find((section) => section.startsWith('Security: '));
  expect(security).toContain('CVE-2024-23944');
  const { defects } = releasesJson.parse(JSON.parse((await zablab(['releases', '3.8.0', '--json'])).out));
  expect(defects.find(({ id }) => id === 'ZOOKEEPER-4799')).toMatchObject({ harm: 'small', security: true });
  expect(defects.find(({ id }) => id === 'ZOOKEEPER-1653')?.evidence).toMatchObject({
    kind: 'reproduced',
    reproducedOn: ['3.9.4'],
  });
});

test(
  'releases compares a single release with the newest, and lists them all when given none',
  { tags: ['release'] },
  async () => {
    expect((await zablab(['releases', '3.6.2'])).out).toContain('from 3.6.2 to 3.10.0');
    expect(
      (await zablab(['releases', '--level', 'detail'])).out
        .split('\n')
        .filter((line) => /^ {2}(3\.|master)/.test(line)),
    ).toHaveLength(RELEASE_PRESETS.length - 1);
  },
);

test.for(['master', '3.9.5', '3.9.4', '3.8.0', '3.6.3'])(
  'releases %s gives the evidence for each bug that loses data',
  { tags: ['release'] },
  async (release) => {
    const { out } = await zablab(['releases', release], { columns: 10_000 });
    const { defects } = releasesJson.parse(JSON.parse((await zablab(['releases', release, '--json'])).out));
    const losing = defects.filter(({ harm, shownOnlyBy }) => harm === 'lost-data' && shownOnlyBy === null);
    expect(out).toMatch(new RegExp(`^Zablab models ${losing.length} bugs`));
    expect(out.match(/\d+(?= (was|were) )/g)!.reduce((sum, count) => sum + Number(count), 0)).toBe(losing.length);
    for (const { id, title } of losing) {
      expect(out).toContain(title);
      expect(out).toMatch(new RegExp(`${id}: (Reproduced on|Known upstream|Seen only in the model)`));
    }
  },
);

test("releases names the known bugs that aren't modeled, but only those that the release has", async () => {
  const named = async (release: string) =>
    (await zablab(['releases', release])).out.split('Known but not modeled')[1]?.match(/\d{4}/g);
  expect(await named('3.9.4')).toEqual(['4689']);
  expect(await named('3.9.3')).toEqual(['4689', '4846']);
  const { unmodeled } = releasesJson.parse(JSON.parse((await zablab(['releases', '3.5.10', '--json'])).out));
  expect(unmodeled).toContainEqual(
    expect.objectContaining({ id: 'ZOOKEEPER-3306', in: [expect.objectContaining({ repairedIn: '3.6.0' })] }),
  );
});

test("the overview names what it doesn't count, and keeps other releases' bugs apart from the newest one's", async () => {
  const { out } = await zablab(['releases'], { columns: 10_000 });
  expect(out).toMatch(/^Not expected in production, so not counted: .*log-kept-beyond-snapshot/m);
  expect(out).toMatch(/^Known in 3\.10\.0 but not modeled, so not counted: ZOOKEEPER-4689$/m);
  expect(out).toMatch(/^Known only in other releases.*ZOOKEEPER-4846/m);
});
