/** `runExperiment`: runs a scenario over its settings and seeds in this thread, with the same results as `zablab run`. */

import { asSingleRun } from '../experiment/edit.ts';
import {
  countRuns,
  parseExperiment,
  runKeyAt,
  settingAt,
  type Experiment,
  type RunKey,
} from '../experiment/experiment.ts';
import { describeWarning, listSlips } from '../experiment/findings.ts';
import { buildResultsJson } from '../experiment/json.ts';
import { measureRun, type RunOutcome } from '../experiment/outcome.ts';
import { formatExperimentSvg } from '../experiment/plot/experiment-svg.ts';
import { recordLatencies } from '../experiment/plot/latency-data.ts';
import { mainMeasurement, pickExampleRun, pickRunToBlame, summarize, type Summary } from '../experiment/summary.ts';
import { formatCsv, tabulate } from '../experiment/table.ts';
import { findBlamedBugs } from '../explain/blamed-bugs.ts';
import { runToCompletion } from '../explain/run-in-slices.ts';
import { describeBadSeeds, parseSeedRange, type SeedRange, type Variable } from '../scenario/experiment-keys.ts';
import { unknownNameMessage } from '../scenario/input-error.ts';
import { parseScenario } from '../scenario/parse-scenario.ts';
import { withOtherErrors } from '../simulation/other-errors.ts';
import { openRun, type Run } from '../simulation/run-scenario.ts';
import { checkOptionKeys, checkFunctionArgument } from './client/arguments.ts';
import { loadedFileOf } from './load-scenario.ts';
import { scenarioText } from './options.ts';
import { loadPrograms } from './sandbox/load-programs.ts';
import type { ExperimentOptions, ExperimentResult, Scenario } from './simulate-types.d.ts';
import { printWarning } from './warning-printer.ts';

const OPTION_KEYS: Readonly<Record<keyof ExperimentOptions, true>> = {
  set: true,
  seeds: true,
  onProgress: true,
  signal: true,
};

export async function runExperiment(
  given: string | Scenario,
  options: ExperimentOptions = {},
): Promise<ExperimentResult> {
  const scenario = textOf(given);
  checkOptionKeys('runExperiment', options, OPTION_KEYS);
  const { onProgress, signal } = options;
  if (onProgress !== undefined) checkFunctionArgument('onProgress', onProgress);
  await loadPrograms(scenario);
  const isText = typeof given === 'string';
  const experiment = readExperiment(scenario, isText ? 'runExperiment' : 'runExperiment()', options);
  const total = countRuns(experiment);
  const outcomes: RunOutcome[] = [];
  while (outcomes.length < total) {
    if (signal?.aborted === true) break;
    const key = runKeyAt(experiment, outcomes.length);
    outcomes.push(measureRun(key.setting, openKeyedRun(experiment, key)));
    onProgress?.(outcomes.length, total);
    await yieldToEventLoop();
  }

  const summary = withBlame(summarize(experiment, outcomes));
  const results = buildResultsJson(summary, ({ setting, seed }) => ({
    scenario: asSingleRun(settingAt(experiment, setting).text, seed),
  }));
  printWarnings(scenario, summary);

  const explanations = results.ok ? null : await import('./explanations.ts');
  const file = isText ? (loadedFileOf(scenario) ?? 'scenario') : experiment.file;
  let explanation: string | undefined;
  return {
    ...results,
    // It takes replays, which a test that expects the failure shouldn't pay for.
    get explanation() {
      return (explanation ??= explanations?.explainExperiment(summary, file) ?? '');
    },
    table: tabulate(summary),
    csv: () => formatCsv(summary),
    svg: (name = mainMeasurement(summary)) => {
      if (!experiment.units.has(name)) {
        throw new TypeError(unknownNameMessage('measurement', name, [...experiment.units.keys()]));
      }
      const run = pickExampleRun(summary, name);
      return formatExperimentSvg(
        summary,
        name,
        run === null ? null : { run, data: recordLatencies(openKeyedRun(experiment, run)) },
      );
    },
  };
}

function readExperiment(scenario: string, file: string, { set = {}, seeds }: ExperimentOptions): Experiment {
  try {
    return parseExperiment(scenario, file, {
      variables: Object.entries(set).map(([name, values]) => parseVariable(name, values)),
      ...(seeds === undefined ? {} : { seeds: parseSeeds(String(seeds)) }),
    });
  } catch (error) {
    throw withOtherErrors(error, scenario);
  }
}

function textOf(scenario: string | Scenario): string {
  if (typeof scenario === 'string') return scenario;

  // A forgotten `await` or encoding gives an object too.
  const type = Object.prototype.toString.call(scenario).slice('[object '.length, -1);
  if (type === 'Object') return scenarioText(scenario);
  throw new TypeError(`runExperiment: the scenario must be YAML text or a plain object, but got ${type}`);
}

function printWarnings(source: string, summary: Summary): void {
  for (const warning of listSlips(summary)) {
    const first = summary.runs.find(({ warnings }) =>
      warnings.some((each) => describeWarning(each) === describeWarning(warning)),
    );
    printWarning(warning, first === undefined ? { source } : { source, seed: first.seed });
  }
}

function withBlame(summary: Summary): Summary {
  const { experiment } = summary;
  const run = pickRunToBlame(summary);
  if (run === null || run.violation === null) return summary;

  const scenario = parseScenario(settingAt(experiment, run.setting).text, experiment.file);
  return { ...summary, blamedBugs: runToCompletion(findBlamedBugs(scenario, { seed: run.seed }, run.violation)) };
}

function openKeyedRun(experiment: Experiment, { setting, seed }: RunKey): Run {
  return openRun(parseScenario(settingAt(experiment, setting).text, experiment.file), { seed });
}

function parseVariable(name: string, given: unknown): Variable {
  const values: readonly unknown[] = Array.isArray(given) ? given : [given];
  if (values.length === 0 || !values.every((value) => ['string', 'number', 'boolean'].includes(typeof value))) {
    throw new TypeError(
      `set.${name}: must be a string, a number, or an array of them, but got ${JSON.stringify(given)}`,
    );
  }
  return { name, values: [...new Set(values.map(String))] };
}

function parseSeeds(text: string): SeedRange {
  const range = parseSeedRange(text);
  if (range !== null) return range;
  throw new TypeError(
    `seeds: ${describeBadSeeds(text, (key, value) => (key === 'seed' ? `'${value}..${value}'` : `'${value}'`))}`,
  );
}

/** Lets timers and signals run. A message channel works even where a test has replaced the timers with fake ones. */
function yieldToEventLoop(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.addEventListener('message', () => {
      port1.close();
      resolve();
    });
    port1.start();
    port2.postMessage(null);
  });
}
