/** Worker thread of an experiment. It does one run at a time. */

import { dirname } from 'node:path';
import { parentPort, workerData } from 'node:worker_threads';
import type { RunKey } from '../../experiment/experiment.ts';
import type { CureCandidate } from '../../experiment/outages/cures.ts';
import { diagnoseOutage, type Diagnosis } from '../../experiment/outages/diagnose.ts';
import { measureOutage, type OutageOutcome } from '../../experiment/outages/measure.ts';
import type { PlayedOpenings } from '../../experiment/outages/openings.ts';
import { measureRun, type RunOutcome } from '../../experiment/outcome.ts';
import { recordLatencies, type LatencyData } from '../../experiment/plot/latency-data.ts';
import { findBlamedBugs } from '../../explain/blamed-bugs.ts';
import { runToCompletion } from '../../explain/run-in-slices.ts';
import { loadPrograms } from '../../library/sandbox/load-programs.ts';
import type { Violation } from '../../properties/catalog.ts';
import { parseScenario, type Scenario } from '../../scenario/parse-scenario.ts';
import { openRun, type RunOptions } from '../../simulation/run-scenario.ts';
import { placeInScenario } from '../io/scenario-code.ts';
import { guardHeap } from '../run/heap-guard.ts';
import { loadCustomMutations } from './custom-mutations.ts';

export interface ExperimentTask extends RunKey {
  /** The setting's scenario. */
  readonly text: string;
  readonly file: string;
  readonly options: Pick<RunOptions, 'preset' | 'mutations' | 'untilUs' | 'check' | 'mode' | 'dataMbMax'>;
  /** What to report: the run's outcome, its requests, or the bugs that cause this violation. A map wants the last two. */
  readonly wanted: 'outcome' | 'latencies' | Violation | 'outage' | { readonly cures: readonly CureCandidate[] };
}

export type ExperimentReport =
  | { readonly outcome: RunOutcome }
  | { readonly latencies: LatencyData }
  | { readonly bugs: readonly string[] }
  | { readonly outage: OutageOutcome }
  | { readonly diagnosis: Diagnosis }
  | { readonly error: string };

export interface ExperimentWorkerData {
  readonly mutationFiles: readonly string[];
  /** Whether a scenario may name data directories on this machine. A task from a queue may not. */
  readonly readsFiles: boolean;
}

const { mutationFiles, readsFiles } = workerData as ExperimentWorkerData;
for (const file of mutationFiles) await loadCustomMutations(file);

const withLoadedCode = new Set<string>();
const openings: PlayedOpenings = new Map();

async function readTask({ text, file, seed, options }: ExperimentTask): Promise<readonly [Scenario, RunOptions]> {
  await loadPrograms(text);
  const scenario = parseScenario(text, file);
  const { code, ensemble } = scenario.document;
  if (code !== undefined && !withLoadedCode.has(text)) {
    await (await import('../../lab/sandbox/embedded-code.ts')).loadEmbeddedCode(text, file);
    withLoadedCode.add(text);
  }

  if (!readsFiles || typeof ensemble?.servers !== 'object') return [scenario, { ...options, seed }];
  const { loadInitialData } = await import('../io/run-input.ts');
  return [scenario, { ...options, seed, data: loadInitialData(scenario, dirname(file), { err: () => {} }) }];
}

async function runTask(task: ExperimentTask): Promise<ExperimentReport> {
  try {
    guardHeap();
    const [scenario, options] = await readTask(task);
    if (task.wanted === 'outcome') {
      return { outcome: measureRun(task.setting, openRun(scenario, options)) };
    }

    if (task.wanted === 'latencies') return { latencies: recordLatencies(openRun(scenario, options)) };
    if (task.wanted === 'outage') return { outage: measureOutage(openRun(scenario, options), { openings }).outcome };
    if ('cures' in task.wanted) {
      return { diagnosis: diagnoseOutage(openRun(scenario, { ...options, traced: true }), task.wanted.cures) };
    }

    return { bugs: runToCompletion(findBlamedBugs(scenario, options, task.wanted)) };
  } catch (error) {
    const placed = placeInScenario(error, task.text, task.file);
    return { error: placed instanceof Error ? placed.message : String(placed) };
  }
}

parentPort?.on(
  'message',
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- between threads there are no origins
  (task: ExperimentTask) => void runTask(task).then((report) => parentPort?.postMessage(report)),
);
