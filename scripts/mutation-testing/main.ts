/** Mutation testing: measures how many one-line changes to src/zookeeper the default `zablab hunt` detects. */

import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { Command } from 'commander';
import { normalizePath, type Plugin } from 'vite';
import { FIXED_CLIENT } from '../../src/zookeeper/client/decisions.ts';
import { FIXED_SERVER } from '../../src/zookeeper/server/decisions.ts';
import { FIXED_ZAB } from '../../src/zookeeper/zab/decisions.ts';
import { parsePositiveInteger } from './arguments.ts';
import { buildAlteredWorker } from './build.ts';
import { instrument, findMutants, type Mutant } from './mutants.ts';
import { openWorkerRunner } from './runner.ts';
import { selectMutants, sampleMutants } from './selection.ts';
import { testMutant, runBaseline, type MutantOutcome, type MutantRunner } from './trial.ts';

const SOURCE_DIRECTORY = resolve('src/zookeeper');
const SWITCH_MODULE = resolve('scripts/mutation-testing/switch.ts');
/** A run takes well under a second, even on a busy machine. */
const HANG_MS = 60_000;

interface Options {
  readonly sample: number;
  readonly seed: string;
  readonly seeds: number;
  readonly firstSeed: number;
  readonly runs: number;
}

function allMutants(): Mutant[] {
  const files = readdirSync(SOURCE_DIRECTORY, { recursive: true, encoding: 'utf8' }).filter((file) =>
    file.endsWith('.ts'),
  );
  const decisions = new Map([FIXED_ZAB, FIXED_SERVER, FIXED_CLIENT].flatMap((table) => Object.entries(table)));
  return files
    .sort()
    .flatMap((file) => findMutants(normalizePath(file), readFileSync(join(SOURCE_DIRECTORY, file), 'utf8'), decisions));
}

/** Bundles the worker with all the mutants in it. */
async function buildWorker(mutants: readonly Mutant[], outDir: string): Promise<void> {
  const switches: Plugin = {
    name: 'zablab-mutants',
    enforce: 'pre',
    transform: (source, path) => {
      const instrumented = instrument(normalizePath(relative(SOURCE_DIRECTORY, path)), source, mutants);
      return instrumented === source
        ? null
        : `import { isMutantOn } from ${JSON.stringify(SWITCH_MODULE)};${instrumented}`;
    },
  };
  await buildAlteredWorker('scripts/mutation-testing/worker.ts', switches, outDir);
}

function describeOutcome({ id, original, replacement, needsBug }: Mutant, result: MutantOutcome): string {
  if (result.fate === 'killed') return `killed     ${id}  ${result.failure} (seed ${result.seed})`;
  const runs = result.fate === 'survived' ? `  changed ${result.changed} of ${result.runs} runs` : '';
  const change = `${original} → ${replacement ?? 'deleted'}`.replaceAll(/\s+/g, ' ');
  return `${result.fate.padEnd(9)}  ${id}${runs}${needsBug ? '  only runs with a bug enabled' : ''}\n           ${change}`;
}

async function testMutants(
  runner: MutantRunner,
  mutants: readonly Mutant[],
  { seeds, firstSeed, runs }: Options,
): Promise<void> {
  const originals = await runBaseline(runner, seeds, firstSeed);
  for (const [seed, { failure }] of originals) {
    if (failure !== null) console.log(`Skipping seed ${seed}, which fails without a mutant: ${failure}`);
  }

  const counts = { killed: 0, survived: 0, 'never ran': 0 };
  for (const [number, mutant] of mutants.entries()) {
    const result = await testMutant(runner, originals, number, runs);
    counts[result.fate] += 1;
    console.log(describeOutcome(mutant, result));
  }

  const { user, system } = process.cpuUsage();
  const totals = Object.entries(counts).map(([fate, count]) => `${count} ${fate}`);
  console.log(`\n${totals.join(', ')} (${Math.round((user + system) / 1e6)} CPU seconds)`);
}

async function main(places: readonly string[], options: Options): Promise<void> {
  const candidates = selectMutants(allMutants(), places);
  const mutants = sampleMutants(candidates, options.sample, options.seed);
  console.log(`Testing ${mutants.length} of ${candidates.length} mutants`);
  const folder = mkdtempSync(join(tmpdir(), 'zablab-mutants-'));
  const runner = openWorkerRunner(join(folder, 'worker.mjs'), HANG_MS);
  try {
    await buildWorker(mutants, folder);
    await testMutants(runner, mutants, options);
  } finally {
    await runner.reset();
    rmSync(folder, { recursive: true });
  }
}

const command = new Command('npm run mutate --')
  .description('measure how many one-line changes to src/zookeeper the default hunt notices')
  .argument(
    '[places...]',
    'folders, files, or lines below src/zookeeper, such as zab/reconfig.ts:20 (default: all code that hunts run)',
  )
  .option('--sample <n>', 'number of mutants to draw', parsePositiveInteger, 100)
  .option('--seed <text>', 'seed for drawing them', '1')
  .option('--seeds <n>', "number of the hunt's seeds to use", parsePositiveInteger, 1500)
  .option('--first-seed <n>', 'first of those seeds', parsePositiveInteger, 1)
  .option('--runs <n>', 'most runs per mutant, among those that reach its line', parsePositiveInteger, 300)
  .action(main);
await command
  .parseAsync()
  .catch((error: unknown) => command.error(error instanceof Error ? error.message : String(error)));
