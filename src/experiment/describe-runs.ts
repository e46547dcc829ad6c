/** Names groups of settings and runs in an answer. */

import { formatCount, pluralize } from '../base/english.ts';
import { settingAt, type Experiment } from './experiment.ts';
import type { RunOutcome } from './outcome.ts';
import type { Summary } from './summary.ts';

/** A piece of an answer. A page sets the figures in bold. */
export interface AnswerPart {
  readonly text: string;
  readonly isFigure: boolean;
}

/** Starts in lowercase, and has no period. */
export type Sentence = readonly (string | AnswerPart)[];

export function emphasize(text: string): AnswerPart {
  return { text, isFigure: true };
}

/** Says which runs these are, such as `in every run`, `with force=false`, or `in 3 of 10 runs with fault=pause`. */
export function describeRuns({ experiment, rows, runs: all }: Summary, runs: readonly RunOutcome[]): string {
  if (runs.length === all.length) return all.length === 1 ? 'in the one run' : 'in every run';
  const settings = [...new Set(runs.map(({ setting }) => setting))];
  const total = settings.reduce((sum, setting) => sum + (rows[setting]?.length ?? 0), 0);
  const shared = describeSettings(experiment, settings);
  if (runs.length === total) return `with ${shared}`;
  return `in ${formatCount(runs.length)} of ${pluralize(total, 'run')}${shared === '' ? '' : ` with ${shared}`}`;
}

/**
 * Describes a group of variable combinations by their shared values, such as `fault=pause or power-loss, tick=2s`. If
 * that would also match combinations outside the group, it names only the first.
 */
export function describeSettings(experiment: Experiment, settings: readonly number[]): string {
  const used = listUsedValues(experiment, settings);
  if (!isDescribedExactly(experiment, settings)) {
    return `${describeSettings(experiment, settings.slice(0, 1))}, and ${pluralize(settings.length - 1, 'other setting')}`;
  }
  return experiment.variables
    .flatMap(({ values }, i) => (used[i]?.length === values.length ? [] : describeValues(experiment, i, used[i] ?? [])))
    .join(', ');
}

/** Such as `fault=kill or pause`, or `fault set to kill or pause`. */
export function describeValues(
  { variables, isInWords = false }: Experiment,
  variable: number,
  values: readonly (string | undefined)[],
): string {
  const choices = values.map((each) => quoteValue(each)).join(' or ');
  return `${variables[variable]?.name}${isInWords ? ' set to ' : '='}${choices}`;
}

/** Whether no other setting combines the same values. */
export function isDescribedExactly(experiment: Experiment, settings: readonly number[]): boolean {
  return (
    listUsedValues(experiment, settings).reduce((product, values) => product * values.length, 1) === settings.length
  );
}

function quoteValue(value = ''): string {
  return value.includes(',') ? `"${value}"` : value;
}

function listUsedValues(experiment: Experiment, settings: readonly number[]): (string | undefined)[][] {
  return experiment.variables.map((_, i) => [
    ...new Set(settings.map((setting) => settingAt(experiment, setting).values[i])),
  ]);
}

/** Such as `seeds 1 to 10`. */
export function describeSeeds({ seeds }: Experiment): string {
  return seeds.length === 1 ? `seed ${seeds[0]}` : `seeds ${seeds[0]} to ${seeds.at(-1)}`;
}

export function describeSetting(experiment: Experiment, setting: number): string {
  return settingAt(experiment, setting)
    .values.map((value, i) => describeValues(experiment, i, [value]))
    .join(', ');
}
