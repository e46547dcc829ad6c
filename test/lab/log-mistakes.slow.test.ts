// Every classic mistake loses the step that is named for it, and correct solutions lose nothing.

import { expect, test } from 'vitest';
import { checkProgram, type RerunFilter } from '../../src/lab/replicated-log/check-program.ts';
import { gradeLogSteps, LOG_LAB } from '../../src/lab/replicated-log/log-lab.ts';
import {
  generateRunPlan,
  PRACTICE_SEEDS,
  FIRST_RESTART_SEED,
  FIRST_SCRIPTED_SEED,
  seedsForStep,
} from '../../src/lab/replicated-log/plan.ts';
import { executePlan } from '../../src/lab/replicated-log/run.ts';
import { FIRST_SEARCH_SEED } from '../../src/lab/replicated-log/search/cases.ts';
import { FIRST_SIZED_SEED, measuringSeeds, sizedSeeds } from '../../src/lab/replicated-log/sized-runs.ts';
import type { RunOutcome } from '../../src/lab/replicated-log/state.ts';
import { everyNth, sampleWhere } from '../support/sample.ts';
import { CONSTANTS, describeConstants, withConstants } from './log/constants.ts';
import { CORRECT } from './log/correct.ts';
import { edited, PAXOS, RAFT, WITHOUT_NO_OP, ZAB, ZAB_PHASES } from './log/edits.ts';
import { inProcess } from './log/in-process.ts';
import { MISTAKES } from './log/mistakes.ts';
import { finish } from './log/search.ts';
import { storyText } from './log/story-text.ts';
import { UNSAVED_CHANGES } from './log/unsaved-changes.ts';

const scriptedSeeds = (step: number): number[] =>
  seedsForStep(step, 0, PRACTICE_SEEDS).filter((seed) => seed >= FIRST_SCRIPTED_SEED && seed < FIRST_SEARCH_SEED);

function firstFailure(source: string, step: number, seeds: readonly number[]): RunOutcome | null {
  const programs = inProcess(source);
  for (const seed of seeds) {
    const outcome = executePlan(generateRunPlan(step, seed), programs);
    if (outcome.violation !== null) return outcome;
  }
  return null;
}

test.for(MISTAKES.map(({ step, name, source }) => [step, name, source] as const))(
  'step %d catches: %s',
  { tags: ['release'] },
  ([step, , source]) => {
    const violation = firstFailure(source, step, scriptedSeeds(step))?.violation;
    expect(violation).toBeDefined();
    // An exception would mean that the variant is broken rather than wrong.
    expect(violation?.rule).not.toBe('I/O protocol');
  },
);

/** The seeds of a step's measuring run, and of the scripts that it sizes for this program. */
function seedsSizedFor(source: string, step: number): number[] {
  return measuringSeeds(step, 0).flatMap((seed) => [
    seed,
    ...sizedSeeds(executePlan(generateRunPlan(step, seed), inProcess(source)), 0, 1),
  ]);
}

const PARTIAL_BATCH = MISTAKES.find(({ name }) => name === 'Raft commits past the last entry of a partial batch')!;

const VARIED_MISTAKES = MISTAKES.flatMap((mistake) =>
  CONSTANTS
    // With larger batches and a no-op, this one is among the correct solutions.
    .filter(({ batch, hasNoOp }) => !(mistake.name.endsWith('one entry at a time') && batch > 1 && hasNoOp))
    .map(
      (constants) =>
        [mistake.name, describeConstants(constants), mistake.step, withConstants(mistake.source, constants)] as const,
    ),
);

test.for(everyNth(VARIED_MISTAKES, 50))('a script catches: %s, with %s', ([, , ownStep, source]) => {
  const fails = (step: number): boolean =>
    (firstFailure(source, step, scriptedSeeds(step)) ?? firstFailure(source, step, seedsSizedFor(source, step))) !==
    null;

  // Other constants can hide a mistake from its own step, but it still has to cost points.
  expect([...new Set([ownStep, 5, 6])].some(fails)).toBe(true);
});

