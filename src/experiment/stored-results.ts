/**
 * An experiment's main measurement in a few hundred bytes of JSON, so that a gallery can draw it without running
 * anything.
 */

import type { Variable } from '../scenario/experiment-keys.ts';
import type { MeasuredValue, MeasurementKind, MeasurementUnit } from '../text/measurements.ts';
import type { Experiment } from './experiment.ts';
import { emptyOutcome, type RunOutcome } from './outcome.ts';
import { summarize, type Summary } from './summary.ts';

export interface StoredResults {
  readonly measurement: string;
  readonly unit: MeasurementUnit;
  readonly kind: MeasurementKind;
  readonly variables: readonly Variable[];
  /** Events in all runs together. */
  readonly events: number;
  /** One figure per seed. An unfinished one has its lower bound. */
  readonly rows: readonly {
    readonly values: readonly string[];
    readonly figures: readonly (number | Pick<MeasuredValue, 'value' | 'atLeast'>)[];
  }[];
}

/** Returns a summary that's just complete enough to plot. Its runs can't be opened. */
export function restoreResults({ measurement: name, unit, kind, variables, rows }: StoredResults): Summary {
  const units = new Map([[name, unit]]);
  const settings = rows.map(({ values }) => ({
    values,
    text: '',
    units,
    unmeasured: new Map(),
    overrides: {},
    presets: [],
    hasChecks: false,
    timing: 'realistic' as const,
    expectations: [],
    thresholds: [],
  }));

  const seeds = (rows[0]?.figures ?? []).map((_, i) => String(i + 1));
  const experiment: Experiment = {
    file: '',
    name: '',
    about: '',
    variables,
    settings,
    seeds,
    lines: [],
    units,
    shown: [name],
    hasShow: true,
    warnings: [],
  };

  const outcomes = rows.flatMap(({ figures }, setting) =>
    figures.map((value, i): RunOutcome => ({
      ...emptyOutcome({ setting, seed: String(i + 1) }),
      measurements: [{ name, unit, kind, ...(typeof value === 'number' ? { value } : value) }],
    })),
  );

  return summarize(experiment, outcomes);
}
