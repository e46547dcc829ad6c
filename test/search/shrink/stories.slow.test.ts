// A finding stays a short story: without needless load or settings, about an ordinary write, and named after the user's
// change.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import { addCustomMutation } from '../../../src/mutations/custom-mutations.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { makeSeedRunner, runSeedRange, type HuntSettings } from '../../../src/search/hunt/campaign.ts';
import { runChunk } from '../../../src/search/hunt/chunk.ts';
import { addChunkReport, makeHunt, nextChunkTask } from '../../../src/search/hunt/hunt-state.ts';
import { startRefinement } from '../../../src/search/hunt/refine.ts';
import { startCounterexampleShrinker } from '../../../src/search/hunt/shrink-counterexample.ts';
import { currentShrinkResult, prepareShrinkJob } from '../../../src/search/shrink/shrink.ts';
import { findStrategy, makeHuntPlan } from '../../../src/search/strategies/strategy.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';

const half = (sids: readonly number[], voters: readonly number[]) =>
  2 * voters.filter((sid) => sids.includes(sid)).length >= voters.length;
const { id: HALF } = addCustomMutation(
  { id: 'half', edits: [{ layer: 'zab', set: 'containsQuorum', to: half }] },
  '',
  BUG_FREE_DECISIONS,
);

const SEEDS = Array.from({ length: 400 }, (_, i) => i + 1);

function minimizeFirst(settings: HuntSettings, seeds: readonly number[], isWanted = (_repro: string) => true) {
  const runSeed = makeSeedRunner(settings);
  for (const seed of seeds) {
    const { find } = runSeed(seed);
    if (find === null || !isWanted(find.repro ?? '')) continue;

    const shrinker = startCounterexampleShrinker(find, settings);
    if (shrinker === null) throw new Error('the find violates nothing');

    while (shrinker.passes.next().done !== true);
    return { before: find, after: currentShrinkResult(shrinker.smallest.open), open: shrinker.smallest.open };
  }
  throw new Error('nothing found');
}

const settingsFor = (bug: string, more: Partial<HuntSettings>): HuntSettings => ({
  preset: 'fixed',
  mutations: [bug],
  without: [],
  strategy: 'varied',
  properties: [],
  ensemble: null,
  ...more,
});

test("minimizing removes the load and the settings that didn't matter", () => {
  const isCrowded = (seed: number): boolean => {
    const { load, head } = makeHuntPlan('varied', String(seed));
    return load !== undefined && Object.keys(head.ensemble).length > 20;
  };
  const { after } = minimizeFirst(settingsFor('commit-with-minority', {}), SEEDS.filter(isCrowded));
  expect(after.deviations).toBeLessThanOrEqual(3);
  expect(Object.keys(after.scenario.document.ensemble ?? {})).toEqual([]);
});

test(
  '"Minimized from" counts the run that was minimized, if that replaced the one that was found',
  { tags: ['release'] },
  () => {
    const settings = settingsFor('ephemerals-not-deleted', { properties: ['I-EPH'] });
    const hunt = makeHunt({
      settings,
      first: 33,
      last: 100,
      shard: { index: 1, of: 1 },
      goesOn: false,
      inSeedOrder: true,
    });

    const host = { now: () => 0, supervise: <T>(run: () => T): T => run() };
    for (let task = nextChunkTask(hunt); task !== null; task = nextChunkTask(hunt)) {
      addChunkReport(hunt, runChunk(task, host), task, 0);
    }

    const found = hunt.found[0]!;
    const { refinement, steps } = startRefinement(found, settings, { minimizes: true });
    while (steps.next().done !== true);
    const { reproSeed, deviationsBefore } = refinement.result();
    const [plain] = runSeedRange({ ...settings, strategy: findStrategy(found.strategy)! }, reproSeed, reproSeed);
    expect(deviationsBefore).not.toBe(found.deviations);
    expect(deviationsBefore).toBe(prepareShrinkJob(plain!.find!.repro!, 'plain.yaml')?.from);
  },
);

