/** `zablab report`: writes files that explain a counterexample: a narration, diagrams, and exports for other tools. */

import { join } from 'node:path';
import { formatCount } from '../../base/english.ts';
import { VERSION } from '../../base/version.ts';
import { RUNS_PER_ONSET_POINT, startOnsetSearch, type OnsetAnalysisProgress } from '../../explain/onset.ts';
import { clientReportMarkdown } from '../../explain/report/client.ts';
import { startReportCollector, type RunReportData } from '../../explain/report/collect.ts';
import { formatJUnitXml } from '../../explain/report/junit.ts';
import { mainReportMarkdown } from '../../explain/report/main.ts';
import { maintainerReportMarkdown } from '../../explain/report/maintainers.ts';
import { onsetSvg } from '../../explain/report/onset-chart.ts';
import { formatShiVizLog } from '../../explain/report/shiviz.ts';
import { spaceTimeSvg } from '../../explain/report/space-time.ts';
import { findMutation } from '../../mutations/catalog.ts';
import { invariantLabel } from '../../properties/names.ts';
import { InputError } from '../../scenario/input-error.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { CLIENT_REPORT_TEXT } from '../../text/client-history.ts';
import { MAINTAINER_TEXT } from '../../text/maintainer-report.ts';
import { REPORT_TEXT } from '../../text/report.ts';
import { makeClientActivityLog, recordClientActivity } from '../../view/client/activity-log.ts';
import { warnOfAssumedReleases } from '../io/assumed-releases.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { warnOfOtherVersion } from '../io/other-version.ts';
import { OUTPUT_FORMATS, type OutputFormat, reportPageFormat } from '../io/output-formats.ts';
import { assertWritable, ensureWritableDirectory, writeOutput } from '../io/output.ts';
import { printResult, type OutputFlags } from '../io/printer.ts';
import { readRunInput, type RunInput } from '../io/run-input.ts';
import { readReproductionFiles } from '../io/scenario-input.ts';
import { makeProgressLine, type ProgressLine, type Terminal } from '../io/terminal.ts';
import { historyOfClient } from '../run/client-narrator.ts';
import { openTraceFile } from '../run/trace-file.ts';
import { explainViolationSteps, type ViolationSteps } from './steps.ts';

export interface ReportFlags extends OutputFlags {
  readonly out: string;
  /**
   * Number of random continuations to run from each point in time, to find when the violation became likely; false to
   * omit that diagram.
   */
  readonly onset?: string | boolean;
  /** Name of a client that gets a page of its own. */
  readonly client?: string;
}

interface ReportContents {
  readonly text: string;
  readonly report: RunReportData;
  /** Null if nothing is violated, or after Ctrl-C. */
  readonly steps: ViolationSteps | null;
  /** Text of the requested client's page; null if none was requested. */
  readonly client: string | null;
  /** When the violation became likely; null if nothing is violated or no onset diagram was requested. */
  readonly onset: OnsetAnalysisProgress | null;
  /** False when Ctrl-C ended the work early. */
  readonly isComplete: boolean;
  readonly seconds: number;
}

/** Every file that a report may have, except for the scripts that reproduce a bug on real servers. */
const FILE_FORMATS: Readonly<Record<string, OutputFormat>> = {
  'story.md': reportPageFormat(REPORT_TEXT.run),
  'client.md': reportPageFormat(CLIENT_REPORT_TEXT.turns),
  'maintainers.md': reportPageFormat(MAINTAINER_TEXT.effect),
  'space-time.svg': OUTPUT_FORMATS.spaceTime,
  'onset.svg': OUTPUT_FORMATS.onsetChart,
  'shiviz.log': OUTPUT_FORMATS.shiviz,
  'junit.xml': OUTPUT_FORMATS.junit,
  'result.json': OUTPUT_FORMATS.reportJson,
  'trace.ndjson': OUTPUT_FORMATS.trace,
  'scenario.yaml': OUTPUT_FORMATS.scenario,
};

export async function reportCommand(named: string, flags: ReportFlags, terminal: Terminal): Promise<ExitCode> {
  const runs = parseOnsetRuns(flags.onset);
  const opened = await readRunInput(named, {}, terminal);
  warnOfAssumedReleases(terminal, opened.options.preset, opened.scenario);
  ensureWritableDirectory('--out', flags.out);
  for (const [name, format] of Object.entries(FILE_FORMATS)) {
    assertWritable({ flag: '--out', path: join(flags.out, name), format });
  }

  const progress = makeProgressLine(terminal);
  let worked: ReportContents;
  try {
    worked = await buildReport(opened, { runs, out: flags.out, client: flags.client ?? null }, terminal, progress);
  } finally {
    progress.clear();
  }

  const { report, isComplete } = worked;
  warnOfOtherVersion(terminal, opened.link, report.result);
  const names = writeFiles(worked, flags.out, terminal);
  const { violation, explanation } = report;
  const summary =
    violation === null ? 'No invariant is violated.' : `${invariantLabel(violation.property)} violated: ${explanation}`;
  const files = names.map((name) => join(flags.out, name));
  printResult(terminal, flags, {
    json: { formatVersion: 1, complete: isComplete, files, explanation: worked.steps?.json ?? null },
    answer: (flags.quiet === true ? worked.steps?.summary : worked.steps?.text) ?? `${summary}\n`,
    rest: `\nWrote:\n${files.map((file) => `  ${file}\n`).join('')}`,
  });

  if (!isComplete) {
    terminal.err('zablab: interrupted, so the report is incomplete\n');
    return EXIT_CODE.interrupted;
  }

  // A client's page is a useful result even without a violation.
  return violation === null && flags.client === undefined ? EXIT_CODE.failed : EXIT_CODE.ok;
}

