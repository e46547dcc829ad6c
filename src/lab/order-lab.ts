/** Lab 2: ordering. The student orders the steps that a follower takes after it has received a new leader's history. */

import { makeKey, streamOf } from '../base/random.ts';
import { formatScenarioYaml } from '../scenario/format.ts';
import { InputError } from '../scenario/input-error.ts';
import { makeRandomInt, SHORT_TIMEOUT_ENSEMBLE, FAST_RETRANSMIT_NETWORK } from '../search/strategies/plan.ts';
import { LAB_TEXT } from '../text/labs.ts';
import type { NewLeaderStep } from '../zookeeper/zab/plan-steps.ts';
import type { QuestionResult, CodeLab } from './lab.ts';
import type { SandboxedCode } from './sandboxed-code.ts';

const STEPS = [
  'snapshot',
  'append-synced',
  'fsync',
  'write-current-epoch',
  'ack',
] as const satisfies readonly NewLeaderStep[];
type FollowerStep = (typeof STEPS)[number];

/** Pairs of follower steps that must stay in order, because the second one relies on the first being done. */
const ORDERED_PAIRS: readonly (readonly [FollowerStep, FollowerStep])[] = [
  ['fsync', 'write-current-epoch'],
  ['snapshot', 'write-current-epoch'],
  ['append-synced', 'write-current-epoch'],
  ['fsync', 'ack'],
  ['snapshot', 'ack'],
  ['append-synced', 'ack'],
  ['append-synced', 'fsync'],
  ['write-current-epoch', 'ack'],
];

/** With `isExact`, the power fails just as the follower has saved its epoch or acked, and otherwise at a random moment. */
const SITUATIONS: readonly ((seed: number, isExact: boolean) => string)[] = [
  (seed, isExact) => newEpochScenario(seed, isExact, {}),
  soleCopyScenario,
  (seed, isExact) => newEpochScenario(seed, isExact, { commitLogCount: 2, snapshotSizePermille: -1 }),
  interveningEpochScenario,
];

/** With this seed, the exact runs expose every unsafe plan, so no secret can miss one. */
const EXACT_SEED = 11;

const HIDDEN_SCENARIOS: readonly ((seed: number) => string)[] = [
  ...SITUATIONS.map((situation) => (seed: number) => situation(seed, false)),
  ...SITUATIONS.map((situation) => () => situation(EXACT_SEED, true)),
];

export const STEP_ORDER_LAB: CodeLab = {
  id: 'order',
  number: 2,
  title: 'Crash recovery and fsync',
  folder: '02-in-which-order',
  exports: ['newLeaderPlan', 'pairs'],
  editsOf: (code) => [{ layer: 'zab', set: 'newLeaderPlan', to: readStudentSteps(code) }],
  compared: ({ newLeaderPlan }, _, onOther) => {
    const plan = newLeaderPlan.flat();
    const wrong = ORDERED_PAIRS.find(([truth, claim]) => plan.indexOf(claim) < plan.indexOf(truth));
    if (wrong !== undefined) onOther(() => LAB_TEXT.otherOrder(wrong[1], wrong[0]));
    return {};
  },
  properties: ['I-LOSS', 'I-REC'],
  grounds: HIDDEN_SCENARIOS,
  points: { public: 30, hidden: 50 },
  hidden: 'all or nothing',
  countsMessages: true,
  questions: [
    { title: 'which pairs of steps can be swapped', points: 20, mark: ({ code }) => gradeSwappablePairs(code) },
  ],
};

function readStudentSteps(code: SandboxedCode): FollowerStep[] {
  const plan = code.read('newLeaderPlan');
  const steps = Array.isArray(plan) ? plan.flatMap((each: unknown) => STEPS.find((step) => step === each) ?? []) : [];
  if (Array.isArray(plan) && plan.length === STEPS.length && new Set(steps).size === STEPS.length) return steps;
  throw new InputError(
    { file: code.file, line: 0, column: 0 },
    `\`newLeaderPlan\` must list each of ${STEPS.join(', ')} exactly once, but got ${JSON.stringify(plan)}.`,
  );
}

const RANDOM_STREAM = streamOf('order-lab');
/** Upper limit for the time from the first packet of a synchronization to its ack, in virtual microseconds. */
const SYNC_US = 9000;

/**
 * s1 has missed a write, and loses power while it enters the new epoch. It then elects a leader together with s3, which
 * has the write.
 */
