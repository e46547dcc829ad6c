/**
 * Compares one measurement across the settings, and says how far the seeds support that. Two settings are compared only
 * if they differ in one variable.
 */

import { formatCount, joinWithAnd, pluralize } from '../base/english.ts';
import { isUnrepresentative } from '../measurements/limits.ts';
import { formatAmount, formatMeasurement, hasAmount, withNotes } from '../text/measurements.ts';
import { describeSettings, describeValues, emphasize, type Sentence } from './describe-runs.ts';
import { settingAt, type Experiment } from './experiment.ts';
import { listKnownCauses } from './outcome.ts';
import { compareSpreads, splitIntoGroups, type Comparison } from './statistics.ts';
import {
  compareFigures,
  computeSpread,
  describeSpreadBasis,
  formatRange,
  type Figure,
  type Spread,
  type Summary,
} from './summary.ts';

interface MeasuredSetting extends Spread {
  readonly setting: number;
}

/** The settings that differ from the highest one in just this variable, and the highest one itself, from low to high. */
interface Contrast {
  readonly variable: number;
  readonly ranked: readonly MeasuredSetting[];
}

const SEEDS_FOR_GROUPS = 20;

export function describeSpreads(experiment: Experiment, ranked: readonly MeasuredSetting[], noun: string): Sentence[] {
  const subject = ranked.some(({ figures }) => figures.length > 1)
    ? `the median ${noun}`
    : `with one seed, the ${noun}`;
  const isUniform = new Set(ranked.map(medianText)).size <= 1;
  return [
    ...(isUniform || listVaried(experiment).length < 2
      ? [describeMedians(experiment, ranked, subject)]
      : describeContrasts(experiment, ranked, subject)),
    describeGroups(experiment, ranked),
    ...describeCertainty(experiment, ranked, noun),
  ];
}

export function hasTooFewSeeds(experiment: Experiment, ranked: readonly MeasuredSetting[]): boolean {
  return listContrasts(experiment, ranked).some((contrast) => compareEnds(contrast.ranked) === 'too-few-seeds');
}

/**
 * Sorts by median. A setting whose figure would flatter it isn't ranked, and neither are lost writes. `describeHarm`
 * covers both.
 */
export function rankSettings({ rows, runs: all }: Summary, name: string): MeasuredSetting[] {
  const most = computeSpread(all, name)?.highest;
  if (most?.measured.kind === 'lost' && most.value > 0) return [];
  const isFlattering = ({ measured }: Figure): boolean =>
    isUnrepresentative(measured) && (measured.kind !== 'outage' || !hasAmount(measured));
  return rows
    .flatMap((runs, setting) => {
      const spread = computeSpread(runs, name);
      return spread === null || 2 * spread.figures.filter(isFlattering).length >= spread.figures.length
        ? []
        : [{ ...spread, setting }];
    })
    .sort((a, b) => compareFigures(a.median, b.median));
}

/** A table says that a wait ended `not within 60.0 s`, but a sentence says that its time is `over 60.0 s`. */
function medianText({ median: { measured } }: Spread): string {
  const { kind, unit, value, atLeast } = measured;
  return kind === 'wait' && value === null && atLeast !== undefined
    ? `over ${formatAmount(unit, atLeast)}`
    : formatMeasurement(measured);
}

function describeMedians(experiment: Experiment, ranked: readonly MeasuredSetting[], subject: string): Sentence {
  const [low, high] = [ranked[0], ranked.at(-1)];
  if (low === undefined || high === undefined) return [];

  const { kind, value } = low.median.measured;
  const state = (spread: Spread, extra = ''): Sentence => {
    const tied = ranked.filter((each) => medianText(each) === medianText(spread));
    const settings = describeSettings(
      experiment,
      tied.map(({ setting }) => setting).sort((a, b) => a - b),
    );
    const basis = describeSpreadBasis({ figures: tied.flatMap(({ figures }) => figures) });
    return [
      emphasize(medianText(spread)),
      withNotes(settings === '' && ranked.length > 1 ? ' in every setting' : '', [settings, extra, basis], '; '),
    ];
  };
  // A bound below an exact figure isn't the top of a range.
  if (high.median.value < low.median.value) return [`${subject} is `, ...state(low), ' and ', ...state(high)];
  if (medianText(low) !== medianText(high)) return [`${subject} ranges from `, ...state(low), ' to ', ...state(high)];

  const range = ranked.length === 1 ? formatRange(low) : '';
  const verb = kind === 'latency' && value === null ? 'has' : 'is';
  return [
    `${subject} ${verb} `,
    ...state(low, range === '' ? '' : `${range} over ${pluralize(low.figures.length, 'seed')}`),
  ];
}

function listVaried({ variables }: Experiment): number[] {
  return variables.flatMap(({ values }, i) => (values.length > 1 ? i : []));
}

