import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { cacheSeeds } from '../../scripts/planted-bugs/baseline.ts';
import { applyEdits, readPlantedBugs } from '../../scripts/planted-bugs/planted-bug.ts';
import { describeTrial, huntPlantedBug, type SeedRunner } from '../../scripts/planted-bugs/trial.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

describe('planted bugs', () => {
  for (const { id, edits, scenario } of readPlantedBugs()) {
    test(`${id}: its edits apply to the simulated ZooKeeper, and its scenario is valid`, () => {
      for (const { file } of edits) {
        expect(file).toMatch(/^src\/zookeeper\/(zab|server|client)\//);
        const source = readFileSync(file, 'utf8');
        expect(applyEdits(file, source, edits) === source).toBe(false);
      }
      openRun(parseScenario(scenario, id));
    });
  }

  test('an edit is refused unless its text occurs once, and its new text is taken literally', () => {
    const edits = [{ file: 'a.ts', old: 'x', new: '$&y' }];
    expect(applyEdits('a.ts', 'a x b', edits)).toBe('a $&y b');
    expect(applyEdits('b.ts', 'a x b', edits)).toBe('a x b');
    expect(() => applyEdits('a.ts', 'a b', edits)).toThrow('0 times');
    expect(() => applyEdits('a.ts', 'x x', edits)).toThrow('2 times');
  });

  test('bugs are selected by set or by ID, and an unknown name is refused', () => {
    expect(['tuning', 'unseen'].map((set) => readPlantedBugs([set]).length)).toEqual([20, 30]);
    expect(readPlantedBugs(['failed-log']).map(({ id }) => id)).toEqual(['failed-log']);
    expect(() => readPlantedBugs(['tuning', 'nope'])).toThrow('"nope"');
  });
});

/** Each seed takes one CPU second. */
function makeRunner({ fails = [], differs = [] }: { fails?: number[]; differs?: number[] } = {}): SeedRunner {
  return async (seed) => ({
    failure: fails.includes(seed) ? { invariant: 'I-LOSS', detail: 'lost' } : null,
    hash: differs.includes(seed) ? 'other' : 'same',
    cpuSeconds: seed,
  });
}

const seconds = (cpuLimitSeconds: number) => ({ runsMax: Infinity, cpuLimitSeconds });

describe('the hunt for a planted bug', () => {
  test('stops at the first seed that fails only with the bug', async () => {
    const trial = await huntPlantedBug(makeRunner({ fails: [2, 4, 5] }), makeRunner({ fails: [2] }), seconds(9));
    expect(describeTrial(trial)).toBe('found   seed 4, I-LOSS lost, 4.0 CPU s; seeds that fail without the bug too: 2');
  });

  test('stops at the CPU limit, and says how many runs the bug changed', async () => {
    const unnoticed = await huntPlantedBug(makeRunner({ fails: [6], differs: [2, 5] }), makeRunner(), seconds(5));
    expect(describeTrial(unnoticed)).toBe('missed  changed 2 of 5 runs unnoticed (first: seed 2), 5.0 CPU s');
    expect(describeTrial(await huntPlantedBug(makeRunner(), makeRunner(), seconds(3)))).toBe(
      'missed  changed none of 3 runs, 3.0 CPU s',
    );
  });

  test('stops after its last seed, however long the runs take', async () => {
    const hunt = (runsMax: number) =>
      huntPlantedBug(makeRunner({ fails: [100] }), makeRunner(), { runsMax, cpuLimitSeconds: Infinity });
    expect([await hunt(99), await hunt(100)]).toMatchObject([{ outcome: 'unchanged', runs: 99 }, { outcome: 'found' }]);
  });

  test('runs each unedited seed once, even across commands', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'zablab-baseline-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const ran: number[] = [];
    const runSeed: SeedRunner = (seed) => {
      ran.push(seed);
      return makeRunner()(seed);
    };

    const file = join(folder, 'seeds.jsonl');
    const first = await Promise.all([1, 2, 1].map(cacheSeeds(runSeed, file)));
    expect(await Promise.all([1, 2, 1].map(cacheSeeds(runSeed, file)))).toEqual(first);
    expect(ran).toEqual([1, 2]);
  });
});
