/** `zablab hunt FILE --sweep`: looks for the mildest fault that breaks each of a scenario's expectations. */

import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { formatCount } from '../../base/english.ts';
import { formatJUnitXml } from '../../explain/report/junit.ts';
import { findMutation } from '../../mutations/catalog.ts';
import { replaceEntry } from '../../scenario/edit-entry.ts';
import { InputError } from '../../scenario/input-error.ts';
import { parseScenario, type Scenario } from '../../scenario/parse-scenario.ts';
import { countCheckedRuns, failsSweep } from '../../search/sweep/summary.ts';
import { planSweep, runNextCase, type Sweep, type SweepFinding } from '../../search/sweep/sweep.ts';
import { assertPasses, listSweepSeeds, SWEEP_SEEDS, writeSweptText } from '../../search/sweep/swept-scenario.ts';
import { runToEnd } from '../../simulation/result.ts';
import { openRun, type RunOptions } from '../../simulation/run-scenario.ts';
import { explainFailedLine } from '../explain/failed-line.ts';
import { warnOfAssumedReleases } from '../io/assumed-releases.ts';
import { carryCode, type CarriedCode } from '../io/carry-code.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { parseIntegerFlag } from '../io/integer-flag.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { assertWritable, ensureWritableDirectory, writeOutput } from '../io/output.ts';
import { printResult } from '../io/printer.ts';
import { loadInitialData } from '../io/run-input.ts';
import { flagName, parseRunOptions } from '../io/run-options.ts';
import { isFolder } from '../io/scenario-files.ts';
import { readScenarioOrExperiment, wholeFileLocation } from '../io/scenario-input.ts';
import { makeProgressLine, type Terminal } from '../io/terminal.ts';
import { warnOfUnplayedSteps } from '../io/unplayed-steps.ts';
import { selectSetting } from '../io/variables.ts';
import { requestedBudgetMs, requestedSeeds } from './options.ts';
import type { HuntRequest } from './request.ts';
import { sweepFolder } from './sweep-folder.ts';
import {
  buildSweepJson,
  formatSweep,
  listSweepTestCases,
  saveFindings,
  type SweptScenario,
  type SweepJson,
} from './sweep-report.ts';

const RANDOM_HUNT_FLAGS = ['fromScript', 'invariant', 'shard', 'queue', 'resume', 'coverage', 'against'] as const;
const SEEDS_MAX = 100_000;

export async function sweepCommand(request: HuntRequest, terminal: Terminal): Promise<ExitCode> {
  const { named, strategy = 'lasting', junit } = request;
  if (named === undefined) {
    throw usageError('needs a scenario or a link. For example: zablab hunt failures/leader-crash --sweep');
  }

  const other = RANDOM_HUNT_FLAGS.find((flag) => request[flag] !== undefined);
  if (other !== undefined) throw usageError(`can't be combined with ${flagName(other)}, which is for random hunts.`);

  if (strategy !== 'lasting') {
    throw usageError(`takes only --strategy lasting, but got "${strategy}". The others are for random hunts.`);
  }

  if (request.jobs !== undefined) parseIntegerFlag(request.jobs, '--jobs', 256);
  const limits = { budgetMs: requestedBudgetMs(request), seeds: listSeeds(request) };
  const sweepFile = (file: string): Promise<SweptScenario> => sweepScenario(file, request, limits, terminal);
  if (isFolder(named)) return sweepFolder(named, request, sweepFile, terminal);

  const { json, testCases, isInterrupted } = await sweepFile(named);
  printResult(terminal, request, { json, ...formatSweep(json, request, terminal) });
  saveFindings(json, terminal);
  if (junit !== undefined) {
    writeOutput({ flag: '--junit', path: junit, format: OUTPUT_FORMATS.junit }, formatJUnitXml(testCases), terminal);
  }

  if (json.findings.some(failsSweep)) return EXIT_CODE.failed;
  if (isInterrupted) return EXIT_CODE.interrupted;
  return countCheckedRuns(json) === 0 ? EXIT_CODE.unjudged : EXIT_CODE.ok;
}

async function sweepScenario(
  named: string,
  request: HuntRequest,
  { budgetMs, seeds }: { readonly budgetMs: number; readonly seeds: readonly string[] },
  terminal: Terminal,
): Promise<SweptScenario> {
  const { out, junit } = request;
  const scenario = await readSweptScenario(named, request, terminal);
  if (out !== undefined) ensureWritableDirectory('--out', out);
  if (junit !== undefined) assertWritable({ flag: '--junit', path: junit, format: OUTPUT_FORMATS.junit });
  const options = { data: loadInitialData(scenario, dirname(scenario.file), terminal) };
  const sweep = await terminal.atOnce(() => {
    assertPasses(scenario, options, 'start with `zablab run`');
    return planSweep(scenario, options, seeds, request.strategy === 'lasting');
  });

  const start = performance.now();
  const isInterrupted = await runCases(sweep, budgetMs, terminal);
  const json = await withCarriedCode(
    buildSweepJson(sweep, out === undefined ? null : makeFileNamer(out), performance.now() - start),
    sweep,
  );
  if (junit === undefined) return { json, testCases: [], isInterrupted };

  const whys = await explainFindings(isInterrupted ? [] : json.findings.filter(failsSweep), options, terminal);
  return { json, testCases: listSweepTestCases(json, whys), isInterrupted };
}

