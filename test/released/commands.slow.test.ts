import { expect, test } from 'vitest';
import { skipPacking } from '../lab/skip-packing.ts';
import { zablab } from '../support/command-line.ts';
import { IS_SOAK } from '../support/sample.ts';
import { findBreaks, readKeptResults } from './breaks.ts';
import { runCommandLine, type CommandResult, type CommandRunner } from './command-lines.ts';

/** An experiment's runs need the built command's worker threads. */
const NEEDS_PROCESS = /^run \S*experiment/;

/** These take seconds each, and test/cli or test/lab runs the same commands in CI. */
const COSTLY = /large-snapshot|stale-sync|command-inputs\/class|^bench/;

const runInThisProcess: CommandRunner = async (argv, cwd) => {
  const before = process.cwd();
  process.chdir(cwd);
  try {
    const { code, out } = await zablab(argv);
    return { status: code, stdout: out };
  } finally {
    process.chdir(before);
  }
};

async function expectSameAnswer(kept: CommandResult): Promise<void> {
  const { line } = kept;
  if (line.startsWith('lab start')) skipPacking();
  const isSpawned = IS_SOAK || NEEDS_PROCESS.test(line);
  const now = await runCommandLine('.', line, isSpawned ? undefined : runInThisProcess);
  expect(findBreaks(kept, now)).toEqual([]);
}

const SIMULATED = readKeptResults().filter(({ line }) => !line.includes('--real'));
const CHEAP_RESULTS = SIMULATED.filter(({ line }) => !COSTLY.test(line));
const COSTLY_RESULTS = SIMULATED.filter(({ line }) => COSTLY.test(line));

test.for(CHEAP_RESULTS)('$line answers as it did in the last release', expectSameAnswer);
test.for(COSTLY_RESULTS)(
  'the long $line answers as it did in the last release',
  { tags: ['release'] },
  expectSameAnswer,
);
