// `npm run test:related -- [BASE]`: runs the quick tier, every changed test file, and the long files that the changes
// since BASE are most likely to break. It's a guess, so CI still runs every file. Like CI, it skips the tests that are
// tagged `full`.

import { availableParallelism } from 'node:os';
import { costOf, readDurations, sumCosts } from '../../test/support/durations.ts';
import { listTestFiles, tierOf } from '../../test/support/tiers.ts';
import { git, gitPaths, listUntracked, runVitest } from './commands.ts';
import { chooseTests, makeImportReader } from './ranking.ts';

/** About three minutes on the reference machine's two cores, because the workers start cold. */
const BUDGET_SECONDS = 150;
const COMMITS_READ = 1500;
const DEFAULT_BASES = ['origin/HEAD', 'origin/main', 'main', 'HEAD'];

/**
 * Every process compiles the simulator, which so few files repay only with one process per core. Passing files get one
 * line each.
 */
const LONG_OPTIONS = [`--maxWorkers=${availableParallelism()}`, '--silent=passed-only', '--slowTestThreshold=600000'];

const USAGE = `Usage: npm run test:related -- [BASE]
Runs the quick tier, and the long test files that your changes since BASE are most likely to break. BASE is a branch or commit (default: main).`;

function main([given, ...others]: readonly string[]): number {
  if (given === '--help' || given === '-h') {
    console.log(USAGE);
    return 0;
  }

  const base = others.length === 0 ? findBase(given === undefined ? DEFAULT_BASES : [given]) : null;
  if (base === null) {
    const problem =
      given === undefined ? "This isn't a Git checkout" : `"${[given, ...others].join(' ')}" isn't a branch or commit`;
    console.error(`${problem}, so there's nothing to compare with. In a clone, try: npm run test:related -- main`);
    return 2;
  }

  const durations = readDurations();
  const long = listTestFiles().filter((path) => tierOf(path) !== 'quick');
  const changed = new Set([...gitPaths('diff', '--name-only', '--no-renames', base.commit), ...listUntracked()]);
  const evidence = {
    changed,
    commits: readCommits(base.commit),
    importsOf: makeImportReader(),
    costOf: (path: string) => costOf(durations, path),
  };

  const chosen = chooseTests(long, evidence, BUDGET_SECONDS);

  console.log(
    `Changed files since ${base.name}: ${changed.size}. Running the quick tier, and then ${chosen.length} of the ${long.length} long files.`,
  );

  if (runVitest(['--mode', 'quick']) !== 0) {
    console.log('The quick tier failed, so none of the long files ran.');
    return 1;
  }

  if (chosen.length > 0) console.log(`\nThe quick tier passed. Now running ${chosen.length} of the long files.`);

  // Without a file, Vitest would run them all.
  const status = chosen.length === 0 ? 0 : runVitest([...LONG_OPTIONS, ...chosen]);

  const percent = Math.round(100 * (1 - sumCosts(durations, chosen) / sumCosts(durations, long)));
  console.log(
    `Left out ${long.length - chosen.length} of the ${long.length} long files (${percent}% of their time). \`npm run test:rest\` runs them all.`,
  );

  return status;
}

/** Returns the first of these that exists, with the commit at which this branch left it. */
function findBase(names: readonly string[]): { readonly name: string; readonly commit: string } | null {
  for (const name of names) {
    const commit = git('merge-base', '--end-of-options', 'HEAD', name);
    if (commit !== null) return { name, commit: commit.trim() };
  }
  return null;
}

function readCommits(base: string): string[][] {
  const log = git('log', `-${COMMITS_READ}`, '--no-merges', '--no-renames', '--format=%x00', '--name-only', base) ?? '';
  return log.split('\0').map((commit) => commit.split('\n').filter((path) => path !== ''));
}

process.exitCode = main(process.argv.slice(2));
