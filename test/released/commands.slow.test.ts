import { expect, test } from 'vitest';
import { skipPacking } from '../lab/skip-packing.ts';
import { findBreaks, readKeptResults } from './breaks.ts';
import { runCommandLine } from './command-lines.ts';

test.for(readKeptResults().filter(({ line }) => !line.includes('--real')))('$line answers as it did when released', async (kept) => {
  if (kept.line.startsWith('lab start')) skipPacking();
  expect(findBreaks(kept, await runCommandLine('.', kept.line))).toEqual([]);
});
