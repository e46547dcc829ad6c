/** An experiment's results as plain data, for `zablab run --json` and the library. Times are in milliseconds. */

import { listWorkloads, type Measurement } from '../measurements/measure.ts';
import { exportWarning } from '../simulation/warnings/warning.ts';
import { formatAnswer } from './answer.ts';
import { settingAt, type Experiment } from './experiment.ts';
import { listDistinctWarnings } from './findings.ts';
import { hasPassed, listNotFinal, type RunOutcome } from './outcome.ts';
import { computeSpread, findUnit, hasNoJudgedRun, mainMeasurement, type Figure, type Summary } from './summary.ts';
import { exportValue, listMeasurements } from './table.ts';

const JSON_UNITS = { us: 'ms', 'per-second': 'per-second', count: 'count' } as const;

/** `extend` returns the caller's own fields for a run. */
export function buildResultsJson<Extra extends object>(summary: Summary, extend: (run: RunOutcome) => Extra) {
  const { experiment, rows, runs, isComplete } = summary;
  const columns = listMeasurements(summary).map((name) => ({ name, unit: findUnit(summary, name) }));
  return {
    experiment: experiment.name,
    ok: isComplete && !hasNoJudgedRun(summary) && runs.every(hasPassed),
    complete: isComplete,
    answer: formatAnswer(summary, mainMeasurement(summary)),
    units: exportUnits(columns),
    settings: rows.map((own, setting) => ({
      values: nameValues(experiment, setting),
      measurements: Object.fromEntries(columns.flatMap(({ name }) => spreadEntry(own, name))),
      presets: [...settingAt(experiment, setting).presets],
      timing: settingAt(experiment, setting).timing,
    })),
    runs: runs.map((run) => ({
      values: nameValues(experiment, run.setting),
      seed: run.seed,
      ok: hasPassed(run),
      measurements: exportMeasurements(run.measurements),
      unmet: [...run.unmet],
      violated: [...run.violated],
      inconclusive: [...run.inconclusive],
      events: run.events,
      traceHash: run.traceHash,
      ...extend(run),
      ...exportBasis(run.measurements),
      warnings: run.warnings.map(exportWarning),
      leader: run.end?.leader ?? null,
      outsideQuorum: (run.end?.outsiders ?? []).map(({ name }) => name),
    })),
    warnings: listDistinctWarnings(summary).map(exportWarning),
  };
}

export function exportUnits(measurements: readonly Pick<Measurement, 'name' | 'unit'>[]) {
  return Object.fromEntries(measurements.map(({ name, unit }) => [name, JSON_UNITS[unit]] as const));
}

export function exportMeasurements(measurements: readonly Measurement[]): Record<string, number | null> {
  return Object.fromEntries(measurements.map((each) => [each.name, exportFigure(each)]));
}

/** The lower bounds of the unfinished measurements, and the requests behind each workload's figures. */
export function exportBasis(measurements: readonly Measurement[]) {
  const bounds = measurements.flatMap(({ name, unit, atLeast }) =>
    atLeast === undefined ? [] : [[name, exportValue(unit, atLeast)] as const],
  );
  const workloads = listWorkloads(measurements).map(
    ({ workload, requests: { succeeded, rejected, errors, stop } }) =>
      [workload, { succeeded, rejected, errors, stopped: stop !== null && stop !== 'imminent' }] as const,
  );
  return {
    atLeast: Object.fromEntries(bounds),
    notFinal: listNotFinal(measurements),
    requests: Object.fromEntries(workloads),
  };
}

function exportFigure({ unit, value }: Measurement): number | null {
  return value === null ? null : exportValue(unit, value);
}

function nameValues(experiment: Experiment, setting: number): Record<string, string> {
  const { values } = settingAt(experiment, setting);
  return Object.fromEntries(experiment.variables.map(({ name }, i) => [name, values[i] ?? '']));
}

function spreadEntry(runs: readonly RunOutcome[], name: string) {
  const spread = computeSpread(runs, name);
  const figure = ({ measured, run }: Figure) => ({
    value: exportFigure(measured),
    seed: run.seed,
    ...(measured.atLeast !== undefined && { atLeast: exportValue(measured.unit, measured.atLeast) }),
  });
  return spread === null
    ? []
    : [
        [
          name,
          { lowest: figure(spread.lowest), median: figure(spread.median), highest: figure(spread.highest) },
        ] as const,
      ];
}