async function withCarriedCode(json: SweepJson, { scenario, options }: Sweep): Promise<SweepJson> {
  const mutations = (scenario.document.mutations ?? []).flatMap((name) => findMutation(name)?.id ?? []);
  const findings = [];

  // One run can have several findings.
  const carriedByRepro = new Map<string, CarriedCode>();
  for (const finding of json.findings) {
    const carried = carriedByRepro.get(finding.repro) ?? (await carryCode(finding.repro, mutations, options));
    carriedByRepro.set(finding.repro, carried);
    const { text, ...code } = carried;
    findings.push({ ...finding, repro: text, ...code });
  }

  return { ...json, findings };
}

/** Gives each finding the Why? that `run` gives its file. */
async function explainFindings(
  findings: SweepJson['findings'],
  options: RunOptions,
  terminal: Terminal,
): Promise<Map<SweepFinding, string>> {
  const whys = new Map<SweepFinding, string>();
  for (const finding of findings) {
    if (await terminal.breathe()) break;
    const run = openRun(parseScenario(finding.repro, finding.file ?? 'scenario'), { ...options, settles: false });
    const why = await explainFailedLine(
      run,
      options,
      runToEnd(run),
      { print: () => undefined, isQuick: true },
      terminal,
    );
    if (why !== null) whys.set(finding, why.plain);
  }
  return whys;
}

function usageError(message: string): InputError {
  return new InputError(wholeFileLocation('--sweep'), message);
}

function listSeeds(request: HuntRequest): string[] {
  const [first, last] = requestedSeeds(request) ?? SWEEP_SEEDS;
  if (last - first >= SEEDS_MAX) {
    throw usageError(`tries at most ${formatCount(SEEDS_MAX)} seeds. For example: --seeds 1..1000`);
  }
  return listSweepSeeds([first, last]);
}

async function readSweptScenario(
  named: string,
  { set = [], preset, bug }: HuntRequest,
  terminal: Terminal,
): Promise<Scenario> {
  const { text, file, link } = selectSetting(await readScenarioOrExperiment(named, terminal), set);
  const own = parseScenario(text, file);
  if (own.lines.length === 0) {
    throw usageError('needs a scenario with a script. To hunt with random faults, leave it out.');
  }

  const chosen = parseRunOptions(
    { ...(preset === undefined ? {} : { preset }), ...(bug === undefined ? {} : { bug }) },
    link,
  );

  warnOfAssumedReleases(terminal, chosen.preset, own);
  warnOfUnplayedSteps(terminal, own);
  let changed = writeSweptText(own, chosen, link?.clicks ?? []);

  // Findings are saved in another folder.
  const servers = own.document.ensemble?.servers;
  for (const [i, server] of (typeof servers === 'object' ? servers : []).entries()) {
    for (const key of ['data', 'dataLog'] as const) {
      const path = server[key];
      if (typeof path === 'string') {
        changed = replaceEntry(
          changed,
          ['ensemble', 'servers', i, key],
          `${key}: ${JSON.stringify(resolve(dirname(file), path))}`,
        );
      }
    }
  }

  return parseScenario(changed, file);
}

/** Runs at least one case, to know how long they take. Returns true after Ctrl-C. */
async function runCases(sweep: Sweep, budgetMs: number, terminal: Terminal): Promise<boolean> {
  const progress = makeProgressLine(terminal);
  const deadline = performance.now() + budgetMs;
  let isInterrupted = false;
  while (sweep.done < sweep.size && (sweep.done === 0 || performance.now() < deadline) && !isInterrupted) {
    runNextCase(sweep);
    progress.show(
      () => `${formatCount(sweep.done)} of ${formatCount(sweep.size)} runs, ${sweep.findings.length} found`,
    );
    isInterrupted = await terminal.breathe();
  }

  progress.clear();
  return isInterrupted;
}

/** Skips the names that exist, because the user may have edited an earlier finding. */
function makeFileNamer(folder: string): () => string {
  let number = 0;
  return () => {
    for (;;) {
      const file = join(folder, `sweep-${String(++number).padStart(2, '0')}.yaml`);
      if (!existsSync(file)) return file;
    }
  };
}
