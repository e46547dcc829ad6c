// Schema of a lesson's step.

import * as z from 'zod/mini';
import { bugListSchema } from '../former/schemas.ts';
import {
  booleanSchema,
  commaListSchema,
  durationSchema,
  integerSchema,
  nameSchema,
  nonBlankTextSchema,
  optionalSchema,
  textSchema,
  withSchemaMetadata,
} from '../scalars.ts';
import { scriptLinesSchema } from '../script-lines-schema.ts';

const answer = z.strictObject({
  when: withSchemaMetadata(textSchema, {
    description:
      "Condition that makes this answer correct when the step ends. Use `otherwise` for the answer that's correct when no other is.",
  }),
  why: optionalSchema(nonBlankTextSchema, 'Feedback for a reader who chooses this answer.'),
  click: optionalSchema(textSchema, 'The server or client that a reader may click to choose this answer.'),
});

/** What a lesson's ensemble diagram can show besides roles, znodes, and messages. */
export const STAGE_DETAILS = [
  'zxid',
  'epoch',
  'acceptedEpoch',
  'log',
  'acks',
  'votes',
  'sync',
  'phases',
  'quorum',
  'sessions',
  'versions',
  'czxid',
  'ephemeralOwner',
  'snapshot',
  'latency',
  'invariants',
] as const;
const details = z.array(z.enum(STAGE_DETAILS));

/** The workbench panes that a lesson's step can show. */
const LESSON_PANES = ['znodes', 'console', 'logs', 'protocol', 'messages', 'events', 'metrics'] as const;

const stageGroups = z.strictObject({ wrote: commaListSchema, left: commaListSchema });

const conclusion = z.strictObject({
  say: withSchemaMetadata(nonBlankTextSchema, { description: 'Text of the conclusion.' }),
  show: optionalSchema(commaListSchema, "Servers and clients to point at, instead of the step's."),
  stress: optionalSchema(details, "Details to highlight, instead of the step's."),
  stage: optionalSchema(stageGroups, 'Outlines two groups of servers, and highlights the overlap.'),
});

const stepExperiment = z.strictObject({
  name: withSchemaMetadata(nonBlankTextSchema, {
    description: 'Name of the experiment, such as experiments/failover.',
  }),
  measurement: optionalSchema(nonBlankTextSchema, 'What to plot, such as app outage. Default: the main measurement.'),
});

const conditionList = z.union([textSchema, z.array(textSchema)]);

const faultTest = z.strictObject({
  before: optionalSchema(commaListSchema, 'Inject the fault before each of these actions, written as in `allow`.'),
  after: optionalSchema(
    commaListSchema,
    'Inject the fault after each of these actions. Default: after the whole answer.',
  ),
  while: optionalSchema(
    textSchema,
    'Inject the fault in place of the last action that the reader took while this condition held.',
  ),
  do: scriptLinesSchema,
  goal: optionalSchema(textSchema, 'Condition that the replay must reach.'),
  lost: optionalSchema(conditionList, 'Conditions that must never hold in the replay.'),
  why: withSchemaMetadata(nonBlankTextSchema, { description: 'Feedback for an answer that fails.' }),
});