const RUNS_MAX = 1000;

function parseOnsetRuns(flag: string | boolean | undefined): number {
  if (flag === false) return 0;
  if (typeof flag !== 'string') return RUNS_PER_ONSET_POINT;

  const runs = /^\d{1,4}$/.test(flag) ? Number(flag) : 0;
  if (runs >= 1 && runs <= RUNS_MAX) return runs;

  throw new InputError(
    { file: '--onset', line: 0, column: 0 },
    `must be a whole number from 1 to ${RUNS_MAX}, but got "${flag}".`,
  );
}

interface ReportRequest {
  /** Number of random continuations to run from each point in time; 0 for no onset diagram. */
  readonly runs: number;
  readonly out: string;
  readonly client: string | null;
}

async function buildReport(
  { scenario, options }: RunInput,
  { runs, out, client }: ReportRequest,
  terminal: Terminal,
  progress: ProgressLine,
): Promise<ReportContents> {
  const start = performance.now();
  const run = openRun(scenario, { ...options, traced: true });
  const trace = openTraceFile('--out', join(out, 'trace.ndjson'), run);
  const ledger = makeClientActivityLog();
  const open = startReportCollector(run, (ensemble) => {
    trace.add(ensemble.world.record);
    if (client !== null) recordClientActivity(ledger, ensemble);
  });

  const isRun = await runInterruptibly(
    open.slices,
    terminal,
    progress,
    () => `${formatCount(run.ensemble.world.events)} events`,
  );

  trace.close();
  const report = open.report();
  const page = client === null ? null : clientReportMarkdown(report, client, historyOfClient(ledger, client));
  const steps = isRun ? await explainViolationSteps(run, options, report.violation, terminal) : null;
  const isExplained = isRun && (report.violation === null || steps !== null);

  // Continuations with other seeds cannot repeat actions recorded in the web UI, which refer to events of this run.
  const hasOnset = isExplained && runs > 0 && run.entries.length === 0;
  const found =
    hasOnset && report.violation !== null
      ? startOnsetSearch(scenario, report.violation.property, { runs }, options)
      : null;

  const isDone =
    found === null ||
    (await runInterruptibly(
      found.steps,
      terminal,
      progress,
      () => `${formatCount(found.onset.runs)} runs from ${found.onset.points.length} moments`,
    ));

  const onset = found === null || found.onset.points.length === 0 ? null : found.onset;
  return {
    text: scenario.source,
    report,
    steps,
    client: page,
    onset,
    isComplete: isExplained && isDone,
    seconds: (performance.now() - start) / 1000,
  };
}

/** Runs all steps. Returns false when Ctrl-C ended them early. */
async function runInterruptibly(
  steps: Generator<void>,
  terminal: Terminal,
  progress: ProgressLine,
  shown: () => string,
): Promise<boolean> {
  while (steps.next().done !== true) {
    progress.show(shown);
    if (await terminal.breathe()) return false;
  }
  return true;
}

/** Writes the report and returns the names of its files. */
function writeFiles(
  { text, report, steps, client, onset, isComplete, seconds }: ReportContents,
  out: string,
  terminal: Terminal,
): string[] {
  const { violation, explanation, run } = report;
  const result = {
    name: run.scenario.document.name,
    property: violation?.property ?? '',
    message: violation === null ? null : explanation,
    seconds,
    repro: text,
  };

  const json = {
    formatVersion: 1,
    version: VERSION,
    complete: isComplete,
    results: [result],
    onset: onset?.points ?? null,
    explanation: steps?.json ?? null,
  };

  const files = {
    'story.md': mainReportMarkdown(report, text, {
      steps: steps?.explanation ?? null,
      version: VERSION,
      hasOnset: onset !== null,
      isComplete,
    }),
    'space-time.svg': spaceTimeSvg(report),
    ...(onset === null ? {} : { 'onset.svg': onsetSvg(onset, report) }),
    ...(client === null ? {} : { 'client.md': client }),
    'shiviz.log': formatShiVizLog(report),
    'junit.xml': formatJUnitXml([result]),
    'result.json': `${JSON.stringify(json, null, 2)}\n`,
  };

  const all = { ...files, ...maintainersFiles(report, text, steps) };
  for (const [name, content] of Object.entries(all)) {
    const path = join(out, name);
    const format = FILE_FORMATS[name] ?? OUTPUT_FORMATS.sourceCode;
    writeOutput({ flag: '--out', path, format }, content, terminal);
  }

  return [...Object.keys(all), 'trace.ndjson'];
}

/**
 * Returns the files for a bug report to ZooKeeper's maintainers; none unless the violation shows a bug in a real
 * release.
 */
function maintainersFiles(
  report: RunReportData,
  text: string,
  steps: ViolationSteps | null,
): Readonly<Record<string, string>> {
  const named = report.run.scenario.document.mutations ?? [];
  const mutation = report.run.mutations.find(
    ({ id, versions }) => versions !== '' && named.some((name) => findMutation(name)?.id === id),
  );
  if (report.violation === null || mutation === undefined) return {};

  const scripts = readReproductionFiles(mutation.id);
  return {
    'maintainers.md': maintainerReportMarkdown(report, steps?.explanation ?? null, mutation, scripts !== null),
    'scenario.yaml': text,
    ...scripts,
  };
}
