import { expect, test } from 'vitest';
import { findReference } from '../conformance/reference.ts';
import { suite } from '../support/suites.ts';
import { findBreaks, readKeptAnswers } from './breaks.ts';
import { runCommandLine } from './command-lines.ts';

suite('real server among simulated ones', findReference(), () => {
  const kept = readKeptAnswers().filter(([line]) => line.includes('--real'));
  test.for(kept)('%s answers as it did in every release', async ([line, answers]) => {
    const now = await runCommandLine('.', line);
    expect(answers.flatMap((each) => findBreaks(each, now))).toEqual([]);
  });
});
