// The first round of the search around leader changes, which every secret shares, catches wrong solutions and spares
// correct ones.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkProgram } from '../../src/lab/replicated-log/check-program.ts';
import { gradeLogSteps, LOG_LAB } from '../../src/lab/replicated-log/log-lab.ts';
import { generateRunPlan, PRACTICE_SEEDS, seedsForStep } from '../../src/lab/replicated-log/plan.ts';
import { executePlan } from '../../src/lab/replicated-log/run.ts';
import { faultSeeds, FIRST_SEARCH_SEED, SEARCH_STEP } from '../../src/lab/replicated-log/search/cases.ts';
import { SITUATIONS } from '../../src/lab/replicated-log/search/situations.ts';
import { sampleWhere } from '../support/sample.ts';
import { CORRECT } from './log/correct.ts';
import { HELD_OUT_MISTAKES } from './log/held-out.ts';
import { inProcess } from './log/in-process.ts';
import { finish, firstSearchFailure } from './log/search.ts';
import { ZAB_RULE_MISTAKES } from './log/zab-mistakes.ts';

const MISTAKES = [...ZAB_RULE_MISTAKES, ...HELD_OUT_MISTAKES];

/**
 * A case that catches each mistake, which saves searching for it. After a change to the search, `firstSearchFailure`
 * finds the new ones.
 */
const CASES: Readonly<Record<string, number>> = {
  'Paxos confirms a value before it persists it': 20711,
  'Raft rewrites its log by deleting it first': 1610,
  'Zab counts a follower as synchronized once it has promised': 10811,
  'Zab drops its unapplied transactions when it promises': 20910,
  "Zab keeps the acks of its earlier epoch when it's reelected": 331,
  'Zab recovers acceptedEpoch from currentEpoch': 637,
  'Zab without a separate election compares histories by length alone': 10631,
  'Zab without a separate election persists currentEpoch before the history': 811,
  'f.1.1: reports currentEpoch instead of acceptedEpoch': 551,
  "f.1.2: doesn't persist acceptedEpoch": 635,
  'f.1.2: promises an epoch twice': 637,
  'f.1.2: promises before it persists acceptedEpoch': 731,
  'f.1.2: takes the new epoch as its currentEpoch': 241,
  'f.2.1: accepts NEWLEADER from an earlier epoch': 51039,
  'f.2.1: acks NEWLEADER before it persists currentEpoch': 51211,
  'f.2.1: acks NEWLEADER before it persists the history': 11111,
  "f.2.1: doesn't persist currentEpoch": 111,
  "f.2.1: doesn't persist the history": 311,
  'f.2.1: keeps its own history if that is longer': 1339,
  'f.2.1: persists currentEpoch before the history': 1111,
  'f.2.1: shortens its log after a late duplicate of NEWLEADER': 1041,
  'f.2.2: applies the history before it commits': 71712,
  'f.3.2: accepts proposals after it has promised a later epoch': 30831,
  'f.3.2: appends proposals in the order of arrival': 111,
  'f.3.2: ignores its leader after a restart': 111,
  'l.1.1: derives the epoch from its own currentEpoch': 241,
  "l.1.1: doesn't persist the epoch that it proposes": 1231,
  'l.1.1: keeps leading although a follower has accepted a later epoch': 551,
  'l.1.1: reuses the highest epoch': 241,
  'l.1.2: compares histories by acceptedEpoch': 40141,
  'l.1.2: compares histories by currentEpoch alone': 0,
  'l.1.2: compares histories by zxid alone': 21830,
  "l.1.2: doesn't wait for a quorum of promises": 331,
  'l.1.2: keeps its history although a follower has a later one': 331,
  "l.2.1: doesn't persist its own currentEpoch": 111,
  'l.2.2: commits its history after the first ack': 71712,
  'l.2.2: commits its history without any ack': 10811,
};

/** Its run takes as long as all the others together. */
const SLOW_CASE = 'Raft rewrites its log by deleting it first';

test.for(sampleWhere(Object.entries(CASES), ([name]) => name !== SLOW_CASE))(
  'the search catches: %s',
  ([name, code]) => {
    const programs = inProcess(MISTAKES.find((each) => each.name === name)!.source);
    const [seed, recording] = [FIRST_SEARCH_SEED + code, FIRST_SEARCH_SEED + code - (code % 10_000)];
    const { points, names } = executePlan(generateRunPlan(SEARCH_STEP, recording), programs);
    for (const first of [0, 2 ** 40 - 1]) expect(seedsForStep(SEARCH_STEP, first, PRACTICE_SEEDS)).toContain(recording);
    expect([recording, ...faultSeeds(recording, points, names.length)]).toContain(seed);
    const { violation } = executePlan(generateRunPlan(SEARCH_STEP, seed), programs);

    // An exception would mean that the variant is broken rather than wrong.
    expect(violation?.rule ?? 'I/O protocol').not.toBe('I/O protocol');
  },
);

test('the first round misses only these mistakes', () => {
  expect(MISTAKES.map(({ name }) => name).filter((name) => !(name in CASES))).toEqual([
    'f.1.2: accepts a lower epoch',
    'l.1.2: counts a duplicated promise twice',
    'Zab clears its log in one write, and stores the new history in the next',
    'Paxos adopts the first reported value instead of the latest',
  ]);
});

test('the manual says how many mistakes the search catches', () => {
  for (const mistakes of [ZAB_RULE_MISTAKES, HELD_OUT_MISTAKES]) {
    const caught = mistakes.filter(({ name }) => name in CASES);
    expect(readFileSync('docs/reference/course.md', 'utf8')).toContain(` ${caught.length} of ${mistakes.length} `);
  }
});

test("lab 2's mistake costs step 6", () => {
  const programs = inProcess(
    MISTAKES.find(({ name }) => name === 'f.2.1: persists currentEpoch before the history')!.source,
  );
  const lab = { ...LOG_LAB, steps: [{ step: SEARCH_STEP, points: 25 }] };
  const [mark] = gradeLogSteps(finish(checkProgram({ used: programs, fresh: programs }, lab, 1, 1)));
  expect(mark).toMatchObject({
    points: 0,
    why: [expect.any(String), expect.stringContaining('a server crashes during the next leader change')],
  });
});

const PAIRS = CORRECT.map(({ name, source }, i) => [name, i % SITUATIONS.length, source] as const);

test.for(sampleWhere(PAIRS, ([name]) => name === 'Raft' || name === 'Zab in phases'))(
  '%s passes situation %d',
  { tags: ['release'] },
  ([, situation, source]) => {
    const failure = firstSearchFailure(source, situation);
    expect(failure && [failure.plan.seed, failure.violation]).toBeNull();
  },
);
