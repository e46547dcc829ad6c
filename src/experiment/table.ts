/** An experiment's results as a table for people, and as CSV with one row per run. */
import { formatCount, pluralize } from '../base/english.ts';
import type { MeasurementUnit } from '../text/measurements.ts';
import { formatCsvRows } from '../base/csv.ts';
import { countRuns, settingAt, type Experiment } from './experiment.ts';
import { hasPassed, measuredValue, type RunOutcome } from './outcome.ts';
import { computeSpread, findUnit, formatRange, formatValue, type Summary } from './summary.ts';

/** Describes the size, such as `6 settings, seeds 1 to 20`. */
export function describeSize({ experiment, runs, isComplete }: Summary): string {
  const { settings, seeds } = experiment;
  const size = `${pluralize(settings.length, 'setting')}, ${seeds.length === 1 ? `seed ${seeds[0]}` : `seeds ${seeds[0]} to ${seeds.at(-1)}`}`;
  return isComplete ? size : `${size}, ${formatCount(runs.length)} of ${pluralize(countRuns(experiment), 'run')} finished`;
}

/** Returns the header and one row per setting. A cell is the median, followed by the range if the seeds differ. */
export function tabulate(summary: Summary): string[][] {
  const { experiment, rows, isComplete } = summary;
  const units = experiment.shown.map((name) => findUnit(summary, name));
  const header = [...variableNames(experiment), ...(isComplete ? [] : ['runs']), ...experiment.shown];
  const body = rows.map((runs, setting) => [
    ...settingAt(experiment, setting).values,
    ...(isComplete ? [] : [formatCount(runs.length)]),
    ...experiment.shown.map((name, i) => formatCell(runs, name, units[i] ?? 'count')),
  ]);
  return [header, ...body];
}

const CSV_UNITS: Readonly<Record<MeasurementUnit, string>> = { us: ' (ms)', 'per-second': ' (per second)', count: '' };

/** Formats every measurement of every run. A cell says `never` for something that didn't happen, and is empty if the run lacks it. */
export function formatCsv(summary: Summary): string {
  const { experiment, runs } = summary;
  const columns = listMeasurements(summary).map((name) => ({ name, unit: findUnit(summary, name) }));
  const titles = columns.map(({ name, unit }) => name + CSV_UNITS[unit]);
  const header = [...variableNames(experiment), 'seed', ...titles, 'passed', 'problems', 'trace hash'];
  const body = runs.map((run) => [
    ...settingAt(experiment, run.setting).values,
    run.seed,
    ...columns.map(({ name, unit }) => {
      const value = measuredValue(run, name);
      return value === undefined ? '' : String(exportValue(unit, value) ?? 'never');
    }),
    String(hasPassed(run)),
    [...run.unmet, ...run.violated, ...(run.crash === null ? [] : [run.crash])].join('; '),
    run.traceHash,
  ]);
  return formatCsvRows([header, ...body]);
}

/** Names of all measurements, with the shown ones first. */
export function listMeasurements({ experiment }: Summary): string[] {
  return [...new Set([...experiment.shown, ...experiment.units.keys()])];
}

/** Converts a value for CSV and JSON, where times are in milliseconds and "never" is null. */
export function exportValue(unit: MeasurementUnit, value: number): number | null {
  return value === Infinity ? null : Math.round(unit === 'us' ? value : value * 1000) / 1000;
}

function variableNames({ variables }: Experiment): string[] {
  return variables.map(({ name }) => name);
}

function formatCell(runs: readonly RunOutcome[], name: string, unit: MeasurementUnit): string {
  const spread = computeSpread(runs, name);
  if (spread === null) return '-';
  const range = formatRange(unit, spread);
  return `${formatValue(unit, spread.median.value)}${range === '' ? '' : ` (${range})`}`;
}
