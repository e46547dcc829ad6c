/**
 * `npm run spec`: the checks of the specification that take too long for the tests. docs/specification.md has their
 * results.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { Argument, Command, InvalidArgumentError, Option } from 'commander';
import { findStrategy } from '../../src/search/strategies/strategy.ts';
import { searchWithout, WAIVERS } from './failing-runs.ts';
import type { Bounds } from './model.ts';
import { BOUND_MAX } from './packing.ts';
import { search } from './search.ts';
import { cpuSeconds, measureOverhead, verdictOfSeed } from './seeds.ts';

function integerUpTo(max: number): (text: string) => number {
  return (text) => {
    if (!/^[1-9]\d*$/.test(text) || Number(text) > max) {
      throw new InvalidArgumentError(`It must be an integer from 1 to ${max}.`);
    }
    return Number(text);
  };
}

interface Budget {
  readonly cpu?: number;
}

function checkModel(
  servers: number,
  epochs: number,
  transactions: number,
  mode: Bounds['rules'] | 'reduced',
  { cpu }: Budget,
): void {
  const bounds = {
    servers,
    epochs,
    transactions,
    rules: mode === 'reduced' ? 'core' : mode,
    isReduced: mode === 'reduced',
  } as const;

  const { states, depth, isExhausted, failure } = search(bounds, {
    givesUp: (found, level) => {
      console.error(`depth ${level}: ${found} states`);
      return cpuSeconds() > (cpu ?? Infinity);
    },
  });

  for (const step of failure?.steps ?? []) console.log(JSON.stringify(step));
  const verdict = failure === null ? (isExhausted ? 'Safe' : 'Not exhausted') : `Broken (${failure.broken.join(', ')})`;
  console.log(`${verdict}: ${states} states, depth ${depth}, ${Math.round(cpuSeconds())} CPU seconds`);
  if (!isExhausted) process.exitCode = 1;
}

function checkSeeds(first: number, last: number, options: Budget & { readonly strategy: string }): void {
  const strategy = findStrategy(options.strategy);
  if (strategy === null) throw new InvalidArgumentError(`There is no strategy named "${options.strategy}".`);

  if (strategy === 'walks') {
    throw new InvalidArgumentError('To check walks, run: zablab hunt --strategy walks --invariant I-SPEC');
  }

  const counts = new Map<string, number>();
  const report = (seed: number): void =>
    console.log(`Seeds ${first} to ${seed}, ${Math.round(cpuSeconds())} CPU seconds:`, Object.fromEntries(counts));
  for (let seed = first; seed <= last; seed++) {
    const verdict = verdictOfSeed(strategy, seed);
    counts.set(verdict, (counts.get(verdict) ?? 0) + 1);
    if (verdict.startsWith('rejected')) {
      console.log(`Seed ${seed} is ${verdict}`);
      process.exitCode = 1;
    }

    if (seed === last || cpuSeconds() > (options.cpu ?? Infinity)) return report(seed);
    if (seed % 500 === 0) report(seed);
  }
}

const RUNS_FILE = 'web/pages/zab/runs.generated.json';

/** Without IDs, it searches for every condition. */
function writeRuns(ids: readonly string[]): void {
  const unknown = ids.find((id) => !WAIVERS.has(id));
  if (unknown !== undefined) {
    throw new InvalidArgumentError(`There is no condition named "${unknown}". For example: adoptEpoch-2`);
  }

  const stored: unknown = ids.length === 0 ? {} : JSON.parse(readFileSync(RUNS_FILE, 'utf8'));
  const records = [...WAIVERS]
    .filter(([id]) => ids.length === 0 || ids.includes(id))
    .map(([id, waiver]) => {
      const record = searchWithout(waiver);
      console.log(
        `${id.padEnd(18)}${record.steps.length === 0 ? 'no run' : `${record.steps.length} steps`} (${record.searches.at(-1) ?? 'not searched'})`,
      );
      return [id, record] as const;
    });

  writeFileSync(RUNS_FILE, `${JSON.stringify(Object.assign({}, stored, Object.fromEntries(records)), null, 2)}\n`);
  console.log(`Wrote ${RUNS_FILE} in ${Math.round(cpuSeconds())} CPU seconds`);
}

const anyCount = integerUpTo(Number.MAX_SAFE_INTEGER);
const budget = (): Option => new Option('--cpu <seconds>', 'stop after this much CPU time').argParser(anyCount);
const program = new Command('npm run spec --').description('check the specification of Zab');
program
  .command('model')
  .description('visit every state of the rules within the bounds, and check the guarantees')
  .argument('<servers>', 'number of servers', integerUpTo(5))
  .argument('<epochs>', 'number of epochs', integerUpTo(BOUND_MAX))
  .argument('<transactions>', 'most transactions in all epochs together', integerUpTo(BOUND_MAX))
  .addArgument(new Argument('<rules>', 'which rules to check').choices(['all', 'delivery', 'core', 'reduced']))
  .addOption(budget())
  .action(checkModel);
program
  .command('seeds')
  .description('check that the rules allow the runs of a hunt on `fixed`')
  .argument('<first>', 'first seed', anyCount)
  .argument('<last>', 'last seed', anyCount)
  .option('--strategy <name>', "the hunt's strategy", 'varied')
  .addOption(budget())
  .action(checkSeeds);
program
  .command('runs')
  .description('find the failing runs of the page "Zab on one page" again')
  .argument('[conditions...]', 'IDs such as adoptEpoch-2 (default: all)')
  .action(writeRuns);
program
  .command('overhead')
  .description('measure how much the specification slows a hunt down')
  .argument('[seeds]', 'number of seeds', anyCount, 400)
  .action((seeds: number) => console.log(`${(100 * measureOverhead(seeds) - 100).toFixed(1)}% more CPU time`));
await program
  .parseAsync()
  .catch((error: unknown) => program.error(error instanceof Error ? error.message : String(error)));
