/** Schema of `zablab lab grade --json`: one object. Fields may be added without a new formatVersion. */

import { z } from 'zod';

const mark = z.strictObject({
  title: z.string(),
  points: z.int().nonnegative(),
  of: z.int().nonnegative(),
  /** Reasons for lost points, starting with the wrong decision. */
  why: z.array(z.string()),
  /** The reasons to read first: the wrong decision and its worst result. */
  summary: z.array(z.string()).optional(),
  /** The wrong call, with a line for each argument. */
  call: z.string().optional(),
  /** Points that count only once the submission beats the starter. */
  withheld: z.int().nonnegative().optional(),
  /** Scenario with the student's code in which the failure occurs; null if there is none. */
  scenario: z.string().nullable(),
  /** Link that opens this scenario in the web UI; null if there is none. */
  link: z.string().nullable(),
  /** What the student's code printed in the failing call. */
  output: z.array(z.string()).optional(),
  /** The calls that led to the first mistake in a client's code, as lines of text. */
  steps: z.array(z.string()).optional(),
  /** Text description of the run, for labs whose runs are not scenarios. */
  story: z.string().optional(),
  /** For lab 7, the values of `--step` and `--seed` that repeat the failed run. */
  rerun: z.strictObject({ step: z.int(), seed: z.int() }).optional(),
  /** Time that grading this item took, in milliseconds. */
  ms: z.int().nonnegative().optional(),
});

export const gradeJson = z.strictObject({
  lab: z.string(),
  student: z.string(),
  file: z.string(),
  points: z.int().nonnegative(),
  of: z.int().nonnegative(),
  /** Set if `--runs` was too low to include every kind of run, and null for a whole grade. */
  partial: z.strictObject({ runs: z.int(), runsNeeded: z.int() }).nullable().optional(),
  marks: z.array(mark),
  /** Results of the hidden runs; null if the code could not be loaded. `failed` lists their seeds. */
  hidden: z
    .strictObject({
      runs: z.int(),
      held: z.int(),
      failed: z.array(z.strictObject({ seed: z.int(), error: z.string().nullable() })),
      /** Number of messages in some of the runs, as a percentage of the reference solution; null if not counted. */
      messages: z.int().nullable(),
    })
    .nullable(),
  /** The student's written explanations, which a person grades. */
  words: z.array(z.strictObject({ title: z.string(), text: z.string() })),
  /** Hash of the code and of everything else that affects the points. */
  key: z.string(),
  /** The version of Zablab that gave the grade. Versions before 0.8.0 didn't record it. */
  version: z.string().optional(),
});

const retry = z.strictObject({
  /** The failure's scenario. Once it has passed, the grade may save another run under that name. Null in lab 7. */
  file: z.string().nullable(),
  passed: z.boolean(),
  /** What happened in the run. Its points don't count. */
  mark,
});

export const gradingReportJson = z.strictObject({
  formatVersion: z.literal(1),
  submissions: z.array(gradeJson),
  /** Submissions without points because they exceeded a limit of the grader. Running the command again retries them. */
  notJudged: z
    .array(z.strictObject({ lab: z.string(), student: z.string(), file: z.string(), why: z.string() }))
    .default([]),
  /** Students without a lab's file, and the files found instead. */
  missing: z.array(z.strictObject({ student: z.string(), found: z.array(z.string()) })),
  /** Files that weren't graded, usually because another file is that student's submission. */
  skipped: z.array(z.strictObject({ student: z.string(), file: z.string(), why: z.string() })).default([]),
  /** Directories that counted as one student's, although the names found in them may be several students. */
  unclear: z
    .array(z.strictObject({ student: z.string(), directory: z.string(), found: z.array(z.string()) }))
    .default([]),
  /** Pairs of students with similar code. */
  alike: z.array(z.strictObject({ lab: z.string(), students: z.tuple([z.string(), z.string()]), percent: z.int() })),
  /** Submissions that contain this percentage of a solution in Zablab's repository. */
  published: z.array(z.strictObject({ lab: z.string(), student: z.string(), percent: z.int() })).default([]),
  /**
   * Grades in `--out` that another grader had given, and their points then and now. `isSameInput` is true if nothing
   * else has changed.
   */
  regraded: z
    .array(
      z.strictObject({
        lab: z.string(),
        student: z.string(),
        before: z.int(),
        after: z.int(),
        isSameInput: z.boolean(),
      }),
    )
    .default([]),
  /** The result of the last failure's run with the latest code. Only a student's own test has one. */
  retry: retry.optional(),
  /** False when Ctrl-C ended the grading early. */
  complete: z.boolean(),
});

export type GradeJson = z.infer<typeof gradeJson>;
export type RetryJson = z.infer<typeof retry>;
export type GradingReportJson = z.infer<typeof gradingReportJson>;
