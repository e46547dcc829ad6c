/** `npm run hunt:planted`: measures how many bugs outside the catalog a hunt finds. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Command, InvalidArgumentError } from 'commander';
import { parseDuration } from '../../src/base/duration.ts';
import { VERSION } from '../../src/base/version.ts';
import { currentMachine } from '../../src/cli/bench/machine.ts';
import { parsePositiveInteger } from '../mutation-testing/arguments.ts';
import { cacheSeeds } from './baseline.ts';
import { openBuild, openCheckout, type Build, type Checkout } from './builds.ts';
import { readPlantedBugs, type PlantedBug } from './planted-bug.ts';
import { describeTrial, huntPlantedBug, type TrialLimits, type TrialResult } from './trial.ts';

const CACHE_DIRECTORY = 'node_modules/.cache/planted-bugs';
const DEFAULT_CPU_SECONDS = 60;

interface Options {
  readonly strategy?: string;
  readonly runs?: number;
  readonly cpuLimit?: number;
  readonly jobs: number;
  readonly checkout?: string;
  readonly results: string;
  readonly scenarios?: true;
}

interface Measurement {
  readonly bugs: readonly PlantedBug[];
  readonly checkout: Checkout;
  readonly unedited: Build;
  readonly options: Options;
}

function parseSeconds(text: string): number {
  const us = parseDuration(/^[\d.]+$/.test(text) ? `${text}s` : text);
  if (us === null || us <= 0) throw new InvalidArgumentError('It must be a duration such as 60s.');
  return us / 1e6;
}

function chooseLimits({ runs, cpuLimit }: Options): TrialLimits {
  return {
    runsMax: runs ?? Infinity,
    cpuLimitSeconds: cpuLimit ?? (runs === undefined ? DEFAULT_CPU_SECONDS : Infinity),
  };
}

function describeLimits({ runsMax, cpuLimitSeconds }: TrialLimits): string {
  const runs = runsMax < Infinity ? [`${runsMax} seeds`] : [];
  const time = cpuLimitSeconds < Infinity ? [`${cpuLimitSeconds} CPU seconds`] : [];
  return [...runs, ...time].join(' or ');
}

/** Builds each bug, and prints the line that `work` returns. An error ends only that bug's turn, and sets the exit code. */
async function forEachBug(
  { bugs, checkout, options }: Measurement,
  work: (bug: PlantedBug, edited: Build) => Promise<string>,
): Promise<void> {
  const width = Math.max(...bugs.map(({ id }) => id.length));
  const tryBug = async (bug: PlantedBug): Promise<string> => {
    let edited: Build | undefined;
    try {
      edited = await openBuild(checkout, bug.edits, options.strategy);
      return await work(bug, edited);
    } catch (error) {
      process.exitCode = 1;
      return `error   ${messageOf(error)}`;
    } finally {
      edited?.close();
    }
  };

  const queue = bugs.values();
  const runJob = async (): Promise<void> => {
    for (const bug of queue) console.log(`${bug.id.padEnd(width)}  ${await tryBug(bug)}`);
  };
  await Promise.all(Array.from({ length: options.jobs }, runJob));
}

async function huntBugs(measurement: Measurement): Promise<void> {
  const { bugs, unedited, options } = measurement;
  const strategy = await unedited.call('strategy');
  const baseline = cacheSeeds(
    (seed) => unedited.call('runSeed', seed),
    join(CACHE_DIRECTORY, `${unedited.id}-${strategy}.jsonl`),
  );

  const limits = chooseLimits(options);
  const trials = new Map<string, TrialResult>();
  const save = (): void => {
    const results = bugs.map(({ id, set, title, area, origin }) => ({
      id,
      set,
      title,
      area,
      origin,
      outcome: 'unfinished',
      ...trials.get(id),
    }));
    const version = options.checkout === undefined ? VERSION : null;
    // JSON has null for a limit that's Infinity.
    const json = { version, machine: currentMachine(), strategy, ...limits, bugs: results };
    writeFileSync(options.results, `${JSON.stringify(json, null, 2)}\n`);
  };

  mkdirSync(dirname(options.results), { recursive: true });
  save();
  console.log(`Hunting with the strategy ${strategy}, for up to ${describeLimits(limits)} per bug`);
  await forEachBug(measurement, async ({ id }, edited) => {
    const trial = await huntPlantedBug((seed) => edited.call('runSeed', seed), baseline, limits);
    trials.set(id, trial);
    save();
    return describeTrial(trial);
  });

  const count = (outcome: TrialResult['outcome']): number =>
    [...trials.values()].filter((trial) => trial.outcome === outcome).length;
  const misses = `${count('unnoticed')} changed runs unnoticed, and ${count('unchanged')} never changed a run`;
  console.log(
    `\nFound ${count('found')} of ${bugs.length}. Of the rest, ${misses}. The results are in ${options.results}.`,
  );
}

async function checkScenarios(measurement: Measurement): Promise<void> {
  await forEachBug(measurement, async ({ scenario }, edited) => {
    const without = await measurement.unedited.call('runScenario', scenario);
    if (without.length > 0) throw new Error(`the scenario fails without the bug: ${without.join('; ')}`);
    if ((await edited.call('runScenario', scenario)).length === 0) throw new Error('the scenario passes with the bug');
    return 'fails with the bug, and passes without it';
  });
}

async function main(names: readonly string[], options: Options): Promise<void> {
  const bugs = readPlantedBugs(names);
  const checkout = openCheckout(options.checkout);
  const unedited = await openBuild(checkout, [], options.strategy);
  try {
    await (options.scenarios === true ? checkScenarios : huntBugs)({ bugs, checkout, unedited, options });
  } finally {
    unedited.close();
  }
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

const command = new Command('npm run hunt:planted --')
  .description('hunt for the bugs in test/planted, each in an edited build, and stop at its first violation')
  .argument('[bugs...]', 'the sets tuning and unseen, or the IDs of single bugs', ['tuning'])
  .option('--strategy <name>', "how to generate runs (default: the checkout's default)")
  .option(
    '--runs <n>',
    'number of seeds for each hunt, so that every machine finds the same bugs',
    parsePositiveInteger,
  )
  .option(
    '--cpu-limit <time>',
    `CPU seconds for each hunt, not counting its build (default: ${DEFAULT_CPU_SECONDS}, or none with --runs)`,
    parseSeconds,
  )
  .option('--jobs <n>', 'number of bugs to hunt at once', parsePositiveInteger, 1)
  .option('--checkout <dir>', 'measure the hunt of another checkout, without writing there')
  .option('--results <file>', 'where to save the results as JSON', 'test-results/planted-bugs.json')
  .option('--scenarios', "instead of hunting, check that each bug's scenario fails with it and passes without it")
  .action(main);
await command.parseAsync().catch((error: unknown) => command.error(messageOf(error)));
