// A run mustn't depend on what its thread did before, even if the watchdog interrupted that.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseHuntOptions } from '../../../src/cli/hunt/options.ts';
import { readHuntTarget } from '../../../src/cli/hunt/target.ts';
import { runWithTimeout } from '../../../src/cli/workers/watchdog.ts';
import { loadFueledSandbox } from '../../../src/lab/sandbox/fueled-sandbox.ts';
import { makeSeedRunner } from '../../../src/search/hunt/campaign.ts';
import { memoryTerminal } from '../../support/command-line.ts';
import { repeats, sampleOf } from '../../support/sample.ts';

const OWN_RULE = `mutations: mine
code:
  mine: |
    export const voteBeats = (a, b) => {
      for (let i = 0; i < 20000; i++);
      return (a.peerEpoch - b.peerEpoch || a.zxid - b.zxid || a.leader - b.leader) > 0;
    };
`;

test("a rule's earlier calls don't use up the steps of later ones", async () => {
  const code = (await loadFueledSandbox())(
    'export const echo = (n) => { for (let i = 0; i < 450000; i++); return n; };',
    'mine.ts',
  );
  // It takes 75 of these calls to burn all the fuel that one call gets.
  const numbers = Array.from({ length: repeats(250, 80) }, (_, n) => n);
  expect(numbers.map((n) => code.call('echo', [n]))).toEqual(numbers);
});

test('an interrupted call leaves nothing behind in the sandbox', async () => {
  const source =
    'let depth = 0; export const nest = () => { depth++; for (let i = 0; i < 20000; i++); return depth--; };';
  const code = (await loadFueledSandbox())(source, 'mine.ts');
  let calls = 0;
  const answers = Array.from({ length: 100 }, () => {
    runWithTimeout(2, () => {
      for (;;) code.call('nest', [++calls]);
    });
    return code.call('nest', [++calls]);
  });

  expect(new Set(answers)).toEqual(new Set([1]));
});

test.for([
  ["the user's own rule", '-'],
  ['an application', 'apps/master-failover'],
])('with %s, seeds give the same runs in any order, and after interruptions', async ([, named]) => {
  const { base } = await readHuntTarget(named, {}, null, memoryTerminal({ out: '', err: '' }, { stdin: OWN_RULE }));
  const runSeed = makeSeedRunner(parseHuntOptions({}, base).settings);
  const summarize = (seed: number) => {
    const { result, find } = runSeed(seed);
    return { events: result.events, coverage: [...result.coverage], find };
  };

  const seeds = sampleOf([1, 2, 3, 4], 2);
  const inOrder = new Map(seeds.map((seed) => [seed, summarize(seed)]));

  let otherSeed = 100;
  for (const seed of (
    await fc.sample(fc.shuffledSubarray(seeds, { minLength: seeds.length }), { numRuns: 2 })
  ).flat()) {
    runWithTimeout(20 * seed, () => {
      for (;;) runSeed(++otherSeed);
    });
    expect(summarize(seed)).toEqual(inOrder.get(seed));
  }
});
