import { expect, test } from 'vitest';
import { listOverruns } from './budget.ts';
import { DEFAULT_SECONDS, readDurations } from './durations.ts';
import { listTestFiles } from './tiers.ts';

test('the recorded costs of the tests fit their budget', () => {
  const overruns = listOverruns(readDurations(), listTestFiles());
  expect(overruns, overruns.join('\n')).toEqual([]);
});

test('each budget counts its own files, and a new file counts at a default cost', () => {
  const durations = {
    'test/a.test.ts': { cpu: 2 },
    'test/b.slow.test.ts': { cpu: 8, full: 900 },
    'test/deleted.test.ts': { cpu: 50 },
  };

  const files = ['test/a.test.ts', 'test/b.slow.test.ts'];

  expect(listOverruns(durations, files, { ci: 10, quick: 2 })).toEqual([]);
  expect(listOverruns(durations, [...files, 'test/new.slow.test.ts'], { ci: 10, quick: 2 })).toEqual([
    expect.stringMatching(`^The tests cost ${10 + DEFAULT_SECONDS.long} CPU s.*default cost: test/new.slow.test.ts`),
  ]);

  expect(listOverruns(durations, [...files, 'test/new.test.ts'], { ci: 99, quick: 2 })).toEqual([
    expect.stringMatching(/^The quick tests cost 3 CPU s/),
  ]);
});
