/** An experiment's results as a table for people, and as CSV with one row per run. */

import { formatCsvRows } from '../base/csv.ts';
import { formatCount, pluralize } from '../base/english.ts';
import { listWorkloads } from '../measurements/measure.ts';
import { parseThreshold } from '../scenario/workloads/measurement-names.ts';
import { formatMeasurement, withNotes, type MeasurementUnit } from '../text/measurements.ts';
import { describeSeeds } from './describe-runs.ts';
import { listUnmet } from './endings.ts';
import { countRuns, settingAt, type Experiment } from './experiment.ts';
import { findMeasurement, hasPassed, listNotFinal, type RunOutcome } from './outcome.ts';
import {
  computeSpread,
  describeSpreadBasis,
  findUnit,
  formatRange,
  listAsked,
  listShown,
  type Summary,
} from './summary.ts';

const UNMET_COLUMNS_MAX = 3;

/** Describes the size, such as `6 settings, seeds 1 to 20`. */
export function describeSize({ experiment, runs, isComplete }: Summary): string {
  const size = `${pluralize(experiment.settings.length, 'setting')}, ${describeSeeds(experiment)}`;
  return isComplete
    ? size
    : `${size}, ${formatCount(runs.length)} of ${pluralize(countRuns(experiment), 'run')} finished`;
}

/**
 * The table of measurements that goes with the table of lines, so it leaves the script's failures to that one. Null if
 * nothing was measured.
 */
export function tabulateAsked(summary: Summary): string[][] | null {
  const asked = listAsked(summary);
  return asked.length === 0
    ? null
    : tabulate(summary, asked, new Set(summary.runs.flatMap(({ failedLines }) => failedLines)));
}

/** Returns the header and one row per setting. A cell is the median, followed by the range if the seeds differ. */
export function tabulate(
  summary: Summary,
  shown = listShown(summary),
  omitted: ReadonlySet<string> = new Set(),
): string[][] {
  const { experiment, rows, isComplete } = summary;
  // A limit already has its measurement's column.
  const unmet = listUnmet(summary)
    .filter((text) => !omitted.has(text) && !shown.includes(parseThreshold(text)?.name ?? text))
    .slice(0, UNMET_COLUMNS_MAX);
  const hasLostQuorum = summary.runs.some(({ end }) => end?.leader === null);
  const header = [
    ...variableNames(experiment),
    ...(isComplete ? [] : ['runs']),
    ...shown,
    ...unmet,
    ...(hasLostQuorum ? ['quorum at the end'] : []),
  ];

  const body = rows.map((runs, setting) => [
    ...settingAt(experiment, setting).values,
    ...(isComplete ? [] : [formatCount(runs.length)]),
    ...shown.map((name) => formatCell(runs, name)),
    ...unmet.map((text) => formatFailures(runs.filter((run) => run.unmet.includes(text)).length, runs.length)),
    ...(hasLostQuorum ? [formatQuorums(runs)] : []),
  ]);

  return [header, ...body];
}

const CSV_UNITS: Readonly<Record<MeasurementUnit, string>> = { us: ' (ms)', 'per-second': ' (per second)', count: '' };

/**
 * Formats every measurement of every run. A cell says `never` for something that didn't happen, and is empty if the run
 * lacks it.
 */
export function formatCsv(summary: Summary): string {
  const { experiment, runs } = summary;
  const names = listMeasurements(summary);
  const titleOf = (name: string): string => name + CSV_UNITS[findUnit(summary, name)];
  const verdict = ['passed', 'problems', 'trace hash', 'unfinished', 'error names', 'warnings', 'not final'];
  const header = [...variableNames(experiment), 'seed', ...names.map(titleOf), ...verdict];
  const body = runs.map((run) => [
    ...settingAt(experiment, run.setting).values,
    run.seed,
    ...names.map((name) => formatCsvCell(run, name)),
    String(hasPassed(run)),
    [...run.unmet, ...run.violated, ...(run.crash === null ? [] : [run.crash])].join('; '),
    run.traceHash,
    run.measurements
      .flatMap((each) => (each.atLeast === undefined ? [] : `${each.name} ${formatMeasurement(each)}`))
      .join('; '),
    listWorkloads(run.measurements)
      .flatMap(({ workload, requests }) =>
        Object.entries(requests.errors).map(([error, count]) => `${workload} ${error} ${count}`),
      )
      .join('; '),
    run.warnings.map(({ text }) => text).join('; '),
    listNotFinal(run.measurements).join('; '),
  ]);

  return formatCsvRows([header, ...body]);
}

/** Names of all measurements, with the shown ones first. */
export function listMeasurements({ experiment }: Summary): string[] {
  return [...new Set([...experiment.shown, ...experiment.units.keys()])];
}

/** Converts a value for CSV and JSON, where times are in milliseconds. */
export function exportValue(unit: MeasurementUnit, value: number): number {
  return Math.round(unit === 'us' ? value : value * 1000) / 1000;
}

/** A setting without a failure may not have that line at all, so its cell doesn't say "met". */
function formatFailures(count: number, total: number): string {
  return count === 0 ? 'no failure' : `failed in ${formatCount(count)} of ${formatCount(total)}`;
}

function formatQuorums(runs: readonly RunOutcome[]): string {
  return `in ${formatCount(runs.filter(({ end }) => end !== null && end.leader !== null).length)} of ${formatCount(runs.length)}`;
}

function formatCsvCell(run: RunOutcome, name: string): string {
  const measured = findMeasurement(run, name);
  if (measured === undefined) return '';
  if (measured.value === null) return measured.kind === 'metric' ? '' : 'never';
  return String(exportValue(measured.unit, measured.value));
}

function variableNames({ variables }: Experiment): string[] {
  return variables.map(({ name }) => name);
}

function formatCell(runs: readonly RunOutcome[], name: string): string {
  const spread = computeSpread(runs, name);
  if (spread === null) return '-';
  return withNotes(formatMeasurement(spread.median.measured), [formatRange(spread), describeSpreadBasis(spread)], '; ');
}