/** s3 and s4 commit a session and a write, and then s1 and s2 go on without either. */
const SPLIT = `name: split
mutations: ${HALF}
ensemble: { servers: 4 }
clients: [{ name: alice, servers: s4, start: none }]
script: [until: all serving, kill: [s1, s2], start: alice, until: alice is connected, alice: create /a, kill: [s3, s4], start: [s1, s2], wait: 5s]
expect: [violates: I-LOSS]`;

test("minimizing keeps a lost write, although the session alone would do, and names the run after the user's rule", () => {
  const job = prepareShrinkJob(SPLIT, 'split.yaml');
  if (job === null) throw new Error('the scenario violates nothing');

  while (job.passes.next().done !== true);
  const { text } = currentShrinkResult(job);
  expect(text).toContain('create /a');
  expect(parseScenario(text, 'small.yaml').document.name).toBe('I-LOSS violated after a change to containsQuorum');
});

test(
  'a run that loses only a session or a reconfiguration gives way to one that loses a write',
  { tags: ['release'] },
  () => {
    const losesNoWrite = (repro: string): boolean =>
      prepareShrinkJob(repro, 'found.yaml')?.shrinking.checked.losesWrite === false;
    // Seed 61 is the first with such a run.
    const seeds = SEEDS.filter((seed) => seed >= 61);
    const { open } = minimizeFirst(settingsFor(HALF, { properties: ['I-LOSS'] }), seeds, losesNoWrite);
    expect(open.shrinking.checked.losesWrite).toBe(true);
  },
);

const SHORT_TICKS = 'tickTime: 200ms, maxNotificationInterval: 1s';

test.for([
  [
    "compares the bug with its fix, although only a recipe's result differs",
    `mutations: take-when-read
script: [until: all serving, { c1: create /q, async: true }, { c1: offer /q, async: true }, { c1: take /q, async: true }, { c1: take /q, async: true }]`,
    /Outcome: bug I-RECIPE .* fix no invariant/,
  ],
  [
    "doesn't say that a client sent a request while it was down",
    `mutations: ephemerals-not-deleted
script: [until: c1 is connected, { c1: create -e /a, async: true }, until: REQUEST from s1 to s3 in flight, kill: c1, wait: 15s]`,
    /^(?!.*While c1).*c1 is killed.*c1 creates.*c1 sent the request before it was killed/,
  ],
  [
    "doesn't relate a request to its client's crash before or after the step",
    `mutations: ephemerals-not-deleted
script: [until: c1 is connected, kill: c1, start: c1, until: c1 is connected, c1: create -e /a, kill: c1, wait: 15s]`,
    /^(?!.*sent the request).*c1 creates/,
  ],
  [
    'has the reconfiguration that left too few voters',
    `mutations: three-acks
code: { three-acks: 'export const commits = (isQuorum, acks) => acks.length >= 3;' }
check: I-STUCK
ensemble: { ${SHORT_TICKS}, reconfigEnabled: true, skipACL: true }
script: [until: all serving, c1: ls /, { c1: reconfig -remove 3, async: true }, wait: 3s, { c1: create /a, async: true }, wait: 2s]`,
    /commits 1\.2, .*reconfig/,
  ],
  [
    "says why an election's winner never leads",
    `mutations: lowest-id
code: { lowest-id: 'export const voteBeats = (a, b) => a.leader < b.leader && a.leader > 0;' }
check: I-STUCK
ensemble: { ${SHORT_TICKS} }
script: [kill: s1, wait: 4s, calm: all, kill: s2, wait: 9s]`,
    /s1 steps down It gives up because it timed out waiting for a quorum.*elected no leader/,
  ],
] as const)('the story %s', { tags: ['release'] }, async ([, text, expected]) => {
  const file = join(newFolder(), 'story.yaml');
  writeFileSync(file, `clients: [c1]\n${text}\n`);
  expect((await zablab(['explain', file])).out.replaceAll(/\s+/g, ' ')).toMatch(expected);
});