export const beatSchema = z.strictObject({
  say: withSchemaMetadata(nonBlankTextSchema, { description: 'Text of the step, up to 40 words.' }),
  as: optionalSchema(
    z.record(nameSchema, textSchema),
    "Names for this step and later ones, such as { old: leader }. They're resolved when the step starts.",
  ),
  bugs: optionalSchema(
    z.union([booleanSchema, bugListSchema]),
    "Turns the scenario's mutations on or off from this step, or lists the bugs to turn on. They're off until a step turns them on.",
  ),
  rewind: optionalSchema(
    integerSchema(1, 99),
    'Turns the clock back to the start of this earlier step, counted from 1.',
  ),
  show: optionalSchema(commaListSchema, 'Servers and clients to point at.'),
  draw: optionalSchema(
    details,
    'Details to draw from this step on. Default: [zxid, epoch, acks, votes, sync, invariants].',
  ),
  stress: optionalSchema(
    details,
    'Details to draw and highlight in this step, even if they happened several steps ago.',
  ),
  stage: optionalSchema(
    stageGroups,
    'Outlines the servers that logged a write and those that remain, and highlights the overlap.',
  ),
  time: optionalSchema(nonBlankTextSchema, 'Time of day shown from this step on, such as half past six.'),
  panes: optionalSchema(
    z.array(z.enum(LESSON_PANES)).check(z.maxLength(3)),
    'Workbench panes to show beside the stage in this step.',
  ),
  withhold: optionalSchema(
    z.array(z.enum(['watches', 'sessions', 'versions', 'replies', 'stale', 'quorum', 'panes'])),
    'What the picture leaves out until the question is answered, or throughout a step that has none.',
  ),
  figure: optionalSchema(
    z.enum(['servers', 'clients', 'handshake', 'history', 'logs', 'ensemble', 'snapshot']),
    'The main figure from this step on. Each step that says history starts a new one. Default: servers.',
  ),
  experiment: optionalSchema(stepExperiment, 'An experiment whose result appears when the step is over.'),
  pitfall: optionalSchema(
    nonBlankTextSchema,
    "A scenario that shows where this step's rule stops, such as pitfalls/no-watch-after-nonode. Its link appears when the step is over.",
  ),
  setup: optionalSchema(
    scriptLinesSchema,
    'Script lines that run before the step appears. They can include `until` and `wait`.',
  ),
  do: optionalSchema(
    scriptLinesSchema,
    'Script lines that run when the reader presses the button. They can include `until` and `wait`.',
  ),
  button: optionalSchema(nonBlankTextSchema, 'Label of that button.'),
  ask: optionalSchema(nonBlankTextSchema, 'A question that the reader answers before the run continues.'),
  answers: optionalSchema(
    z.record(textSchema, z.union([textSchema, answer])),
    'The choices, each with the condition that makes it correct, or with { when, why, click }.',
  ),
  hint: optionalSchema(nonBlankTextSchema, 'Hint for a reader who asks for one.'),
  until: optionalSchema(textSchema, 'Condition or duration that ends the step, such as leader elected or 3s.'),
  goal: optionalSchema(
    z.union([textSchema, z.record(textSchema, textSchema)]),
    'What the reader must bring about: sentences with their conditions, or one condition. Put a solution in `do`.',
  ),
  for: optionalSchema(durationSchema, 'How long the goal must hold without a break.'),
  notBefore: optionalSchema(durationSchema, 'How long after the start of the step the goal begins to count.'),
  moves: optionalSchema(
    integerSchema(1, 1000),
    "How many actions the reader may take, apart from waits and clients' commands.",
  ),
  par: optionalSchema(
    integerSchema(1, 1000),
    'How many actions a short solution takes. A reader who takes more still wins.',
  ),
  lost: optionalSchema(
    z.union([textSchema, z.array(textSchema), z.record(textSchema, conditionList)]),
    'Reasons for losing the challenge, each with one or more conditions, or just the conditions.',
  ),
  survive: optionalSchema(
    z.record(textSchema, faultTest),
    "Faults under which the reader's answer is replayed, each under its sentence.",
  ),
  wrong: optionalSchema(z.record(textSchema, scriptLinesSchema), 'Named answers that the challenge must reject.'),
  right: optionalSchema(
    z.record(textSchema, scriptLinesSchema),
    'Named answers besides `do` that the challenge must accept.',
  ),
  allow: optionalSchema(
    commaListSchema,
    'What the reader may do: verbs, clients, or a client and a command, such as [kill, alice, bob get].',
  ),
  solution: optionalSchema(nonBlankTextSchema, 'A sentence that explains the solution in `do`.'),
  after: optionalSchema(
    z.union([nonBlankTextSchema, conclusion]),
    'Text that appears when the step is over, or { say, show, stress, stage }.',
  ),
});

export type LessonBeat = z.output<typeof beatSchema>;
