// Compares what a run of the tests cost with the record, or turns it into a new record.

import { costOf, type Duration, type Durations } from './durations.ts';

export interface MeasuredTest {
  readonly name: string;
  readonly cpuSeconds: number;
}

/** A file whose tests all passed. */
export interface MeasuredFile {
  readonly path: string;
  readonly cpuSeconds: number;
  readonly wallSeconds: number;
  readonly tests: readonly MeasuredTest[];
}

/** What `calibrationSeconds` takes on the reference machine, with Node 26. Another Node compiles it differently. */
export const REFERENCE_CALIBRATION_SECONDS = 0.0085;

/** A shorter run spends too much of its time on loading and compiling to be compared with the record. */
const COMPARED_FILES_MIN = 50;
const LONGEST_TESTS_NAMED = 10;

/** Returns the lines that name new files, and files that have outgrown their record. */
export function describeCosts(durations: Durations, files: readonly MeasuredFile[]): string[] {
  const unrecorded = files.filter(({ path }) => !(path in durations)).map(({ path }) => `${path} has no recorded cost`);
  const recorded = files.filter(({ path }) => path in durations);
  const scale = recorded.length < COMPARED_FILES_MIN ? null : findScale(durations, recorded);

  const lines = [...unrecorded, ...(scale === null ? [] : listOutgrown(durations, recorded, scale))];
  if (lines.length === 0) return [];
  return [
    'Costs to look at, in CPU seconds of the reference machine (see "What a test may cost" in docs/contributing.md):',
    ...lines.map((line) => `  ${line}`),
  ];
}

/** Returns the durations with those of these files replaced. `calibrations` are this machine's times for the fixed work. */
export function recordCosts(
  durations: Durations,
  files: readonly MeasuredFile[],
  calibrations: readonly number[],
  isFullRun: boolean,
): Durations {
  const scale = calibratedScale(calibrations);

  const entries = files.map(({ path, cpuSeconds, wallSeconds }): [string, Duration] => {
    const earlier = durations[path];
    const cpu = Math.round(cpuSeconds * scale * 10) / 10;
    if (isFullRun) return [path, { cpu, ...earlier, full: Math.ceil(cpu) }];

    const mostlyWaits = wallSeconds > 10 && wallSeconds > 4 * cpuSeconds;
    return [
      path,
      {
        cpu,
        ...(mostlyWaits && { wall: Math.round(wallSeconds) }),
        ...(earlier?.full !== undefined && { full: earlier.full }),
      },
    ];
  });
  return { ...durations, ...Object.fromEntries(entries) };
}

/** Returns the factor from this machine's seconds to the record's, given its times for the fixed work. */
export function calibratedScale(calibrations: readonly number[]): number {
  return REFERENCE_CALIBRATION_SECONDS / median(calibrations);
}

/**
 * Returns the factor from this machine's seconds to the record's. Most files haven't changed, so their median ratio
 * gives it.
 */
function findScale(durations: Durations, files: readonly MeasuredFile[]): number | null {
  const measurable = files.filter(({ path, cpuSeconds }) => cpuSeconds > 0 && costOf(durations, path) >= 1);
  return measurable.length === 0
    ? null
    : median(measurable.map(({ path, cpuSeconds }) => costOf(durations, path) / cpuSeconds));
}

function listOutgrown(durations: Durations, files: readonly MeasuredFile[], scale: number): string[] {
  return files.flatMap(({ path, cpuSeconds }) => {
    const [seconds, recorded] = [cpuSeconds * scale, costOf(durations, path)];
    return seconds > 2 * recorded + 5 ? `${path} took ${Math.round(seconds)} s, but its record is ${recorded} s` : [];
  });
}

export function listLongestTests(files: readonly MeasuredFile[], scale: number): string[] {
  return files
    .flatMap(({ path, tests }) =>
      tests.map(({ name, cpuSeconds }) => ({ path, name, seconds: Math.round(cpuSeconds * scale) })),
    )
    .filter(({ seconds }) => seconds > 0)
    .toSorted((a, b) => b.seconds - a.seconds)
    .slice(0, LONGEST_TESTS_NAMED)
    .map(({ path, name, seconds }) => `${path} > ${name} took ${seconds} s`);
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]!;
}
