/**
 * The page's conditions, each with its failing run and its bugs. `npm run spec -- runs` writes the runs, and a test
 * writes the bugs.
 */
import { brokenCondition } from '../../../src/spec/firing.ts';
import type { GuaranteeName } from '../../../src/spec/guarantees.ts';
import { replaySteps, type ReplayedStep } from '../../../src/spec/replay.ts';
import { parseStep } from '../../../src/spec/step-text.ts';
import { conditionId, PHASES, RULES, type RuleName } from '../../../src/spec/step.ts';
import { listSentMessages, type SentMessage } from './sent-messages.ts';

export interface LinkedBug {
  readonly id: string;
  readonly title: string;
  /** False for a bug that was invented for teaching. */
  readonly isReal: boolean;
}

export interface Condition {
  readonly id: string;
  readonly rule: RuleName;
  readonly text: string;
}

export const CONDITIONS: readonly Condition[] = PHASES.flatMap(({ rules }) =>
  rules.flatMap((rule) =>
    Object.keys(RULES[rule].conditions).map((text, index) => ({ id: conditionId(rule, index), rule, text })),
  ),
);

/** Good ones to switch off first, the simplest first. */
export const SUGGESTED = ['commit-3', 'ack-3', 'promise-2', 'ack-1', 'adoptEpoch-2'] as const;

export const HARMS = ['two-leaders', 'lost-commit', 'uncommitted', 'disorder', 'nothing'] as const;
export type Harm = (typeof HARMS)[number];

const HARM_BY_GUARANTEE: Readonly<Record<GuaranteeName, Harm>> = {
  'One leader per epoch': 'two-leaders',
  'Durable commits': 'lost-commit',
  'No uncommitted reads': 'uncommitted',
  Integrity: 'disorder',
  'Local primary order': 'disorder',
  'Global primary order': 'disorder',
  'Total order': 'disorder',
  Agreement: 'disorder',
  'Primary integrity': 'disorder',
};

export interface PlayedRun {
  readonly steps: readonly ReplayedStep[];
  /** Number of steps up to and including the first one that the rules forbid; 0 if there is none. */
  readonly forbidden: number;
  readonly harm: Harm;
  readonly messages: readonly SentMessage[];
}

export function playRun(lines: readonly string[]): PlayedRun {
  const parsed = lines.map(parseStep);
  const steps = replaySteps(parsed);
  const broken = steps.at(-1)?.broken ?? [];
  return {
    steps,
    messages: listSentMessages(parsed),
    forbidden: 1 + steps.findIndex(({ firing }) => brokenCondition(firing) !== undefined),
    harm: Object.entries(HARM_BY_GUARANTEE).find(([name]) => broken.includes(name))?.[1] ?? 'nothing',
  };
}

/** s1 leads epoch 1 and commits 1.1. Only s1 saves 1.2, so s1 drops it when it follows s2 in epoch 2. */
export const CORRECT_RUN: readonly string[] = [
  's1 reportEpoch(s1, epoch 0)',
  's2 reportEpoch(s1, epoch 0)',
  's1 proposeEpoch(epoch 1)',
  's1 acceptEpoch(epoch 1)',
  's1 promise(s1, epoch 1, 0.0)',
  's2 acceptEpoch(epoch 1)',
  's2 promise(s1, epoch 1, 0.0)',
  's1 chooseHistory(epoch 1, 0.0)',
  's1 adoptEpoch(epoch 1)',
  's1 ackNewLeader(epoch 1)',
  's1 sendHistory(s2, epoch 1)',
  's2 adoptEpoch(epoch 1)',
  's2 ackNewLeader(epoch 1)',
  's1 establish(epoch 1)',
  's1 ready(epoch 1)',
  's1 admit(s2, epoch 1)',
  's2 serve(epoch 1)',
  's1 propose(epoch 1, 1.1)',
  's1 accept(1.1)',
  's1 ack(epoch 1, 1.1)',
  's2 accept(1.1)',
  's2 ack(epoch 1, 1.1)',
  's1 commit(epoch 1, 1.1)',
  's2 deliver(1.1)',
  's1 propose(epoch 1, 1.2)',
  's1 accept(1.2)',
  's2 stop()',
  's2 reportEpoch(s2, epoch 1)',
  's3 reportEpoch(s2, epoch 0)',
  's2 proposeEpoch(epoch 2)',
  's2 acceptEpoch(epoch 2)',
  's2 promise(s2, epoch 2, 1.1)',
  's3 acceptEpoch(epoch 2)',
  's3 promise(s2, epoch 2, 0.0)',
  's2 chooseHistory(epoch 2, 1.1)',
  's2 adoptEpoch(epoch 2)',
  's2 ackNewLeader(epoch 2)',
  's2 sendHistory(s3, epoch 2)',
  's3 accept(1.1)',
  's3 adoptEpoch(epoch 2)',
  's3 ackNewLeader(epoch 2)',
  's2 establish(epoch 2)',
  's1 acceptEpoch(epoch 2)',
  's2 sendHistory(s1, epoch 2)',
  's1 truncate(epoch 2, 1.1)',
  's1 load(1.1)',
  's1 adoptEpoch(epoch 2)',
  's1 ackNewLeader(epoch 2)',
  's2 admit(s1, epoch 2)',
  's1 serve(epoch 2)',
];
