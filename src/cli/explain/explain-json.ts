/** Schema of `zablab explain --json`: one object. Fields may be added without a new formatVersion. */

import { z } from 'zod';
import { DIFFERENCE_KINDS } from '../../explain/changed-run/difference.ts';
import { failedLineJson } from './failed-line.ts';
import { violationStepsJson } from './steps.ts';

/** One of the two compared runs at the event where they differ. */
const side = z.strictObject({
  preset: z.string(),
  mutations: z.array(z.string()).readonly(),
  /** Description of the event; null when this run has already ended. */
  happens: z.string().nullable(),
  notes: z.array(z.string()).readonly(),
  /** State changes of this event that the other run does not have. */
  changes: z.array(z.string()).readonly(),
  servers: z.array(z.strictObject({ name: z.string(), is: z.string() })).readonly(),
  /** Properties that this run violates by its end. */
  violated: z.array(z.string()).readonly(),
  /** Number of the scenario's expectations that this run doesn't meet. */
  failedExpectations: z.int().nonnegative(),
  events: z.int().nonnegative(),
});

const difference = z.strictObject({
  scenario: z.string(),
  seed: z.string(),
  event: z.int().positive(),
  atUs: z.number().nonnegative(),
  /**
   * `event`: the runs execute different events.
   * `state`: the same event leaves different states.
   */
  what: z.enum(['event', 'state']),
  /** Decision points at which the two runs follow different rules, the most recently consulted first. */
  decisions: z
    .array(
      z.strictObject({
        point: z.string(),
        mutated: z.string(),
        fixed: z.string(),
        askedAt: z.int().nonnegative().nullable(),
      }),
    )
    .readonly(),
  mutated: side,
  fixed: side,
});

const moment = z.strictObject({ atUs: z.number().nonnegative(), text: z.string() }).nullable();

/**
 * What happens with a change and without it (explain/changed-run/difference.ts). A side is null if nothing more happens
 * there.
 */
export const runDifferenceJson = z.strictObject({
  kind: z.enum(DIFFERENCE_KINDS),
  client: z.string().nullable(),
  changed: moment,
  unchanged: moment,
  isAfterShift: z.boolean(),
});

/** A source line followed by its callers. `text` is null if the build has no sources. Empty if no write was seen. */
const stack = z
  .array(z.strictObject({ file: z.string(), line: z.int(), function: z.string(), text: z.string().nullable() }))
  .readonly();

/** A field that differs between two builds, its values as JSON (null if absent), and where each build wrote it. */
const field = z.strictObject({
  path: z.string(),
  here: z.string().nullable(),
  there: z.string().nullable(),
  writtenHere: stack,
  writtenThere: stack,
});

export type DifferingFieldJson = z.output<typeof field>;

const numberedLines = z.array(z.strictObject({ line: z.int(), text: z.string() })).readonly();

/** Comparison with another build of Zablab. */
const against = z.strictObject({
  folder: z.string(),
  /** Number of the first event that differs; null when both runs have the same events. */
  event: z.int().positive().nullable(),
  /** Virtual time of `event`, in microseconds. */
  atUs: z.number().nullable(),
  /** Description of `event` in this build; null if this build's run has already ended. */
  here: z.string().nullable(),
  /** Description of `event` in the other build; null if the other build's run has already ended. */
  there: z.string().nullable(),
  /** First field of `event` that differs. Null if no event differs, or one run has ended. */
  field: field.nullable(),
  /** Always true, because a build that can't expose its state is refused. */
  comparesState: z.boolean(),
  /** First difference in the state of the servers, clients, or threads, if it comes before `event`. */
  state: z
    .strictObject({ event: z.int().positive(), atUs: z.number(), happens: z.string(), part: z.string(), field })
    .nullable(),
  /** Edits between the two builds, in the functions that these events ran. */
  changedCode: z.array(z.strictObject({ file: z.string(), here: numberedLines, there: numberedLines })).readonly(),
  /**
   * The first thing that a client sees differently, where `changed` is this build. Null if there's none, or if the
   * other build is too old.
   */
  client: runDifferenceJson.nullable(),
  violatedHere: z.array(z.string()).readonly(),
  violatedThere: z.array(z.string()).readonly(),
  /** Whether that build's run ends with an internal error. Its violations are then unknown. */
  crashedHere: z.boolean(),
  crashedThere: z.boolean(),
});

export type BuildComparisonJson = z.output<typeof against>;

export const explainJson = z.strictObject({
  formatVersion: z.literal(1),
  /** Steps that lead to the run's first violation, or to the one that its hunt reported; null if nothing is violated. */
  explanation: violationStepsJson.nullable(),
  /** Why the first failed line failed. Null if none did, if an unexpected violation came first, and with `--against`. */
  failedLine: failedLineJson.nullable(),
  /**
   * Which faults were needed. Null without faults or a violation, and with `--against`. There are no rows if the
   * replays can't tell.
   */
  replays: z
    .strictObject({
      summary: z.string(),
      rows: z.array(
        z.strictObject({
          label: z.string(),
          outcome: z.string(),
          isNeeded: z.boolean(),
          events: z.array(z.int()).readonly(),
        }),
      ),
    })
    .nullable(),
  /** First difference between the run with the mutations and the run without them; null when the runs are identical. */
  difference: difference.nullable(),
  /**
   * Difference that decides the violation. Here the `fixed` run has the mutations before this event and runs without
   * them from this event on. Null when nothing is violated, and for I-LIVE: switching to the correct rule restores
   * liveness at any time.
   */
  decisive: difference.nullable(),
  /**
   * The first thing that a client sees differently with the mutations. Only if there's one, in a run without a
   * violation or a failed line.
   */
  client: runDifferenceJson.optional(),
  /** Explanation of a violation without mutations: changes to the run that prevent it. `difference` is then null. */
  saving: z
    .strictObject({
      violation: z.strictObject({ property: z.string(), event: z.int(), at: z.number() }),
      /** Script lines that cause the violation. Without any one of them the property holds. */
      faults: z.array(z.string()).readonly(),
      /** Message between servers whose delay would prevent the violation; null if none was found. */
      message: z
        .strictObject({
          event: z.int(),
          at: z.number(),
          from: z.string(),
          to: z.string(),
          title: z.string(),
          laterUs: z.number(),
        })
        .nullable(),
    })
    .optional(),
  /** The story of a lab 7 trace. The other fields are then null. */
  trace: z
    .strictObject({
      /** Null if the run has no violation. `rule` is null for an exception. */
      verdict: z.strictObject({ headline: z.string(), text: z.string(), rule: z.string().nullable() }).nullable(),
      /** The event to look at first. */
      opening: z.int().nullable(),
      rows: z.array(
        z.strictObject({
          event: z.int(),
          step: z.int().nullable(),
          text: z.string(),
          remarks: z.array(z.string()).readonly(),
          /** The cited line of the program, such as `log.py:87`. */
          place: z.string().nullable(),
        }),
      ),
    })
    .optional(),
  /** Result of `--against`. `difference` and `decisive` are then null. */
  against: against.optional(),
});

export type ExplainJson = z.output<typeof explainJson>;