function newEpochScenario(seed: number, isExact: boolean, settings: Readonly<Record<string, number>>): string {
  const below = makeRandomInt(makeKey(String(seed)), RANDOM_STREAM);
  return formatScenarioYaml({
    name: 'A follower loses power during synchronization',
    seed,
    ensemble: { ...SHORT_TIMEOUT_ENSEMBLE, ...settings },
    network: FAST_RETRANSMIT_NETWORK,
    clients: [{ name: 'alice', servers: 's3', timeout: '4s' }],
    script: [
      { until: 'all serving', within: '20s' },
      { alice: 'create /stock 5' },
      { until: 'all has synced 1.2' },
      { kill: 's1' },
      ...[4, 3, 2, 1].map((stock) => ({ alice: `set /stock ${stock}` })),
      { until: 's2 has synced 1.6' },
      { kill: 's3' },
      { start: 's1' },
      { until: 's1 noted zab-state zabState=SYNCHRONIZATION', within: '20s' },
      isExact ? { until: 's1 noted current-epoch', within: '20s' } : { wait: `${below(SYNC_US)}us` },
      { 'power-loss': 's1' },
      { kill: 's2' },
      { start: 's1, s3' },
      { until: 's1, s3 serving', within: '20s' },
    ],
    expect: ['/stock = 1 on s1, s3'],
  });
}

/** Script lines after which all servers are down and only s3 has the last write. */
const SOLE_COPY_LINES = [
  { until: 'all serving', within: '20s' },
  { alice: 'create /stock 5' },
  { until: 'all has synced 1.2' },
  { cut: 's3 > s1, s2' },
  { alice: 'set /stock 4', async: true },
  { until: 's3 has synced 1.3' },
  { kill: 'all' },
  { heal: 'all' },
] as const;

/** s3 sends its write to s2, which loses power during the synchronization. Then s1 and s2 continue without s3. */
function soleCopyScenario(seed: number, isExact: boolean): string {
  const below = makeRandomInt(makeKey(String(seed)), RANDOM_STREAM);
  return formatScenarioYaml({
    name: 'A follower loses power after acking NEWLEADER',
    seed,
    ensemble: SHORT_TIMEOUT_ENSEMBLE,
    network: FAST_RETRANSMIT_NETWORK,
    clients: [{ name: 'alice', servers: 's3', timeout: '4s' }],
    script: [
      ...SOLE_COPY_LINES,
      { start: 's2, s3' },
      { until: 's2 noted learner-acked-newleader', within: '20s' },
      { wait: `${isExact ? 0 : below(1500)}us` },
      { 'power-loss': 's2' },
      { wait: '150ms' },
      { kill: 's3' },
      { start: 's1, s2' },
      { until: 's1, s2 serving', within: '20s' },
    ],
  });
}

/**
 * Like `soleCopyScenario`, but s2 previously led an unfinished epoch, and s1 loses power instead. s2 then has the newer
 * epoch, unless s1 stored s3's epoch before its ack.
 */
function interveningEpochScenario(seed: number, isExact: boolean): string {
  const below = makeRandomInt(makeKey(String(seed)), RANDOM_STREAM);
  return formatScenarioYaml({
    name: 'A follower loses power after an unfinished epoch',
    seed,
    ensemble: SHORT_TIMEOUT_ENSEMBLE,
    network: FAST_RETRANSMIT_NETWORK,
    clients: [{ name: 'alice', servers: 's3', timeout: '4s' }],
    script: [
      ...SOLE_COPY_LINES,
      { start: 's1, s2' },
      { until: 's2 noted current-epoch epoch=2', within: '20s' },
      { kill: 's1, s2' },
      { start: 's1, s3' },
      { until: 's1 noted learner-acked-newleader', within: '20s' },
      { wait: `${isExact ? 0 : below(300)}us` },
      { 'power-loss': 's1' },
      { wait: '150ms' },
      { kill: 's3' },
      { start: 's1, s2' },
      { until: 's1, s2 serving', within: '20s' },
    ],
  });
}

const POINTS_PER_PAIR = 5;

/** Grades whether the student knows which adjacent steps may be swapped. The plan itself need not be safe. */
function gradeSwappablePairs(code: SandboxedCode): QuestionResult {
  const plan = readStudentSteps(code);
  const claimed = code.read('pairs');
  const why: string[] = [];
  for (let i = 0; i < STEPS.length - 1; i++) {
    const first = plan[i];
    const second = plan[i + 1];
    if (first === undefined || second === undefined) continue;

    const claim = ORDERED_PAIRS.find((each) => each.includes(first) && each.includes(second));
    const pair: unknown = Array.isArray(claimed) ? claimed[i] : null;
    const said: unknown = typeof pair === 'object' && pair !== null ? Reflect.get(pair, 'matters') : null;
    if (said !== (claim !== undefined)) why.push(LAB_TEXT.pair(first, second, claim?.[0] ?? null));
  }

  return { points: POINTS_PER_PAIR * (STEPS.length - 1 - why.length), why };
}
