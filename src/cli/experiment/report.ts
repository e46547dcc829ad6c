/** Output of `zablab run` for an experiment: the answer, the tables, and the runs that went wrong. */

import { formatCount, pluralize } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { formatAnswer, needsMoreSeeds } from '../../experiment/answer.ts';
import { settingAt, listSetAssignments, type Experiment, type RunKey } from '../../experiment/experiment.ts';
import { listRemarks, type Finding } from '../../experiment/findings.ts';
import { buildResultsJson } from '../../experiment/json.ts';
import { tabulateLines } from '../../experiment/line-table.ts';
import { hasPassed } from '../../experiment/outcome.ts';
import { describeRealism } from '../../experiment/realism.ts';
import { hasNoJudgedRun, mainMeasurement, pickExampleRun, type Summary } from '../../experiment/summary.ts';
import { describeSize, tabulateAsked } from '../../experiment/table.ts';
import { findMutation } from '../../mutations/catalog.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { printResult } from '../io/printer.ts';
import { formatOptionFlags, shellQuote } from '../io/run-options.ts';
import { formatTable, type Terminal } from '../io/terminal.ts';
import type { ExecutedExperiment } from './execute.ts';
import type { ExperimentJson } from './experiment-json.ts';
import { formatLineTable } from './line-report.ts';
import type { ExperimentFlags } from './options.ts';
import { orientTable } from './table-layout.ts';

/** Returns the command that narrates one run. */
export type ReplayCommand = (run: RunKey) => string;

/** Settings listed under one finding. The CSV and the JSON have all of them. */
const OCCURRENCES_MAX = 10;

/** Returns the flags that every run got, apart from its preset. */
export function formatGivenFlags({ bug = [], invariant = [], until, mode, maxSize }: ExperimentFlags): string[] {
  return [
    ...bug.map((id) => ['--bug', findMutation(id)?.file ?? id]),
    ...invariant.map((id) => ['--invariant', id]),
    ['--until', until],
    ['--mode', mode],
    ['--max-size', maxSize],
  ].flatMap(([flag, value]) => (value === undefined ? [] : [`${flag} ${shellQuote(value)}`]));
}

export function makeReplayCommand(experiment: Experiment, named: string, flags: ExperimentFlags): ReplayCommand {
  const given = formatGivenFlags(flags);
  const options = formatOptionFlags(settingAt(experiment, 0).text);
  return ({ setting, seed }) => {
    const sets = listSetAssignments(experiment, setting).map((each) => `--set ${shellQuote(each)}`);
    const { preset = flags.preset } = settingAt(experiment, setting).overrides;
    return [
      'zablab run',
      shellQuote(named),
      ...sets,
      ...options,
      `--seed ${shellQuote(seed)}`,
      ...(preset === undefined ? [] : [`--preset ${shellQuote(preset)}`]),
      ...given,
    ].join(' ');
  };
}

export function buildExperimentJson({ summary, wallMs }: ExecutedExperiment, replay: ReplayCommand): ExperimentJson {
  const results = buildResultsJson(summary, (run) => ({
    error: run.crash,
    replay: replay(run),
    requestCounts: run.requestCounts,
  }));
  return { formatVersion: 1, file: summary.experiment.file, wallMs: Math.round(wallMs), ...results };
}

export function printExperiment(
  executed: ExecutedExperiment,
  replay: ReplayCommand,
  flags: ExperimentFlags,
  terminal: Terminal,
): ExitCode {
  const { summary } = executed;
  const { experiment, isComplete } = summary;
  const { colors } = terminal;
  const name = mainMeasurement(summary);
  const findings = listRemarks(summary);
  const measured = tabulateAsked(summary);
  const table = tabulateLines(summary);
  const troubled = table.rows.flatMap(({ cells }) => cells.flatMap((cell) => cell.example ?? []));
  const hasCommand = findings.some((each) => each.occurrences.length > 0 || each.example !== undefined);
  const example = hasCommand
    ? null
    : (troubled[0] ?? (measured === null ? summary.runs[0] : pickExampleRun(summary, name)) ?? null);
  const size = `${escapeControlChars(describeSize(summary))}${experiment.seeds.length > 1 ? ': median (lowest to highest)' : ''}`;
  const paints = {
    passed: String,
    failed: colors.red,
    excused: colors.yellow,
    inconclusive: colors.yellow,
    warning: colors.yellow,
  };

  const lines = [
    '',
    ...(measured === null ? [] : [size, formatTable(orientTable(measured, terminal.outWidth), '')]),
    ...(table.rows.length === 0 ? [] : [formatLineTable(summary, table, terminal)]),
    describeRealism(experiment),
    ...findings.flatMap((finding) => [
      paints[finding.status](escapeControlChars(finding.text)),
      ...formatOccurrences(finding, replay),
    ]),
    ...(isComplete ? [] : [colors.yellow('The experiment was interrupted, so these results are partial.')]),
    ...(isComplete && needsMoreSeeds(summary, name)
      ? [`For more seeds, run the same command with --seeds 1..${Math.max(10, 4 * experiment.seeds.length)}`]
      : []),
    ...(example === null ? [] : [colors.dim(`To narrate one run: ${replay(example)}`)]),
    ...[flags.csv, flags.plot].flatMap((path) => (path === undefined ? [] : [`Saved ${escapeControlChars(path)}`])),
  ];

  const answer = escapeControlChars(formatAnswer(summary, name) || 'No run has a result.');
  // Without --quiet, the warnings are among the findings.
  const warnings = findings.flatMap(({ status, text }) =>
    status === 'warning' && flags.quiet === true ? `${colors.yellow(text)}\n` : [],
  );
  printResult(terminal, flags, {
    json: flags.json === true ? buildExperimentJson(executed, replay) : null,
    answer: `${colors.bold(escapeControlChars(experiment.name))}\n${answer}\n${warnings.join('')}`,
    rest: `${lines.join('\n')}\n`,
  });

  return exitCodeForExperiment(summary);
}

function exitCodeForExperiment(summary: Summary): ExitCode {
  const { isComplete, runs } = summary;
  if (!isComplete) return EXIT_CODE.interrupted;
  if (hasNoJudgedRun(summary)) return EXIT_CODE.unjudged;
  if (runs.some(({ crash }) => crash !== null)) return EXIT_CODE.bug;
  return runs.every(hasPassed) ? EXIT_CODE.ok : EXIT_CODE.failed;
}

function formatOccurrences({ occurrences }: Finding, replay: ReplayCommand): string[] {
  const more = occurrences.length - OCCURRENCES_MAX;
  return [
    ...occurrences
      .slice(0, OCCURRENCES_MAX)
      .map(
        ({ count, total, example }) =>
          `  in ${total === 1 ? 'this run' : `${formatCount(count)} of ${formatCount(total)} runs, such as`}: ${replay(example)}`,
      ),
    ...(more > 0 ? [`  and in ${pluralize(more, 'more setting')}, which --csv and --json list`] : []),
  ];
}
