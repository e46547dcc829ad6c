// How much work it takes to turn a finding of the default strategy into a short script.

import { expect, test } from 'vitest';
import { runChunk } from '../../../src/search/hunt/chunk.ts';
import { addChunkReport, makeHunt, nextChunkTask } from '../../../src/search/hunt/hunt-state.ts';
import { startRefinement } from '../../../src/search/hunt/refine.ts';
import { sampleWhere } from '../../support/sample.ts';

// Minimizing the first run that shows the harm would take over 3,000 runs for the first, and over 1,300 for the second.
const LONG_RUNS = [
  { bug: 'ZOOKEEPER-4643', seed: 303_001, runsMax: 800, deviations: 7 },
  { bug: 'ZOOKEEPER-2845', seed: 11, runsMax: 250, deviations: 4 },
];

test.for(sampleWhere(LONG_RUNS, ({ runsMax }) => runsMax < 500))(
  'a long run of $bug that resists minimizing is replaced by a short one first',
  ({ bug, seed, runsMax, deviations }) => {
    const settings = {
      preset: 'fixed',
      mutations: [bug],
      without: [],
      strategy: 'varied',
      properties: [],
      ensemble: null,
    } as const;

    const hunt = makeHunt({
      settings,
      first: seed,
      last: seed,
      shard: { index: 1, of: 1 },
      goesOn: false,
      inSeedOrder: true,
    });

    const task = nextChunkTask(hunt)!;
    addChunkReport(hunt, runChunk(task, { now: () => 0, supervise: (run) => run() }), task, 0);

    const { refinement, steps } = startRefinement(hunt.found[0]!, settings);
    for (let runs = 0; runs < runsMax; runs++) steps.next();
    expect(refinement.result()).toMatchObject({
      shrunk: true,
      property: 'I-LOSS',
      brokenRule: hunt.found[0]!.property,
      deviations,
    });
  },
);
