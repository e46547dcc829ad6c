/**
 * Runs a scenario in slices, so that Ctrl-C takes effect. An internal error is reported together with the data needed
 * to reproduce it.
 */

import { formatCount } from '../../base/english.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { describe, threadName } from '../../kernel/enabled-events.ts';
import type { EventRecord, World } from '../../kernel/world.ts';
import { InputError } from '../../scenario/input-error.ts';
import { isJudged } from '../../simulation/evidence.ts';
import type { StepResult } from '../../simulation/lesson/check-lesson.ts';
import { buildRunResult, type RunResult } from '../../simulation/result.ts';
import type { Run } from '../../simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../../simulation/scenario-checker.ts';
import { advanceSimulation, openSimulation } from '../../simulation/simulation.ts';
import { shortTimeText } from '../../text/time.ts';
import { makeProgressLine, type Terminal } from '../io/terminal.ts';

/** Internal error that ended a run, with the event at which it occurred. */
export class RunCrashedError extends Error {
  override readonly name = 'BrokenRun';
  readonly run: Run;
  /** Scenario as typed on the command line. */
  readonly named: string;
  /** Description of the event that failed. */
  readonly event: string;

  constructor(run: Run, named: string, cause: unknown) {
    const { world } = run.ensemble;
    super(`event ${world.record.id} threw`, { cause });
    this.run = run;
    this.named = named;
    this.event = `event ${world.record.id} at ${shortTimeText(world.record.at)}: ${describeFailedEvent(world, world.record)}`;
  }
}

export interface ExecutedRun {
  readonly result: RunResult;
  readonly simulation: ScenarioSimulation;
  /** False when Ctrl-C ended the run; `result` then covers only the executed part. */
  readonly isComplete: boolean;
  readonly wallMs: number;
  /** Results of a lesson's steps, if they were played. */
  readonly steps?: readonly StepResult[];
}

/** Whether the run finished without checking anything. A lesson's steps are checks too. */
export function isUnjudged({ result, isComplete, steps = [] }: ExecutedRun): boolean {
  return isComplete && steps.length === 0 && !isJudged(result);
}

const SLICE_EVENTS = 5000;

/** A run, and the scenario's name as typed on the command line. */
export interface RunWithName {
  readonly run: Run;
  readonly named: string;
}

export async function executeRun(
  { run, named }: RunWithName,
  terminal: Terminal,
  onEvent: ((ensemble: Ensemble) => void) | null = null,
): Promise<ExecutedRun> {
  const start = performance.now();
  const progress = makeProgressLine(terminal);
  const { world } = run.ensemble;
  const simulation = openSimulation(run, onEvent);
  let isComplete = false;
  try {
    for (;;) {
      isComplete = advanceSimulation(simulation, { events: SLICE_EVENTS }) !== 'events';
      progress.show(() => `${shortTimeText(world.now)} simulated, ${formatCount(world.events)} events`);
      if (isComplete || (await terminal.breathe())) break;
    }
  } catch (error) {
    throw error instanceof InputError ? error : new RunCrashedError(run, named, error);
  } finally {
    progress.clear();
  }

  const result = buildRunResult(run, simulation);
  return { result, simulation, isComplete, wallMs: performance.now() - start };
}

function describeFailedEvent(world: World, record: EventRecord): string {
  const node = world.nodes[record.node]?.name;
  const actor =
    record.thread === -1 || node === undefined ? record.actor : threadName(world, record.node, record.thread);
  const input = record.input === null ? '' : ` received ${describe(record.input)}`;
  const effect = record.effect === null ? '' : `, performing ${record.effect.type}`;
  return `${node === undefined ? '' : `${node} `}${actor}${input}${effect}`;
}
