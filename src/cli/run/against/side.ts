/** Reads one side's runs from the output of `run --json`, which may be that of an earlier version. */

import { z } from 'zod';
import { findInvariant } from '../../../properties/names.ts';
import type { RequestCounts } from '../../../simulation/evidence.ts';
import { requestCountsJson } from '../../experiment/experiment-json.ts';

export interface SideRun {
  readonly values: Readonly<Record<string, string>>;
  /** Null if a single run crashed. */
  readonly seed: string | null;
  readonly traceHash: string;
  readonly isCrashed: boolean;
  /** Violations that the scenario doesn't expect. */
  readonly violated: readonly string[];
  /** Violations that it expects, but that didn't happen. */
  readonly missed: readonly string[];
  /** Its other unmet expectations and failed lines. */
  readonly unmet: readonly string[];
  readonly measurements: Readonly<Record<string, number | null>>;
  readonly atLeast: Readonly<Record<string, number>>;
  /** Null if that version doesn't count them. */
  readonly requestCounts: RequestCounts | null;
}

export const CRASHED_RUN: SideRun = {
  values: {},
  seed: null,
  traceHash: '',
  isCrashed: true,
  violated: [],
  missed: [],
  unmet: [],
  measurements: {},
  atLeast: {},
  requestCounts: { ended: 0, failed: 0 },
};

const shared = z.object({
  seed: z.string(),
  ok: z.boolean(),
  traceHash: z.string(),
  measurements: z.record(z.string(), z.number().nullable()),
  atLeast: z.record(z.string(), z.number()).default({}),
  requestCounts: requestCountsJson.nullable().default(null),
});

const experimentRun = shared
  .extend({
    values: z.record(z.string(), z.string()),
    unmet: z.array(z.string()),
    violated: z.array(z.string()),
    error: z.string().nullable(),
  })
  .transform(({ ok, unmet, error, ...run }): SideRun => ({
    ...run,
    ...splitUnmet(ok ? [] : unmet),
    isCrashed: error !== null,
  }));

const singleRun = shared
  .extend({
    properties: z.record(z.string(), z.string()),
    expectations: z.array(z.object({ text: z.string(), ok: z.boolean() })),
    steps: z.array(z.object({ problem: z.string().nullable() })).default([]),
  })
  .transform(({ ok, properties, expectations, steps, ...run }): SideRun => {
    const expected = expectations.map(({ text }) => findExpectedViolation(text));
    const violated = Object.keys(properties).filter((id) => properties[id] === 'violated' && !expected.includes(id));
    const unmet = [
      ...expectations.flatMap((each) => (each.ok ? [] : each.text)),
      ...steps.flatMap(({ problem }, i) => (problem === null ? [] : `step ${i + 1} of the lesson`)),
    ];
    return { ...run, ...splitUnmet(ok ? [] : unmet), values: {}, violated, isCrashed: false };
  });

export const sideRuns = z.union([
  z.object({ runs: z.array(experimentRun) }).transform(({ runs }) => runs),
  singleRun.transform((run) => [run]),
]);

function splitUnmet(texts: readonly string[]): Pick<SideRun, 'missed' | 'unmet'> {
  return {
    missed: texts.flatMap((text) => findExpectedViolation(text) ?? []),
    unmet: [...new Set(texts.filter((text) => findExpectedViolation(text) === null))],
  };
}

/** The JSON has only an expectation's text. */
function findExpectedViolation(text: string): string | null {
  const name = /^violates:? (\S+)$/.exec(text)?.[1];
  return name === undefined ? null : findInvariant(name);
}