// These batches are nearly as long as the log ever gets, so a size that's slightly off misses the mistake.
test.for([
  { batch: 49, threshold: 50, hasNoOp: false },
  { batch: 98, threshold: 100, hasNoOp: true },
  { batch: 128, threshold: Infinity, hasNoOp: true },
])('a sized script catches a commit past a batch of $batch, with compaction after $threshold', (constants) => {
  const source = withConstants(PARTIAL_BATCH.source, constants);
  expect(firstFailure(source, 6, seedsSizedFor(source, 6).slice(1))?.violation?.rule).toBe('state machine safety');
});

test('a grade includes the sized scripts, and their seed repeats the same script after an edit', () => {
  const grade = (source: string, rerun: RerunFilter) => {
    const programs = inProcess(source);
    const lab = { ...LOG_LAB, steps: [{ step: 6, points: 25 }] };
    return finish(checkProgram({ used: programs, fresh: programs }, lab, 0, 1, rerun));
  };

  const failed = grade(withConstants(PARTIAL_BATCH.source, { batch: 32, threshold: 50, hasNoOp: true }), {
    isBrief: true,
  });
  const { plan } = failed.failed[0]!;
  expect(plan.seed).toBeGreaterThan(FIRST_SIZED_SEED);
  expect(gradeLogSteps(failed)[0]).toMatchObject({ points: 0, rerun: { step: 6, seed: plan.seed } });

  const retried = grade(RAFT, { seed: plan.seed });
  expect([retried.failed, retried.shown[0]?.plan]).toEqual([[null], plan]);
});

test.for([
  ['Raft', 57, RAFT],
  ['Zab', 59, ZAB],
  ['Zab in phases', 59, ZAB_PHASES],
  ['Paxos', 59, PAXOS],
  [
    'Raft that sends entries only with its heartbeats',
    57,
    edited(RAFT, [['    for (const other of this.others) this.bring(other);\n    this.count();', '    this.count();']]),
  ],
] as const)('%s gets %d writes in three scripts if it compacts after 60 entries', ([, writes, original]) => {
  const source = withConstants(original, { batch: 20, threshold: 60, hasNoOp: true });
  const [, ...seeds] = seedsSizedFor(source, 5);
  expect(seeds).toHaveLength(3);

  const { calls, entries } = executePlan(generateRunPlan(5, seeds[0]!), inProcess(source));
  const firstFault = entries.findIndex(({ server }) => server === -1);
  expect(calls.filter(({ op, entry }) => op === 'put' && entry < firstFault)).toHaveLength(writes);
});

const VARIED_CORRECT = CORRECT.flatMap(({ name, source }) => [
  [name, 'its own constants', source] as const,
  ...CONSTANTS
    // Its no-op is what makes it safe, and only if an older entry can't be sent without it.
    .filter(() => !name.includes('counts old entries'))
    .map((constants) => [name, describeConstants(constants), withConstants(source, constants)] as const),
]);

test.for(everyNth(VARIED_CORRECT, 41, 1))('%s passes the sized scripts with %s', ([, , source]) => {
  const failures = [5, 6].map((step) => firstFailure(source, step, seedsSizedFor(source, step)));
  expect(failures.map((each) => each && [each.plan.seed, each.violation])).toEqual([null, null]);
});

test.for(UNSAVED_CHANGES.map((each) => [each.name, each] as const))(
  'a restart reveals: %s',
  ([, { step, position, source }]) => {
    const seed = scriptedSeeds(step).filter((each) => each >= FIRST_RESTART_SEED)[position]!;
    expect(firstFailure(source, step, [seed])?.violation?.rule).toMatch(/ safety$|^linearizability$/);
  },
);