function listContrasts(experiment: Experiment, ranked: readonly MeasuredSetting[]): Contrast[] {
  const high = ranked.at(-1);
  if (high === undefined) return [];

  const { values } = settingAt(experiment, high.setting);
  const isNeighbor = ({ setting }: MeasuredSetting, variable: number): boolean =>
    settingAt(experiment, setting).values.every((value, i) => i === variable || value === values[i]);
  return listVaried(experiment)
    .map((variable) => ({ variable, ranked: ranked.filter((each) => isNeighbor(each, variable)) }))
    .filter((contrast) => contrast.ranked.length > 1);
}

/** States the highest median, and the lowest that each variable alone can turn it into. */
function describeContrasts(experiment: Experiment, ranked: readonly MeasuredSetting[], subject: string): Sentence[] {
  const high = ranked.at(-1);
  if (high === undefined) return [];

  const changes = listContrasts(experiment, ranked).flatMap(({ variable, ranked: own }): Sentence[] => {
    const [low = high] = own;
    const tied = own
      .filter((each) => each !== high && medianText(each) === medianText(low))
      .sort((a, b) => a.setting - b.setting);
    const values = tied.map(({ setting }) => settingAt(experiment, setting).values[variable]);
    const basis = describeSpreadBasis({ figures: tied.flatMap(({ figures }) => figures) });
    return [[emphasize(medianText(low)), withNotes('', [describeValues(experiment, variable, values), basis], '; ')]];
  });

  const highest = withNotes('', [describeSettings(experiment, [high.setting]), describeSpreadBasis(high)], '; ');
  return [
    [`${subject} ${high.median.value === Infinity ? 'is' : 'reaches'} `, emphasize(medianText(high)), highest],
    changes.flatMap((change, i) => [i === 0 ? 'changing one variable makes that ' : ' or ', ...change]),
  ];
}

/** Describes the setting whose upper group is highest, and counts the other settings that split. */
function describeGroups(experiment: Experiment, ranked: readonly MeasuredSetting[]): Sentence {
  const split = ranked
    .filter((spread) => splitIntoGroups(spread) !== null)
    .sort((a, b) => compareFigures(b.highest, a.highest));
  const [worst] = split;
  if (worst === undefined) return [];

  const [lower = [], upper = []] = splitIntoGroups(worst) ?? [];
  const result = (figures: readonly Figure[]): Sentence => {
    const [lowest = worst.median, highest = lowest] = [figures[0], figures.at(-1)];
    const { kind, unit, value } = lowest.measured;
    const text = formatRange({ lowest, highest }) || formatMeasurement(lowest.measured);
    if (kind === 'wait' && value === null) return ["didn't finish ", emphasize(text.replaceAll('not ', ''))];
    return [unit === 'us' && value !== null ? 'took ' : 'had ', emphasize(text)];
  };

  const where = describeSettings(experiment, [worst.setting]);
  return [
    `the runs${where === '' ? '' : ` with ${where}`} split into groups: ${formatCount(upper.length)} of ${pluralize(worst.figures.length, 'run')} `,
    ...result(upper),
    ', and the rest ',
    ...result(lower),
    split.length > 1 ? `. They also split in ${pluralize(split.length - 1, 'other setting')}` : '',
  ];
}

/**
 * Null if there's no difference to test, or if more seeds wouldn't help: the cause is known, a figure is only a bound,
 * or the groups are the finding.
 */
function compareEnds(ranked: readonly Spread[]): Comparison | null {
  const [low, high] = [ranked[0], ranked.at(-1)];
  if (low === undefined || high === undefined || medianText(low) === medianText(high)) return null;

  const isExplained = ({ figures }: Spread): boolean => figures.every(({ run }) => listKnownCauses(run).length > 0);
  if (isExplained(low) !== isExplained(high)) return null;

  if (ranked.some((spread) => spread.figures.length >= SEEDS_FOR_GROUPS && splitIntoGroups(spread) !== null)) {
    return null;
  }

  return high.figures.every(({ measured }) => measured.atLeast !== undefined) ? null : compareSpreads(low, high);
}

function describeCertainty(experiment: Experiment, ranked: readonly MeasuredSetting[], noun: string): Sentence[] {
  const contrasts = listContrasts(experiment, ranked);
  const namesOf = (wanted: Comparison, isMeant: (each: Contrast) => boolean): string[] =>
    contrasts.flatMap((each) =>
      compareEnds(each.ranked) === wanted && isMeant(each) ? `"${experiment.variables[each.variable]?.name}"` : [],
    );

  const unsure = namesOf('too-few-seeds', () => true);
  // Similar medians don't make the settings alike if some runs are far from them.
  const alike = namesOf('alike', (each) => each.ranked.every((spread) => splitIntoGroups(spread) === null));
  const seeds = Math.min(...ranked.map(({ figures }) => figures.length));
  const doubt =
    seeds === 1
      ? 'one seed is too few to tell that from chance'
      : `${seeds} seeds are too few to tell whether ${joinWithAnd(unsure)} ${unsure.length === 1 ? 'matters' : 'matter'}`;

  return [
    unsure.length === 0 ? [] : [doubt],
    alike.length === 0
      ? []
      : [
          `${joinWithAnd(alike)} ${alike.length === 1 ? 'makes' : 'make'} no clear difference to the ${noun}, because the seeds vary as much`,
        ],
  ];
}
