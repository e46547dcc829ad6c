import { expect, test } from 'vitest';
import { skipPacking } from '../lab/skip-packing.ts';
import { zablab } from '../support/command-line.ts';
import { IS_SOAK } from '../support/sample.ts';
import { findBreaks, readKeptResults } from './breaks.ts';
import { runCommandLine, type CommandRunner } from './command-lines.ts';

/** An experiment's runs need the built command's worker threads. */
const NEEDS_PROCESS = /^run \S*experiment/;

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

test.for(readKeptResults().filter(({ line }) => !line.includes('--real')))(
  '$line answers as it did in the last release',
  async (kept) => {
    const { line } = kept;
    if (line.startsWith('lab start')) skipPacking();
    const isSpawned = IS_SOAK || NEEDS_PROCESS.test(line);
    const now = await runCommandLine('.', line, isSpawned ? undefined : runInThisProcess);
    expect(findBreaks(kept, now)).toEqual([]);
  },
);
