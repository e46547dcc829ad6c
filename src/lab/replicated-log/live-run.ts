/**
 * A run of lab 7 that a student controls. It follows its plan until their first action. Programs are deterministic, so
 * going back in time or changing the code only means playing the same actions again.
 */

import { runInput } from '../../kernel/run.ts';
import { isClientIdle, replaceUnsentRequests } from './clients.ts';
import { crashServer, setPartitions, setServerLink, startServer } from './faults.ts';
import { isManualPlan, type LogRunPlan, type PlannedOperation } from './plan.ts';
import type { StudentProcessProvider } from './protocol.ts';
import { checkLimits, isPlanFinished, LINES_MAX, nextEventTime, outcomeSoFar, runNextEvent, startRun } from './run.ts';
import { makeSearchState } from './search/points.ts';
import { requestStacks } from './source-lines.ts';
import type { LogRun } from './state.ts';

export type LiveCommand =
  | { readonly do: 'crash' | 'restart' | 'partition'; readonly servers: readonly number[] }
  | { readonly do: 'link'; readonly ends: readonly [number, number]; readonly isCut: boolean }
  | { readonly do: 'heal' | 'take-over' }
  | { readonly do: 'request'; readonly op: PlannedOperation['op']; readonly server: number };

/** It comes before the events of the virtual microsecond `at`. */
export type LiveAction = LiveCommand & { readonly at: number };

export interface LiveRun {
  readonly run: LogRun;
  readonly performed: LiveAction[];
  /** Every event up to this time has happened. */
  reached: number;
}

/** Why a run can't continue; null if it can. */
export type LiveRunEnd = 'violation' | 'passed' | 'too long' | null;

const PLANNED_TASKS: readonly string[] = ['fault', 'calm', 'cue', 'start', 'heal'];

export function openLiveRun(plan: LogRunPlan, programs: StudentProcessProvider): LiveRun {
  const run = startRun(plan, requestStacks(programs));
  run.isManual = isManualPlan(plan);
  return { run, performed: [], reached: -1 };
}

/** Whether these actions leave the run's past as it is. */
export function canContinue({ performed, reached }: LiveRun, actions: readonly LiveAction[]): boolean {
  return JSON.stringify(actions.filter(({ at }) => at <= reached)) === JSON.stringify(performed);
}

/** Runs through the time `until`. `actions` are all of the run's, in order. */
export function advanceLiveRun(live: LiveRun, actions: readonly LiveAction[], until: number): LiveRunEnd {
  const { run, performed } = live;
  live.reached = Math.max(live.reached, until);
  while (run.violation === null) {
    const action = actions[performed.length];
    if (isPlanFinished(run)) {
      if (action === undefined) return outcomeSoFar(run).violation === null ? 'passed' : 'violation';
      takeOver(run);
    }

    if (run.isManual && run.lines > LINES_MAX) return 'too long';
    const next = nextEventTime(run);
    if (Math.min(next, action?.at ?? Infinity) > until) return null;

    if (action === undefined || next < action.at) runCheckedEvent(run);
    else {
      runInput(run.world, action.at, { type: action.do }, () => perform(run, action));
      performed.push(action);
    }
  }
  return 'violation';
}

/**
 * A student may leave a fault in place forever, so a manual run has no deadline. It has no end either, so each reply is
 * checked at once.
 */
function runCheckedEvent(run: LogRun): void {
  const replies = run.calls.length;
  if (!run.isManual) run.violation = checkLimits(run);
  if (run.violation === null) runNextEvent(run);
  if (run.isManual && run.calls.length > replies) run.violation = outcomeSoFar(run).violation;
}

/** Cancels the rest of the plan. The current crashes and partitions stay until the student ends them. */
function takeOver(run: LogRun): void {
  run.isManual = true;
  run.isCalm = false;
  run.tasks.splice(0, Infinity, ...run.tasks.filter(({ name }) => !PLANNED_TASKS.includes(name)));
  run.plannedCrashes.fill(null);
  run.retired.length = 0;
  run.script.waiting = null;
  run.script.favored = [];
  Object.assign(run.search, makeSearchState());
  for (const client of run.clients.list) replaceUnsentRequests(run, client, []);
}

function perform(run: LogRun, command: LiveCommand): void {
  if (!run.isManual) takeOver(run);
  switch (command.do) {
    case 'crash':
      return command.servers.forEach((node) => crashServer(run, node, 'script'));
    case 'restart':
      return command.servers.forEach((node) => startServer(run, node));
    case 'partition':
      return setPartitions(run, [command.servers]);
    case 'link':
      return setServerLink(run, command.ends, command.isCut);
    case 'heal':
      for (const ends of run.cutLinks) setServerLink(run, ends, false);
      return setPartitions(run, []);
    case 'request':
      return queueRequest(run, command.op, command.server);
    case 'take-over':
  }
}

/** If every client is waiting for a reply, the request goes out after the first client's. */
function queueRequest(run: LogRun, op: PlannedOperation['op'], server: number): void {
  const client = run.clients.list.find(isClientIdle) ?? run.clients.list[0];
  if (client === undefined) return;
  client.server = server;
  replaceUnsentRequests(run, client, [...client.ops.slice(client.n), { op, key: 'x' }]);
}
