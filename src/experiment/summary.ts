/** Groups the finished runs of an experiment by setting. The result doesn't depend on the order in which they finished. */
import { ELECTIONS } from '../measurements/measure.ts';
import { formatAmount, type MeasurementUnit } from '../text/measurements.ts';
import { countRuns, type Experiment } from './experiment.ts';
import { measuredValue, type RunOutcome } from './outcome.ts';

export interface Summary {
  readonly experiment: Experiment;
  /** The runs of each setting, in the order of their seeds. */
  readonly rows: readonly (readonly RunOutcome[])[];
  /** All rows, one after another. */
  readonly runs: readonly RunOutcome[];
  readonly isComplete: boolean;
}

/** A value and the run that it came from. Infinity means "never". */
export interface Figure {
  readonly value: number;
  readonly run: RunOutcome;
}

/** One measurement over the seeds of one setting. */
export interface Spread {
  /** The measured value of each run, from lowest to highest. */
  readonly figures: readonly Figure[];
  readonly lowest: Figure;
  /** The median. With an even number of runs, it's the higher of the middle two, so that it belongs to a run that can be replayed. */
  readonly median: Figure;
  readonly highest: Figure;
}

export function summarize(experiment: Experiment, outcomes: readonly RunOutcome[]): Summary {
  const rows = experiment.settings.map((): RunOutcome[] => []);
  for (const outcome of outcomes) rows[outcome.setting]?.push(outcome);
  // Sorting by number is safe: an experiment with several seeds takes them from a numeric range.
  for (const row of rows) row.sort((a, b) => Number(a.seed) - Number(b.seed));
  return { experiment, rows, runs: rows.flat(), isComplete: outcomes.length === countRuns(experiment) };
}

/** Returns null if none of the runs has this measurement. */
export function computeSpread(runs: readonly RunOutcome[], name: string): Spread | null {
  const figures = runs
    .flatMap((run) => {
      const value = measuredValue(run, name);
      return value === undefined ? [] : [{ value, run }];
    })
    .sort((a, b) => (a.value === b.value ? 0 : a.value - b.value));
  const [lowest, median, highest] = [figures[0], figures[Math.floor(figures.length / 2)], figures.at(-1)];
  return lowest === undefined || median === undefined || highest === undefined ? null : { figures, lowest, median, highest };
}

export function findUnit({ experiment }: Summary, name: string): MeasurementUnit {
  return experiment.units.get(name) ?? 'count';
}

export function formatValue(unit: MeasurementUnit, value: number): string {
  return value === Infinity ? 'never' : formatAmount(unit, value);
}

/** Formats the lowest and highest value, such as `434 ms to 2.5 s`; '' if they read the same. */
export function formatRange(unit: MeasurementUnit, { lowest, highest }: Spread): string {
  const [low, high] = [formatValue(unit, lowest.value), formatValue(unit, highest.value)];
  return low === high ? '' : `${low} to ${high}`;
}

/** The shown measurement that answers the question: the first with an expectation, or else the first whose median depends on the setting. */
export function mainMeasurement(summary: Summary): string {
  const { shown, settings } = summary.experiment;
  const isExpected = (name: string): boolean => settings.some(({ thresholds }) => thresholds.some((each) => each.name === name));
  const isVaried = (name: string): boolean =>
    new Set(listMedians(summary, name).map(({ value }) => formatValue(findUnit(summary, name), value))).size > 1;
  return shown.find(isExpected) ?? shown.find(isVaried) ?? shown[0] ?? ELECTIONS;
}

/** Picks the run that's most worth a closer look: the median run of the setting with the worst median. */
export function pickExampleRun(summary: Summary, name: string): RunOutcome | null {
  const isLowerWorse = findUnit(summary, name) === 'per-second';
  const medians = listMedians(summary, name);
  const isWorse = (a: Figure, b: Figure): boolean => (isLowerWorse ? a.value < b.value : a.value > b.value);
  return medians.reduce<Figure | null>((worst, each) => (worst === null || isWorse(each, worst) ? each : worst), null)?.run ?? null;
}

function listMedians({ rows }: Summary, name: string): Figure[] {
  return rows.flatMap((runs) => computeSpread(runs, name)?.median ?? []);
}
