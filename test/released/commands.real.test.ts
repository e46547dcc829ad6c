import { expect, test } from 'vitest';
import { findReference } from '../conformance/reference.ts';
import { suite } from '../support/suites.ts';
import { findBreaks, readKeptResults } from './breaks.ts';
import { runCommandLine } from './command-lines.ts';

suite('real server among simulated ones', findReference(), () => {
  const results = readKeptResults().filter(({ line }) => line.includes('--real'));
  test.for(results)('$line answers as it did in the last release', async (kept) => {
    const now = await runCommandLine('.', kept.line);
    expect(findBreaks(kept, now)).toEqual([]);
  });
});
