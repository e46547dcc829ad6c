// `npm run test:all`: runs every test with all of its cases, in parts, and skips the files that have passed on this
// commit.

import { existsSync } from 'node:fs';
import { readDurations } from '../../test/support/durations.ts';
import { listTestFiles } from '../../test/support/tiers.ts';
import { git, INTERRUPTED, runVitest } from './commands.ts';
import { chooseParts, type Part } from './parts.ts';
import { findProgressFile, PROGRESS_FOLDER, readPassed, writePassed } from './progress.ts';

const FULL_RUN = { ZABLAB_ALL_SEEDS: '1' };

const USAGE = `Usage:
  npm run test:all                 run every part, except the files that have passed since your last change
  npm run test:all -- --part 2     run one part (2/10 divides the run into ten)
  npm run test:all -- NAME [-u]    run the files whose paths contain NAME, with any of Vitest's options`;

function main(args: readonly string[]): number {
  const choice = /^--part(?:[= ](.*))?$/.exec(args.join(' '));
  const files = listTestFiles();
  if (choice === null && args.length > 0) return runNamed(args, files);

  let parts: Part[];
  try {
    parts = chooseParts(readDurations(), files, choice === null ? undefined : (choice[1] ?? ''));
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    return 2;
  }

  // Ctrl-C reaches Vitest too. This process stays, to check what it has recorded.
  process.on('SIGINT', () => undefined);

  const progress = findProgressFile();
  const failed: string[] = [];
  for (const part of parts) {
    const status = runPart(part, progress);
    if (status === 'outdated') return 1;
    if (status === INTERRUPTED) {
      console.log(`\n${describeProgress(files, progress)}`);
      return INTERRUPTED;
    }
    if (status !== 0) failed.push(part.name);
  }

  if (failed.length > 0) console.log(`\nFailed parts: ${failed.join(', ')}`);
  console.log(describeProgress(files, progress));
  return failed.length === 0 ? 0 : 1;
}

/** Runs Vitest once, and remembers nothing. */
function runNamed(args: readonly string[], files: readonly string[]): number {
  const [first = ''] = args;
  if (first === '--help' || first === '-h') {
    console.log(USAGE);
    return 0;
  }

  const name = first.replace(/^\.\/|:\d+$/g, '').toLowerCase();
  if (!first.startsWith('-') && !files.some((path) => path.toLowerCase().includes(name)) && !existsSync(first)) {
    console.error(`No test file's path contains "${first}".\n${USAGE}`);
    return 2;
  }

  return runVitest(args, FULL_RUN);
}

/** Returns Vitest's exit code, unless the project has changed meanwhile. */
function runPart({ name, files }: Part, progress: string | null): number | 'outdated' {
  const passed = readPassed(progress);
  const left = files.filter((path) => !passed.has(path));
  console.log(`\nPart ${name}: ${left.length} of its ${files.length} files are left to run.`);
  if (left.length === 0) return 0;

  const status = runVitest(left, { ...FULL_RUN, ...(progress !== null && { ZABLAB_PROGRESS_FILE: progress }) });
  if (progress === null || findProgressFile() === progress) return status;

  writePassed(progress, passed);
  console.log(
    `The project's files changed during part ${name}, so its results don't count. Run \`npm run test:all\` again.`,
  );

  return 'outdated';
}

function describeProgress(files: readonly string[], progress: string | null): string {
  if (progress === null) return "This isn't a Git checkout, so the next run will start over.";

  const passed = readPassed(progress);
  const count = files.filter((path) => passed.has(path)).length;
  const state = git('status', '--porcelain') === '' ? 'on this commit' : 'with your uncommitted changes';

  if (count === files.length) {
    return `All ${count} files have passed ${state}. To run them again, delete ${PROGRESS_FOLDER}.`;
  }

  return `${count} of ${files.length} files have passed ${state}. \`npm run test:all\` runs the rest, including any that lacked a tool.`;
}

process.exitCode = main(process.argv.slice(2));
