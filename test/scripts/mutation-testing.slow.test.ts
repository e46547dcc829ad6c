// Tests the logic of the mutation testing tool on small programs. The tool itself is too slow for CI.

import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { instrument, findMutants } from '../../scripts/mutation-testing/mutants.ts';
import { openWorkerRunner } from '../../scripts/mutation-testing/runner.ts';
import { selectMutants, sampleMutants } from '../../scripts/mutation-testing/selection.ts';
import { mutantSwitch, isMutantOn } from '../../scripts/mutation-testing/switch.ts';
import { testMutant, runBaseline, type MutantRunner, type MutantTask } from '../../scripts/mutation-testing/trial.ts';

const SOURCE = `const START = 1 + 1;
function count(limit) {
  let n = START;
  assert(limit > 0);
  while (n < limit) n++;
  if (n > 4 && true) n = n + 10;
  else n = -n;
  return n;
}`;
const MUTANTS = findMutants('zab/count.ts', SOURCE);
const count = runInNewContext(`${instrument('zab/count.ts', SOURCE, MUTANTS)}; count`, {
  isMutantOn,
  assert: () => {},
}) as (limit: number) => number;

function countWith(active: number | null, limit: number): number | string {
  Object.assign(mutantSwitch, { active, hits: 0, reached: new Set() });
  try {
    return count(limit);
  } catch (error) {
    return (error as Error).message;
  }
}

test('one build holds every mutant, and each changes only its own place', () => {
  expect(countWith(null, 5)).toBe(15);
  expect(Object.fromEntries(MUTANTS.map(({ id }, number) => [id, countWith(number, 5)]))).toEqual({
    'zab/count.ts:5:10:swap': 16,
    'zab/count.ts:5:21:delete': 'endless loop',
    'zab/count.ts:6:7:negate': -5,
    'zab/count.ts:6:7:swap': 15,
    'zab/count.ts:6:7:swap2': 15,
    'zab/count.ts:6:16:flip': -5,
    'zab/count.ts:6:22:delete': 5,
    'zab/count.ts:6:26:swap': -5,
    'zab/count.ts:7:8:delete': 15,
  });
});

test('a run of the original code records which mutants it reached', () => {
  countWith(null, 5);
  expect(MUTANTS.filter((_, number) => !mutantSwitch.reached.has(number)).map(({ id }) => id)).toEqual([
    'zab/count.ts:7:8:delete',
  ]);
});

test('places select mutants, and a seed decides the sample', () => {
  expect(selectMutants(MUTANTS, ['zab/count.ts:5'])).toHaveLength(2);
  expect(selectMutants([...MUTANTS, ...findMutants('wire/count.ts', SOURCE)], [])).toEqual(MUTANTS);
  expect(() => selectMutants(MUTANTS, ['zab/count.ts:1'])).toThrow('No mutants in "zab/count.ts:1"');
  expect(sampleMutants(MUTANTS, 4, 'a')).toEqual(sampleMutants(MUTANTS.toReversed(), 4, 'a'));
  expect(sampleMutants(MUTANTS, 4, 'a')).not.toEqual(sampleMutants(MUTANTS, 4, 'b'));
});

test('code that only runs with a bug enabled is left out of samples, unless it is named', () => {
  const source = `export function step(ctx, n) {
  const isEarly = ctx.decide.zab.order === 'early';
  if (isEarly && n > 1) early();
  if (ctx.decide.zab.checks && n > 2) both();
  if (ctx.other.checks) both();
  else both();
  if (ctx.decide.zab.checks) return;
  both();
}
function early() {
  both();
}
function both() {
  work();
}`;

  const mutants = findMutants('zab/step.ts', source, new Map(Object.entries({ order: 'late', checks: true })));
  const bugOnly = mutants.filter(({ needsBug }) => needsBug).map(({ id }) => id.replace('zab/step.ts:', ''));
  expect(bugOnly).toEqual(['3:18:swap', '3:25:delete', '8:3:delete', '11:3:delete']);
  expect(selectMutants(mutants, [])).toHaveLength(mutants.length - bugOnly.length);
  expect(selectMutants(mutants, ['zab/step.ts:8'])).toHaveLength(1);
});

test('a mutant runs only on passing seeds that reach it, and only until the first kill', async () => {
  const tried: MutantTask[] = [];
  const runner: MutantRunner = {
    reset: () => Promise.resolve(),
    run: ({ seed, mutant }) => {
      if (mutant !== null) tried.push({ seed, mutant });
      const failure = seed === 2 || (mutant === 0 && seed > 4) ? 'I-LOSS lost' : null;
      return Promise.resolve({
        failure,
        course: mutant === 1 && seed === 4 ? 'other' : 'usual',
        reached: seed % 2 === 0 ? [0, 1] : [],
      });
    },
  };

  expect([...(await runBaseline(runner, 2, 7)).keys()]).toEqual([7, 8]);
  const originals = await runBaseline(runner, 10);
  expect(await testMutant(runner, originals, 0, 9)).toEqual({ fate: 'killed', seed: 6, failure: 'I-LOSS lost' });
  expect(tried.map(({ seed }) => seed)).toEqual([4, 6]);
  expect(await testMutant(runner, originals, 1, 3)).toEqual({ fate: 'survived', runs: 3, changed: 1 });
  expect(await testMutant(runner, originals, 2, 9)).toEqual({ fate: 'never ran' });
});

const WORKER = `import { parentPort } from 'node:worker_threads';
parentPort.on('message', ({ mutant }) => {
  while (mutant === 0);
  if (mutant === 1) throw new Error('out of luck');
  parentPort.postMessage({ failure: null });
});`;
const WORKER_URL = new URL(`data:text/javascript,${encodeURIComponent(WORKER)}`);

test('a worker that hangs is stopped, and counts as a kill', async () => {
  expect(await openWorkerRunner(WORKER_URL, 200).run({ seed: 1, mutant: 0 })).toMatchObject({ failure: 'hang' });
});

test('a worker that dies is replaced', async () => {
  const runner = openWorkerRunner(WORKER_URL, 60_000);
  expect(await runner.run({ seed: 1, mutant: 1 })).toMatchObject({ failure: 'crash: Error: out of luck' });
  expect(await runner.run({ seed: 1, mutant: 2 })).toEqual({ failure: null });
  await runner.reset();
});
