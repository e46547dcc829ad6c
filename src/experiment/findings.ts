/** Reports what went wrong in an experiment's runs, and what held in all of them. */

import { formatCount, joinWithAnd, pluralize } from '../base/english.ts';
import { invariantLabel } from '../properties/names.ts';
import { parseThreshold } from '../scenario/workloads/measurement-names.ts';
import { withoutExplained } from '../simulation/warnings/figure-warnings.ts';
import { formatWarning, NO_PLACE, type RunWarning } from '../simulation/warnings/warning.ts';
import { formatMeasurement } from '../text/measurements.ts';
import { describeSettings } from './describe-runs.ts';
import { settingAt, type Experiment } from './experiment.ts';
import { listNotFinal, type RunOutcome } from './outcome.ts';
import { listAsked, type Summary } from './summary.ts';

/** The runs of one setting that share a finding. */
export interface Occurrence {
  readonly count: number;
  /** Number of finished runs of that setting. */
  readonly total: number;
  /** The run with the lowest seed among those that have the finding. */
  readonly example: RunOutcome;
}

export interface Finding {
  readonly status: 'passed' | 'failed' | 'excused' | 'inconclusive' | 'warning';
  /** Such as `Not met: app has outage below 10s`, or `Invariants held in all 120 runs.` */
  readonly text: string;
  /** The runs that have this finding, grouped by setting. Empty for an expectation or invariant that held. */
  readonly occurrences: readonly Occurrence[];
  /** The run to look at, if the text already says which runs have this finding. */
  readonly example?: RunOutcome;
}

const SEEDS_NAMED_MAX = 5;

/**
 * Lists warnings first, then expectations, and then invariants. Known causes are in the answer instead. It leaves out
 * what the table of lines shows, and one finding names the seeds that fail there.
 */
export function listRemarks(summary: Summary): Finding[] {
  const isMeasured = listAsked(summary).length > 0;
  const isTabulated = (run: RunOutcome, text: string): boolean =>
    run.failedLines.includes(text) || (!isMeasured && run.lines.some(({ expected }) => expected === text));
  const expectations = listExpectations(summary, (run, text) => !isTabulated(run, text));
  return [
    ...listWarnings(summary),
    ...expectations.filter(({ status }) => isMeasured || status !== 'passed'),
    ...listInvariants(summary),
    ...describeFailingSeeds(summary, (run) =>
      run.unmet.some((text) => isTabulated(run, text) && !run.excused.includes(text)),
    ),
  ];
}

function describeFailingSeeds({ experiment, rows }: Summary, fails: (run: RunOutcome) => boolean): Finding[] {
  const runs = rows.find((own) => own.some(fails)) ?? [];
  const failing = runs.filter(fails);
  const [example] = failing;
  if (example === undefined) return [];

  const setting = describeSettings(experiment, [example.setting]);
  const text = `${nameSeeds(failing, runs.length)} ${failing.length === 1 ? 'fails' : 'fail'}${setting === '' ? '' : ` with ${setting}`}.`;

  const others = rows.flatMap((own, i) => (own !== runs && own.some(fails) ? i : []));
  const elsewhere = others.length === 0 ? '' : ` Runs also fail with ${describeSettings(experiment, others)}.`;
  return [{ status: 'failed', text: text + elsewhere, occurrences: [], example }];
}

function nameSeeds(runs: readonly RunOutcome[], total: number): string {
  if (runs.length > 1 && runs.length === total) return `All ${formatCount(total)} seeds`;
  if (runs.length > SEEDS_NAMED_MAX) return `${formatCount(runs.length)} of ${formatCount(total)} seeds`;
  return `${runs.length === 1 ? 'Seed' : 'Seeds'} ${joinWithAnd(runs.map(({ seed }) => seed))}`;
}

/**
 * Returns the distinct warnings that are worth printing. An error that only some runs get is a result, and not a slip
 * in the script.
 */
export function listSlips(summary: Summary): RunWarning[] {
  const isInEveryRun = (text: string): boolean =>
    summary.runs.every(({ warnings }) => warnings.some((each) => each.text === text));
  return listDistinctWarnings(summary).filter(
    ({ kind, place, text }) => kind !== 'unchecked-failure' || place.line === 0 || isInEveryRun(text),
  );
}

function listWarnings(summary: Summary): Finding[] {
  const wanted = new Set(
    listSlips(summary)
      .filter(({ explains }) => explains === undefined)
      .map(describeWarning),
  );
  return [
    ...summary.experiment.warnings.map((each): Finding => ({
      status: 'warning',
      text: describeWarning(each),
      occurrences: [],
    })),
    ...groupRuns(summary, 'warning', ({ warnings }) =>
      [...new Set(warnings.map(describeWarning))].filter((text) => wanted.has(text)),
    ),
  ];
}

