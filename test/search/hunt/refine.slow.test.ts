// How much work it takes to turn a finding of the default strategy into a short script.

import { expect, test } from 'vitest';
import { runChunk } from '../../../src/search/hunt/chunk.ts';
import { addChunkReport, makeHunt, nextChunkTask } from '../../../src/search/hunt/hunt-state.ts';
import { startRefinement } from '../../../src/search/hunt/refine.ts';

test('a long run that resists minimizing is replaced by a short one first', () => {
  const settings = {
    preset: 'fixed',
    mutations: ['ZOOKEEPER-4643'],
    without: [],
    strategy: 'varied',
    properties: [],
    ensemble: null,
  } as const;
  const hunt = makeHunt({ settings, first: 303_001, last: 303_001, shard: { index: 1, of: 1 }, goesOn: false, inSeedOrder: true });
  const task = nextChunkTask(hunt)!;
  addChunkReport(hunt, runChunk(task, { now: () => 0, supervise: (run) => run() }), task, 0);

  // Minimizing the first run that shows the harm ends at 17 lines, and getting to 7 that way takes over 3,000 runs.
  const { refinement, steps } = startRefinement(hunt.found[0]!, settings);
  for (let runs = 0; runs < 800; runs++) steps.next();
  expect(refinement.result()).toMatchObject({ shrunk: true, property: 'I-LOSS', brokenRule: 'I-SPEC', deviations: 7 });
});