test.for([
  ['Raft counts votes from an earlier term', 3, 3],
  ['Raft sends its vote before persisting it', 3, 2],
  ['Raft takes half of the servers for a majority', 5, 1],
  ['Raft compares logs only by last term', 6, 4],
  ['Raft acks entries before persisting them', 6, 6],
  ['Raft counts acks from an earlier term', 6, 1020],
  ["Raft commits an earlier term's entry by counting replicas, one entry at a time", 6, 1],
  ["Paxos doesn't persist its promises", 6, 33],
] as const)('a random run catches: %s', ([name, step, seed]) => {
  const { source } = MISTAKES.find((each) => each.name === name)!;
  expect(firstFailure(source, step, [seed])?.violation?.rule).toMatch(/ safety$/);
});

/** One random run of each kind in step 6, and one of each other step with several servers. */
const RANDOM: Readonly<Record<number, readonly number[]>> = {
  3: [3],
  4: [2],
  5: [2],
  6: [0, 1, 2, 3, 4, 6, 7, 9, 13],
  7: [1],
};

/** In CI, the solutions share each step's runs between them. */
test.for(CORRECT.map(({ name, source }, i) => [name, source, i] as const))(
  '%s violates nothing',
  { tags: ['release'] },
  ([name, source, i]) => {
    // Step 7's scenes take as long as all the others together.
    const scenesOf = (step: number): number[] =>
      step < 7 || /^\w+$|snapshots/.test(name) ? everyNth(scriptedSeeds(step), 8, i) : [];
    const randomOf = (step: number): number[] =>
      sampleWhere(RANDOM[step] ?? [], (_, at) => at === 0 && step % 5 === i % 5);
    const failures = [2, 3, 4, 5, 6, 7].map((step) =>
      firstFailure(source, step, [...scenesOf(step), ...randomOf(step)]),
    );
    expect(
      failures.flatMap((each) => (each === null ? [] : [[each.plan.step, each.plan.seed, each.violation]])),
    ).toEqual([]);
  },
);

test('a new leader without a no-op entry gets an extra write, so that it can commit the last one', () => {
  const write = { op: 'append', key: 'x', value: 'a1 ', after: 0, isLate: false } as const;
  // The write completes within milliseconds, and the leader crashes before a heartbeat reports it as committed.
  const plan = { ...generateRunPlan(6, 1), clients: [[write]], faults: [] };
  const replied = executePlan(plan, inProcess(edited(RAFT, WITHOUT_NO_OP))).calls[0]!.to;
  const crash = {
    do: 'crash',
    led: null,
    at: Math.ceil(replied / 1000),
    who: 'leader',
    lasts: 500,
    moment: 'now',
  } as const;

  const { violation, calls } = executePlan({ ...plan, faults: [crash] }, inProcess(edited(RAFT, WITHOUT_NO_OP)));
  expect([violation, calls.map(({ op }) => op)]).toEqual([null, ['append', 'put']]);
});

test.for([
  [
    'Raft truncates uncommitted entries after a late heartbeat',
    /> \d+\. +s\d deletes entry 3, which s\d has applied\.\n.*a duplicate.*entries: \[\]/,
  ],
  [
    'Raft clears votedFor on every AppendEntries',
    /saves `vote: \[(\d+), s\d\] → \[\1, null\]`[^]*> \d+\. +s\d saves `vote: \[\1, null\]/,
  ],
  ['Raft acks entries before persisting them', /It sends `got.*\n.*A crash prevents .* it stores `append/],
  ['Raft counts votes from an earlier term', /> \d+\. +s\d becomes the leader of epoch 3.*\n.*a late message.*term: 2/],
  ['Raft overwrites a conflicting entry but keeps those after it', /Its disk still has entry 5/],
  ['Raft applies only the newest committed entry', /It applies entry \d+ right after entry/],
  [
    'Raft leaves the duplicate table out of the snapshots on its disk',
    /it finds .*done: \{\}[^]*a retry of c3's request 1: `append y c1`/,
  ],
] as const)('the story shows the faulty action: %s', ([name, cause]) => {
  const { source, step } = MISTAKES.find((each) => each.name === name)!;
  expect(storyText(firstFailure(source, step, scriptedSeeds(step))!)).toMatch(cause);
});
