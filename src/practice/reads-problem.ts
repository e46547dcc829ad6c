/** "What can Bob read?" in words and as a table. */

import { assert } from '../base/assert.ts';
import { capitalize, joinWithAnd } from '../base/english.ts';
import { compareText } from '../base/text.ts';
import { cell, type Cell, type Grid } from './grid.ts';
import { allowsSomeResult, type Choice, type Misconception, type Problem } from './problem.ts';
import { buildReadsRun, commandOf } from './reads-run.ts';
import {
  findLatestPositions,
  findStuckRead,
  isAsked,
  listAnswers,
  MISSING,
  playWrites,
  valueAt,
  withAnswer,
  type ReadsMistake,
  type ReadsQuestion,
  type Step,
  type StuckRead,
  type WriteError,
} from './reads.ts';

export const READS_MISTAKES: readonly (Omit<Misconception, 'ticks'> & { readonly rule: ReadsMistake })[] = [
  {
    rule: 'reads-are-current',
    title: 'A read can be stale.',
    text: "Your answer would be right if every read saw the latest write. But a client's server answers from its own tree, which may be any number of writes behind.",
  },
  {
    rule: 'reads-go-back',
    title: 'A session never goes back.',
    text: 'Your answer would be right if each read could be stale in its own way. But writes have one order, even to different znodes. Once a session has seen a write, it sees all earlier ones too.',
  },
  {
    rule: 'reads-bind-others',
    title: "One client's read doesn't bind another.",
    text: 'Your answer would be right if everyone saw a write once anyone had read it. But each client may be on a different server, and only its own session limits how stale its reads are.',
  },
  {
    rule: 'expired-writes-count',
    title: "An expired session can't write.",
    text: "Your answer would be right if every write took effect. But the leader rejects the writes of a session that has expired, even if the client hasn't heard yet.",
  },
];

const ERROR_REASONS: Readonly<Record<WriteError, string>> = {
  SESSIONEXPIRED: 'the session has expired',
  NODEEXISTS: 'the znode already exists',
  NONODE: "the znode doesn't exist",
};

export function poseReads(question: ReadsQuestion): Problem {
  const { zeroed, steps } = question;
  const answers = listAnswers(question);
  const asked = steps.flatMap((step, i) =>
    isAsked(step) ? [{ name: capitalize(step.client), number: `${i + 1}` }] : [],
  );
  const readers = joinWithAnd([...new Set(asked.map(({ name }) => name))]);
  const numbers = joinWithAnd(asked.map(({ number }) => number));

  const verb = zeroed.length === 1 ? 'holds' : 'hold';
  const premise =
    zeroed.length === 0 ? '' : `At first, ${joinWithAnd(zeroed)} ${verb} 0, and every client has seen that. `;

  return {
    kind: 'reads',
    heading: 'Each request ends before the next begins.',
    setup: `${premise}Each client is on a follower, perhaps a different one, and the leader doesn't change.`,
    question: `What can ${readers} read in ${asked.length === 1 ? `step ${numbers}` : `steps ${numbers}, in that order`}?`,
    figure: drawSteps(question, false),
    solvedFigure: drawSteps(question, true),
    rule: "Writes have one order. A read sees the writes up to some point, which is never earlier than its session has already seen. The session's own write or sync moves that point to the present.",
    choices: answers.map((values) => judgeAnswer(question, values)),
    misconceptions: READS_MISTAKES.map((mistake) => ({
      ...mistake,
      ticks: answers.map((values) => findStuckRead(withAnswer(question, values), mistake.rule) === null),
    })).filter(allowsSomeResult),
  };
}

/** Says why the read can't return its value. */
export function explainStuckRead(question: ReadsQuestion, { step, floor }: StuckRead): string {
  const { steps } = question;
  const read = steps[step];
  assert(read?.op === 'get', 'only a read can be stuck');

  const timeline = playWrites(question);
  const state = read.value === MISSING ? 'missing' : read.value;
  const hasHeld = timeline.trees.slice(0, step + 1).some((_, i) => valueAt(timeline, i, read.path) === read.value);
  if (floor.step === null || !hasHeld) {
    const attempt = steps.findIndex((each, i) => i < step && isWriteOf(each, read.path, read.value));
    const error = timeline.errors[attempt] ?? null;
    if (error === null) return `No write before step ${step + 1} makes ${read.path} ${state}.`;
    return `Step ${attempt + 1} fails, because ${ERROR_REASONS[error]}.`;
  }

  const name = capitalize(read.client);
  const cause = steps[floor.step]?.op;
  const seen =
    cause === 'get'
      ? `The read in step ${floor.step + 1} shows that ${name} has seen step ${floor.position}`
      : `${name}'s own ${cause === 'sync' ? 'sync' : 'write'} brings the session up to step ${floor.position}`;
  return `${seen}, and from there to step ${step + 1}, ${read.path} is never ${state}.`;
}

function isWriteOf(step: Step, path: string, value: string | null): boolean {
  return (step.op === 'create' || step.op === 'set') && step.path === path && step.value === value;
}

function judgeAnswer(question: ReadsQuestion, values: readonly string[]): Choice {
  const label = values.join(', ');
  const answered = withAnswer(question, values);
  const stuck = findStuckRead(answered);
  if (stuck !== null) return { label, can: false, why: explainStuckRead(answered, stuck) };

  const { trees } = playWrites(answered);
  const positions = findLatestPositions(answered);
  const stale = question.steps.flatMap((step, i) => {
    const position = positions.get(i);
    if (!isAsked(step) || position === undefined || trees[position] === trees[i]) return [];

    const missed = trees.findIndex((tree, each) => each > position && tree !== trees[position]);
    return [`step ${i + 1} reads the tree from before step ${missed}`];
  });

  const why =
    stale.length === 0
      ? `It happens if ${values.length === 1 ? 'the read is' : 'the reads are'} up to date.`
      : `It happens if ${stale.join(', and ')}.`;
  const results = question.steps
    .filter(isAsked)
    .map(({ client, path }, i) => `${capitalize(client)} read ${values[i]} from ${path}`);
  const guide = {
    name: `A run that reads ${label}`,
    ask: `Can the result be ${label}?`,
    answer: `${results.join(', and then ')}.`,
  };
  return { label, can: true, why, run: buildReadsRun(answered, guide) };
}

function drawSteps(question: ReadsQuestion, isSolved: boolean): Grid {
  const { steps } = question;
  const clients = [...new Set(steps.map(({ client }) => client))].sort(compareText);
  const paths = isSolved
    ? [...new Set(steps.flatMap((step) => (step.op === 'get' ? [step.path] : [])))].sort(compareText)
    : [];
  const timeline = playWrites(question);

  return {
    caption: isSolved ? 'The requests, and what the leader has after each' : 'The requests, from first to last',
    head: { name: 'Step', cells: [...clients.map(capitalize), ...paths].map((text) => cell(text)) },
    rows: steps.map((step, i) => ({
      name: `${i + 1}`,
      cells: [
        ...clients.map((client) => (client === step.client ? drawStep(step) : cell(''))),
        ...paths.map((path) => cell(valueAt(timeline, i + 1, path).replace(MISSING, 'missing'))),
      ],
    })),
  };
}

function drawStep(step: Step): Cell {
  if (step.op !== 'get') return cell(commandOf(step), 'box');
  return cell(`${commandOf(step)} → ${step.value ?? '?'}`, step.value === null ? 'strong' : 'box');
}
