/** `zablab run` on a scenario with `problem`: its key, as text and as JSON. */

import { assert } from '../../base/assert.ts';
import { escapeControlChars } from '../../base/text.ts';
import { readProblemVariants, type ProblemVariant } from '../../practice/own-problem.ts';
import { hasOwnRun, judgeOwnRun, type OwnRunVerdict } from '../../practice/own-run.ts';
import type { Problem } from '../../practice/problem.ts';
import { InputError } from '../../scenario/input-error.ts';
import { exportWarning, formatWarning } from '../../simulation/warnings/warning.ts';
import type { ExperimentFlags } from '../experiment/options.ts';
import { formatSetFlags } from '../io/run-options.ts';
import { wholeFileLocation, type ScenarioInput } from '../io/scenario-input.ts';
import { parseSetFlags, readExperimentKeys } from '../io/variables.ts';
import type { ProblemJson } from './problem-json.ts';

export interface ProblemKey {
  readonly text: string;
  readonly json: ProblemJson;
  /** Whether the scenario also has a script or expectations of its own, and is one run. */
  readonly isRun: boolean;
  /** With several variants, the checks that their own scripts fail. */
  readonly failures: readonly string[];
}

/** These choose or report a run. */
const RUN_FLAGS = ['seed', 'seeds', 'preset', 'bug', 'until', 'level', 'trace', 'client', 'csv', 'plot'] as const;

const UNJUDGED: OwnRunVerdict = { failures: [], warnings: [] };

/** Throws InputError. */
export function markProblem(input: ScenarioInput, flags: ExperimentFlags): ProblemKey {
  const given = parseSetFlags(flags.set ?? [], readExperimentKeys(input).variables);
  const variants = readProblemVariants(input.text, input.file, given);
  const [first] = variants;
  assert(first !== undefined, 'a problem has a variant');

  const isRun = hasOwnRun(first.scenario) && variants.length === 1;
  const marked = variants.map((variant) => ({ ...variant, ...(isRun ? UNJUDGED : judgeOwnRun(variant.scenario)) }));
  const keys = marked.map((variant) => formatKey(variant, variants.length > 1));

  const failed = marked.filter(({ failures }) => failures.length > 0);
  const failures = failed.flatMap((variant) => variant.failures.map((text) => `${nameVariant(variant)}: ${text}`));
  const advice = failed.slice(0, 1).map((variant) => `FAILED. To see why, run it with ${nameVariant(variant)}\n`);

  const json: ProblemJson = {
    formatVersion: 1,
    ok: failures.length === 0,
    scenario: first.scenario.document.name,
    file: input.file,
    problem: exportKey(first.problem),
    ...(variants.length > 1 && {
      variants: variants.map(({ values, problem }) => ({ values, problem: exportKey(problem) })),
    }),
    warnings: marked.flatMap(({ warnings }) => warnings.map(exportWarning)),
  };
  return { text: [...keys, ...advice].join('\n'), json, isRun, failures };
}

/** Throws InputError for a flag that would change nothing, because only the key is printed. */
export function refuseRunFlags(flags: ExperimentFlags): void {
  const given = { ...flags, preset: flags.preset ?? flags.presets };
  const flag = RUN_FLAGS.find((name) => (given[name]?.length ?? 0) > 0);
  if (flag === undefined) return;

  throw new InputError(
    wholeFileLocation(`--${flag}`),
    "only works for a run, but a problem's key follows from a rule.",
  );
}

function exportKey({ kind, choices }: Problem): ProblemJson['problem'] {
  return { kind, choices: choices.map(({ label, can }) => ({ label, can })) };
}

function nameVariant({ values }: ProblemVariant): string {
  return formatSetFlags(Object.entries(values).map(([name, value]) => ({ name, values: [value] }))).join(' ');
}

function formatKey(variant: ProblemVariant & OwnRunVerdict, isOneOfSeveral: boolean): string {
  const { question, choices } = variant.problem;
  const width = Math.max(...choices.map(({ label }) => label.length));

  const lines = [
    isOneOfSeveral ? `${question} (${nameVariant(variant)})` : question,
    ...choices.map(({ label, can, why }) => `  ${can ? 'can  ' : "can't"}  ${label.padEnd(width)}  ${why}`),
    ...variant.failures.map((text) => `  ✗ In its own run, ${text}`),
    ...variant.warnings.map(formatWarning),
  ];
  return lines.map((line) => `${escapeControlChars(line)}\n`).join('');
}
