import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { VERSION } from '../../src/base/version.ts';
import { formatHuntSummary, formatHuntTable } from '../../src/cli/bench/hunt-table.ts';
import { bugsToBenchmark, measureHunts, singleBugSettings } from '../../src/cli/bench/hunts.ts';
import { readHuntResults } from '../../src/cli/operate/hunt-results.ts';
import { findMutation } from '../../src/mutations/catalog.ts';
import { makeSeedRunner } from '../../src/search/hunt/campaign.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { everyNth } from '../support/sample.ts';

function measure(id: string, budgetMs: number, runsMax = Infinity) {
  const steps = measureHunts(findMutation(id)!, { ranges: 1, runsMax, budgetMs });
  for (let next = steps.next(); ; next = steps.next()) if (next.done === true) return next.value;
}

test('the benchmark finds what the default hunt finds, tells a broken rule from its harm, and names a miss', async () => {
  const results = [measure('commit-with-minority', Infinity), measure('ZOOKEEPER-4306', -1)];
  const { found } = JSON.parse(
    (await zablab(['hunt', '--bug', 'commit-with-minority', '--runs', '50', '--jobs', '1', '--no-shrink', '--json']))
      .out,
  );

  expect(results[0]!.hunts).toMatchObject([{ property: found[0].property, runs: found[0].seed, harm: 'I-LOSS' }]);
  expect(formatHuntTable(results)).toContain('→ I-LOSS');
  expect(formatHuntSummary(results)).toContain('Missed: ZOOKEEPER-4306');
});

test('a limit on runs ends a hunt at that seed', () => {
  const result = measure('ZOOKEEPER-4306', Infinity, 2);
  expect(result).toMatchObject({ runsMax: 2, hunts: [{ property: null, runs: 2 }] });
  expect(formatHuntSummary([result])).toContain('0 of 1 hunts found their bug within 2 seeds.');
});

test('a limit on runs also ends the search for harm', () => {
  const huntWithin = (runsMax: number) => measure('ZOOKEEPER-335', Infinity, runsMax).hunts[0];
  expect(huntWithin(1)).toMatchObject({ property: 'I-SPEC', harm: null });
  expect(huntWithin(2)).toMatchObject({ property: 'I-SPEC', harm: 'I-LOSS' });
});

test.for([{ runsMax: 2 }, { cpuLimitMs: 5000 }])(
  '`bench --runs 1` measures a bug again if its result has %o',
  async (otherLimit) => {
    const stored = readHuntResults();
    const file = join(newFolder(), 'bugs.json');
    const bench = async (runs: string, ...hunts: object[]) => {
      writeFileSync(file, JSON.stringify({ ...stored, version: VERSION, hunts }));
      return JSON.parse((await zablab(['bench', 'all-bugs', '--runs', runs, '--results', file, '--json'])).out).hunts;
    };

    const [other, ...same] = bugsToBenchmark(true)
      .toSorted((a, b) => Number(b.id === 'ZOOKEEPER-4306') - Number(a.id === 'ZOOKEEPER-4306'))
      .map(({ id }) => ({ ...stored.hunts[0]!, mutation: id, runsMax: 1 }));
    const results = await bench('1', { ...other, ...otherLimit }, ...same);
    expect(results).toEqual(expect.arrayContaining(same));
    expect(results).toContainEqual(
      expect.objectContaining({ mutation: other!.mutation, runsMax: 1, deviations: null }),
    );
  },
);

test('a result names a clock that could end its runs, and so does the command that repeats it', async () => {
  expect(measure('ZOOKEEPER-4306', 0, 2)).toMatchObject({ runsMax: 2, cpuLimitMs: 0 });

  const stored = readHuntResults();
  const hunts = bugsToBenchmark(false).map(({ id }) => ({
    ...stored.hunts[0]!,
    mutation: id,
    runsMax: 2,
    cpuLimitMs: 5000,
  }));

  const file = join(newFolder(), 'bugs.json');
  writeFileSync(file, JSON.stringify({ ...stored, version: VERSION, hunts }));
  const { out } = await zablab([
    'bench',
    'hunt',
    '--quick',
    '--runs',
    '2',
    '--cpu-limit',
    '5s',
    '--results',
    file,
    '--markdown',
  ]);

  expect(out).toContain('npx zablab bench hunt --quick --runs 2 --cpu-limit 5s --markdown');
});

test('each seed that `releases` names still finds its bug', () => {
  const found = readHuntResults().hunts.filter(({ hunts }) => hunts[0]!.property !== null);
  const stale = everyNth(found, 16).filter(({ mutation, hunts }) => {
    const { find } = makeSeedRunner(singleBugSettings(findMutation(mutation)!))(hunts[0]!.runs);
    return find?.mutations.includes(mutation) !== true;
  });
  expect(found.length).toBeGreaterThan(0);
  expect(stale.map(({ mutation }) => mutation)).toEqual([]);
});

/** Bugs that joined the catalog after a version was measured. */
const ADDED_AFTER: Readonly<Record<string, readonly string[]>> = { '0.17.0': ['ZOOKEEPER-2886'] };

test('the stored results cover every bug of their version that violates an invariant', () => {
  const { hunts, version } = readHuntResults();
  const stored = [...hunts.map(({ mutation }) => mutation), ...(ADDED_AFTER[version] ?? [])];
  expect(stored.toSorted()).toEqual(
    bugsToBenchmark(true)
      .map(({ id }) => id)
      .toSorted(),
  );
});
