// `npm run test:all`: runs every test with all of its cases, in parts, and skips the files that have passed on this commit.
// `--part 2` runs one part. Any other arguments go to Vitest, which then runs once and remembers nothing.

import { readDurations } from '../../test/support/durations.ts';
import { listTestFiles } from '../../test/support/tiers.ts';
import { runVitest } from './commands.ts';
import { chooseParts, type Part } from './parts.ts';
import { findProgressFile, PROGRESS_FOLDER, readPassed } from './progress.ts';

const FULL_RUN = { ZABLAB_ALL_SEEDS: '1' };

function main(args: readonly string[]): number {
  const choice = /^--part(?:[= ](.*))?$/.exec(args.join(' '));
  if (choice === null && args.length > 0) return runVitest(args, FULL_RUN);

  const files = listTestFiles();
  let parts: Part[];
  try {
    parts = chooseParts(readDurations(), files, choice === null ? undefined : (choice[1] ?? ''));
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    return 2;
  }

  const progress = findProgressFile();
  const failed = parts.filter((part) => !runPart(part, progress));

  if (failed.length > 0) console.log(`\nFailed parts: ${failed.map(({ name }) => name).join(', ')}`);
  console.log(describeProgress(files, progress));
  return failed.length === 0 ? 0 : 1;
}

/** Returns whether the part has passed. */
function runPart({ name, files }: Part, progress: string | null): boolean {
  const passed = readPassed(progress);
  const left = files.filter((path) => !passed.has(path));
  console.log(`\nPart ${name}: ${left.length} of its ${files.length} files are left to run.`);

  return left.length === 0 || runVitest(left, { ...FULL_RUN, ...(progress !== null && { ZABLAB_PROGRESS_FILE: progress }) }) === 0;
}

function describeProgress(files: readonly string[], progress: string | null): string {
  if (progress === null) return "This isn't a Git checkout, so the next run will start over.";

  const passed = readPassed(progress);
  const count = files.filter((path) => passed.has(path)).length;
  if (count === files.length) return `All ${count} files have passed on this commit. To run them again, delete ${PROGRESS_FOLDER}.`;
  return `${count} of ${files.length} files have passed on this commit. \`npm run test:all\` runs the rest.`;
}

process.exitCode = main(process.argv.slice(2));