function listExpectations(summary: Summary, isWanted: (run: RunOutcome, text: string) => boolean): Finding[] {
  const unmet = groupRuns(summary, 'failed', (run) =>
    run.unmet.filter((text) => !run.excused.includes(text) && isWanted(run, text)).map((text) => `Not met: ${text}`),
  );
  const excused = groupRuns(summary, 'excused', (run) =>
    run.excused.filter((text) => isWanted(run, text)).map((text) => `Not met, which the experiment allows: ${text}`),
  );
  const checked = summary.runs.filter(({ crash }) => crash === null);
  const settings = [...new Set(checked.map(({ setting }) => setting))];
  const caveat = (text: string): string => {
    const name = parseThreshold(text)?.name ?? '';
    const own = checked.filter(({ setting }) => settingAt(summary.experiment, setting).expectations.includes(text));
    const count = own.filter(({ measurements }) => listNotFinal(measurements).includes(name)).length;
    return count === 0 ? '' : ` (not final in ${pluralize(count, 'run')})`;
  };

  const met = [...new Set(settings.flatMap((setting) => settingAt(summary.experiment, setting).expectations))]
    .filter((text) => !checked.some((run) => run.unmet.includes(text)))
    .map((text): Finding => ({
      status: 'passed',
      text: `${summary.isComplete ? 'Met' : 'Met so far'}: ${text}${caveat(text)}`,
      occurrences: [],
    }));

  return [...met, ...unmet, ...excused];
}

function listInvariants(summary: Summary): Finding[] {
  return [
    ...groupRuns(summary, 'failed', ({ crash }) => (crash === null ? [] : [`Ended with an error: ${crash}`])),
    ...groupRuns(summary, 'failed', ({ violated }) =>
      violated.length === 0 ? [] : [`Violated: ${joinWithAnd(violated.map(invariantLabel))}`],
    ),
    ...groupRuns(summary, 'passed', ({ reproduced }) => reproduced.map((id) => `Violated as expected: ${id}`)),
    ...groupRuns(summary, 'inconclusive', ({ inconclusive }) =>
      inconclusive.length === 0 ? [] : [`Inconclusive: ${joinWithAnd(inconclusive.map(invariantLabel))}`],
    ),
    ...groupRuns(summary, 'inconclusive', (run) => describeUnfinished(summary.experiment, run)),
    ...describeHeld(summary.runs),
  ];
}

/** Each distinct warning of the experiment and its runs. */
export function listDistinctWarnings({ experiment, runs }: Summary): RunWarning[] {
  const all = [...experiment.warnings, ...runs.flatMap(({ warnings }) => warnings)];
  return [...new Map(all.map((warning) => [describeWarning(warning), warning])).values()];
}

/** Leaves out the file's name, which the library and the web UI don't have. */
export function describeWarning({ text, place }: RunWarning): string {
  return `${formatWarning({ text, place: NO_PLACE })}${place.line === 0 ? '' : ` (line ${place.line})`}`;
}

function groupRuns(
  { rows }: Summary,
  status: Finding['status'],
  describe: (run: RunOutcome) => readonly string[],
): Finding[] {
  const groups = new Map<string, Occurrence[]>();
  for (const runs of rows) {
    const own = new Map<string, Occurrence>();
    for (const run of runs) {
      for (const text of describe(run)) {
        own.set(text, {
          count: (own.get(text)?.count ?? 0) + 1,
          total: runs.length,
          example: own.get(text)?.example ?? run,
        });
      }
    }
    for (const [text, occurrence] of own) groups.set(text, [...(groups.get(text) ?? []), occurrence]);
  }
  return [...groups].map(([text, occurrences]) => ({ status, text, occurrences }));
}

/**
 * Covers the figures that are shown or checked. One that has already passed a limit under `may-miss` needs no longer
 * wait.
 */
function describeUnfinished(
  experiment: Experiment,
  { setting, measurements, warnings, excused, end }: RunOutcome,
): string[] {
  const { thresholds } = settingAt(experiment, setting);
  return withoutExplained(measurements, warnings).flatMap((measured) => {
    const { name, kind, atLeast } = measured;
    const limits = thresholds.filter((each) => each.name === name);
    if (atLeast === undefined || (limits.length === 0 && !experiment.shown.includes(name))) return [];

    if (limits.some(({ text, than, limit }) => excused.includes(text) && than === 'below' && atLeast >= limit)) {
      return [];
    }

    if (kind === 'wait') {
      return `Unfinished: ${name} (${formatMeasurement(measured)}). To wait longer, raise "within" on its line`;
    }

    if (kind !== 'outage') return [];
    if (end?.isQuorumPossible === false) return `Unfinished: ${name} (no quorum at the end)`;
    return `Unfinished: ${name}. To see whether it ends, lengthen the last "wait", and the workload's "for" if it has one`;
  });
}

function describeHeld(runs: readonly RunOutcome[]): Finding[] {
  const held = runs.filter(
    (run) =>
      run.crash === null &&
      run.isUnjudged !== true &&
      run.violated.length + run.reproduced.length + run.inconclusive.length === 0,
  ).length;
  if (held === 0) return [];
  const share =
    held < runs.length
      ? `${formatCount(held)} of ${pluralize(runs.length, 'run')}`
      : held === 1
        ? 'the one run'
        : `all ${pluralize(held, 'run')}`;
  return [{ status: 'passed', text: `Invariants held in ${share}.`, occurrences: [] }];
}
