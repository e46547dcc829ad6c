/** Groups the finished runs of an experiment by setting. The result doesn't depend on the order in which they finished. */

import { isUnrepresentative } from '../measurements/limits.ts';
import { ELECTIONS, type Measurement } from '../measurements/measure.ts';
import { STUCK_US } from '../measurements/outages.ts';
import { describeBasis, formatMeasurement, hasAmount, type MeasurementUnit } from '../text/measurements.ts';
import { countRuns, listCommandMeasurements, settingAt, type Experiment } from './experiment.ts';
import { countLostWrites, findMeasurement, type RunOutcome } from './outcome.ts';
import { areClose, standsOut } from './statistics.ts';

export interface Summary {
  readonly experiment: Experiment;
  /** The runs of each setting, in the order of their seeds. */
  readonly rows: readonly (readonly RunOutcome[])[];
  /** All rows, one after another. */
  readonly runs: readonly RunOutcome[];
  readonly isComplete: boolean;
  /**
   * The release's bugs that cause the violation in the run that `pickRunToBlame` names. Finding them takes further
   * runs.
   */
  readonly blamedBugs?: readonly string[];
}

/** A measurement and the run that it came from. */
export interface Figure {
  /** Its place on an axis; Infinity if it has no number. */
  readonly value: number;
  readonly measured: Measurement;
  readonly run: RunOutcome;
}

