import { expect, test } from 'vitest';
import { findReference } from '../conformance/reference.ts';
import { suite } from '../support/suites.ts';
import { findBreaks, readKeptResults } from './breaks.ts';
import { runCommandLine } from './command-lines.ts';

suite('real server among simulated ones', findReference(), () => {
  const results = readKeptResults().filter(({ line }) => line.includes('--real'));
  test.for(results)('$line answers as it did when released', { timeout: 600_000 }, async (kept) => {
    expect(findBreaks(kept, await runCommandLine('.', kept.line))).toEqual([]);
  });
});
