/** Hands a map's runs to the experiments' workers, and then tries the cures for each finding's example. */

import { listFindings } from '../../experiment/outages/answer.ts';
import {
  listPendingRuns,
  nameRun,
  summarizeCells,
  type MapCell,
  type MapResults,
} from '../../experiment/outages/cells.ts';
import { listCureCandidates } from '../../experiment/outages/cures.ts';
import { formatMapSvg } from '../../experiment/outages/map-svg.ts';
import type { OutageOutcome } from '../../experiment/outages/measure.ts';
import { writeRunText, type MapRunKey } from '../../experiment/outages/run-text.ts';
import type { ExperimentFlags } from '../experiment/options.ts';
import { openRunner, runTasks, type Runner } from '../experiment/runner.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { writeOutput } from '../io/output.ts';
import type { Terminal } from '../io/terminal.ts';
import type { ExperimentTask } from '../workers/experiment-worker.ts';
import type { MapPlan } from './options.ts';

export interface ExecutedMap {
  readonly results: MapResults;
  readonly cells: readonly MapCell[];
  /** False after Ctrl-C. */
  readonly isComplete: boolean;
  readonly wallMs: number;
}

export async function executeMap(plan: MapPlan, flags: ExperimentFlags, terminal: Terminal): Promise<ExecutedMap> {
  const start = performance.now();
  const runner = await openRunner(plan.jobs, flags, terminal);
  try {
    const results = await runCells(plan, runner, terminal);
    const hasAllRuns = listPendingRuns(plan.map, results).length === 0;
    const summarized = summarizeCells(plan.map, results);
    const cells = hasAllRuns ? await withCures(plan, summarized, runner, terminal) : summarized;
    const hasAllCures = cells.filter(({ cures }) => cures !== null).length === listFindings(summarized).length;

    if (flags.plot !== undefined) {
      const output = { flag: '--plot', path: flags.plot, format: OUTPUT_FORMATS.plot };
      writeOutput(output, formatMapSvg(plan.map, cells), terminal);
    }
    return { results, cells, isComplete: hasAllRuns && hasAllCures, wallMs: performance.now() - start };
  } finally {
    runner.forget();
    await runner.close();
  }
}

/** The first round shows which cells need further seeds. */
async function runCells(plan: MapPlan, runner: Runner, terminal: Terminal): Promise<MapResults> {
  const results = new Map<string, OutageOutcome | string>();

  for (const label of ['Every fault and pair: ', 'Further seeds: ']) {
    const keys = listPendingRuns(plan.map, results);
    const makeTask = (key: MapRunKey): ExperimentTask => makeMapTask(plan, key, 'outage');
    const reports = await runTasks({ items: keys, makeTask, label }, runner, terminal);

    for (const [key, report] of reports) {
      if ('outage' in report) results.set(nameRun(key), report.outage);
      else if ('error' in report) results.set(nameRun(key), report.error);
    }
    if (reports.length < keys.length) break;
  }
  return results;
}

async function withCures(
  plan: MapPlan,
  cells: readonly MapCell[],
  runner: Runner,
  terminal: Terminal,
): Promise<MapCell[]> {
  const items = listFindings(cells).flatMap(({ example: cell }) =>
    cell.example === null ? [] : { cell, key: cell.example },
  );
  const makeTask = ({ cell, key }: (typeof items)[number]): ExperimentTask =>
    makeMapTask(plan, key, { cures: listCureCandidates(plan.map, cell.faults, cell.votes) });
  const reports = await runTasks({ items, makeTask, label: 'Cures: ' }, runner, terminal);

  return cells.map((cell) => {
    const [, report] = reports.find(([item]) => item.cell === cell) ?? [];
    if (report !== undefined && 'error' in report) throw new Error(report.error);
    return report !== undefined && 'diagnosis' in report ? { ...cell, ...report.diagnosis } : cell;
  });
}

function makeMapTask({ map, options }: MapPlan, key: MapRunKey, wanted: ExperimentTask['wanted']): ExperimentTask {
  return { setting: 0, seed: key.seed, text: writeRunText(map, key), file: map.file, options, wanted };
}