/** One measurement over the seeds of one setting. */
export interface Spread {
  /** The measured value of each run, from lowest to highest. */
  readonly figures: readonly Figure[];
  readonly lowest: Figure;
  /**
   * The median. With an even number of runs, it's the higher of the middle two, so that it belongs to a run that can be
   * replayed.
   */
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

/** Whether there are runs, but none had anything to check. */
export function hasNoJudgedRun({ runs }: Summary): boolean {
  return runs.length > 0 && runs.every(({ isUnjudged }) => isUnjudged === true);
}

/** Returns null if none of the runs has this measurement. */
export function computeSpread(runs: readonly RunOutcome[], name: string): Spread | null {
  const figures = runs
    .flatMap((run) => {
      const measured = findMeasurement(run, name);
      return measured === undefined
        ? []
        : [{ value: hasAmount(measured) ? (measured.value ?? 0) : Infinity, measured, run }];
    })
    .sort((a, b) => (a.value === b.value ? 0 : a.value - b.value));
  // An unfinished run could still overtake the ones above it, which makes their ranks lower bounds too.
  const firstBound = figures.findIndex(({ measured }) => measured.atLeast !== undefined);
  const [lowest, median, highest] = [0, Math.floor(figures.length / 2), figures.length - 1].map((rank) => {
    const figure = figures[rank];
    if (figure === undefined || firstBound === -1 || rank <= firstBound || figure.value === Infinity) return figure;
    return { ...figure, measured: { ...figure.measured, atLeast: figure.value } };
  });
  return lowest === undefined || median === undefined || highest === undefined
    ? null
    : { figures, lowest, median, highest };
}

export function findUnit({ experiment }: Summary, name: string): MeasurementUnit {
  return experiment.units.get(name) ?? 'count';
}

/** Orders figures from low to high. A lower bound comes after every exact value. */
export function compareFigures(a: Figure, b: Figure): number {
  return Number(isOpenEnded(a)) - Number(isOpenEnded(b)) || (a.value === b.value ? 0 : a.value - b.value);
}

export function isOpenEnded({ value, measured }: Figure): boolean {
  return value === Infinity || measured.atLeast !== undefined;
}

/** Formats the lowest and highest value, such as `434 ms to 2.5 s`; '' if they read the same. */
export function formatRange({ lowest, highest }: Pick<Spread, 'lowest' | 'highest'>): string {
  const [low, high] = [formatMeasurement(lowest.measured), formatMeasurement(highest.measured)];
  if (low === high) return '';
  return `${low} to ${lowest.measured.atLeast === undefined ? high : high.replace('at least ', '')}`;
}

/** Says what the figures leave out, such as `85% failed`; '' if nothing. */
export function describeSpreadBasis({ figures }: Pick<Spread, 'figures'>): string {
  return describeBasis(figures.map(({ measured }) => measured));
}

/** The measurements under `show`, and then those without which they'd mislead: lost writes, and each command of a list. */
export function listShown({ experiment, runs }: Summary): string[] {
  const lost = runs.flatMap(({ measurements }) =>
    measurements.filter(({ kind, value }) => kind === 'lost' && value !== 0),
  );
  const speeds = experiment.shown.filter((name) => experiment.units.get(name) !== 'count');
  return [
    ...new Set([
      ...experiment.shown,
      ...lost.map(({ name }) => name),
      ...speeds.flatMap((name) => listCommandMeasurements(experiment, name)),
    ]),
  ];
}

/**
 * Like `listShown`, but without the count of elections that every run has, unless the file asks about it. It may be
 * empty.
 */
export function listAsked(summary: Summary): string[] {
  const { hasShow, settings } = summary.experiment;
  const isAsked = hasShow || settings.some(({ thresholds }) => thresholds.some(({ name }) => name === ELECTIONS));
  return listShown(summary).filter((name) => isAsked || name !== ELECTIONS);
}

/**
 * The measurement that answers the question: the first under `show`. Without `show`, it's lost writes, then one that
 * clearly differs, then one with an expectation, and then the first that depends on the setting, with a timed wait or a
 * real outage before any speed. If nothing differs, a failover's outage is the answer, however short.
 */
export function mainMeasurement(summary: Summary): string {
  const { experiment, runs } = summary;
  const { shown, hasShow, settings } = experiment;
  const lost = runs
    .find((run) => countLostWrites(run) > 0)
    ?.measurements.find(({ kind, value }) => kind === 'lost' && value !== 0);
  const isExpected = (name: string): boolean =>
    settings.some(({ thresholds }) => thresholds.some((each) => each.name === name));
  const isDowntime = (name: string): boolean =>
    listMedians(summary, name).some(
      ({ value, measured: { kind } }) => kind === 'wait' || (kind === 'outage' && value >= STUCK_US),
    );

  const unpooled = shown.flatMap((name) => [
    ...(findUnit(summary, name) === 'count' ? [] : listCommandMeasurements(experiment, name)),
    name,
  ]);
  if (hasShow) return shown.slice(0, 1).find(isExpected) ?? unpooled[0] ?? ELECTIONS;

  const downtimes = shown.filter(isDowntime);
  const candidates = downtimes.length > 0 ? downtimes : unpooled.filter((name) => name !== ELECTIONS);
  const hasFailover = downtimes.length === 0 && listMedians(summary, ELECTIONS).some(({ value }) => value > 0);
  const fallback =
    (hasFailover ? shown.find((name) => name.endsWith(' outage')) : undefined) ?? candidates[0] ?? ELECTIONS;
  const preferred = shown.find(isExpected) ?? candidates.find((name) => dependsOnSetting(summary, name)) ?? fallback;

  const others = [...candidates, ...unpooled.filter((name) => name !== ELECTIONS)];
  return lost?.name ?? findClearDifference(summary, [...new Set([preferred, ...others])]) ?? preferred;
}

/** Returns the first measurement that clearly differs between settings. A large difference goes before a small one. */
function findClearDifference({ rows }: Summary, names: readonly string[]): string | undefined {
  const comparisons = (names.length * rows.length * (rows.length - 1)) / 2;
  const differences = names.flatMap((name) => {
    const spreads = rows
      .flatMap((runs) => computeSpread(runs, name) ?? [])
      .filter(({ median: { measured } }) => measured.kind === 'outage' || !isUnrepresentative(measured))
      .sort((a, b) => compareFigures(a.median, b.median));

    const [low, high] = [spreads[0], spreads.at(-1)];
    if (low === undefined || high === undefined || low.median.value === high.median.value) return [];
    return standsOut(low, high, comparisons) ? { name, isLarge: !areClose(low, high) } : [];
  });

  return (differences.find(({ isLarge }) => isLarge) ?? differences[0])?.name;
}

export function dependsOnSetting(summary: Summary, name: string): boolean {
  return new Set(listMedians(summary, name).map(({ measured }) => formatMeasurement(measured))).size > 1;
}

/** Picks the run that's most worth a closer look: one that lost writes, or else the median run of the worst setting. */
export function pickExampleRun(summary: Summary, name: string): RunOutcome | null {
  const sign = findUnit(summary, name) === 'per-second' ? -1 : 1;
  const [worst] = listMedians(summary, name).sort(
    (a, b) =>
      Number(isUnrepresentative(b.measured)) - Number(isUnrepresentative(a.measured)) || sign * compareFigures(b, a),
  );
  return summary.runs.find((run) => countLostWrites(run) > 0) ?? worst?.run ?? null;
}

/** The first run with a violation, if a release's bugs may have caused it. */
export function pickRunToBlame({ experiment, runs, isComplete }: Summary): RunOutcome | null {
  const run = runs.find(({ violation }) => violation !== null);
  return isComplete && run !== undefined && settingAt(experiment, run.setting).presets.some((name) => name !== 'fixed')
    ? run
    : null;
}

function listMedians({ rows }: Summary, name: string): Figure[] {
  return rows.flatMap((runs) => computeSpread(runs, name)?.median ?? []);
}
