/** The steps that explain a violation, as `run`, `explain`, and `report` print them. */

import { z } from 'zod';
import { makeNameLookup } from '../../ensemble/names.ts';
import { explainViolation } from '../../explain/explain-violation.ts';
import { explanationText } from '../../explain/explanation-text.ts';
import type { Explanation } from '../../explain/steps/explanation.ts';
import type { Violation } from '../../properties/catalog.ts';
import type { Run, RunOptions } from '../../simulation/run-scenario.ts';
import { makeProgressLine, type Terminal } from '../io/terminal.ts';

const texts = z.array(z.string()).readonly();

/** How a run came to violate an invariant. */
export const violationStepsJson = z.strictObject({
  property: z.string(),
  headline: z.string(),
  /** IDs of the bugs that are responsible. Empty if the violation needs none, or if the run is too long to find out. */
  bugs: texts,
  /** The first step that Zab's specification doesn't allow, with all the conditions of its rule; null if there is none. */
  brokenRule: z
    .strictObject({
      event: z.int().nonnegative(),
      atUs: z.number().nonnegative(),
      server: z.string(),
      rule: z.string(),
      conditions: z.array(z.strictObject({ text: z.string(), holds: z.boolean(), values: z.string() })).readonly(),
    })
    .nullable(),
  /** The steps in order. The last one is the violation. */
  steps: z.array(
    z.strictObject({
      kind: z.enum(['request', 'fault', 'bug', 'election', 'sync', 'recovery', 'violation']),
      event: z.int().nonnegative(),
      atUs: z.number().nonnegative(),
      title: z.string(),
      text: z.string(),
      /** What the bug does at this step, and what the fix does instead. */
      contrast: z.strictObject({ bug: texts, fix: texts }).nullable(),
      /** The faults between this step and the next one. */
      sequel: z.string(),
      /** The line of a client's program that the step is about. */
      place: z.strictObject({ file: z.string(), line: z.int() }).nullable(),
      servers: texts,
      clients: texts,
      /** Zxids as `epoch.counter`. */
      zxids: texts,
      paths: texts,
    }),
  ),
});

export interface ViolationSteps {
  readonly explanation: Explanation;
  /** The steps for the terminal, followed by a line break. */
  readonly text: string;
  /** The headline and the violation, in one line. */
  readonly summary: string;
  readonly json: z.output<typeof violationStepsJson>;
}

/** Explains a violation of `run`, which was opened with `options`. Returns null if there is no violation, or on Ctrl-C. */
export async function explainViolationSteps(
  run: Run,
  options: RunOptions,
  violation: Violation | null,
  terminal: Terminal,
  explain: (
    scenario: Run['scenario'],
    options: RunOptions,
    violation: Violation,
  ) => Generator<void, Explanation> = explainViolation,
): Promise<ViolationSteps | null> {
  if (violation === null) return null;
  const explanation = await finishInterruptibly(
    explain(run.scenario, options, violation),
    violation.property,
    terminal,
  );
  if (explanation === null) return null;

  const text = explanationText(explanation, terminal.colors.bold, terminal.columns);
  return { explanation, summary: summaryOf(explanation), text, json: jsonOf(explanation, run) };
}

/** Shows that `subject` is being explained meanwhile. Returns null on Ctrl-C. */
export async function finishInterruptibly<T>(
  work: Generator<void, T>,
  subject: string,
  terminal: Terminal,
): Promise<T | null> {
  const progress = makeProgressLine(terminal);
  try {
    for (let step = work.next(); ; step = work.next()) {
      if (step.done === true) return step.value;
      progress.show(() => `explaining ${subject}`);
      if (await terminal.breathe()) return null;
    }
  } finally {
    progress.clear();
  }
}

function summaryOf({ headline, invariant, steps }: Explanation): string {
  return `${headline} (${invariant.id}): ${steps.at(-1)?.title}\n`;
}

function jsonOf(
  { headline, invariant, causes: [bugs = []], brokenRule, steps }: Explanation,
  { ensemble }: Run,
): ViolationSteps['json'] {
  const names = makeNameLookup(ensemble);
  return {
    property: invariant.id,
    headline,
    bugs,
    brokenRule: brokenRule && {
      event: brokenRule.event,
      atUs: brokenRule.at,
      server: brokenRule.firing.server,
      rule: brokenRule.firing.rule,
      conditions: brokenRule.firing.conditions,
    },
    steps: steps.map(({ kind, event, at, title, text, contrast, sequel, place, servers, clients, zxids, paths }) => ({
      kind,
      event,
      atUs: at,
      title,
      text,
      contrast,
      sequel,
      place,
      servers: servers.map(names.node),
      clients: clients.map(names.node),
      zxids: zxids.map(names.zxid),
      paths,
    })),
  };
}
